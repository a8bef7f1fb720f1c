package main

import (
	"context"
	"slices"

	pb "github.com/libp2p/go-libp2p-pubsub/pb"
)

const (
	maxTopicsPerPeer = 64
	maxNameBytes     = 256 // of a topic or a protocol
)

// topicState is what gossipsub knows of one peer. The peer table's lock guards it.
type topicState struct {
	subscriptions map[string]bool
	meshes        map[string]bool
	reported      map[string]bool // each topic once per connection, so that a peer cannot flood the client
	writable      bool            // our stream to it is open
	gossiping     context.Context // done once it is writable and has named its topics
	markGossiping context.CancelFunc
}

func newTopicState() topicState {
	gossiping, mark := context.WithCancel(context.Background())
	return topicState{
		subscriptions: map[string]bool{}, meshes: map[string]bool{}, reported: map[string]bool{}, gossiping: gossiping, markGossiping: mark,
	}
}

// apply records changes of subscriptions, and returns those within the limits.
func (s *topicState) apply(changes []*pb.RPC_SubOpts) []*pb.RPC_SubOpts {
	defer s.checkGossiping()
	return slices.DeleteFunc(changes, func(change *pb.RPC_SubOpts) bool {
		topic := change.GetTopicid()
		switch {
		case !change.GetSubscribe():
			delete(s.subscriptions, topic)
		case len(topic) > maxNameBytes, !s.subscriptions[topic] && len(s.subscriptions) >= maxTopicsPerPeer:
			return true
		default:
			s.subscriptions[topic] = true
		}
		return false
	})
}

func (s *topicState) streamOpened() {
	s.writable = true
	s.checkGossiping()
}

func (s *topicState) checkGossiping() {
	if s.writable && len(s.subscriptions) > 0 {
		s.markGossiping()
	}
}

// joined returns those of our topics in which a published message would reach the peer.
func (s *topicState) joined(own map[string]bool) []string {
	topics := []string{}
	for topic := range own {
		if s.writable && s.subscriptions[topic] {
			topics = append(topics, topic)
		}
	}
	return topics
}

func (s *topicState) newlyJoined(own map[string]bool) []string {
	topics := slices.DeleteFunc(s.joined(own), func(topic string) bool { return s.reported[topic] })
	for _, topic := range topics {
		s.reported[topic] = true
	}
	return topics
}
