package variables

import (
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzParse_AgreesWithComposeGo(f *testing.F) {
	fuzztest.Add(f, "# a\nexport A=1 # b\nB=\"${A:-x}\\n$$ ${C:+${A}}\"\nA\nOUTER\nC: '$A'\nD=${OUTER?no}$B\n")
	outer := func(name string) (string, bool) { return "o", name == "OUTER" }
	logrus.SetOutput(io.Discard)
	f.Fuzz(func(t *testing.T, text string) {
		got, err := budget.Run(".env", func(b *budget.Budget) (map[string]string, error) {
			values := map[string]string{}
			return values, Parse(b, text, values, outer)
		})
		if _, exceeded := errors.AsType[*budget.Error](err); exceeded {
			return
		}
		want, wantErr := dotenv.ParseWithLookup(strings.NewReader(text), outer)
		require.Equal(t, wantErr == nil, err == nil)
		require.Equal(t, want, got)
	})
}
