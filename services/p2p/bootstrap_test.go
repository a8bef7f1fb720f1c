package main

import (
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/crypto"
	ma "github.com/multiformats/go-multiaddr"
)

func TestDoesNotConnectToItsOwnAddress(t *testing.T) {
	key, _, _ := crypto.GenerateEd25519Key(nil)
	c := config{key: key, maxPeers: 1, dialTimeout: time.Minute}
	h, err := newHost(c, newPeerTable(c, silentClient{}), &traffic{})
	if err != nil {
		t.Fatal(err)
	}
	defer h.Close()
	if err := h.Network().Listen(ma.StringCast("/ip4/127.0.0.1/tcp/0")); err != nil {
		t.Fatal(err)
	}

	// No connection can be made in no time.
	_, err = bootstrapDialer{host: h, address: h.Network().ListenAddresses()[0], timeout: 0}.dial()

	expect(t, "error", err, errSelf)
}
