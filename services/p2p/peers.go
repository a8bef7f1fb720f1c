package main

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	idleTimeout = time.Minute
	enoughPeers = 8 // for a mesh of six
)

// member is a connected peer.
type member struct {
	since       time.Time
	connections map[network.Conn]bool
	gone        context.Context
	leave       context.CancelFunc
	limits      *peerLimits
	announced   bool // the client has heard of it
	idleSince   time.Time
	topicState
}

// peerTable holds the connected peers, never more than the limit, and tells the client of changes.
type peerTable struct {
	maxPeers       int
	acceptsInbound bool
	parent         client
	network        network.Network

	mutex     sync.Mutex
	members   map[peer.ID]*member
	bootstrap map[string]peer.ID // by configured address
	inUse     map[peer.ID]int    // the client's open requests
	ownTopics map[string]bool
	scores    map[peer.ID]float64
}

func newPeerTable(c config, parent client) *peerTable {
	return &peerTable{
		maxPeers: c.maxPeers, acceptsInbound: c.acceptsInbound, parent: parent,
		members: map[peer.ID]*member{}, bootstrap: map[string]peer.ID{}, inUse: map[peer.ID]int{}, ownTopics: map[string]bool{},
	}
}

func (t *peerTable) watch(n network.Network) {
	t.network = n
	n.Notify(&network.NotifyBundle{
		ConnectedF:    func(_ network.Network, c network.Conn) { t.update(c.RemotePeer(), func(*member) {}) },
		DisconnectedF: func(_ network.Network, c network.Conn) { t.disconnected(c) },
	})
}

// update changes a member, if the peer is one.
func (t *peerTable) update(id peer.ID, change func(*member)) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if m := t.members[id]; m != nil {
		change(m)
		t.report(id, m)
	}
}

func (t *peerTable) report(id peer.ID, m *member) {
	if !m.announced {
		m.announced = true
		t.parent.tell(notice{Type: "connected", Peer: id.String()})
	}
	for _, topic := range m.newlyJoined(t.ownTopics) {
		t.parent.tell(notice{Type: "joined", Peer: id.String(), Topic: topic})
	}
}

// hasEnough tells whether gossip needs no further peer.
func (t *peerTable) hasEnough() bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	gossiping := 0
	for id, m := range t.members {
		if m.gossiping.Err() != nil && t.scores[id] >= 0 {
			gossiping++
		}
	}
	return gossiping >= enoughPeers
}

func (t *peerTable) mayDial(id peer.ID) bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return t.members[id] != nil || len(t.members) < t.maxPeers || t.isProtected(id)
}

func (t *peerTable) admit(connection network.Conn) bool {
	id := connection.RemotePeer()
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.members[id] == nil {
		if connection.Stat().Direction == network.DirInbound && !t.acceptsInbound && !t.isProtected(id) {
			return false
		}
		if len(t.members) >= t.maxPeers && !t.makeRoom(id) {
			return false
		}
		gone, leave := context.WithCancel(context.Background())
		t.members[id] = &member{
			since: time.Now(), connections: map[network.Conn]bool{}, gone: gone, leave: leave,
			limits: newPeerLimits(), topicState: newTopicState(),
		}
	}
	t.members[id].connections[connection] = true
	return true
}

func (t *peerTable) makeRoom(newcomer peer.ID) bool {
	var peers []standing
	for id, m := range t.members {
		peers = append(peers, standing{id, t.isProtected(id), len(m.meshes) > 0, time.Since(m.since), t.scores[id]})
	}
	id, found := replaceable(standing{id: newcomer, protected: t.isProtected(newcomer)}, peers)
	if found {
		t.remove(id)
	}
	return found
}

func (t *peerTable) disconnected(connection network.Conn) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if m := t.members[connection.RemotePeer()]; m != nil {
		delete(m.connections, connection)
		if len(m.connections) == 0 {
			t.remove(connection.RemotePeer())
		}
	}
}

func (t *peerTable) disconnect(id peer.ID) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.members[id] != nil {
		t.remove(id)
	}
}

func (t *peerTable) remove(id peer.ID) {
	m := t.members[id]
	delete(t.members, id)
	m.leave()
	for connection := range m.connections {
		go connection.Close()
	}
	if m.announced {
		t.parent.tell(notice{Type: "disconnected", Peer: id.String()})
	}
}

// closeIdle disconnects the peers that have had no stream for a minute. A peer that gossips always has one.
func (t *peerTable) closeIdle() {
	for now := range time.Tick(idleTimeout / 6) {
		for _, id := range t.network.Peers() {
			busy := slices.ContainsFunc(t.network.ConnsToPeer(id), func(c network.Conn) bool { return len(c.GetStreams()) > 0 })
			idle := false
			t.update(id, func(m *member) {
				if busy || m.idleSince.IsZero() {
					m.idleSince = now
				}
				idle = now.Sub(m.idleSince) >= idleTimeout && !t.isProtected(id)
			})
			if idle {
				t.disconnect(id)
			}
		}
	}
}

func (t *peerTable) isProtected(id peer.ID) bool { return t.inUse[id] > 0 || t.hasBootstrap(id) }

func (t *peerTable) hasBootstrap(id peer.ID) bool {
	for _, known := range t.bootstrap {
		if known == id {
			return true
		}
	}
	return false
}

func (t *peerTable) isBootstrap(id peer.ID) bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return t.hasBootstrap(id)
}

func (t *peerTable) setBootstrap(address ma.Multiaddr, id peer.ID) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.bootstrap[address.String()] = id
}

// use protects a peer until the returned function is called.
func (t *peerTable) use(id peer.ID) (release func()) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.inUse[id]++
	return func() {
		t.mutex.Lock()
		defer t.mutex.Unlock()
		if m := t.members[id]; m != nil {
			m.idleSince = time.Time{}
		}
		if t.inUse[id]--; t.inUse[id] == 0 {
			delete(t.inUse, id)
		}
	}
}

// find returns nil unless the peer is connected. Only gone, limits and gossiping may be read without the table's lock.
func (t *peerTable) find(id peer.ID) *member {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return t.members[id]
}

func (t *peerTable) subscribed(topic string) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.ownTopics[topic] = true
	for id, m := range t.members {
		t.report(id, m)
	}
}

func (t *peerTable) setScores(scores map[peer.ID]float64) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.scores = scores
}

func (t *peerTable) describe(id peer.ID) (topics []string, score float64, connected bool) {
	t.update(id, func(m *member) {
		topics, score, connected = m.joined(t.ownTopics), t.scores[id], true
	})
	return
}
