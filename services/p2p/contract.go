package main

import (
	"errors"
	"fmt"
)

// call is a line from the client. Op says which other members apply.
type call struct {
	Op        string    `json:"op"`
	ID        uint64    `json:"id"`
	Settings  *settings `json:"settings"`
	Topic     string    `json:"topic"`
	Protocol  string    `json:"protocol"`
	Peer      string    `json:"peer"`
	Addresses []string  `json:"addresses"`
	Data      []byte    `json:"data"`
	TimeoutMs int64     `json:"timeoutMs"`
	Verdict   string    `json:"verdict"`
}

type settings struct {
	KeyFile        string   `json:"keyFile"`
	Listen         []string `json:"listen"`
	Announce       []string `json:"announce"`
	Bootstrap      []string `json:"bootstrap"`
	MDNS           bool     `json:"mdns"`
	AcceptsInbound bool     `json:"acceptsInbound"`
	MaxPeers       int      `json:"maxPeers"`
	DialTimeoutMs  int64    `json:"dialTimeoutMs"`
	HeartbeatMs    int64    `json:"heartbeatMs"`
}

// notice is a line to the client. Type says which other members apply.
type notice struct {
	Type     string `json:"type"`
	ID       uint64 `json:"id,omitempty"`
	Result   any    `json:"result,omitempty"`
	Code     code   `json:"code,omitempty"`
	Error    string `json:"error,omitempty"`
	Topic    string `json:"topic,omitempty"`
	Protocol string `json:"protocol,omitempty"`
	Peer     string `json:"peer,omitempty"`
	Author   string `json:"author,omitempty"`
	Address  string `json:"address,omitempty"`
	Data     []byte `json:"data,omitempty"`
}

type infoResult struct {
	Peer          string           `json:"peer"`
	Addresses     []string         `json:"addresses"`
	SentBytes     int64            `json:"sentBytes"`
	ReceivedBytes int64            `json:"receivedBytes"`
	Dropped       map[string]int64 `json:"dropped"`
}

type peerResult struct {
	Peer      string   `json:"peer"`
	Addresses []string `json:"addresses"`
	Topics    []string `json:"topics"`
	Score     float64  `json:"score"`
}

type requestResult struct {
	Data []byte `json:"data"`
}

type pingResult struct {
	RoundTripNanos int64 `json:"roundTripNanos"`
}

// code tells the client why a call failed.
type code string

const (
	codeInvalid      code = "invalid"
	codeAddressInUse code = "address_in_use"
	codeUnreachable  code = "unreachable"
	codeUnsupported  code = "unsupported"
	codeNoResponse   code = "no_response"
	codeFailed       code = "failed"
)

type callError struct {
	code    code
	message string
}

func (e *callError) Error() string { return e.message }

func failure(c code, format string, arguments ...any) error {
	return &callError{c, fmt.Sprintf(format, arguments...)}
}

func codeOf(err error) code {
	if known, ok := errors.AsType[*callError](err); ok {
		return known.code
	}
	return codeFailed
}
