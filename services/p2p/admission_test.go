package main

import (
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

func TestWhoMakesRoom(t *testing.T) {
	var (
		stranger  = standing{id: "stranger"}
		wanted    = standing{id: "wanted", protected: true}
		bootstrap = standing{id: "bootstrap", protected: true, age: time.Hour, score: -100}
		meshed    = standing{id: "meshed", inMesh: true, age: time.Hour}
		fresh     = standing{id: "fresh", age: gracePeriod - 1}
		idle      = standing{id: "idle", age: gracePeriod}
		older     = standing{id: "older", age: time.Hour}
		forger    = standing{id: "forger", inMesh: true, score: -20}
	)
	for name, c := range map[string]struct {
		newcomer standing
		peers    []standing
		want     peer.ID
	}{
		"a stranger replaces nobody of use":              {stranger, []standing{bootstrap, meshed, fresh}, ""},
		"the youngest without a mesh goes":               {stranger, []standing{meshed, older, idle}, "idle"},
		"a negative score goes first":                    {stranger, []standing{idle, forger}, "forger"},
		"a protected newcomer takes a useless place":     {wanted, []standing{fresh, older}, "older"},
		"a protected newcomer otherwise takes any":       {wanted, []standing{bootstrap, meshed}, "meshed"},
		"a protected newcomer replaces no protected one": {wanted, []standing{bootstrap}, ""},
	} {
		if got, found := replaceable(c.newcomer, c.peers); got != c.want || found != (c.want != "") {
			t.Errorf("%s: got %q", name, string(got))
		}
	}
}

func TestWhichAddressesAreDialable(t *testing.T) {
	for address, want := range map[string]bool{
		"/ip4/127.0.0.1/tcp/1": true, "/ip4/192.0.2.1/tcp/1": true, "/ip6/2001:db8::1/tcp/1": true,
		"/ip4/169.254.0.1/tcp/1": false, "/ip6/fe80::1/tcp/1": false, "/ip6/::ffff:169.254.0.1/tcp/1": false,
		"/ip4/0.0.0.0/tcp/1": false, "/ip4/224.0.0.1/tcp/1": false,
	} {
		if got := isDialable(ma.StringCast(address)); got != want {
			t.Errorf("%s: got %v", address, got)
		}
	}
}

func TestRedialsBackOffUntilAConnectionLasts(t *testing.T) {
	for _, c := range [][3]time.Duration{
		{0, 0, firstRedial}, {time.Second, time.Second, 2 * time.Second}, {lastRedial, 0, lastRedial}, {lastRedial, stableAfter, firstRedial},
	} {
		if got := nextRedial(c[0], c[1]); got != c[2] {
			t.Errorf("after %s and a connection of %s: got %s", c[0], c[1], got)
		}
	}
}
