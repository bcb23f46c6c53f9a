// Translates the program's system calls on paths and files to calls of the OS that raftsim
// simulates.

package raftsim

import (
	"path"
	"syscall"
	"unsafe"

	"raftsim/tracing"
)

const (
	// the initial working directory, where raftsim begins a relative path
	firstFolder     = "/cwd"
	atWorkingFolder = ^uintptr(99) // AT_FDCWD
	blockBytes      = 4096         // the block size that stat and statfs report

	// O_DIRECTORY and O_TMPFILE, as raftsim numbers them.
	openDirectory, openNameless = 0o200000, 0o20000000
)

// resolvePath converts openat's dirfd and path pointer to raftsim's descriptor (-1: none) and a
// path.
func (k *kernel) resolvePath(folder, address uintptr) (int, []byte) {
	size := uintptr(0)
	for address != 0 && *pointerAt[byte](address + size) != 0 {
		size++
	}
	name := memory(address, size)
	if int32(folder) >= 0 {
		return int(folder) - firstDescriptor, name
	} else if k.folder != firstFolder && size > 0 && name[0] != '/' {
		return -1, append([]byte(k.folder+"/"), name...)
	}
	return -1, name
}

// callPath handles system call number trap, whose arguments a begin with a folder's descriptor and
// a path.
func (k *kernel) callPath(trap uintptr, a [6]uintptr) (uintptr, errno) {
	const removeFolder = 0x200
	folder, name := k.resolvePath(a[0], a[1])
	switch {
	case len(name) == 0 && folder == -1:
		return 0, syscall.ENOENT
	case trap == syscall.SYS_OPENAT:
		return k.openFile(folder, name, a[2])
	case trap == sysStat:
		return k.stat(folder, name, pointerAt[syscall.Stat_t](a[2]))
	case trap == syscall.SYS_MKDIRAT:
		return k.ask("mkdir", folder, name)
	case trap == syscall.SYS_UNLINKAT && a[2]&removeFolder != 0:
		return k.ask("rmdir", folder, name)
	case trap == syscall.SYS_UNLINKAT:
		return k.ask("unlink", folder, name)
	case trap == syscall.SYS_RENAMEAT:
		return k.giveName("rename", folder, name, a)
	case trap == syscall.SYS_LINKAT:
		return k.giveName("link", folder, name, a)
	case trap == syscall.SYS_TRUNCATE:
		fd, err := k.ask("open", folder, name, uintptr(syscall.O_WRONLY))
		if err == 0 {
			_, err = k.ask("truncate", fd, a[2])
			k.ask("close", fd)
		}
		return 0, err
	case trap == syscall.SYS_READLINKAT && string(name) == "/proc/self/exe":
		return uintptr(copy(memory(a[2], a[3]), firstFolder+"/node")), 0
	}

	// The other calls only need the path to exist. There are no symbolic links, owners or
	// permissions, and a file's times cannot be set.
	var stat syscall.Stat_t
	switch _, err := k.stat(folder, name, &stat); {
	case err != 0:
		return 0, err
	case trap == syscall.SYS_READLINKAT:
		return 0, syscall.EINVAL
	case trap == syscall.SYS_STATFS:
		return k.space(pointerAt[syscall.Statfs_t](a[2]))
	case trap == syscall.SYS_CHDIR && stat.Mode&syscall.S_IFMT != syscall.S_IFDIR:
		return 0, syscall.ENOTDIR
	case trap == syscall.SYS_CHDIR && name[0] == '/':
		k.folder = path.Clean(string(name))
	case trap == syscall.SYS_CHDIR:
		k.folder = path.Join(firstFolder, string(name))
	}
	return 0, 0
}

// giveName renames or links a file. After a rename, open descriptors get the new name, for traces.
func (k *kernel) giveName(call string, folder int, name []byte, a [6]uintptr) (uintptr, errno) {
	toFolder, toName := k.resolvePath(a[2], a[3])
	if _, err := k.ask(call, folder, name, toFolder, toName); err != 0 {
		return 0, err
	}
	tracing.Names(call, name, toName)
	for _, d := range k.descriptors {
		if call == "rename" && d != nil && d.name == string(name) {
			d.name = string(toName)
		}
	}
	return 0, 0
}

func (k *kernel) openFile(folder int, name []byte, flags uintptr) (uintptr, errno) {
	if flags&openNameless != 0 {
		return refuse("O_TMPFILE", "Use os.CreateTemp")
	}
	translated := flags &^ (syscall.O_DIRECTORY | openDirectory)
	if flags&syscall.O_DIRECTORY != 0 {
		translated |= openDirectory
	}
	tracing.Accesses("look", string(name))
	fd, err := k.ask("open", folder, name, translated)
	return k.open(fd, err, &descriptor{name: string(name),
		flags: flags &^ (syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC | syscall.O_CLOEXEC)})
}

// traceWrite notes a write to the file, and the sync that O_DSYNC implies.
func (d *descriptor) traceWrite() {
	tracing.Accesses("write", d.name)
	if d.flags&syscall.O_DSYNC != 0 {
		tracing.Accesses("sync", d.name)
	}
}

func (k *kernel) syncAll() (uintptr, errno) {
	tracing.Accesses("sync", "*")
	return k.ask("sync")
}

// set assigns to a field whose type depends on the processor.
func set[T uint32 | uint64](field *T, value int) { *field = T(value) }

func (k *kernel) stat(folder int, name []byte, stat *syscall.Stat_t) (uintptr, errno) {
	tracing.Accesses("look", string(name))
	_, err := k.ask("stat", folder, name)
	if r := &k.reply; err == 0 {
		*stat = syscall.Stat_t{Mode: uint32(r.number()), Ino: uint64(r.number()), Size: int64(r.number()),
			Mtim: syscall.NsecToTimespec(int64(r.number()) * 1000), Blksize: blockBytes}
		set(&stat.Nlink, r.number())
		stat.Atim, stat.Ctim, stat.Blocks = stat.Mtim, stat.Mtim, (stat.Size+511)/512
	}
	return 0, err
}

// space fills stat with the simulated disk's total and free space, as statfs does.
func (k *kernel) space(stat *syscall.Statfs_t) (uintptr, errno) {
	_, err := k.ask("space")
	total, free := uint64(k.reply.number()/blockBytes), uint64(k.reply.number()/blockBytes)
	*stat = syscall.Statfs_t{Bsize: blockBytes, Frsize: blockBytes, Blocks: total, Bfree: free, Bavail: free, Namelen: 255}
	return 0, err
}

func (k *kernel) callFile(trap uintptr, fd int, d *descriptor, a [6]uintptr) (uintptr, errno) {
	const keepSize = 1
	switch trap {
	case syscall.SYS_PREAD64:
		tracing.Accesses("read", d.name)
		if _, err := k.ask("pread", fd, a[2], a[3]); err != 0 {
			return 0, err
		}
		return uintptr(copy(memory(a[1], a[2]), k.reply.data())), 0
	case syscall.SYS_PWRITE64:
		d.traceWrite()
		return k.ask("pwrite", fd, memory(a[1], a[2]), a[3])
	case syscall.SYS_LSEEK:
		d.entries = nil
		return k.ask("seek", fd, a[1], a[2])
	case syscall.SYS_FSTAT:
		return k.stat(fd, nil, pointerAt[syscall.Stat_t](a[1]))
	case syscall.SYS_FSTATFS:
		return k.space(pointerAt[syscall.Statfs_t](a[1]))
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		tracing.Accesses("sync", d.name)
		return k.ask("fsync", fd)
	case sysSyncFS:
		return k.syncAll()
	case syscall.SYS_FTRUNCATE:
		return k.ask("truncate", fd, a[1])
	case syscall.SYS_FALLOCATE:
		if a[1] == 0 {
			return k.ask("allocate", fd, a[2]+a[3])
		} else if a[1] != keepSize {
			return refuseCall("mode", a[1])
		}
	case syscall.SYS_GETDENTS64:
		return k.list(fd, d, unsafe.Slice(pointerAt[syscall.Dirent](a[1]), a[2]/unsafe.Sizeof(syscall.Dirent{})))
	case syscall.SYS_FLOCK:
		return k.lock(fd, a[1]&^syscall.LOCK_NB, a[1]&syscall.LOCK_NB == 0)
	}
	return 0, 0 // advice, and sync_file_range, which promises nothing either
}

// lock is flock(2). If blocks is set, it waits for a conflicting lock to go.
func (k *kernel) lock(fd int, operation uintptr, blocks bool) (uintptr, errno) {
	for ; ; k.await() {
		if _, err := k.ask("flock", fd, operation); err != syscall.EAGAIN || !blocks {
			k.notify()
			return 0, err
		}
	}
}

// list is getdents64: it copies a folder's next entries to into, and returns their size in bytes.
func (k *kernel) list(fd int, d *descriptor, into []syscall.Dirent) (uintptr, errno) {
	const size = unsafe.Sizeof(syscall.Dirent{})
	if d.entries == nil {
		count, err := k.ask("list", fd)
		if err != 0 {
			return 0, err
		}
		d.entries = make([]syscall.Dirent, count)
		for i := range d.entries {
			entry := &d.entries[i]
			copy((*[255]byte)(unsafe.Pointer(&entry.Name))[:], k.reply.data())
			entry.Ino, entry.Reclen, entry.Type = uint64(k.reply.number()), uint16(size), syscall.DT_REG
			if k.reply.number() != 0 {
				entry.Type = syscall.DT_DIR
			}
		}
	}
	count := copy(into, d.entries)
	d.entries = d.entries[count:]
	return uintptr(count) * size, 0
}
