package main

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"
)

func TestAFrameBeginsWithItsLength(t *testing.T) {
	var stream bytes.Buffer
	_ = writeFrame(&stream, []byte("{}"))

	expect(t, "frame", stream.String(), "\x00\x00\x00\x02{}")
}

func TestAnOversizedFrameGetsNoMemory(t *testing.T) {
	header := binary.BigEndian.AppendUint32(nil, maxFrameBytes+1)

	_, err := readFrame(bytes.NewReader(header), func(int) error { t.Fatal("memory was reserved"); return nil })

	expect(t, "error", err.Error(), "the frame has 1048577 bytes; the limit is 1048576")
}

func TestFindsAnOversizedGossipFrameHoweverItIsSplit(t *testing.T) {
	var fitting []byte
	for _, length := range []int{0, 1, 127, 128, maxGossipFrameBytes} {
		fitting = append(binary.AppendUvarint(fitting, uint64(length)), bytes.Repeat([]byte{0xff}, length)...)
	}
	for _, size := range []int{1, 2, 4096} {
		var frames frameLengths
		for part := range slices.Chunk(fitting, size) {
			frames.follow(part)
		}
		expect(t, "frames that fit", frames.oversized, false)
		for part := range slices.Chunk(binary.AppendUvarint(nil, maxGossipFrameBytes+1), size) {
			frames.follow(part)
		}
		expect(t, "one byte more", frames.oversized, true)
	}
}
