package recording

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Proxy stands before a server on this machine, and copies their traffic. The server sees its own address in each
// request, so the recording can be sent to it directly.
type Proxy struct {
	// Address is where clients connect.
	Address string

	target    string
	server    *http.Server
	transport *http.Transport

	mu          sync.Mutex
	use         func(Chunk)
	connections int
}

// portOffset gives the proxy of a server the same port each time, if that is free.
const portOffset = 10000

// NewProxy starts the proxy of the server at an address.
func NewProxy(ctx context.Context, target string, use func(Chunk)) (*Proxy, error) {
	host, port, _ := net.SplitHostPort(target)
	number, _ := strconv.Atoi(port)
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:"+strconv.Itoa(number+portOffset))
	if err != nil {
		if listener, err = new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0"); err != nil {
			return nil, err
		}
	}
	if host != "127.0.0.1" { // cookies belong to a host, whatever its port
		host = "localhost"
	}
	_, port, _ = net.SplitHostPort(listener.Addr().String())
	p := &Proxy{Address: net.JoinHostPort(host, port), target: target, use: use}
	p.transport = &http.Transport{DialContext: p.dial, DisableCompression: true}
	quiet := log.New(io.Discard, "", 0)
	p.server = &http.Server{ReadHeaderTimeout: time.Minute, ErrorLog: quiet, Handler: &httputil.ReverseProxy{
		Rewrite: p.toServer, ModifyResponse: p.toClient, Transport: p.transport, FlushInterval: -1, ErrorLog: quiet,
	}}
	go func() { _ = p.server.Serve(listener) }()
	return p, nil
}

// Close ends the proxy. No chunk is used afterwards.
func (p *Proxy) Close() {
	_ = p.server.Close()
	p.transport.CloseIdleConnections()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.use = func(Chunk) {}
}

func (p *Proxy) toServer(r *httputil.ProxyRequest) {
	r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = "http", p.target, p.target
	r.Out.URL.RawQuery = r.In.URL.RawQuery // also what Go cannot parse
	for _, name := range []string{"Origin", "Referer"} {
		move(r.Out.Header, name, r.In.Host, p.target)
	}
}

// toClient keeps the browser at the proxy after a redirect.
func (p *Proxy) toClient(r *http.Response) error {
	for _, name := range []string{"Location", "Hx-Redirect", "X-Inertia-Location", "Access-Control-Allow-Origin"} {
		move(r.Header, name, p.target, p.Address)
	}
	return nil
}

// move replaces the address at the start of a header's URL.
func move(header http.Header, name, from, to string) {
	rest, found := strings.CutPrefix(header.Get(name), "http://"+from)
	if found && (rest == "" || strings.ContainsAny(rest[:1], "/?#")) {
		header.Set(name, "http://"+to+rest)
	}
}

func (p *Proxy) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, network, p.target)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.connections++
	return &copied{Conn: conn, proxy: p, number: p.connections}, nil
}

// copied is a connection to the server.
type copied struct {
	net.Conn
	proxy  *Proxy
	number int
}

func (c *copied) pass(answer bool, data []byte) {
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	c.proxy.use(Chunk{Connection: c.number, Address: c.proxy.target, Answer: answer, Data: bytes.Clone(data)})
}

func (c *copied) Write(data []byte) (int, error) {
	if len(data) > 0 {
		c.pass(false, data)
	}
	return c.Conn.Write(data)
}

func (c *copied) Read(data []byte) (int, error) {
	n, err := c.Conn.Read(data)
	if n > 0 {
		c.pass(true, data[:n])
	}
	return n, err
}

func (c *copied) Close() error {
	err := c.Conn.Close()
	if !errors.Is(err, net.ErrClosed) {
		c.pass(false, nil)
	}
	return err
}
