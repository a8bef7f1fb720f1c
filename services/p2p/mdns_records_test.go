package main

import (
	"fmt"
	"testing"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	"golang.org/x/net/dns/dnsmessage"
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

func TestFollowsThePointerToAnInstanceOutsideTheService(t *testing.T) {
	const id = "12D3KooWSrKnMZUcSxK8G7wmBbXdU8nFEfWGhLu6H8xjn8LmCSJb"
	record := func(name string, body dnsmessage.ResourceBody) []dnsmessage.Resource {
		return []dnsmessage.Resource{{Header: dnsmessage.ResourceHeader{Name: dnsmessage.MustNewName(name), Class: dnsmessage.ClassINET}, Body: body}}
	}
	for service, want := range map[string]string{mdnsService: id, "_http._tcp.local.": ""} {
		packet, err := (&dnsmessage.Message{
			Header:      dnsmessage.Header{Response: true},
			Answers:     record(service, &dnsmessage.PTRResource{PTR: dnsmessage.MustNewName("RandomLabel.")}),
			Additionals: record("RandomLabel.", &dnsmessage.TXTResource{TXT: []string{"dnsaddr=/ip4/10.0.0.2/tcp/1/p2p/" + id}}),
		}).Pack()
		if err != nil {
			t.Fatal(err)
		}

		_, found := parseMDNS(packet)

		expect(t, "peer of "+service, found.ID.String(), want)
	}
}

func TestRecognizesAQuery(t *testing.T) {
	packet, _ := mdnsQuery()

	asks, _ := parseMDNS(packet)

	expect(t, "asks", asks, true)
}
