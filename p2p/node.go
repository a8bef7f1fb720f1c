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

// node is the running host with its parts.
type node struct {
	host         host.Host
	peers        *peerTable
	gossip       *gossip
	server       *server
	traffic      traffic
	bootstrapped context.Context // done once each bootstrap peer was tried, or after bootstrapWait
	published    atomic.Pointer[time.Time]
}

func startNode(s settings, parent client) (*node, error) {
	c, err := loadConfig(s)
	if err != nil {
		return nil, err
	}
	n := &node{peers: newPeerTable(c, parent)}
	h, err := newHost(c, n.peers, &n.traffic)
	if err != nil {
		return nil, err
	}
	n.host = h
	n.server = newServer(h, n.peers, parent)
	if n.gossip, err = newGossip(h, c.heartbeat, n.peers, parent); err != nil {
		return nil, err
	}
	connections := h.Network().(*swarm.Swarm)
	if err := listen(connections, c.listen); err != nil {
		return nil, err
	}
	h.Start()
	go n.peers.closeIdle()
	n.bootstrap(c, parent)
	if c.mdns {
		if err := startMDNS(h); err != nil {
			slog.Warn("mDNS is off", "error", err)
		}
	}
	return n, nil
}

func (n *node) bootstrap(c config, parent client) {
	var tried sync.WaitGroup
	var done context.CancelFunc
	n.bootstrapped, done = context.WithTimeout(context.Background(), bootstrapWait)
	for _, address := range c.bootstrap {
		tried.Add(1)
		dialer := bootstrapDialer{n.host, n.peers, parent, address, c.dialTimeout}
		go dialer.run(sync.OnceFunc(tried.Done))
	}
	go func() {
		tried.Wait()
		done()
	}()
}

// subscribe waits for the bootstrap peers, because gossipsub grafts the peers that it knows at once, but later ones only at a heartbeat.
// What they would forward until then is lost.
func (n *node) subscribe(topic string) error {
	<-n.bootstrapped.Done()
	return n.gossip.subscribe(topic)
}

func (n *node) publish(topic string, data []byte) error {
	n.published.Store(new(time.Now()))
	return n.gossip.publish(topic, data)
}

func (n *node) info() infoResult {
	return infoResult{
		Peer: n.host.ID().String(), Addresses: texts(n.host.Addrs()),
		SentBytes: n.traffic.sent.Load(), ReceivedBytes: n.traffic.received.Load(), Dropped: n.gossip.guard.dropped(),
	}
}

func (n *node) listPeers() []peerResult {
	results := []peerResult{}
	for _, id := range n.host.Network().Peers() {
		if topics, score, ok := n.peers.describe(id); ok {
			results = append(results, peerResult{id.String(), texts(n.host.Peerstore().Addrs(id)), topics, score})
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
func (n *node) close() {
	ctx, cancel := context.WithTimeout(network.WithNoDial(context.Background(), "closing"), flushWait)
	defer cancel()
	if last := n.published.Load(); last != nil && time.Since(*last) < 2*time.Second {
		// Gossipsub does not tell when its queues are empty. A ping then follows the messages on each connection.
		time.Sleep(100*time.Millisecond - time.Since(*last))
		var pings sync.WaitGroup
		for _, id := range n.host.Network().Peers() {
			pings.Go(func() { <-ping.Ping(ctx, n.host, id) })
		}
		pings.Wait()
	}
	closed := make(chan error, 1)
	go func() { closed <- n.host.Network().Close() }()
	select {
	case <-closed:
	case <-ctx.Done():
	}
}
