// Command p2p is a libp2p host that one parent process controls over a Unix socket. README.md has the contract.
package main

import (
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	if len(os.Args) != 2 || os.Args[1] == "" || os.Args[1][0] == '-' {
		fmt.Fprintln(os.Stderr, "usage: p2p SOCKET\nMandala starts this program itself. It runs until its standard input closes.")
		os.Exit(2)
	}
	// A terminal or service manager signals the whole process group, but the parent needs the network to finish its work.
	signal.Ignore(syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(socket string) error {
	slog.SetDefault(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn})))
	syscall.Umask(0o177)
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return err
	}
	defer listener.Close()
	fmt.Println("ready")

	client := newSession()
	ended := make(chan error, 2)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		ended <- nil
	}()
	go func() {
		connection, err := listener.Accept()
		if err == nil {
			listener.Close() // removes the file, so there is no second client
			err = client.serve(connection)
		}
		ended <- err
	}()
	err = <-ended
	client.close()
	return err
}
