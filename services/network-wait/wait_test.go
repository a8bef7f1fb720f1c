package main

import (
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

var (
	apiServer = netip.MustParseAddrPort("192.0.2.1:443")
	kubelet   = netip.MustParseAddrPort("192.0.2.2:10250")
)

func TestAPodStartsWhenItsPoliciesAreEnforced(t *testing.T) {
	const never = time.Hour
	type span struct{ from, until time.Duration }
	for name, network := range map[string]struct {
		apiServerOpen, kubeletOpen span
		start                      time.Duration
	}{
		"rules hold from the first packet":      {span{}, span{}, 0},
		"rules come late":                       {span{0, time.Second}, span{0, time.Second}, time.Second},
		"rules come very late":                  {span{0, time.Minute}, span{0, time.Minute}, time.Minute},
		"a firewall closes the kubelet":         {span{0, 3 * time.Second}, span{}, 3 * time.Second},
		"kube-proxy comes late, and rules more": {span{5 * time.Second, 30 * time.Second}, span{0, 30 * time.Second}, 30 * time.Second},
		"the network always opens the node":     {span{0, time.Second}, span{0, never}, 11 * time.Second},
		"it does so, and rules come late":       {span{0, 9800 * time.Millisecond}, span{0, never}, 19800 * time.Millisecond},
		"policies are not enforced":             {span{0, never}, span{0, never}, never},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				created := time.Now()
				reachable := func([]netip.AddrPort) (open []netip.AddrPort, _ error) {
					for address, span := range map[netip.AddrPort]span{apiServer: network.apiServerOpen, kubelet: network.kubeletOpen} {
						if age := time.Since(created); span.from <= age && age < span.until {
							open = append(open, address)
						}
					}
					return open, nil
				}

				err := awaitPolicies([]netip.AddrPort{apiServer, kubelet}, reachable, usualLimits)

				if network.start == never {
					if err == nil || !strings.Contains(err.Error(), "has not enforced") {
						t.Fatalf("the wait ended with %v", err)
					}
				} else if late := time.Since(created) - network.start; err != nil || late < 0 || late > min(network.start/10, 2*time.Second) {
					t.Fatalf("the wait ended after %s with %v", time.Since(created), err)
				}
			})
		})
	}
}

func TestAPodThatWaitsInVainConnectsFewerThanAHundredTimes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		attempts := 0
		reachable := func(addresses []netip.AddrPort) ([]netip.AddrPort, error) {
			attempts++
			return addresses, nil
		}

		err := awaitPolicies([]netip.AddrPort{kubelet}, reachable, usualLimits)

		if err == nil || attempts >= 100 {
			t.Fatalf("the wait ended after %d attempts with %v", attempts, err)
		}
	})
}

func TestOnlyAnAddressWithAListenerIsReachable(t *testing.T) {
	listening, closed := listen(t, "127.0.0.1:0"), listen(t, "127.0.0.1:0")
	closed.Close()

	open, err := reachable([]netip.AddrPort{addressOf(closed), addressOf(listening)})

	if err != nil || !slices.Equal(open, []netip.AddrPort{addressOf(listening)}) {
		t.Fatalf("reached %v with %v", open, err)
	}
}

func TestTheForbiddenAddressesAreThoseOfTheApiServerAndOfEachFamilyOfTheNode(t *testing.T) {
	for _, pod := range []struct{ host, nodes, want string }{
		{"192.0.2.1", "192.0.2.2", "192.0.2.1:443 192.0.2.2:10250"},
		{"2001:db8::1", "192.0.2.2,2001:db8::2", "[2001:db8::1]:443 192.0.2.2:10250 [2001:db8::2]:10250"},
		{"api.example.com", "192.0.2.2", "192.0.2.2:10250"},
		{"", "", ""},
	} {
		variables := map[string]string{"KUBERNETES_SERVICE_HOST": pod.host, "KUBERNETES_SERVICE_PORT": "443", "NODE_ADDRESSES": pod.nodes}

		addresses, err := forbiddenAddresses(func(name string) string { return variables[name] })

		var names []string
		for _, address := range addresses {
			names = append(names, address.String())
		}
		if strings.Join(names, " ") != pod.want || (err != nil) != (pod.want == "") {
			t.Errorf("%v gives %v and %v", pod, names, err)
		}
	}
}

func TestItWaitsForADatabaseThatAnswersLate(t *testing.T) {
	early := listen(t, "127.0.0.1:0")
	address := early.Addr().String()
	early.Close()
	silent := make(chan []string)

	go func() {
		silent <- awaitDatabases([]string{address}, limits{firstPause: time.Millisecond, total: time.Minute})
	}()
	time.Sleep(50 * time.Millisecond)
	listen(t, address)

	if names := <-silent; len(names) != 0 {
		t.Fatalf("gave up on %v", names)
	}
}

func TestItNamesTheDatabasesThatStaySilent(t *testing.T) {
	running, stopped := listen(t, "127.0.0.1:0"), listen(t, "127.0.0.1:0")
	stopped.Close()

	silent := awaitDatabases([]string{running.Addr().String(), stopped.Addr().String()}, limits{firstPause: time.Millisecond, total: 20 * time.Millisecond})

	if !slices.Equal(silent, []string{stopped.Addr().String()}) {
		t.Fatalf("gave up on %v", silent)
	}
}

func listen(t *testing.T, address string) net.Listener {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	return listener
}

func addressOf(listener net.Listener) netip.AddrPort {
	return netip.MustParseAddrPort(listener.Addr().String())
}
