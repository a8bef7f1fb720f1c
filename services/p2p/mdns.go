package main

import (
	"context"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"golang.org/x/net/ipv4"
	"golang.org/x/time/rate"
)

const (
	queryInterval    = 10 * time.Second
	responseInterval = time.Second // RFC 6762, section 6
)

var mdnsGroup = &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353}

// mdns finds peers on the local networks, over IPv4. go-libp2p's own service does not hear js-libp2p, whose responses have no A record,
// and reports each peer only once, so a lost peer would not be dialed again.
type mdns struct {
	host   host.Host
	socket *ipv4.PacketConn
	asked  chan struct{}
	dials  *rate.Limiter
}

func startMDNS(h host.Host) error {
	// For a multicast address, Go binds the port so that other programs can share it.
	socket, err := net.ListenUDP("udp4", mdnsGroup)
	if err != nil {
		return err
	}
	m := &mdns{h, ipv4.NewPacketConn(socket), make(chan struct{}, 1), rate.NewLimiter(10, 100)}
	if err := m.socket.SetControlMessage(ipv4.FlagDst, true); err != nil {
		return err
	}
	_ = m.socket.SetMulticastTTL(255)
	go m.receive()
	go m.send()
	return nil
}

func (m *mdns) receive() {
	packet := make([]byte, 9000)
	for {
		n, control, _, err := m.socket.ReadFrom(packet)
		if err != nil {
			return
		}
		if control == nil || !control.Dst.Equal(mdnsGroup.IP) { // anything else may come from beyond the local network
			continue
		}
		asks, found := parseMDNS(packet[:n])
		if asks {
			select {
			case m.asked <- struct{}{}:
			default:
			}
		}
		if found.ID != "" && found.ID != m.host.ID() && m.host.Network().Connectedness(found.ID) != network.Connected && m.dials.Allow() {
			go m.dial(found)
		}
	}
}

func (m *mdns) dial(found peer.AddrInfo) {
	ctx, cancel := context.WithTimeout(context.Background(), queryInterval)
	defer cancel()
	_ = connect(ctx, m.host, found.ID, found.Addrs) // its next response brings another attempt
}

func (m *mdns) send() {
	m.multicast(mdnsQuery)
	for query := time.Tick(queryInterval); ; {
		m.respond()
		time.Sleep(responseInterval)
		select {
		case <-m.asked:
		case <-query:
			m.multicast(mdnsQuery)
		}
	}
}

func (m *mdns) respond() {
	addresses, _ := m.host.Network().InterfaceListenAddresses()
	addresses = slices.DeleteFunc(addresses, func(a ma.Multiaddr) bool { return !manet.IsPrivateAddr(a) })
	if len(addresses) > 0 {
		m.multicast(func() ([]byte, error) { return mdnsResponse(m.host.ID(), addresses[:min(len(addresses), 8)]) })
	}
}

// multicast looks for the interfaces each time, because they come and go. One that fails is tried again then.
func (m *mdns) multicast(build func() ([]byte, error)) {
	packet, err := build()
	if err != nil {
		return
	}
	interfaces, _ := net.Interfaces()
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 && i.Flags&(net.FlagMulticast|net.FlagLoopback) != 0 && m.socket.SetMulticastInterface(&i) == nil {
			_ = m.socket.JoinGroup(&i, mdnsGroup)
			_, _ = m.socket.WriteTo(packet, nil, mdnsGroup)
		}
	}
}
