package main

import (
	"encoding/binary"
	"fmt"
	"io"
)

const maxFrameBytes = 1 << 20

func writeFrame(w io.Writer, data []byte) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32(make([]byte, 0, 4+len(data)), uint32(len(data))), data...))
	return err
}

// readFrame calls reserve before it allocates the body.
func readFrame(r io.Reader, reserve func(bytes int) error) ([]byte, error) {
	var length uint32
	if err := binary.Read(r, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	if length > maxFrameBytes {
		return nil, fmt.Errorf("the frame has %d bytes; the limit is %d", length, maxFrameBytes)
	}
	if err := reserve(int(length)); err != nil {
		return nil, err
	}
	data := make([]byte, length)
	_, err := io.ReadFull(r, data)
	return data, err
}
