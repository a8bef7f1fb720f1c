package main

import (
	"cmp"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/control"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// A new peer keeps its place this long, so that it can join a mesh or learn of other peers.
const gracePeriod = 10 * time.Second

// standing is what decides whether a connected peer keeps its place.
type standing struct {
	id        peer.ID
	protected bool // a bootstrap peer, or one with an open request
	inMesh    bool
	age       time.Duration
	score     float64
}

// replaceable finds the peer that makes room in a full table. A stranger replaces only a peer that is of no use. A protected newcomer
// replaces any that is not protected.
func replaceable(newcomer standing, peers []standing) (peer.ID, bool) {
	useless := func(p standing) bool { return p.score < 0 || !p.inMesh && p.age >= gracePeriod }
	candidates := slices.DeleteFunc(slices.Clone(peers), func(p standing) bool { return p.protected || !useless(p) })
	if len(candidates) == 0 && newcomer.protected {
		candidates = slices.DeleteFunc(slices.Clone(peers), func(p standing) bool { return p.protected })
	}
	if len(candidates) == 0 {
		return "", false
	}
	return slices.MinFunc(candidates, func(a, b standing) int { return cmp.Or(cmp.Compare(a.score, b.score), cmp.Compare(a.age, b.age)) }).id, true
}

// isDialable refuses what no peer listens on. Strangers name addresses, and clouds serve credentials at link-local ones.
func isDialable(address ma.Multiaddr) bool {
	ip, err := manet.ToIP(address)
	return err == nil && !ip.IsLinkLocalUnicast() && !ip.IsMulticast() && !ip.IsUnspecified()
}

// gater applies the peer table's limit to libp2p's connections.
type gater struct{ peers *peerTable }

func (g gater) InterceptPeerDial(id peer.ID) bool                      { return g.peers.mayDial(id) }
func (g gater) InterceptAddrDial(_ peer.ID, address ma.Multiaddr) bool { return isDialable(address) }
func (g gater) InterceptAccept(network.ConnMultiaddrs) bool            { return true }

func (g gater) InterceptSecured(network.Direction, peer.ID, network.ConnMultiaddrs) bool { return true }

func (g gater) InterceptUpgraded(connection network.Conn) (bool, control.DisconnectReason) {
	return g.peers.admit(connection), 0
}
