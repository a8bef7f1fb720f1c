package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
)

const maxLineBytes = 2 << 20 // a frame in base64, and its call

// client is the parent process, as the parts of the host see it.
type client interface {
	// tell never blocks, so it may be called from libp2p's own loops.
	tell(notice)
	// ask waits for the client's verdict or response.
	ask(context.Context, notice) (call, error)
}

// session speaks the contract with the one client.
type session struct {
	local    atomic.Pointer[localPeer]
	outgoing chan notice
	stalled  chan struct{}
	lastID   atomic.Uint64
	waiting  sync.Map // by ID, the channel for the client's answer
}

func newSession() *session {
	return &session{outgoing: make(chan notice, 16384), stalled: make(chan struct{}, 1)}
}

func (s *session) serve(connection net.Conn) error {
	ended := make(chan error, 1)
	go s.write(connection)
	go func() { ended <- s.read(connection) }()
	select {
	case err := <-ended:
		return err
	case <-s.stalled:
		return errors.New("the client has stopped reading its socket")
	}
}

func (s *session) close() {
	if l := s.local.Load(); l != nil {
		l.close()
	}
}

func (s *session) read(connection net.Conn) error {
	lines := bufio.NewScanner(connection)
	lines.Buffer(nil, maxLineBytes)
	for lines.Scan() {
		var c call
		if json.Unmarshal(lines.Bytes(), &c) != nil {
			return errors.New("the client sent a line that is not a call")
		}
		switch c.Op {
		case "verdict", "response":
			if answer, ok := s.waiting.LoadAndDelete(c.ID); ok {
				answer.(chan call) <- c
			}
		case "start":
			s.reply(c, s.start)
		default:
			go s.reply(c, s.perform)
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("the client sent a line of more than %d bytes", maxLineBytes)
	}
	return nil
}

func (s *session) write(connection net.Conn) {
	buffer := bufio.NewWriter(connection)
	encoder := json.NewEncoder(buffer)
	for line := range s.outgoing {
		if encoder.Encode(line) != nil || len(s.outgoing) == 0 && buffer.Flush() != nil {
			return
		}
	}
}

func (s *session) reply(c call, perform func(call) (any, error)) {
	if result, err := perform(c); err != nil {
		s.outgoing <- notice{Type: "reply", ID: c.ID, Code: codeOf(err), Error: err.Error()}
	} else {
		s.outgoing <- notice{Type: "reply", ID: c.ID, Result: result}
	}
}

func (s *session) start(c call) (any, error) {
	if c.Settings == nil || s.local.Load() != nil {
		return nil, failure(codeInvalid, "start is called once, with settings")
	}
	l, err := startLocalPeer(*c.Settings, s)
	if err != nil {
		return nil, err
	}
	s.local.Store(l)
	return l.info(), nil
}

func (s *session) perform(c call) (any, error) {
	l := s.local.Load()
	if l == nil {
		return nil, failure(codeInvalid, "the first call must be start")
	}
	switch c.Op {
	case "info":
		return l.info(), nil
	case "peers":
		return l.listPeers(), nil
	case "subscribe":
		return nil, l.subscribe(c.Topic)
	case "publish":
		return nil, l.publish(c.Topic, c.Data)
	case "serve":
		return nil, l.server.serve(c.Protocol)
	case "request":
		return l.request(c)
	case "ping":
		return l.ping(c)
	}
	return nil, failure(codeInvalid, "there is no call %q", c.Op)
}

func (s *session) tell(event notice) {
	select {
	case s.outgoing <- event:
	default:
		select {
		case s.stalled <- struct{}{}:
		default:
		}
	}
}

func (s *session) ask(ctx context.Context, question notice) (call, error) {
	// Questions leave room for events, and do not pile up while the client is suspended.
	if len(s.outgoing) >= maxPendingVerdicts+maxPendingRequests {
		return call{}, errors.New("the client is behind")
	}
	question.ID = s.lastID.Add(1)
	answer := make(chan call, 1)
	s.waiting.Store(question.ID, answer)
	defer s.waiting.Delete(question.ID)
	s.tell(question)
	select {
	case c := <-answer:
		return c, nil
	case <-ctx.Done():
		return call{}, ctx.Err()
	}
}
