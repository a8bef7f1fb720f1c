package main

import (
	"errors"
	"math"
	"net/netip"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/libp2p/go-libp2p/core/metrics"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/core/sec"
	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	"github.com/libp2p/go-libp2p/p2p/host/peerstore/pstoremem"
	rcmgr "github.com/libp2p/go-libp2p/p2p/host/resource-manager"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/net/upgrader"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	"github.com/libp2p/go-libp2p/x/rate"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	protocolVersion = "/mvp-node/1.0.0"
	userAgent       = "mandala-p2p"
	// A peer that has vanished is noticed after this interval and yamux's timeout of 10 s.
	keepAliveInterval = 5 * time.Second
)

// Many peers may share such an address: on one machine, or behind a cluster's address translation.
var localNetworks = []netip.Prefix{
	netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("172.16.0.0/12"),
	netip.MustParsePrefix("192.168.0.0/16"), netip.MustParsePrefix("100.64.0.0/10"),
	netip.MustParsePrefix("::1/128"), netip.MustParsePrefix("fc00::/7"),
}

// newHost assembles libp2p's parts. Its root package would bring QUIC and WebRTC.
func newHost(c config, peers *peerTable, bytes *traffic) (*basichost.BasicHost, error) {
	id, err := peer.IDFromPrivateKey(c.key)
	if err != nil {
		return nil, err
	}
	store, err := pstoremem.NewPeerstore(pstoremem.WithMaxAddresses(20000))
	if err != nil {
		return nil, err
	}
	if err := errors.Join(store.AddPrivKey(id, c.key), store.AddPubKey(id, c.key.GetPublic())); err != nil {
		return nil, err
	}
	resources, err := newResourceManager(c.maxPeers)
	if err != nil {
		return nil, err
	}
	bus := eventbus.NewBus()
	connections, err := swarm.NewSwarm(id, store, bus, swarm.WithConnectionGater(gater{peers}), swarm.WithResourceManager(resources),
		swarm.WithMetrics(bytes), swarm.WithDialTimeout(c.dialTimeout), swarm.WithDialTimeoutLocal(min(c.dialTimeout, 10*time.Second)))
	if err != nil {
		return nil, err
	}
	peers.watch(connections)
	if err := addTCP(connections, c, gater{peers}); err != nil {
		return nil, err
	}
	options := &basichost.HostOpts{EventBus: bus, EnablePing: true, UserAgent: userAgent, ProtocolVersion: protocolVersion}
	if len(c.announce) > 0 {
		options.AddrsFactory = func([]ma.Multiaddr) []ma.Multiaddr { return slices.Clone(c.announce) }
	}
	return basichost.NewHost(connections, options)
}

func addTCP(connections *swarm.Swarm, c config, g gater) error {
	muxer := *yamux.DefaultTransport
	muxer.KeepAliveInterval = keepAliveInterval
	muxer.MaxStreamWindowSize = maxFrameBytes
	muxers := []upgrader.StreamMuxer{{ID: yamux.ID, Muxer: &muxer}}
	security, err := noise.New(noise.ID, c.key, muxers)
	if err != nil {
		return err
	}
	upgrade, err := upgrader.New([]sec.SecureTransport{security}, muxers, nil, connections.ResourceManager(), g)
	if err != nil {
		return err
	}
	// With SO_REUSEPORT, a second process could listen on a port that is taken.
	transport, err := tcp.NewTCPTransport(upgrade, connections.ResourceManager(), nil, tcp.DisableReuseport())
	if err != nil {
		return err
	}
	return connections.AddTransport(transport)
}

func listen(connections *swarm.Swarm, addresses []ma.Multiaddr) error {
	for _, address := range addresses {
		if err := connections.AddListenAddr(address); errors.Is(err, syscall.EADDRINUSE) {
			return failure(codeAddressInUse, "cannot listen on %s: the port is in use", address)
		} else if err != nil {
			return failure(codeFailed, "cannot listen on %s: %v", address, err)
		}
	}
	return nil
}

func newResourceManager(maxPeers int) (network.ResourceManager, error) {
	const handshakes = 256
	connections := rcmgr.LimitVal(2*maxPeers + handshakes)
	limits := rcmgr.PartialLimitConfig{
		System:      rcmgr.ResourceLimits{Conns: connections, FD: connections, Memory: rcmgr.LimitVal64(256+maxPeers) << 20},
		Transient:   rcmgr.ResourceLimits{ConnsInbound: handshakes, StreamsInbound: 1024},
		PeerDefault: rcmgr.ResourceLimits{Conns: 8, StreamsInbound: maxStreamsPerPeer, Memory: 64 << 20},
	}.Build(rcmgr.InfiniteLimits)

	var ipv4, ipv6 []rcmgr.NetworkPrefixLimit
	newConnections := &rate.Limiter{
		GlobalLimit: rate.Limit{RPS: 100, Burst: 500},
		SubnetRateLimiter: rate.SubnetLimiter{
			IPv4SubnetLimits: []rate.SubnetLimit{{PrefixLength: 32, Limit: rate.Limit{RPS: 1, Burst: 16}}},
			IPv6SubnetLimits: []rate.SubnetLimit{{PrefixLength: 56, Limit: rate.Limit{RPS: 1, Burst: 16}}},
			GracePeriod:      time.Minute,
		},
	}
	for _, prefix := range localNetworks {
		newConnections.NetworkPrefixLimits = append(newConnections.NetworkPrefixLimits,
			rate.PrefixLimit{Prefix: prefix, Limit: rate.Limit{RPS: 100, Burst: 500}})
		if unlimited := (rcmgr.NetworkPrefixLimit{Network: prefix, ConnCount: math.MaxInt}); prefix.Addr().Is4() {
			ipv4 = append(ipv4, unlimited)
		} else {
			ipv6 = append(ipv6, unlimited)
		}
	}
	return rcmgr.NewResourceManager(rcmgr.NewFixedLimiter(limits), rcmgr.WithMetricsDisabled(),
		rcmgr.WithNetworkPrefixLimit(ipv4, ipv6), rcmgr.WithConnRateLimiters(newConnections))
}

// traffic counts the bytes of all streams. libp2p's own counter keeps a meter for every peer that it has ever seen.
type traffic struct {
	metrics.Reporter // its getters are never called
	sent, received   atomic.Int64
}

func (t *traffic) LogSentMessage(n int64)                           { t.sent.Add(n) }
func (t *traffic) LogRecvMessage(n int64)                           { t.received.Add(n) }
func (t *traffic) LogSentMessageStream(int64, protocol.ID, peer.ID) {}
func (t *traffic) LogRecvMessageStream(int64, protocol.ID, peer.ID) {}
