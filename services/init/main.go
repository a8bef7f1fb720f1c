// Brings the stop signal to a tenant's program, whatever shells and launchers have started it.
// tini, catatonit and dumb-init signal their child or its group, and end with that child. If it is a shell, it dies first and takes the
// container with it. A signal to the group would also reach a server's workers before their master. This init signals the programs
// behind the shells, and pauses the shells until those have ended.
//
//	init run COMMAND...              stands in front of a command, and reaps its orphans
//	init stop SECONDS [SIGNAL]       is the container's preStop hook, and needs to know no command
//	init keep|share VOLUME FOLDER... copies the image's folders to a volume that lacks them
//	init printenv NAME               serves images without that program
package main

import (
	"fmt"
	"os"
	"strconv"
	"syscall"
	"time"
)

// The values of an Agent's spec.stopSignal.
var stopSignals = map[string]syscall.Signal{
	"SIGHUP": syscall.SIGHUP, "SIGINT": syscall.SIGINT, "SIGQUIT": syscall.SIGQUIT, "SIGTERM": syscall.SIGTERM,
	"SIGUSR1": syscall.SIGUSR1, "SIGUSR2": syscall.SIGUSR2, "SIGWINCH": syscall.SIGWINCH,
}

func main() {
	args := os.Args[1:]
	if len(args) > 1 && args[0] == "run" {
		os.Exit(run(args[1:]))
	}
	if len(args) > 1 && (args[0] == "keep" || args[0] == "share") {
		for _, folder := range args[2:] {
			if err := keep(folder, args[1]+folder, args[0] == "share"); err != nil {
				fmt.Fprintf(os.Stderr, "mandala: the image's folder %s cannot be copied to the volume: %v\n", folder, err)
				os.Exit(1)
			}
		}
		return
	}
	if len(args) == 2 && args[0] == "printenv" {
		value, isSet := os.LookupEnv(args[1])
		if !isSet {
			os.Exit(1)
		}
		fmt.Println(value)
		return
	}
	drain, named, ok := parseStop(args)
	if !ok {
		fmt.Fprintln(os.Stderr, "usage: init run COMMAND... | init stop SECONDS [SIGNAL] | init keep|share VOLUME FOLDER... | init printenv NAME")
		os.Exit(2)
	}
	time.Sleep(drain)
	all := readProcesses()
	if first, found := all.findFirst(sharesMounts); found {
		preStop(all, first, named)
	}
}

// The signal is 0 if none is named.
func parseStop(args []string) (time.Duration, syscall.Signal, bool) {
	if len(args) < 2 || len(args) > 3 || args[0] != "stop" {
		return 0, 0, false
	}
	seconds, err := strconv.Atoi(args[1])
	named, known := stopSignals[args[len(args)-1]]
	return time.Duration(seconds) * time.Second, named, err == nil && (known || len(args) == 2)
}
