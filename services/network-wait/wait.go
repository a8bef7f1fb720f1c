package main

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"time"
)

// It stays well below limits.partly, so that several attempts must find an address closed.
const longestPause = 2 * time.Second

type limits struct {
	firstPause time.Duration
	// After this long, one closed address is enough. Some networks never keep a pod from its node, and a provider can open the API server's
	// range to builds. It is not enough at once, because a firewall can close the kubelet's port, and kube-proxy can be late after a boot.
	partly time.Duration
	total  time.Duration
}

// The pauses grow, because a node is late when it is busy. Each attempt costs its kubelet and the API server a connection and a log line.
func (l limits) pauseAfter(waited time.Duration) time.Duration {
	return min(max(l.firstPause, waited/10), longestPause)
}

// A network may enforce a new pod's policies late: kube-router does so only after the kubelet has reported the pod's address.
func awaitPolicies(forbidden []netip.AddrPort, reachable func([]netip.AddrPort) ([]netip.AddrPort, error), limits limits) error {
	start := time.Now()
	closedSince := map[netip.AddrPort]time.Time{}
	for ; ; time.Sleep(limits.pauseAfter(time.Since(start))) {
		asked := time.Now()
		open, err := reachable(forbidden)
		if err != nil {
			return fmt.Errorf("the pod's network could not be tried: %w", err)
		}
		if len(open) == 0 {
			return nil
		}
		for _, address := range forbidden {
			if slices.Contains(open, address) {
				delete(closedSince, address)
			} else if since, wasClosed := closedSince[address]; !wasClosed {
				closedSince[address] = time.Now()
			} else if asked.Sub(since) > limits.partly {
				return nil
			}
		}
		if time.Since(start) > limits.total {
			return fmt.Errorf("the cluster has not enforced this pod's network policies for %s, so its program was not started", limits.total)
		}
	}
}

// Returns those that stay silent. The program then starts all the same, because it may serve without them, and its owner may need a shell.
func awaitDatabases(addresses []string, limits limits) []string {
	for start := time.Now(); ; time.Sleep(limits.pauseAfter(time.Since(start))) {
		addresses = slices.DeleteFunc(addresses, needsNoWait)
		if len(addresses) == 0 || time.Since(start) > limits.total {
			return addresses
		}
	}
}

// A name without a Service will not get one by waiting.
func needsNoWait(address string) bool {
	connection, err := net.DialTimeout("tcp", address, 2*time.Second)
	if err == nil {
		connection.Close()
	}
	var lookup *net.DNSError
	return err == nil || errors.As(err, &lookup) && lookup.IsNotFound
}
