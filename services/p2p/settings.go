package main

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"io"
	"os"
	"time"

	"github.com/libp2p/go-libp2p/core/crypto"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	maxAddresses    = 64
	mostPeers       = 10000
	maxKeyFileBytes = 4096
)

// config is the client's settings, checked.
type config struct {
	key                         crypto.PrivKey
	listen, announce, bootstrap []ma.Multiaddr
	mdns, acceptsInbound        bool
	maxPeers                    int
	dialTimeout, heartbeat      time.Duration
}

func loadConfig(s settings) (config, error) {
	c := config{
		mdns: s.MDNS, acceptsInbound: s.AcceptsInbound, maxPeers: s.MaxPeers,
		dialTimeout: milliseconds(s.DialTimeoutMs), heartbeat: milliseconds(s.HeartbeatMs),
	}
	switch {
	case c.maxPeers < 1 || c.maxPeers > mostPeers:
		return c, failure(codeInvalid, "the limit of peers must be 1 to %d, not %d", mostPeers, c.maxPeers)
	case c.dialTimeout <= 0 || c.dialTimeout > time.Hour:
		return c, failure(codeInvalid, "the dial timeout must be 1ms to 1h, not %s", c.dialTimeout)
	case c.heartbeat < 50*time.Millisecond || c.heartbeat > time.Minute:
		return c, failure(codeInvalid, "the heartbeat interval must be 50ms to 1m, not %s", c.heartbeat)
	}
	var err error
	if c.listen, err = parseAddresses("listen", s.Listen); err != nil {
		return c, err
	}
	if c.announce, err = parseAddresses("announce", s.Announce); err != nil {
		return c, err
	}
	if c.bootstrap, err = parseAddresses("bootstrap", s.Bootstrap); err != nil {
		return c, err
	}
	c.key, err = loadKey(s.KeyFile)
	return c, err
}

func milliseconds(n int64) time.Duration { return time.Duration(n) * time.Millisecond }

func parseAddresses(purpose string, texts []string) ([]ma.Multiaddr, error) {
	if len(texts) > maxAddresses {
		return nil, failure(codeInvalid, "there are %d %s addresses; the limit is %d", len(texts), purpose, maxAddresses)
	}
	var addresses []ma.Multiaddr
	for _, text := range texts {
		address, err := ma.NewMultiaddr(text)
		if err != nil || !isTCP(address) {
			return nil, failure(codeInvalid, "the %s address %q is not a TCP multiaddr, such as /ip4/192.0.2.1/tcp/4001", purpose, text)
		}
		addresses = append(addresses, address)
	}
	return addresses, nil
}

// isTCP accepts a host and a port, or a /dnsaddr name. Both may end with /p2p/ID.
func isTCP(address ma.Multiaddr) bool {
	if len(address) > 0 && address[len(address)-1].Code() == ma.P_P2P {
		address = address[:len(address)-1]
	}
	if len(address) == 0 {
		return false
	}
	switch address[0].Code() {
	case ma.P_DNSADDR:
		return len(address) == 1
	case ma.P_IP4, ma.P_IP6, ma.P_DNS, ma.P_DNS4, ma.P_DNS6:
		return len(address) == 2 && address[1].Code() == ma.P_TCP
	}
	return false
}

// loadKey repeats nothing of the file in its errors.
func loadKey(path string) (crypto.PrivKey, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, failure(codeInvalid, "cannot read the key file: %v", err)
	}
	defer file.Close()
	var stored struct {
		Public string `json:"public_key"`
		Secret string `json:"secret_key"`
	}
	jsonErr := json.NewDecoder(io.LimitReader(file, maxKeyFileBytes)).Decode(&stored)
	seed, seedErr := hex.DecodeString(stored.Secret)
	public, publicErr := hex.DecodeString(stored.Public)
	if jsonErr != nil || seedErr != nil || publicErr != nil || len(seed) != ed25519.SeedSize {
		return nil, failure(codeInvalid, "%s is no key file: it must be JSON with public_key and secret_key, 64 hexadecimal digits each", path)
	}
	key := ed25519.NewKeyFromSeed(seed)
	if !bytes.Equal(key.Public().(ed25519.PublicKey), public) {
		return nil, failure(codeInvalid, "the public_key in %s does not belong to its secret_key", path)
	}
	return crypto.UnmarshalEd25519PrivateKey(key)
}
