package platform

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/cluster"
)

func (l lab) networkChecks() []check {
	return []check{{"published ports", l.checkPorts}, {"host.docker.internal", l.checkGateway}}
}

// serverScript answers each request on port 8080 with "hello".
const serverScript = `exec perl -MIO::Socket::INET -e 'alarm 120; $| = 1;
  $server = IO::Socket::INET->new(Listen => 5, LocalPort => 8080) or die "cannot listen: $!\n";
  print "ready\n";
  while ($client = $server->accept) {
    sysread $client, $_, 999;
    print $client "HTTP/1.0 200 OK\r\n\r\nhello";
    close $client;
  }'`

func (l lab) checkPorts(ctx context.Context) (string, error) {
	container, err := l.start(ctx, serverScript, "--network=bridge", "--publish=127.0.0.1::8080")
	if err != nil {
		return "", err
	}
	out, err := l.Output(ctx, "port", container, "8080")
	if err != nil {
		return "", err
	}
	address, _, _ := strings.Cut(string(out), "\n")
	if !eventually(ctx, func() bool { return answers(address) }) {
		return "", fmt.Errorf("a container does not answer at %s", address)
	}
	if _, err := exec.LookPath("curl.exe"); err != nil { // it exists in WSL2
		return "containers answer at 127.0.0.1", nil
	}
	out, err = exec.CommandContext(ctx, "curl.exe", "--silent", "--max-time", "5", "http://"+address).Output()
	return "containers answer at 127.0.0.1, also for browsers in Windows",
		expect("hello", string(out), err, "Windows does not reach a container")
}

func answers(address string) bool {
	connection, err := net.DialTimeout("tcp", address, time.Second)
	if err != nil {
		return false
	}
	defer func() { _ = connection.Close() }()
	_ = connection.SetDeadline(time.Now().Add(2 * time.Second))
	_, _ = fmt.Fprint(connection, "GET / HTTP/1.0\r\n\r\n")
	answer, _ := io.ReadAll(connection)
	return strings.HasSuffix(string(answer), "hello")
}

// checkGateway tests the address at which apps reach servers of this machine.
func (l lab) checkGateway(ctx context.Context) (string, error) {
	container, err := l.start(ctx, "echo ready; exec sleep 120", "--network=bridge")
	if err != nil {
		return "", err
	}
	address, err := cluster.Gateway(ctx, l.Engine, container)
	if err != nil {
		return "", err
	}
	local := address
	if l.InMachine || l.Rootless { // the engine passes connections on
		local = ""
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(local, "0"))
	if err != nil {
		return "", fmt.Errorf("%s is not an address of this machine: %w", address, err)
	}
	defer func() { _ = listener.Close() }()
	go func() {
		if connection, err := listener.Accept(); err == nil {
			_, _ = fmt.Fprint(connection, "hello")
			_ = connection.Close()
		}
	}()
	script := fmt.Sprintf("timeout 5 bash -c 'cat </dev/tcp/%s/%d'", address, listener.Addr().(*net.TCPAddr).Port)
	if out, _ := l.Output(ctx, "exec", container, "bash", "-c", script); string(out) != "hello" {
		return "", errors.New("containers do not reach this machine at " + address + ": a firewall may block them")
	}
	return "containers reach this machine at " + address, nil
}
