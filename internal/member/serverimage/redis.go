package serverimage

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/member/redispod/resp"
)

var (
	redisVersion = regexp.MustCompile(`\bv=(\S+)`)
	// ownCommand matches the commands of modules that change the server, and not its data.
	ownCommand = regexp.MustCompile(`(?i)^_|config|debug|cluster|[|]`)
)

func examineRedis(ctx context.Context, request Request) (Facts, error) {
	program, err := findProgram([]string{"valkey-server", "redis-server"}, "/opt/*/bin/redis-server")
	if err != nil {
		return Facts{}, err
	}
	version, err := output(ctx, program, "--version")
	if err != nil {
		return Facts{}, err
	}
	facts := Facts{Product: Redis, Program: program, Version: append(redisVersion.FindStringSubmatch(version), "", "")[1]}
	if filepath.Base(program) == "valkey-server" {
		facts.Product = Valkey
	}
	if facts.Major() < OldestRedis { // it cannot name the files of its modules, and the host refuses it
		return facts, nil
	}
	if facts.Modules, err = modulesOfImage(ctx, request, filepath.Base(program)); err != nil {
		facts.NotStarted = err.Error()
	}
	facts.Modules = withModules(facts.Modules, request.Modules)
	if len(facts.Modules) == 0 {
		return facts, nil
	}
	const port = "6390" // a server of the image's command can still have the usual one
	command := []string{program, "--port", port, "--save", "", "--dir", "/tmp"}
	for _, module := range facts.Modules {
		command = slices.Concat(command, []string{"--loadmodule"}, module)
	}
	err = whileRunning(ctx, "", command, func(ctx context.Context) (err error) {
		facts.Commands, err = fetchCommands(ctx, port)
		return err
	})
	if err != nil {
		return facts, fmt.Errorf("load the modules: %w", err)
	}
	return facts, nil
}

// modulesOfImage returns the modules that the image's command loads. If that command sets a password or another port,
// those of its entrypoint are left.
func modulesOfImage(ctx context.Context, request Request, server string) (modules [][]string, err error) {
	ask := func(ctx context.Context) (err error) {
		modules, err = fetchModules(ctx, "6379")
		return err
	}
	command := slices.Concat(request.Entrypoint, request.Command)
	if len(command) == 0 {
		return nil, nil
	}
	err = whileRunning(ctx, request.User, command, ask)
	if err != nil && len(request.Entrypoint) > 0 {
		err = whileRunning(ctx, request.User, append(slices.Clone(request.Entrypoint), server), ask)
	}
	return modules, err
}

// withModules adds the project's modules to those of the image. Its arguments count for a module that both load.
func withModules(image, project [][]string) [][]string {
	return append(slices.DeleteFunc(image, func(module []string) bool {
		return slices.ContainsFunc(project, func(own []string) bool { return own[0] == module[0] })
	}), project...)
}

// ask sends a command to the server at a port of this container, and returns the items of its answer.
func ask(ctx context.Context, port string, command ...string) ([]any, error) {
	client := resp.NewClient(resp.Server{Address: "127.0.0.1:" + port, Timeout: 5 * time.Second})
	defer client.Close()
	answer, err := client.Do(ctx, command...)
	if resp.Refused(err) {
		return nil, errRefused
	}
	items, _ := answer.([]any)
	return items, err
}

// field returns the value behind a key in a list of keys and values.
func field(entry any, key string) any {
	items, _ := entry.([]any)
	for i := 0; i+1 < len(items); i += 2 {
		if items[i] == key {
			return items[i+1]
		}
	}
	return nil
}

func texts(answer any) (list []string) {
	items, _ := answer.([]any)
	for _, item := range items {
		list = append(list, fmt.Sprint(item))
	}
	return list
}

// fetchModules returns the modules that a server has loaded from files, sorted by their paths.
func fetchModules(ctx context.Context, port string) (modules [][]string, err error) {
	entries, err := ask(ctx, port, "module", "list")
	for _, entry := range entries {
		if path, _ := field(entry, "path").(string); filepath.IsAbs(path) { // others are compiled into the server
			modules = append(modules, append([]string{path}, texts(field(entry, "args"))...))
		}
	}
	slices.SortFunc(modules, slices.Compare)
	return modules, err
}

// fetchCommands returns the commands of modules that count as dangerous, such as FT.DROPINDEX, and that apps need.
func fetchCommands(ctx context.Context, port string) (commands []string, err error) {
	var withheld []string
	for _, category := range []string{"admin", "dangerous"} {
		names, err := ask(ctx, port, "command", "list", "filterby", "aclcat", category)
		if err != nil {
			return nil, err
		}
		withheld = append(withheld, texts(names)...)
	}
	modules, err := ask(ctx, port, "module", "list")
	for _, module := range modules {
		names, err := ask(ctx, port, "command", "list", "filterby", "module", fmt.Sprint(field(module, "name")))
		if err != nil {
			return nil, err
		}
		for _, name := range texts(names) {
			if slices.Contains(withheld, name) && !ownCommand.MatchString(name) {
				commands = append(commands, strings.ToLower(name))
			}
		}
	}
	slices.Sort(commands)
	return commands, err
}
