package dashboard

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/fault"
)

// FaultKind is a fault that the page offers.
type FaultKind struct {
	Command string `json:"command"`
	Effect  string `json:"effect"`
	// Lasting is set if the fault lasts until it is undone.
	Lasting bool `json:"lasting"`
}

// faultKinds returns the faults, the most common first.
func faultKinds() []FaultKind {
	var list []FaultKind
	for _, kind := range fault.PodKinds() {
		list = append(list, FaultKind{fault.Command(kind), fault.Effect(kind), fault.Lasts(kind)})
	}
	return list
}

// allowed are the commands that the page can run. They change the running environment, and lose no data.
var allowed = []*regexp.Regexp{
	regexp.MustCompile(`^restart [a-z0-9][-a-z0-9]*$`),
	regexp.MustCompile(`^(postgres )?switchover( --to [a-z0-9][-a-z0-9]*)?$`),
	regexp.MustCompile(`^chaos restore( [a-z0-9][-a-z0-9]*)*$`),
	regexp.MustCompile(`^chaos (` + faultWords() + `) [a-z]+(/[a-z0-9][-a-z0-9]*)?( --duration [0-9]+[sm])?$`),
}

func faultWords() string {
	var words []string
	for _, kind := range fault.PodKinds() {
		words = append(words, fault.Command(kind))
	}
	return strings.Join(words, "|")
}

// argumentsOf returns the arguments of a command that the page can run.
func argumentsOf(command string) ([]string, error) {
	for _, form := range allowed {
		if form.MatchString(command) {
			return strings.Fields(command), nil
		}
	}
	return nil, problem.New(problem.Usage, "the dashboard does not run %q", command).
		Do("Type it in a terminal: pawskind %s", command)
}

// Output is a part of what a command prints, or its end.
type Output struct {
	Text string `json:"text,omitempty"`
	// Ended is set when the command has ended, and Failed if it has failed.
	Ended  bool `json:"ended,omitempty"`
	Failed bool `json:"failed,omitempty"`
}

// act runs a command of pawskind, as the user would type it, and streams its output. The user has confirmed it in the
// page. It continues if the page is closed.
func (s *Server) act(w http.ResponseWriter, request *http.Request) {
	var wanted struct{ Command string }
	err := json.NewDecoder(io.LimitReader(request.Body, 4096)).Decode(&wanted)
	if err != nil {
		s.answer(w, nil, problem.New(problem.Usage, "the request cannot be read").Because(err))
		return
	}
	arguments, err := argumentsOf(wanted.Command)
	if err != nil {
		s.answer(w, nil, err)
		return
	}
	command := s.command(context.WithoutCancel(request.Context()), append(arguments, "--yes", "--no-symbols")...)
	command.Env = append(command.Environ(), consent.Unattended+"=1") // the click agrees to the action only
	out, in := io.Pipe()
	command.Stdout, command.Stderr = in, in
	if err := command.Start(); err != nil {
		s.answer(w, nil, problem.New(problem.General, "cannot run pawskind").Because(err))
		return
	}
	var failure error
	go func() {
		failure = command.Wait()
		_ = in.Close()
	}()
	w.Header().Set("Content-Type", "application/x-ndjson")
	encoder, flush := json.NewEncoder(w), http.NewResponseController(w).Flush
	for lines := bufio.NewScanner(out); lines.Scan(); {
		_ = encoder.Encode(Output{Text: lines.Text()}) // the command continues if nobody reads its output
		_ = flush()
	}
	_, _ = io.Copy(io.Discard, out) // a line was too long
	_ = encoder.Encode(Output{Ended: true, Failed: failure != nil})
}
