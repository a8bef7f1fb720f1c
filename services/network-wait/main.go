// The first program of every pod in a project. It ends when the pod's network policies are enforced and its databases answer.
package main

import (
	"errors"
	"flag"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

const (
	kubeletPort = "10250"
	// A build's Job tries again after this code, which is EX_TEMPFAIL of sysexits.h.
	tryAgain = 75
)

var usualLimits = limits{firstPause: 100 * time.Millisecond, partly: 10 * time.Second, total: 2 * time.Minute}

func main() {
	policies := flag.Bool("policies", false, "wait until the API server and the node of NODE_ADDRESSES are out of reach")
	initCopy := flag.String("init", "", "first copy the program of services/init, which lies beside this one, to this file")
	flag.Parse()
	if *opensVolumes {
		openEmptyVolumes(flag.Args())
		return
	}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	ended := make(chan error)
	go func() { ended <- run(*initCopy, *policies, flag.Args()) }()
	select {
	case <-stop:
		os.Exit(tryAgain)
	case err := <-ended:
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(tryAgain)
		}
	}
}

func run(initCopy string, policies bool, databases []string) error {
	if initCopy != "" {
		if err := copyProgram(filepath.Join(filepath.Dir(os.Args[0]), "init"), initCopy); err != nil {
			return fmt.Errorf("the pod's init could not be copied: %w", err)
		}
	}
	if policies {
		forbidden, err := forbiddenAddresses(os.Getenv)
		if err != nil {
			return err
		}
		if err := awaitPolicies(forbidden, reachable, usualLimits); err != nil {
			return err
		}
	}
	for _, silent := range awaitDatabases(databases, usualLimits) {
		fmt.Fprintf(os.Stderr, "mandala: the database at %s has not answered for %s, so the program starts without it\n", silent, usualLimits.total)
	}
	return nil
}

// A container of its own for this would add a second to each start.
func copyProgram(from, to string) error {
	content, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	if err := os.WriteFile(to, content, 0o755); err != nil {
		return err
	}
	return os.Chmod(to, 0o755) // whatever the umask is
}

// These listen whenever a pod starts, and no policy of a project opens them.
func forbiddenAddresses(getenv func(string) string) ([]netip.AddrPort, error) {
	names := []string{net.JoinHostPort(getenv("KUBERNETES_SERVICE_HOST"), getenv("KUBERNETES_SERVICE_PORT"))}
	for node := range strings.SplitSeq(getenv("NODE_ADDRESSES"), ",") {
		names = append(names, net.JoinHostPort(node, kubeletPort))
	}
	var addresses []netip.AddrPort
	for _, name := range names {
		// Some clouds name their API server, and a pod without DNS cannot look it up. The node is enough then.
		if address, err := netip.ParseAddrPort(name); err == nil {
			addresses = append(addresses, address)
		}
	}
	if len(addresses) == 0 {
		return nil, errors.New("this pod was told the address of neither its node nor the API server")
	}
	return addresses, nil
}
