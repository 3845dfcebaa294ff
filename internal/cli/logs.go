package cli

import (
	"context"
	"errors"
	"time"

	"github.com/paws360/pawskind/internal/command/logs/reader"
)

// Logs prints the messages of pods, merged by time.
func (a *App) Logs(ctx context.Context, o reader.Options) error {
	r, err := reader.New(o, a.Config.Namespace)
	if err != nil {
		return err
	}
	client, err := a.Client(ctx)
	if err != nil {
		return err
	}
	r.Connect(client)
	past, err := r.Past(ctx, a.Note)
	if err != nil {
		return err
	}
	printer := a.newPrinter(past)
	for _, entry := range past {
		if err := printer.print(entry, false); err != nil {
			return err
		}
	}
	if !o.Follow {
		return nil
	}
	err = r.Follow(ctx, past, printer.print)
	if errors.Is(ctx.Err(), context.Canceled) {
		return nil // the user ends --follow with Ctrl-C
	}
	return err
}

// Services returns the service names for shell completion. The operator and agents are only valid
// for logs.
func (a *App) Services(ctx context.Context, operator bool) []string {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var names []string
	if operator {
		names = append(names, reader.OperatorService, reader.AgentService, reader.KubernetesService)
	}
	client, err := a.Client(ctx)
	if err != nil {
		return names
	}
	return append(names, client.Services(ctx, a.Config.Namespace)...)
}
