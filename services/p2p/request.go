package main

import (
	"context"
	"errors"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	ma "github.com/multiformats/go-multiaddr"
	"github.com/multiformats/go-multistream"
)

const maxDialedAddresses = 16

func (l *localPeer) request(c call) (any, error) {
	if len(c.Data) > maxFrameBytes {
		return nil, failure(codeInvalid, "the request has %d bytes; the limit is %d", len(c.Data), maxFrameBytes)
	}
	if err := checkName("protocol", c.Protocol); err != nil {
		return nil, err
	}
	return l.withPeer(c, func(ctx context.Context, id peer.ID) (any, error) {
		stream, err := l.host.NewStream(ctx, id, protocol.ID(c.Protocol))
		if err != nil && !isUnsupported(err) { // as when a full peer closes a new connection
			return nil, failure(codeUnreachable, "cannot open a stream to %s: %v", id, err)
		} else if err != nil {
			return nil, err
		}
		defer stream.Close()
		defer context.AfterFunc(ctx, func() { stream.Reset() })()
		if err := writeFrame(stream, c.Data); err != nil {
			return nil, err
		}
		_ = stream.CloseWrite() // fails if the peer has answered and closed already
		data, err := readFrame(stream, reserveFor(stream))
		return requestResult{data}, err
	})
}

func (l *localPeer) ping(c call) (any, error) {
	return l.withPeer(c, func(ctx context.Context, id peer.ID) (any, error) {
		result, answered := <-ping.Ping(ctx, l.host, id)
		if !answered {
			return nil, ctx.Err()
		}
		return pingResult{result.RTT.Nanoseconds()}, result.Error
	})
}

// withPeer connects, and keeps the peer's place while exchange runs.
func (l *localPeer) withPeer(c call, exchange func(context.Context, peer.ID) (any, error)) (any, error) {
	id, err := peer.Decode(c.Peer)
	if err != nil {
		return nil, failure(codeUnreachable, "%q is not a peer ID", c.Peer)
	}
	defer l.peers.use(id)()
	timeout := min(milliseconds(c.TimeoutMs), requestTimeout)
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if err := connect(ctx, l.host, id, dialable(c.Addresses)); err != nil {
		return nil, failure(codeUnreachable, "cannot connect to %s: %v", id, cause(err))
	}
	result, err := exchange(network.WithNoDial(ctx, "connected"), id)
	switch {
	case err == nil, codeOf(err) == codeUnreachable:
		return result, err
	case isUnsupported(err):
		return nil, failure(codeUnsupported, "%s does not speak the protocol", id)
	case ctx.Err() != nil:
		return nil, failure(codeNoResponse, "%s did not answer within %s", id, timeout)
	}
	return nil, failure(codeNoResponse, "%s did not answer: %v", id, err)
}

func isUnsupported(err error) bool { return errors.Is(err, multistream.ErrNotSupported[protocol.ID]{}) }

// dialable skips what it cannot use, because other peers have named these addresses.
func dialable(texts []string) []ma.Multiaddr {
	var addresses []ma.Multiaddr
	for _, text := range texts {
		if address, err := ma.NewMultiaddr(text); err == nil && isTCP(address) && len(addresses) < maxDialedAddresses {
			address, _ = peer.SplitAddr(address)
			addresses = append(addresses, address)
		}
	}
	return addresses
}
