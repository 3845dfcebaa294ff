package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUI_PassesNoEscapeSequenceOfAFileOn(t *testing.T) {
	var out strings.Builder
	ui := &UI{In: strings.NewReader("y\n"), Err: &out, Asks: true, Colour: true}
	const name = "a\x1b[2K\x1b[8m\rb"
	ui.Note("%s\n%s", name, ui.paint(red, "c"))
	rows(&out, "", [][]string{{name}})
	require.True(t, ui.Confirm(name))
	require.Equal(t, "ab\n\x1b[31mc\x1b[0m\nab\nab [y/N] ", out.String())
}

func TestConfirm_EndsWithASignal(t *testing.T) {
	silent, _ := io.Pipe()
	signal := make(chan struct{})
	close(signal)
	require.False(t, (&UI{In: silent, Err: io.Discard, Asks: true, Interrupted: signal}).Confirm("Continue?"))
}
