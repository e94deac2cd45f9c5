package main

import (
	"net"
	"runtime"

	"golang.org/x/sys/unix"
)

// A machine is a thread in a network namespace of its own. The sockets that it makes stay in that
// namespace, whichever thread uses them.
type machine struct {
	thread int
	tasks  chan func()
}

func newMachine() *machine {
	m := &machine{tasks: make(chan func())}
	go func() {
		runtime.LockOSThread()
		needNamespaces(unix.Unshare(unix.CLONE_NEWNET))
		raiseLoopback()
		for task := range m.tasks {
			task()
		}
	}()
	m.do(func() { m.thread = unix.Gettid() })
	return m
}

func raiseLoopback() {
	socket := must(unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0))
	defer unix.Close(socket)
	request := must(unix.NewIfreq("lo"))
	request.SetUint16(unix.IFF_UP)
	needNamespaces(unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, request))
}

func (m *machine) do(task func()) {
	done := make(chan struct{})
	m.tasks <- func() {
		task()
		close(done)
	}
	<-done
}

func (m *machine) listen(port string) (listener net.Listener) {
	m.do(func() { listener = listen(port) })
	return listener
}

func (m *machine) dial(port string) (connection net.Conn, err error) {
	m.do(func() { connection, err = net.Dial("tcp4", "127.0.0.1:"+port) })
	return connection, err
}
