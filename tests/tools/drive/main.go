// drive FOLDER MOUNTPOINT shows a folder as Docker Desktop shows a Windows drive to a container:
//
//   - A directory can't be renamed while a file in it is open (microsoft/WSL#12897).
//   - A file that is renamed while open has no attributes until it is closed (microsoft/WSL#8443).
//
// It prints "mounted", and serves until it is killed.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"path"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

// The kernel reports a close after it has returned to the program, so a rename waits this long for it.
const closeDelay = time.Second

var (
	lock sync.Mutex
	open = map[fs.FileHandle]*openFile{}
)

type openFile struct {
	inode   *fs.Inode
	renamed bool
}

type node struct{ *fs.LoopbackNode }

func (n *node) WrapChild(_ context.Context, child fs.InodeEmbedder) fs.InodeEmbedder {
	return &node{child.(*fs.LoopbackNode)}
}

func opened(file fs.FileHandle, inode *fs.Inode) {
	lock.Lock()
	defer lock.Unlock()
	open[file] = &openFile{inode: inode}
}

// anyOpen calls the function for open files, until it returns true.
func anyOpen(test func(*openFile) bool) bool {
	lock.Lock()
	defer lock.Unlock()
	for _, file := range open {
		if test(file) {
			return true
		}
	}
	return false
}

// staysOpen is anyOpen without the files whose close is still on its way.
func staysOpen(test func(*openFile) bool) bool {
	for end := time.Now().Add(closeDelay); anyOpen(test); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			return true
		}
	}
	return false
}

func (n *node) Open(ctx context.Context, flags uint32) (fs.FileHandle, uint32, syscall.Errno) {
	file, options, errno := n.LoopbackNode.Open(ctx, flags)
	if errno == 0 {
		opened(file, &n.Inode)
	}
	return file, options, errno
}

func (n *node) Create(ctx context.Context, name string, flags, mode uint32, out *fuse.EntryOut) (*fs.Inode, fs.FileHandle, uint32, syscall.Errno) {
	inode, file, options, errno := n.LoopbackNode.Create(ctx, name, flags, mode, out)
	if errno == 0 {
		opened(file, inode)
	}
	return inode, file, options, errno
}

func (n *node) Release(ctx context.Context, file fs.FileHandle) syscall.Errno {
	errno := file.(fs.FileReleaser).Release(ctx)
	lock.Lock()
	defer lock.Unlock()
	delete(open, file)
	return errno
}

func (n *node) Rename(ctx context.Context, name string, parent fs.InodeEmbedder, newName string, flags uint32) syscall.Errno {
	old := path.Join(n.Path(nil), name)
	if staysOpen(func(file *openFile) bool { return strings.HasPrefix(file.inode.Path(nil), old+"/") }) {
		return syscall.EACCES
	}
	errno := n.LoopbackNode.Rename(ctx, name, parent, newName, flags)
	if errno == 0 {
		renamed := n.GetChild(name)
		anyOpen(func(file *openFile) bool {
			file.renamed = file.renamed || file.inode == renamed
			return false
		})
	}
	return errno
}

// Statx makes the kernel fall back to Getattr.
func (n *node) Statx(context.Context, fs.FileHandle, uint32, uint32, *fuse.StatxOut) syscall.Errno {
	return syscall.ENOSYS
}

func (n *node) Getattr(ctx context.Context, file fs.FileHandle, out *fuse.AttrOut) syscall.Errno {
	if staysOpen(func(file *openFile) bool { return file.renamed && file.inode == &n.Inode }) {
		return syscall.ENOENT
	}
	return n.LoopbackNode.Getattr(ctx, file, out)
}

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: drive FOLDER MOUNTPOINT")
	}
	root, err := fs.NewLoopbackRoot(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	// Without time-outs the kernel caches no attributes, so each fstat arrives here.
	options := fs.Options{MountOptions: fuse.MountOptions{DirectMountStrict: true}}
	server, err := fs.Mount(os.Args[2], &node{root.(*fs.LoopbackNode)}, &options)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("mounted")
	server.Wait()
}
