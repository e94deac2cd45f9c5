// Command relay makes network namespaces that are some time apart, without root and without netem.
//
//	relay ROUND-TRIP PORT,PORT... PORT,PORT... ...
//
// Each list of ports is one machine: a namespace that has only loopback, in which a server will
// listen on those ports. The relay listens on them in all other namespaces, and passes the bytes on
// after half of the round trip. From the caller's namespace it passes them on at once. TCP ends at
// the relay, so its handshakes and acknowledgements aren't delayed.
//
// The first line of output has a thread ID for each machine, for nsenter. Each line of input is
// answered with the median round trip since the last one, in milliseconds. The relay ends with its
// input.
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

const insideName = "relay-in-namespace"

func main() {
	log.SetFlags(0)
	log.SetPrefix("relay: ")
	if len(os.Args) < 4 {
		log.Fatal("usage: relay ROUND-TRIP PORT,PORT... PORT,PORT... ...")
	}
	roundTrip := must(time.ParseDuration(os.Args[1]))
	if os.Args[0] == insideName {
		serve(roundTrip/2, os.Args[2:])
	} else {
		enterUserNamespace()
	}
}

// enterUserNamespace starts the program again, because a process with threads can't enter one.
func enterUserNamespace() {
	child := exec.Command(must(os.Executable()), os.Args[1:]...)
	child.Args[0] = insideName
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	child.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
	}
	needNamespaces(child.Start())
	check(child.Wait())
}

func serve(delay time.Duration, lists []string) {
	var machines []*machine
	var threads []any
	for range lists {
		m := newMachine()
		machines, threads = append(machines, m), append(threads, m.thread)
	}
	for i, owner := range machines {
		for port := range strings.SplitSeq(lists[i], ",") {
			go forward(listen(port), owner, port, 0)
			for _, other := range machines {
				if other != owner {
					go forward(other.listen(port), owner, port, delay)
				}
			}
		}
	}
	trips := probe(machines[0], machines[1], delay)
	fmt.Println(threads...)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		fmt.Println(median(trips).Seconds() * 1e3)
	}
}

func listen(port string) net.Listener {
	return must(net.Listen("tcp4", "127.0.0.1:"+port))
}

func needNamespaces(err error) {
	if err != nil {
		log.Fatalf("can't make a namespace (%v): this needs root, or a system that allows user namespaces", err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
