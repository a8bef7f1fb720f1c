package main

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	bootstrapWait = time.Second
	flushWait     = time.Second
)

// localPeer is the running host with its parts.
type localPeer struct {
	host         host.Host
	peers        *peerTable
	gossip       *gossip
	server       *server
	traffic      traffic
	bootstrapped context.Context // done once each bootstrap peer was tried, or after bootstrapWait
	published    atomic.Pointer[time.Time]
}

func startLocalPeer(s settings, parent client) (*localPeer, error) {
	c, err := loadConfig(s)
	if err != nil {
		return nil, err
	}
	l := &localPeer{peers: newPeerTable(c, parent)}
	h, err := newHost(c, l.peers, &l.traffic)
	if err != nil {
		return nil, err
	}
	l.host = h
	l.server = newServer(h, l.peers, parent)
	if l.gossip, err = newGossip(h, c.heartbeat, l.peers, parent); err != nil {
		return nil, err
	}
	connections := h.Network().(*swarm.Swarm)
	if err := listen(connections, c.listen); err != nil {
		return nil, err
	}
	h.Start()
	go l.peers.closeIdle()
	l.bootstrap(c, parent)
	if c.mdns {
		if err := startMDNS(h); err != nil {
			slog.Warn("mDNS is off", "error", err)
		}
	}
	return l, nil
}

func (l *localPeer) bootstrap(c config, parent client) {
	var tried sync.WaitGroup
	var done context.CancelFunc
	l.bootstrapped, done = context.WithTimeout(context.Background(), bootstrapWait)
	for _, address := range c.bootstrap {
		tried.Add(1)
		dialer := bootstrapDialer{l.host, l.peers, parent, address, c.dialTimeout}
		go dialer.run(sync.OnceFunc(tried.Done))
	}
	go func() {
		tried.Wait()
		done()
	}()
}

// subscribe waits for the bootstrap peers, because gossipsub grafts the peers that it knows at once, but later ones only at a heartbeat.
// What they would forward until then is lost.
func (l *localPeer) subscribe(topic string) error {
	<-l.bootstrapped.Done()
	return l.gossip.subscribe(topic)
}

func (l *localPeer) publish(topic string, data []byte) error {
	l.published.Store(new(time.Now()))
	return l.gossip.publish(topic, data)
}

func (l *localPeer) info() infoResult {
	return infoResult{
		Peer: l.host.ID().String(), Addresses: texts(l.host.Addrs()),
		SentBytes: l.traffic.sent.Load(), ReceivedBytes: l.traffic.received.Load(), Dropped: l.gossip.guard.dropped(),
	}
}

func (l *localPeer) listPeers() []peerResult {
	results := []peerResult{}
	for _, id := range l.host.Network().Peers() {
		if topics, score, ok := l.peers.describe(id); ok {
			results = append(results, peerResult{id.String(), texts(l.host.Peerstore().Addrs(id)), topics, score})
		}
	}
	return results
}

func texts(addresses []ma.Multiaddr) []string {
	all := []string{}
	for _, address := range addresses {
		if isTCP(address) && len(all) < maxAddresses {
			all = append(all, address.String())
		}
	}
	return all
}

// close lets the last messages arrive: libp2p resets its connections, which discards what is under way.
func (l *localPeer) close() {
	ctx, cancel := context.WithTimeout(network.WithNoDial(context.Background(), "closing"), flushWait)
	defer cancel()
	if last := l.published.Load(); last != nil && time.Since(*last) < 2*time.Second {
		// Gossipsub does not tell when its queues are empty. A ping then follows the messages on each connection.
		time.Sleep(100*time.Millisecond - time.Since(*last))
		var pings sync.WaitGroup
		for _, id := range l.host.Network().Peers() {
			pings.Go(func() { <-ping.Ping(ctx, l.host, id) })
		}
		pings.Wait()
	}
	closed := make(chan error, 1)
	go func() { closed <- l.host.Network().Close() }()
	select {
	case <-closed:
	case <-ctx.Done():
	}
}
