package cli

import (
	"encoding/json"
	"fmt"
	"io"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/mask"
)

// Show prints a result as text, JSON or YAML, without the project's secrets.
func (ui *UI) Show(result any, text func(io.Writer)) (err error) {
	if ui.Format == JSON || ui.Format == YAML {
		if result, err = ui.secrets().JSON(result); err != nil {
			return fmt.Errorf("write the result: %w", err)
		}
	}
	return ui.showVerbatim(result, func(out io.Writer) { text(ui.masked(out)) })
}

// showVerbatim is Show for a result that is masked already, quotes no project, or is data that the user asked for.
func (ui *UI) showVerbatim(result any, text func(io.Writer)) error {
	var content []byte
	var err error
	switch ui.Format {
	case JSON:
		content, err = json.MarshalIndent(result, "", "  ")
		content = append(content, '\n')
	case YAML:
		content, err = yaml.Marshal(result)
	default:
		text(ui.Out)
		return nil
	}
	if err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	_, err = ui.Out.Write(content)
	return err
}

// secrets returns the mask for messages and results. It is empty before a project is loaded.
func (ui *UI) secrets() *mask.Set {
	if ui.hide == nil {
		return mask.New()
	}
	return ui.hide()
}

// masked returns a writer that hides the project's secrets. Unlike a mask.Writer it holds nothing back, so that notes
// keep their place between the lines.
func (ui *UI) masked(out io.Writer) io.Writer { return maskedLines{ui.secrets(), out} }

type maskedLines struct {
	hide *mask.Set
	out  io.Writer
}

func (m maskedLines) Write(lines []byte) (int, error) {
	if _, err := io.WriteString(m.out, m.hide.Known(string(lines))); err != nil {
		return 0, err
	}
	return len(lines), nil
}
