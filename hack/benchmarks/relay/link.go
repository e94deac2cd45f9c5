package main

import (
	"bytes"
	"io"
	"net"
	"os"
	"slices"
	"time"

	"golang.org/x/sys/unix"
)

const (
	chunkBytes     = 64 << 10
	chunksInFlight = 256
	echoPort       = "7"
	probeInterval  = 50 * time.Millisecond
	keptProbes     = 10_000
)

type chunk struct {
	data []byte
	due  time.Time
}

// forward joins each connection to a port of the owner, or closes it if nobody listens there.
func forward(listener net.Listener, owner *machine, port string, delay time.Duration) {
	for {
		client := must(listener.Accept())
		server, err := owner.dial(port)
		if err != nil {
			client.Close()
			continue
		}
		go pass(client, server, delay)
		go pass(server, client, delay)
	}
}

// pass goes on reading while earlier bytes wait, so the delay doesn't limit the throughput.
func pass(from, to net.Conn, delay time.Duration) {
	chunks := make(chan chunk, chunksInFlight)
	defer close(chunks)
	go deliver(chunks, to)
	buffer := make([]byte, chunkBytes)
	for {
		n, err := from.Read(buffer)
		if err != nil {
			return
		}
		chunks <- chunk{bytes.Clone(buffer[:n]), time.Now().Add(delay)}
	}
}

func deliver(chunks <-chan chunk, to net.Conn) {
	defer to.Close()
	// Go's own timers round to milliseconds while the process is idle.
	descriptor := must(unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK))
	timer := os.NewFile(uintptr(descriptor), "timer")
	defer timer.Close()
	var expirations [8]byte
	for next := range chunks {
		if wait := time.Until(next.due); wait > 0 {
			check(unix.TimerfdSettime(descriptor, 0, &unix.ItimerSpec{Value: unix.NsecToTimespec(int64(wait))}, nil))
			must(timer.Read(expirations[:]))
		}
		// If this fails, so does the other direction's read, which then closes our source.
		to.Write(next.data)
	}
}

// probe keeps sending a byte between two machines, on the same way as the servers' bytes.
func probe(from, to *machine, delay time.Duration) <-chan time.Duration {
	echo := to.listen(echoPort)
	go forward(from.listen(echoPort), to, echoPort, delay)
	client := must(from.dial(echoPort))
	server := must(echo.Accept())
	go io.Copy(server, server)
	trips := make(chan time.Duration, keptProbes)
	go func() {
		one := []byte{0}
		for range time.Tick(probeInterval) {
			began := time.Now()
			must(client.Write(one))
			must(client.Read(one))
			trips <- time.Since(began)
		}
	}()
	return trips
}

// median takes all round trips that are there, and waits if there is none.
func median(trips <-chan time.Duration) time.Duration {
	all := []time.Duration{<-trips}
	for len(trips) > 0 {
		all = append(all, <-trips)
	}
	slices.Sort(all)
	return all[len(all)/2]
}
