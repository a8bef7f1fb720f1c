package main

import (
	"context"
	"errors"
	"sync"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
)

const (
	maxGossipFrameBytes = 64 << 10
	maxMessageBytes     = 63 << 10 // leaves room for author, topic and signature
	maxPendingVerdicts  = 1024
	verdictTimeout      = 10 * time.Second
)

// gossip is gossipsub, with the client as its validator.
type gossip struct {
	self   peer.ID
	pubsub *pubsub.PubSub
	peers  *peerTable
	guard  *guard
	parent client

	mutex  sync.Mutex
	topics map[string]*pubsub.Topic
}

func newGossip(h host.Host, heartbeat time.Duration, peers *peerTable, parent client) (*gossip, error) {
	g := &gossip{self: h.ID(), peers: peers, guard: newGuard(h.ID(), peers), parent: parent, topics: map[string]*pubsub.Topic{}}
	parameters := pubsub.DefaultGossipSubParams()
	parameters.HeartbeatInterval = heartbeat
	parameters.Connectors = 2 // so that few dials are under way when there are enough peers
	var err error
	g.pubsub, err = pubsub.NewGossipSub(context.Background(), frameCheckingHost{sparingHost{h, peers}, g.guard},
		pubsub.WithGossipSubProtocols([]protocol.ID{pubsub.GossipSubID_v11, pubsub.GossipSubID_v10}, pubsub.GossipSubDefaultFeatures),
		pubsub.WithGossipSubParams(parameters),
		pubsub.WithMessageSignaturePolicy(pubsub.StrictSign),
		pubsub.WithFloodPublish(true),
		pubsub.WithPeerExchange(true),
		pubsub.WithMaxMessageSize(maxGossipFrameBytes),
		pubsub.WithMaxControlMessageSize(maxGossipFrameBytes),
		pubsub.WithPeerOutboundQueueSize(512),
		pubsub.WithValidateQueueSize(maxPendingVerdicts),
		pubsub.WithValidateThrottle(maxPendingVerdicts),
		pubsub.WithAppSpecificRpcInspector(g.guard.inspect),
		pubsub.WithPeerScore(peerScoring(g.ownScore), scoreThresholds()),
		pubsub.WithPeerScoreInspect(peers.setScores, 500*time.Millisecond),
		pubsub.WithRawTracer(tracer{peers, g.guard}))
	return g, err
}

// sparingHost dials the peers that a bootstrap peer suggests only while there are too few. Gossipsub would dial them all, until every
// peer is full.
type sparingHost struct {
	host.Host
	peers *peerTable
}

func (h sparingHost) Connect(ctx context.Context, suggested peer.AddrInfo) error {
	if h.peers.hasEnough() {
		return errors.New("there are enough peers")
	}
	return h.Host.Connect(ctx, suggested)
}

func (g *gossip) ownScore(id peer.ID) float64 {
	offenses := float64(g.guard.offensesOf(id))
	score := invalidMessageWeight * offenses * offenses
	if g.peers.isBootstrap(id) {
		score += bootstrapScore
	}
	return score
}

func (g *gossip) join(name string) (*pubsub.Topic, error) {
	if err := checkName("topic", name); err != nil {
		return nil, err
	}
	g.mutex.Lock()
	defer g.mutex.Unlock()
	if topic := g.topics[name]; topic != nil {
		return topic, nil
	}
	if len(g.topics) >= maxTopicsPerPeer {
		return nil, failure(codeInvalid, "cannot use the topic %s: the limit is %d topics", name, maxTopicsPerPeer)
	}
	topic, err := g.pubsub.Join(name)
	if err != nil {
		return nil, err
	}
	g.topics[name] = topic
	return topic, topic.SetScoreParams(topicScoring())
}

func checkName(kind, name string) error {
	if name == "" || len(name) > maxNameBytes {
		return failure(codeInvalid, "the name of a %s must have 1 to %d bytes", kind, maxNameBytes)
	}
	return nil
}

func (g *gossip) subscribe(name string) error {
	topic, err := g.join(name)
	if err != nil {
		return err
	}
	if err := g.pubsub.RegisterTopicValidator(name, g.validate, pubsub.WithValidatorTimeout(verdictTimeout)); err != nil {
		return failure(codeInvalid, "cannot subscribe to %s: %v", name, err)
	}
	// The client gets each message from the validator, so nothing is left to deliver.
	if _, err := topic.Relay(); err != nil {
		return err
	}
	g.peers.subscribed(name)
	return nil
}

func (g *gossip) publish(name string, data []byte) error {
	if len(data) > maxMessageBytes {
		return failure(codeInvalid, "the message has %d bytes; the limit is %d", len(data), maxMessageBytes)
	}
	topic, err := g.join(name)
	if err != nil {
		return err
	}
	return topic.Publish(context.Background(), data)
}

func (g *gossip) validate(ctx context.Context, forwarder peer.ID, message *pubsub.Message) pubsub.ValidationResult {
	if forwarder == g.self {
		return pubsub.ValidationAccept
	}
	if len(message.Data) > maxMessageBytes {
		g.guard.count(dropOversized)
		return pubsub.ValidationReject
	}
	release, ok := g.guard.reserveVerdict(forwarder, message)
	if !ok {
		return pubsub.ValidationIgnore
	}
	defer release()
	answer, err := g.parent.ask(ctx, notice{
		Type: "message", Topic: message.GetTopic(), Author: message.GetFrom().String(), Peer: forwarder.String(), Data: message.Data,
	})
	switch {
	case err != nil:
		g.guard.count(dropOverloaded)
	case answer.Verdict == "accept":
		return pubsub.ValidationAccept
	case answer.Verdict == "reject":
		return pubsub.ValidationReject
	}
	return pubsub.ValidationIgnore
}
