package main

import (
	"bytes"
	"testing"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

func FuzzAFrameIsRefusedOrReadExactly(f *testing.F) {
	f.Add([]byte("\x00\x00\x00\x02{}rest"))
	f.Fuzz(func(t *testing.T, input []byte) {
		data, err := readFrame(bytes.NewReader(input), func(int) error { return nil })
		var again bytes.Buffer
		if err == nil && (writeFrame(&again, data) != nil || !bytes.HasPrefix(input, again.Bytes())) {
			t.Fatalf("read %q", data)
		}
	})
}

func FuzzGossipLengthsDoNotDependOnReads(f *testing.F) {
	f.Add([]byte("\x02a"), []byte("b\xff\xff\x7f"))
	f.Fuzz(func(t *testing.T, first, second []byte) {
		var whole, split frameLengths
		whole.follow(bytes.Join([][]byte{first, second}, nil))
		split.follow(first)
		split.follow(second)
		if whole != split {
			t.Fatalf("%v at once, %v in two reads", whole, split)
		}
	})
}

func FuzzMDNSAddressesBelongToAPeer(f *testing.F) {
	packet, err := mdnsResponse(peer.ID("\x12\x20"+string(make([]byte, 32))), []ma.Multiaddr{ma.StringCast("/ip4/192.0.2.1/tcp/1")})
	if err != nil {
		f.Fatal(err)
	}
	f.Add(packet)
	f.Fuzz(func(t *testing.T, packet []byte) {
		if _, found := parseMDNS(packet); len(found.Addrs) > 0 && found.ID.Validate() != nil {
			t.Fatalf("found %v", found)
		}
	})
}
