// Command load creates, changes and deletes Agents, and measures the operator that reconciles them.
// scale.sh runs it on a control plane of its own.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

const writers = 16

var (
	agents   = flag.Int("agents", 100, "number of Agents")
	projects = flag.Int("projects", 6, "number of projects that they are spread over")
	runs     = flag.Int("runs", 3, "runs of each operator, for the table")
	folder   = flag.String("folder", ".", "has the programs operator and peer, and receives their logs")
	patience = flag.Duration("patience", 20*time.Minute, "the longest wait for one step")

	ctx = context.Background()
)

func main() {
	flag.Parse()
	if *agents < 1 || *projects < 1 || *runs < 1 {
		fail("the numbers of agents, projects and runs must be at least 1")
	}
	switch flag.Arg(0) {
	case "table":
		table()
	case "large":
		large()
	default:
		fail("usage: load [FLAGS] table|large")
	}
}

func fail(format string, arguments ...any) {
	fmt.Fprintf(os.Stderr, "load: "+format+"\n", arguments...)
	os.Exit(1)
}

func check(err error) {
	if err != nil {
		fail("%v", err)
	}
}

// inParallel calls write for 0 to count-1.
func inParallel(count int, write func(int) error) {
	var next atomic.Int64
	var group sync.WaitGroup
	for range writers {
		group.Go(func() {
			for i := int(next.Add(1)) - 1; i < count; i = int(next.Add(1)) - 1 {
				check(write(i))
			}
		})
	}
	group.Wait()
}

// await returns when count gives the wanted number. Counting takes at most a fiftieth of a core.
func await(what string, wanted int, count func() int) {
	end := time.Now().Add(*patience)
	for {
		begun := time.Now()
		got := count()
		if got == wanted {
			return
		}
		if begun.After(end) {
			fail("%s: %d instead of %d after %v", what, got, wanted, *patience)
		}
		time.Sleep(min(max(10*time.Millisecond, 50*time.Since(begun)), time.Second))
	}
}
