package main

import (
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
)

// tracer copies gossipsub's state to the peer table, and counts what gossipsub drops.
type tracer struct {
	peers *peerTable
	guard *guard
}

func (t tracer) OnNewOutboundStream(id peer.ID, _ protocol.ID) {
	t.peers.update(id, func(m *member) { m.streamOpened() })
}

// OnClosedOutboundStream ends the peer's other connections too. Gossipsub has now forgotten the peer's topics, and hears them again only
// on a new connection. This happens after a partition, when the peer redials before its old connection has timed out here.
func (t tracer) OnClosedOutboundStream(id peer.ID) { t.peers.disconnect(id) }

func (t tracer) Graft(id peer.ID, topic string) {
	t.peers.update(id, func(m *member) { m.meshes[topic] = true })
}

func (t tracer) Prune(id peer.ID, topic string) {
	t.peers.update(id, func(m *member) { delete(m.meshes, topic) })
}

func (t tracer) RejectMessage(_ *pubsub.Message, reason string) {
	switch reason {
	case pubsub.RejectMissingSignature, pubsub.RejectInvalidSignature:
		t.guard.count(dropForged)
	case pubsub.RejectValidationQueueFull, pubsub.RejectValidationThrottled:
		t.guard.count(dropOverloaded)
	}
}

func (tracer) Join(string)                          {}
func (tracer) Leave(string)                         {}
func (tracer) ValidateMessage(*pubsub.Message)      {}
func (tracer) DeliverMessage(*pubsub.Message)       {}
func (tracer) DuplicateMessage(*pubsub.Message)     {}
func (tracer) UndeliverableMessage(*pubsub.Message) {}
func (tracer) ThrottlePeer(peer.ID)                 {}
func (tracer) RecvRPC(*pubsub.RPC)                  {}
func (tracer) SendRPC(*pubsub.RPC, peer.ID)         {}
func (tracer) DropRPC(*pubsub.RPC, peer.ID)         {}

func (tracer) SendRPCCompleted(*pubsub.RPC, peer.ID, time.Duration) {}
