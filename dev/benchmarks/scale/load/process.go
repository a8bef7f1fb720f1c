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
)

// process is a running operator. If it ends by itself, as at its memory limit, the benchmark fails.
type process struct {
	command *exec.Cmd
	url     string
	killed  atomic.Bool
	ended   chan struct{}
}

// start runs a program of the folder, and waits until it is ready.
func start(name, url string) *process {
	log, err := os.OpenFile(filepath.Join(*folder, name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(err)
	defer log.Close()
	p := &process{command: exec.Command(filepath.Join(*folder, name)), url: url, ended: make(chan struct{})}
	p.command.Stdout, p.command.Stderr = log, log
	check(p.command.Start())
	go func() {
		err := p.command.Wait()
		if !p.killed.Load() {
			fail("the %s has ended: %v", name, err)
		}
		close(p.ended)
	}()
	await("readiness of the "+name, http.StatusOK, func() int {
		status, _ := p.get("/readyz")
		time.Sleep(100 * time.Millisecond)
		return status
	})
	return p
}

func (p *process) kill() {
	p.killed.Store(true)
	check(p.command.Process.Kill())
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
	status, text := p.get("/metrics")
	if status != http.StatusOK {
		fail("the operator's metrics answered %d", status)
	}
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
	return (number(fields[11]) + number(fields[12])) / ticksPerSecond
}

// peakMiB is the largest resident set since its start, with the pages of files.
func (p *process) peakMiB() float64 {
	_, rest, _ := strings.Cut(p.read("status"), "VmHWM:")
	return number(strings.Fields(rest)[0]) / 1024
}

func (p *process) read(name string) string {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", p.command.Process.Pid, name))
	check(err)
	return string(text)
}

func number(text string) float64 {
	value, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	check(err)
	return value
}
