// Command etcdload loads a cluster through etcd's Go library, as Kubernetes and most other clients do.
//
//	etcdload -endpoints HOST:PORT,... [-clients N] [-connections N] OPERATION=DURATION...
//
// The operations are put, get (linearizable), serializable, and renew (a lease). Keys and values are
// those of hack/benchmarks. Each step prints one line, with latencies in ms and this program's own
// CPU time for a request in µs. A failed request ends the program.
package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"flag"
	"fmt"
	"log"
	mathrand "math/rand/v2"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	keys         = 100_000
	valueBytes   = 256
	leaseSeconds = 3600
	patience     = 30 * time.Second
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("etcdload: ")
	endpoints := flag.String("endpoints", "", "the members' client addresses, separated by commas")
	clients := flag.Int("clients", 100, "each sends a request when its last one is answered")
	count := flag.Int("connections", 12, "shared by the clients, and spread over the members")
	flag.Parse()
	if *endpoints == "" || *clients < 1 || *count < 1 || flag.NArg() == 0 {
		log.Fatal("usage: etcdload -endpoints HOST:PORT,... [-clients N] [-connections N] put=4s get=4s")
	}
	connections := connect(strings.Split(*endpoints, ","), *count)
	for _, step := range flag.Args() {
		name, text, _ := strings.Cut(step, "=")
		duration, err := time.ParseDuration(text)
		check(step, err)
		measure(name, duration, connections, *clients)
	}
}

func connect(endpoints []string, count int) (connections []*clientv3.Client) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for i := range count {
		endpoint := endpoints[i%len(endpoints)]
		connection, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}})
		check(endpoint, err)
		// The library dials at the first request, which must not be a measured one.
		_, err = connection.Get(ctx, key(), clientv3.WithSerializable())
		check(endpoint, err)
		connections = append(connections, connection)
	}
	return connections
}

// operation returns the request that one client repeats.
func operation(ctx context.Context, name string, c *clientv3.Client) func() (any, error) {
	switch name {
	case "put":
		bytes := make([]byte, valueBytes)
		rand.Read(bytes)
		value := string(bytes)
		return func() (any, error) { return c.Put(ctx, key(), value) }
	case "get":
		return func() (any, error) { return c.Get(ctx, key()) }
	case "serializable":
		return func() (any, error) { return c.Get(ctx, key(), clientv3.WithSerializable()) }
	case "renew":
		lease, err := c.Grant(ctx, leaseSeconds)
		check("grant", err)
		return func() (any, error) { return c.KeepAliveOnce(ctx, lease.ID) }
	}
	log.Fatalf("unknown operation %q: use put, get, serializable or renew", name)
	return nil
}

func measure(name string, duration time.Duration, connections []*clientv3.Client, clients int) {
	// A deadline in the context would be sent with each request, and cost the servers a timer.
	watchdog := time.AfterFunc(duration+patience, func() { log.Fatalf("%s: no answer", name) })
	defer watchdog.Stop()
	var all sync.WaitGroup
	requests := make([]func() (any, error), clients)
	for i := range clients {
		all.Go(func() { requests[i] = operation(context.Background(), name, connections[i%len(connections)]) })
	}
	all.Wait()
	times := make([][]time.Duration, clients)
	began, cpuBefore := time.Now(), cpuMicros()
	for i, request := range requests {
		all.Go(func() { times[i] = repeat(name, request, began.Add(duration)) })
	}
	all.Wait()
	seconds, cpu := time.Since(began).Seconds(), cpuMicros()-cpuBefore
	sorted := slices.Concat(times...)
	slices.Sort(sorted)
	millis := func(percent int) float64 { return sorted[(len(sorted)*percent+99)/100-1].Seconds() * 1e3 }
	fmt.Printf("%s count=%d rate=%.1f p50=%.3f p99=%.3f longest=%.3f cpu=%.1f\n",
		name, len(sorted), float64(len(sorted))/seconds, millis(50), millis(99), millis(100),
		cpu/float64(len(sorted)))
}

func cpuMicros() float64 {
	var usage syscall.Rusage
	check("getrusage", syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e3
}

// repeat sends the request at least once, and returns how long each took.
func repeat(name string, request func() (any, error), end time.Time) (times []time.Duration) {
	for now := time.Now(); times == nil || now.Before(end); now = time.Now() {
		_, err := request()
		check(name, err)
		times = append(times, time.Since(now))
	}
	return times
}

func key() string {
	return string(binary.BigEndian.AppendUint64(nil, 'k'<<56|mathrand.Uint64N(keys)))
}

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s: %v", what, err)
	}
}
