package main

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/peer"
)

type silentClient struct{}

func (silentClient) tell(notice)                               {}
func (silentClient) ask(context.Context, notice) (call, error) { return call{}, nil }

// withGuard runs a test while the clock stands still, so that rates are exact.
func withGuard(t *testing.T, test func(*testing.T, *guard)) {
	peers := newPeerTable(config{}, silentClient{})
	for _, id := range []peer.ID{"loud", "quiet"} {
		peers.members[id] = &member{limits: newPeerLimits(), topicState: newTopicState()}
	}
	g := newGuard("self", peers)
	synctest.Test(t, func(t *testing.T) { test(t, g) })
}

func message(author string, bytes int) *pb.Message {
	return &pb.Message{From: []byte(author), Seqno: make([]byte, sequenceNumberBytes), Data: make([]byte, bytes)}
}

func passing(g *guard, sender peer.ID, count int, m *pb.Message) int {
	frame := &pubsub.RPC{}
	for range count {
		frame.Publish = append(frame.Publish, m)
	}
	_ = g.inspect(sender, frame)
	return len(frame.Publish)
}

func expect[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func TestLimitsTheMessagesOfEachPeer(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		expect(t, "a flood", passing(g, "loud", 2500, message("author", 1)), 2000)
		expect(t, "counted", g.dropped()[dropRateLimited], 500)
		expect(t, "large messages of another peer", passing(g, "quiet", 200, message("author", 32<<10)), 128)
	})
}

func TestPunishesAnOverlongMessageID(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		long := message("author", 1)
		long.Seqno = make([]byte, 1000)

		expect(t, "long sequence number", passing(g, "loud", 1, long), 0)
		expect(t, "long author", passing(g, "loud", 1, message(strings.Repeat("a", 1000), 1)), 0)
		expect(t, "score", (&gossip{guard: g, peers: g.peers}).ownScore("loud"), -80)
	})
}

func TestDropsOwnMessagesWithoutPunishment(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		expect(t, "passing", passing(g, "quiet", 1, message("self", 1)), 0)
		expect(t, "offenses", g.offensesOf("quiet"), 0)
		expect(t, "counted", g.dropped()[dropForged], 0)
	})
}

func TestLimitsTheMessagesOfEachAuthor(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		passed := 0
		for range 500 {
			if release, ok := g.reserveVerdict("quiet", &pubsub.Message{Message: message("flooder", 1)}); ok {
				release()
				passed++
			}
		}
		_, other := g.reserveVerdict("quiet", &pubsub.Message{Message: message("other", 1)})

		expect(t, "of the flooder", passed, 400)
		expect(t, "of another author", other, true)
	})
}

func TestLimitsThePendingVerdictsOfEachPeer(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		for i := range maxPendingVerdictsPerPeer + 1 {
			g.reserveVerdict("loud", &pubsub.Message{Message: message(fmt.Sprint(i), 1)})
		}
		_, other := g.reserveVerdict("quiet", &pubsub.Message{Message: message("other", 1)})

		expect(t, "dropped", g.dropped()[dropOverloaded], 1)
		expect(t, "of another peer", other, true)
	})
}

func TestLimitsTheTopicsOfEachPeer(t *testing.T) {
	withGuard(t, func(t *testing.T, g *guard) {
		passed := 0
		for i := range 100 {
			frame := &pubsub.RPC{}
			for _, topic := range []string{fmt.Sprint(i), strings.Repeat("t", maxNameBytes+1)} {
				frame.Subscriptions = append(frame.Subscriptions, &pb.RPC_SubOpts{Subscribe: new(true), Topicid: &topic})
			}
			_ = g.inspect("loud", frame)
			passed += len(frame.Subscriptions)
		}

		expect(t, "topics", passed, maxTopicsPerPeer)
	})
}
