package variables

import (
	"strings"
	"testing"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/budget"
)

func TestParse_PrintsNoWarning(t *testing.T) {
	var printed strings.Builder
	defer logrus.SetOutput(logrus.StandardLogger().Out)
	logrus.SetOutput(&printed)
	_, err := budget.Run(".env", func(b *budget.Budget) (any, error) {
		return nil, Parse(b, "A=${UNSET}\n", map[string]string{}, None)
	})
	require.NoError(t, err)
	require.Empty(t, printed.String())
}
