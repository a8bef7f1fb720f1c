package main

import (
	"context"
	"errors"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
)

const (
	requestTimeout     = 30 * time.Second
	maxStreamsPerPeer  = 128
	maxRequestsPerPeer = 16 // further streams wait
	maxPendingRequests = 128
)

// server hands other peers' requests to the client.
type server struct {
	host    host.Host
	peers   *peerTable
	parent  client
	pending chan struct{}
}

func newServer(h host.Host, peers *peerTable, parent client) *server {
	return &server{h, peers, parent, make(chan struct{}, maxPendingRequests)}
}

func (s *server) serve(name string) error {
	if err := checkName("protocol", name); err != nil {
		return err
	}
	s.host.SetStreamHandler(protocol.ID(name), func(stream network.Stream) {
		if s.answer(stream) != nil {
			stream.Reset()
		} else {
			stream.Close()
		}
	})
	return nil
}

func (s *server) answer(stream network.Stream) error {
	sender := stream.Conn().RemotePeer()
	m := s.peers.find(sender)
	if m == nil {
		return errors.New("not connected")
	}
	s.peers.update(sender, func(m *member) { m.idleSince = time.Time{} })
	ctx, cancel := context.WithTimeout(m.gone, requestTimeout)
	defer cancel()
	if err := errors.Join(stream.SetDeadline(time.Now().Add(requestTimeout)), m.limits.requests.Wait(ctx)); err != nil {
		return err
	}
	if err := acquire(ctx, m.limits.openRequests); err != nil {
		return err
	}
	defer func() { <-m.limits.openRequests }()
	data, err := readFrame(stream, reserveFor(stream))
	if err != nil {
		return err
	}
	response, err := s.ask(ctx, notice{Type: "request", Protocol: string(stream.Protocol()), Peer: sender.String(), Data: data})
	if err != nil {
		return err
	}
	if response.Data == nil || len(response.Data) > maxFrameBytes {
		return errors.New("the client has no response")
	}
	if err := reserveFor(stream)(len(response.Data)); err != nil {
		return err
	}
	return writeFrame(stream, response.Data)
}

// ask takes a place only for a complete request, so that slow senders keep nobody else waiting.
func (s *server) ask(ctx context.Context, request notice) (call, error) {
	if err := acquire(ctx, s.pending); err != nil {
		return call{}, err
	}
	defer func() { <-s.pending }()
	return s.parent.ask(ctx, request)
}

func acquire(ctx context.Context, places chan<- struct{}) error {
	select {
	case places <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// reserveFor counts memory against libp2p's limits until the stream closes. The priority leaves some for new connections.
func reserveFor(stream network.Stream) func(int) error {
	return func(bytes int) error { return stream.Scope().ReserveMemory(bytes, network.ReservationPriorityHigh) }
}
