package main

import (
	"net"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/peer"
)

const (
	// n invalid messages cost n² times this: one takes a peer out of the mesh, and with eleven it is not heard at all.
	invalidMessageWeight = -20
	penaltyDuration      = 10 * time.Minute
	// Good behavior earns less than a bootstrap peer is given, so only bootstrap peers may suggest other peers.
	maxEarnedScore = 5
	bootstrapScore = 10
)

func scoreThresholds() *pubsub.PeerScoreThresholds {
	return &pubsub.PeerScoreThresholds{
		GossipThreshold: -500, PublishThreshold: -1000, GraylistThreshold: -2000,
		AcceptPXThreshold: maxEarnedScore + 1, OpportunisticGraftThreshold: 1,
	}
}

// There is no penalty for offering a message ID and not delivering it. js-libp2p and older peers compute other IDs, so that is what
// every honest offer of theirs looks like.
func peerScoring(own func(peer.ID) float64) *pubsub.PeerScoreParams {
	var shared []*net.IPNet
	for _, prefix := range localNetworks {
		shared = append(shared, &net.IPNet{IP: prefix.Addr().AsSlice(), Mask: net.CIDRMask(prefix.Bits(), prefix.Addr().BitLen())})
	}
	return &pubsub.PeerScoreParams{
		Topics: map[string]*pubsub.TopicScoreParams{}, TopicScoreCap: maxEarnedScore,
		AppSpecificScore: own, AppSpecificWeight: 1,
		IPColocationFactorWeight: -5, IPColocationFactorThreshold: 5, IPColocationFactorWhitelist: shared,
		DecayInterval: pubsub.DefaultDecayInterval, DecayToZero: pubsub.DefaultDecayToZero, RetainScore: penaltyDuration,
	}
}

// A topic may be silent for hours, so a peer loses nothing for delivering few messages.
func topicScoring() *pubsub.TopicScoreParams {
	decay := pubsub.ScoreParameterDecay(penaltyDuration)
	return &pubsub.TopicScoreParams{
		TopicWeight:      1,
		TimeInMeshWeight: 0.01, TimeInMeshQuantum: time.Second, TimeInMeshCap: 100,
		FirstMessageDeliveriesWeight: 0.1, FirstMessageDeliveriesDecay: decay, FirstMessageDeliveriesCap: 10,
		InvalidMessageDeliveriesWeight: invalidMessageWeight, InvalidMessageDeliveriesDecay: decay,
	}
}
