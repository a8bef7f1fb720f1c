package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	madns "github.com/multiformats/go-multiaddr-dns"
)

const (
	firstRedial = 500 * time.Millisecond
	lastRedial  = 30 * time.Second
	lazyRedial  = 2 * time.Minute // while there are enough other peers
	// A full peer accepts a connection and closes it again, which must not reset the backoff.
	stableAfter = gracePeriod + 5*time.Second
)

var errSelf = errors.New("it is this peer's own address")

// bootstrapDialer keeps one bootstrap peer connected.
type bootstrapDialer struct {
	host    host.Host
	peers   *peerTable
	parent  client
	address ma.Multiaddr
	timeout time.Duration
}

// run calls tried once an attempt has failed, or gossip has begun.
func (d bootstrapDialer) run(tried func()) {
	for delay := time.Duration(0); ; {
		id, err := d.dial()
		connected := time.Now()
		if m := d.peers.find(id); m != nil {
			stop := context.AfterFunc(m.gossiping, tried)
			<-m.gone.Done()
			stop()
		} else if err != nil && !errors.Is(err, errSelf) { // all peers may share one list
			d.parent.tell(notice{Type: "dialFailed", Address: d.address.String(), Error: cause(err).Error()})
		}
		tried()
		delay = nextRedial(delay, time.Since(connected))
		time.Sleep(delay/2 + rand.N(delay/2))
		// Otherwise, the peers that do not fit into a full bootstrap peer would keep replacing each other there.
		for until := time.Now().Add(lazyRedial/2 + rand.N(lazyRedial/2)); d.peers.hasEnough() && time.Now().Before(until); {
			time.Sleep(time.Second)
		}
	}
}

func nextRedial(last, connectedFor time.Duration) time.Duration {
	if connectedFor >= stableAfter {
		return firstRedial
	}
	return min(max(2*last, firstRedial), lastRedial)
}

// dial takes the first of the name's addresses that answers.
func (d bootstrapDialer) dial() (peer.ID, error) {
	ctx, cancel := context.WithTimeout(context.Background(), d.timeout)
	defer cancel()
	addresses, err := resolve(ctx, d.address, 3)
	if err != nil {
		return "", err
	}
	err = errors.New("the name has no TCP address")
	for _, resolved := range addresses {
		address, id := peer.SplitAddr(resolved)
		if id == "" && isOwn(d.host, address) {
			id = d.host.ID()
		}
		if id == "" {
			if id, err = d.identify(ctx, address); err != nil {
				continue
			}
		}
		if id == d.host.ID() {
			err = errSelf
			continue
		}
		d.peers.setBootstrap(d.address, id)
		if err = connect(ctx, d.host, id, []ma.Multiaddr{address}); err == nil {
			return id, nil
		}
	}
	return "", err
}

// isOwn spares a connection to oneself. An address that is translated on the way is still dialed, since it may lead to others too.
func isOwn(h host.Host, address ma.Multiaddr) bool {
	listening, _ := h.Network().InterfaceListenAddresses()
	return slices.ContainsFunc(listening, address.Equal)
}

// resolve follows /dnsaddr records, which may name further names, to this depth.
func resolve(ctx context.Context, address ma.Multiaddr, depth int) ([]ma.Multiaddr, error) {
	if !isTCP(address) || depth < 0 {
		return nil, nil
	}
	if !madns.Matches(address) {
		return []ma.Multiaddr{address}, nil
	}
	named, err := madns.Resolve(ctx, address)
	var addresses []ma.Multiaddr
	for _, next := range named[:min(len(named), maxDialedAddresses)] {
		more, _ := resolve(ctx, next, depth-1)
		addresses = append(addresses, more...)
	}
	return addresses, err
}

// identify learns who listens at an address. libp2p dials only a named peer, so it asks for this peer itself and reads the refusal.
func (d bootstrapDialer) identify(ctx context.Context, address ma.Multiaddr) (peer.ID, error) {
	transport := d.host.Network().(*swarm.Swarm).TransportForDialing(address)
	if transport == nil || !isDialable(address) {
		return "", errors.New("link-local, multicast and unspecified addresses are not dialed")
	}
	connection, err := transport.Dial(ctx, address, d.host.ID())
	if mismatch, ok := errors.AsType[sec.ErrPeerIDMismatch](err); ok {
		return mismatch.Actual, nil
	}
	if err != nil {
		return "", err
	}
	connection.Close()
	return d.host.ID(), nil
}

// connect dials now. Its callers have their own backoff, and libp2p's would add up to five minutes.
func connect(ctx context.Context, h host.Host, id peer.ID, addresses []ma.Multiaddr) error {
	h.Network().(*swarm.Swarm).Backoff().Clear(id)
	return h.Connect(ctx, peer.AddrInfo{ID: id, Addrs: addresses})
}

// cause shortens libp2p's report of a failed dial, which has a line for each address.
func cause(err error) error {
	if dial, ok := errors.AsType[*swarm.DialError](err); ok && len(dial.DialErrors) > 0 {
		return dial.DialErrors[0].Cause
	}
	return err
}
