package main

import (
	"errors"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// TCP repeats a lost first packet after one second, so one lost packet does not pass for a policy.
const silence = 1200 * time.Millisecond

var (
	refusals = []error{syscall.ECONNREFUSED, syscall.EHOSTUNREACH, syscall.ENETUNREACH, syscall.EACCES, syscall.EPERM, syscall.ETIMEDOUT,
		syscall.EAFNOSUPPORT, syscall.EADDRNOTAVAIL}
	underway = []error{syscall.EINPROGRESS, syscall.EALREADY, syscall.EINTR}
)

// Returns the addresses that take a connection.
func reachable(addresses []netip.AddrPort) ([]netip.AddrPort, error) {
	failures := make([]error, len(addresses))
	ended := make(chan struct{})
	for i, address := range addresses {
		go func() {
			failures[i] = connect(address)
			ended <- struct{}{}
		}()
	}
	for range addresses {
		<-ended
	}
	var open []netip.AddrPort
	for i, failure := range failures {
		if failure == nil || errors.Is(failure, syscall.ECONNRESET) {
			open = append(open, addresses[i])
		} else if !slices.Contains(refusals, failure) {
			return nil, failure
		}
	}
	return open, nil
}

// The kernel has the last word here. A dialer's own timeout can end before the process has had its turn, and a tenant chooses the
// CPU limit of this container.
func connect(address netip.AddrPort) error {
	family, target := socketAddress(address)
	socket, err := syscall.Socket(family, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(socket)
	err = syscall.Connect(socket, target)
	for deadline, isLate := time.Now().Add(silence), false; slices.Contains(underway, err); {
		if isLate {
			return syscall.ETIMEDOUT
		}
		time.Sleep(10 * time.Millisecond)
		isLate = time.Now().After(deadline)
		err = progress(socket, target)
	}
	if errors.Is(err, syscall.EISCONN) {
		return nil
	}
	return err
}

// A rejection from the pod's own node arrives during the first call. Linux then only notes it, and would fail the connection a second later.
func progress(socket int, target syscall.Sockaddr) error {
	if noted, err := syscall.GetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_ERROR); err == nil && noted != 0 {
		return syscall.Errno(noted)
	}
	return syscall.Connect(socket, target)
}

func socketAddress(address netip.AddrPort) (int, syscall.Sockaddr) {
	if address.Addr().Is4() {
		return syscall.AF_INET, &syscall.SockaddrInet4{Addr: address.Addr().As4(), Port: int(address.Port())}
	}
	return syscall.AF_INET6, &syscall.SockaddrInet6{Addr: address.Addr().As16(), Port: int(address.Port())}
}
