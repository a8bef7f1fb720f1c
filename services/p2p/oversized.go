package main

import (
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/protocol"
)

// frameCheckingHost lowers the score of a peer that sends an oversized frame. Gossipsub itself only resets the stream.
type frameCheckingHost struct {
	host.Host
	guard *guard
}

func (h frameCheckingHost) SetStreamHandler(id protocol.ID, handler network.StreamHandler) {
	h.Host.SetStreamHandler(id, func(stream network.Stream) {
		checked := &frameCheckingStream{Stream: stream}
		handler(checked)
		if checked.frames.oversized {
			h.guard.punish(stream.Conn().RemotePeer(), dropOversized)
		}
	})
}

type frameCheckingStream struct {
	network.Stream
	frames frameLengths
}

func (s *frameCheckingStream) Read(buffer []byte) (int, error) {
	n, err := s.Stream.Read(buffer)
	s.frames.follow(buffer[:n])
	return n, err
}

// frameLengths follows frames that begin with their length as a varint.
type frameLengths struct {
	length, shift int
	remaining     int // of the current frame's body
	oversized     bool
}

func (f *frameLengths) follow(data []byte) {
	for len(data) > 0 && !f.oversized {
		if f.remaining > 0 {
			n := min(f.remaining, len(data))
			f.remaining, data = f.remaining-n, data[n:]
			continue
		}
		f.length |= int(data[0]&0x7f) << f.shift
		f.shift += 7
		f.oversized = f.length > maxGossipFrameBytes || f.shift > 21
		if data[0] < 0x80 {
			f.remaining, f.length, f.shift = f.length, 0, 0
		}
		data = data[1:]
	}
}
