package main

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/expirable"
	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/peer"
	"golang.org/x/time/rate"
)

const (
	maxPendingVerdictsPerPeer = 512
	rememberedPeers           = 4096
	sequenceNumberBytes       = 8
	maxPeerIDBytes            = 64
)

// Why a message did not reach the client.
const (
	dropOversized   = "oversized"
	dropForged      = "forged"
	dropRateLimited = "rate_limited"
	dropOverloaded  = "overloaded"
)

// peerLimits bounds what one connected peer may send.
type peerLimits struct {
	messages, bytes, requests *rate.Limiter
	verdicts, openRequests    chan struct{}
}

func newPeerLimits() *peerLimits {
	return &peerLimits{
		messages: rate.NewLimiter(1000, 2000), bytes: rate.NewLimiter(2<<20, 4<<20), requests: rate.NewLimiter(100, 200),
		verdicts: make(chan struct{}, maxPendingVerdictsPerPeer), openRequests: make(chan struct{}, maxRequestsPerPeer),
	}
}

// guard drops gossip that is over a limit, before it costs a signature check or a verdict.
type guard struct {
	self  peer.ID
	peers *peerTable
	// For all peers together. They bound gossipsub's caches, which keep IDs for two minutes and messages for five heartbeats.
	messages, bytes *rate.Limiter
	departed        *peerLimits // for the last messages of all peers that have left

	mutex    sync.Mutex
	authors  *expirable.LRU[peer.ID, *rate.Limiter]
	offenses *expirable.LRU[peer.ID, int]
	drops    map[string]int64
}

func newGuard(self peer.ID, peers *peerTable) *guard {
	return &guard{
		self: self, peers: peers, departed: newPeerLimits(), messages: rate.NewLimiter(5000, 10000), bytes: rate.NewLimiter(8<<20, 16<<20),
		authors:  expirable.NewLRU[peer.ID, *rate.Limiter](rememberedPeers, nil, penaltyDuration),
		offenses: expirable.NewLRU[peer.ID, int](rememberedPeers, nil, penaltyDuration),
		drops:    map[string]int64{dropOversized: 0, dropForged: 0, dropRateLimited: 0, dropOverloaded: 0},
	}
}

// inspect removes from a frame what its sender may not send.
func (g *guard) inspect(sender peer.ID, frame *pubsub.RPC) error {
	if len(frame.Subscriptions) > 0 {
		changes := frame.Subscriptions
		frame.Subscriptions = nil
		g.peers.update(sender, func(m *member) { frame.Subscriptions = m.apply(changes) })
	}
	limits := g.limitsOf(sender)
	frame.Publish = slices.DeleteFunc(frame.Publish, func(message *pb.Message) bool {
		// Gossipsub would punish this. But we ask for our own messages when a peer has other IDs for them, or after a restart.
		if peer.ID(message.From) == g.self {
			return true
		}
		// The two make the message's ID, which is remembered.
		if len(message.Seqno) != sequenceNumberBytes || len(message.From) > maxPeerIDBytes {
			g.punish(sender, dropForged)
			return true
		}
		if !limits.messages.Allow() || !limits.bytes.AllowN(time.Now(), len(message.Data)) {
			g.count(dropRateLimited)
			return true
		}
		if !g.messages.Allow() {
			g.count(dropOverloaded)
			return true
		}
		return false
	})
	return nil
}

// reserveVerdict is called for new messages with a valid signature, so nobody can use up another author's rate.
func (g *guard) reserveVerdict(forwarder peer.ID, message *pubsub.Message) (release func(), ok bool) {
	if !g.authorRate(message.GetFrom()).Allow() {
		g.count(dropRateLimited)
		return nil, false
	}
	pending := g.limitsOf(forwarder).verdicts
	if g.bytes.AllowN(time.Now(), len(message.Data)) {
		select {
		case pending <- struct{}{}:
			return func() { <-pending }, true
		default:
		}
	}
	g.count(dropOverloaded)
	return nil, false
}

func (g *guard) limitsOf(id peer.ID) *peerLimits {
	if m := g.peers.find(id); m != nil {
		return m.limits
	}
	return g.departed
}

func (g *guard) authorRate(author peer.ID) *rate.Limiter {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	limiter, known := g.authors.Get(author)
	if !known {
		limiter = rate.NewLimiter(200, 400)
		g.authors.Add(author, limiter)
	}
	return limiter
}

// punish lowers the score for what gossipsub's own scoring does not see.
func (g *guard) punish(sender peer.ID, reason string) {
	g.count(reason)
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.offenses.Add(sender, g.offensesOf(sender)+1)
}

func (g *guard) offensesOf(id peer.ID) int {
	offenses, _ := g.offenses.Peek(id)
	return offenses
}

func (g *guard) count(reason string) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.drops[reason]++
}

func (g *guard) dropped() map[string]int64 {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	return maps.Clone(g.drops)
}
