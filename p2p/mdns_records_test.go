package main

import (
	"fmt"
	"testing"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

func TestReadsOnlyLocalAddressesOfAResponse(t *testing.T) {
	id, _ := peer.Decode("12D3KooWSrKnMZUcSxK8G7wmBbXdU8nFEfWGhLu6H8xjn8LmCSJb")
	packet, err := mdnsResponse(id, []ma.Multiaddr{ma.StringCast("/ip4/10.0.0.2/tcp/1"), ma.StringCast("/ip4/192.0.2.1/tcp/1")})
	if err != nil {
		t.Fatal(err)
	}

	asks, found := parseMDNS(packet)

	expect(t, "asks", asks, false)
	expect(t, "peer", found.ID, id)
	expect(t, "addresses", fmt.Sprint(found.Addrs), "[/ip4/10.0.0.2/tcp/1]")
	for length := range packet {
		_, found := parseMDNS(packet[:length])
		expect(t, "peer in a part of the packet", found.ID, "")
	}
}

func TestRecognizesAQuery(t *testing.T) {
	packet, _ := mdnsQuery()

	asks, _ := parseMDNS(packet)

	expect(t, "asks", asks, true)
}
