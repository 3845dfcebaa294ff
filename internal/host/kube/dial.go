package kube

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

// Dial connects to a port on the loopback address of a pod, through the Kubernetes API. It opens no port on this
// machine. If nothing listens, the first read fails.
func (c *Client) Dial(ctx context.Context, namespace, pod string, port int) (net.Conn, error) {
	session, err := c.forward(namespace, pod)
	if err != nil {
		return nil, fmt.Errorf("connect to the pod %s: %w", pod, err)
	}
	headers := http.Header{}
	headers.Set(corev1.StreamType, corev1.StreamTypeError)
	headers.Set(corev1.PortHeader, strconv.Itoa(port))
	headers.Set(corev1.PortForwardRequestIDHeader, "0")
	_, failures := session.CreateStream(headers) // kubelet waits for both streams
	headers.Set(corev1.StreamType, corev1.StreamTypeData)
	data, err := session.CreateStream(headers)
	if err = errors.Join(failures, err, ctx.Err()); err != nil {
		_ = session.Close()
		return nil, fmt.Errorf("connect to port %d of the pod %s: %w", port, pod, err)
	}
	near, far := net.Pipe() // a stream has no deadlines
	go func() {
		_, _ = io.Copy(far, data)
		_ = far.Close()
	}()
	go func() {
		_, _ = io.Copy(data, far)
		_, _ = data.Close(), session.Close()
	}()
	return near, nil
}

func (c *Client) forward(namespace, pod string) (httpstream.Connection, error) {
	url := c.Kube.CoreV1().RESTClient().Post().Resource("pods").
		Namespace(namespace).Name(pod).SubResource("portforward").URL()
	transport, upgrader, err := spdy.RoundTripperFor(c.config)
	if err != nil {
		return nil, err
	}
	old := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, url)
	socket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(url, c.config)
	if err != nil {
		return nil, err
	}
	session, _, err := portforward.NewFallbackDialerForStreaming(socket, old, httpstream.IsUpgradeFailure).
		Dial(portforward.PortForwardProtocolV1Name)
	return session, err
}
