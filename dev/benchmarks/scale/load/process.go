package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const (
	operatorURL    = "http://127.0.0.1:8081"
	peerURL        = "http://127.0.0.1:18081"
	ticksPerSecond = 100
	attempts       = 4
)

// process is a running operator. An end that was not asked for, as at its memory limit, is a fault.
type process struct {
	name, url string
	current   atomic.Pointer[os.Process]
	// The CPU time of earlier attempts.
	spentNanos atomic.Int64
	killed     atomic.Bool
	ended      chan struct{}
}

// start runs a program of the folder, and waits until it is ready.
func start(name, url string) *process {
	p := &process{name: name, url: url, ended: make(chan struct{})}
	go p.supervise(p.launch())
	await("readiness of the "+name, http.StatusOK, func() int {
		status, _ := p.get("/readyz")
		time.Sleep(100 * time.Millisecond)
		return status
	})
	return p
}

func (p *process) launch() *exec.Cmd {
	log, err := os.OpenFile(filepath.Join(*folder, p.name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(err)
	defer log.Close()
	command := exec.Command(filepath.Join(*folder, p.name))
	command.Stdout, command.Stderr = log, log
	check(command.Start())
	p.current.Store(command.Process)
	return command
}

// supervise restarts the program as a kubelet would, so that the later steps are still measured.
func (p *process) supervise(command *exec.Cmd) {
	for attempt := 1; ; attempt++ {
		err := command.Wait()
		if p.killed.Load() {
			close(p.ended)
			return
		}
		fault("the %s has ended: %v", p.name, err)
		if attempt == attempts {
			fail("the %s has ended %d times", p.name, attempts)
		}
		p.spentNanos.Add(int64(command.ProcessState.UserTime() + command.ProcessState.SystemTime()))
		command = p.launch()
	}
}

func (p *process) kill() {
	p.killed.Store(true)
	check(p.current.Load().Kill())
	<-p.ended
}

func (p *process) get(path string) (int, string) {
	answer, err := (&http.Client{Timeout: 30 * time.Second}).Get(p.url + path)
	if err != nil {
		return 0, ""
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return 0, ""
	}
	return answer.StatusCode, string(body)
}

// metric is the sum of the samples whose lines begin with prefix.
func (p *process) metric(prefix string) int {
	var text string
	await("the status of the operator's metrics", http.StatusOK, func() (status int) {
		status, text = p.get("/metrics")
		return status
	})
	sum := 0.0
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, prefix) {
			sum += number(line[strings.LastIndex(line, " "):])
		}
	}
	return int(sum)
}

// cpuSeconds is the user and system time since its start.
func (p *process) cpuSeconds() float64 {
	_, afterName, _ := strings.Cut(p.read("stat"), ") ")
	fields := strings.Fields(afterName)
	return (number(fields[11])+number(fields[12]))/ticksPerSecond + time.Duration(p.spentNanos.Load()).Seconds()
}

// peakMiB is the largest resident set since its start, with the pages of files.
func (p *process) peakMiB() float64 {
	_, rest, _ := strings.Cut(p.read("status"), "VmHWM:")
	return number(strings.Fields(rest)[0]) / 1024
}

func (p *process) read(name string) string {
	var text []byte
	check(retried(func() (err error) {
		text, err = os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.current.Load().Pid, name))
		return err
	}))
	return string(text)
}

func number(text string) float64 {
	value, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	check(err)
	return value
}
