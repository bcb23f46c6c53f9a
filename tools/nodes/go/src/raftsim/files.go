package raftsim

import (
	"encoding/binary"
	"path"
	"sort"
	"strings"
	"syscall"
	"unsafe"
)

// A file is stored under this prefix and its path, as a list of writes. A folder
// has a key that ends in "/".
const fileKey = "file:"

// files is a file system that is empty at the node's first start. The working
// directory is its root, and a file can be created in a folder that was not.
type files struct {
	node   *Node
	byPath map[string]*file
	count  uint64
}

type file struct {
	path     string // "": removed
	number   uint64
	isFolder bool
	data     []byte
	stored   int // the size of its list of writes
}

type openFile struct {
	*file
	fs     *files
	flags  uintptr
	offset int
	listed string // the last name that was read from a folder
}

func (fs *files) mount(n *Node) {
	fs.node, fs.byPath = n, map[string]*file{}
	fs.add("/", true)
	fs.add("/tmp", true)
	for _, key := range n.Keys(fileKey) {
		f := fs.add(path.Clean(key[len(fileKey):]), strings.HasSuffix(key, "/"))
		writes := n.disk.data[key]
		for f.stored = len(writes); len(writes) > 0; {
			offset, size := binary.BigEndian.Uint64(writes), binary.BigEndian.Uint64(writes[8:])
			f.put(int(offset), writes[16:16+size])
			writes = writes[16+size:]
		}
	}
}

func (fs *files) store(changes ...Change) {
	if !fs.node.options.ScratchFiles {
		fs.node.Store(changes...)
	}
}

// forget takes back what was stored before the options were known.
func (fs *files) forget() {
	for _, key := range fs.node.Keys(fileKey) {
		fs.node.Store(Delete(key))
	}
}

func (fs *files) sync() {
	if !fs.node.options.ScratchFiles {
		fs.node.Sync()
	}
}

func (fs *files) add(name string, isFolder bool) *file {
	if parent := path.Dir(name); name != "/" && fs.byPath[parent] == nil {
		fs.add(parent, true)
	}
	fs.count++
	fs.byPath[name] = &file{path: name, number: fs.count, isFolder: isFolder}
	return fs.byPath[name]
}

// below returns the paths of all that is in a folder, in order.
func (fs *files) below(folder string) (paths []string) {
	for name := range fs.byPath {
		if name != "/" && strings.HasPrefix(name, strings.TrimSuffix(folder, "/")+"/") {
			paths = append(paths, name)
		}
	}
	sort.Strings(paths)
	return paths
}

func (f *file) key() string {
	if f.isFolder {
		return fileKey + f.path + "/"
	}
	return fileKey + f.path
}

func (f *file) resize(size int) {
	if size > len(f.data) {
		f.data = append(f.data, make([]byte, size-len(f.data))...)
	}
	f.data = f.data[:size]
}

func (f *file) put(offset int, b []byte) {
	if offset+len(b) > len(f.data) {
		f.resize(offset + len(b))
	}
	copy(f.data[offset:], b)
}

func oneWrite(offset int, b []byte) []byte {
	head := binary.BigEndian.AppendUint64(nil, uint64(offset))
	return append(binary.BigEndian.AppendUint64(head, uint64(len(b))), b...)
}

// whole replaces the file's list of writes by one.
func (f *file) whole() Change {
	f.stored = len(f.data)
	return Set(f.key(), oneWrite(0, f.data))
}

func (fs *files) truncate(f *file, size int) {
	if f.resize(size); f.path != "" {
		fs.store(f.whole())
	}
}

func (fs *files) write(f *file, offset int, b []byte) {
	f.put(offset, b)
	if f.stored += len(b); f.path != "" && f.stored > 4*len(f.data) {
		fs.store(f.whole())
	} else if f.path != "" {
		fs.store(Add(f.key(), oneWrite(offset, b)))
	}
}

func (f *file) stat(address uintptr) (uintptr, errno) {
	stat := syscall.Stat_t{Ino: f.number, Nlink: 1, Mode: syscall.S_IFREG | 0o644, Size: int64(len(f.data))}
	if f.isFolder {
		stat.Mode = syscall.S_IFDIR | 0o755
	}
	*(*syscall.Stat_t)(pointer(address)) = stat
	return 0, 0
}

// resolve makes a path of the arguments of a call such as openat.
func (fs *files) resolve(folder, address uintptr) string {
	size := uintptr(0)
	for *(*byte)(pointer(address + size)) != 0 {
		size++
	}
	name := string(memory(address, size))
	if open, ok := fs.node.kernel.descriptor(folder).(*openFile); ok && !path.IsAbs(name) {
		return path.Join(open.path, name)
	}
	return path.Join("/", name)
}

func (fs *files) call(trap uintptr, a [6]uintptr) (uintptr, errno) {
	if trap == syscall.SYS_GETCWD {
		return uintptr(copy(memory(a[0], a[1]), "/\x00")), 0
	} else if trap == syscall.SYS_TRUNCATE {
		a = [6]uintptr{0, a[0], a[1]}
	}
	name := fs.resolve(a[0], a[1])
	f := fs.byPath[name]
	switch {
	case trap == syscall.SYS_OPENAT:
		return fs.open(name, a[2])
	case trap == syscall.SYS_MKDIRAT && f != nil:
		return 0, syscall.EEXIST
	case trap == syscall.SYS_MKDIRAT:
		fs.store(fs.add(name, true).whole())
	case f == nil:
		return 0, syscall.ENOENT
	case trap == sysStat:
		return f.stat(a[2])
	case trap == syscall.SYS_TRUNCATE:
		fs.truncate(f, int(a[2]))
	case trap == syscall.SYS_RENAMEAT:
		fs.rename(name, fs.resolve(a[2], a[3]))
	default:
		return 0, fs.remove(f, a[2] != 0)
	}
	return 0, 0
}

func (fs *files) open(name string, flags uintptr) (uintptr, errno) {
	f := fs.byPath[name]
	switch creates := flags&syscall.O_CREAT != 0; {
	case name == "/dev/null":
		f = &file{}
	case f == nil && !creates:
		return 0, syscall.ENOENT
	case f == nil:
		f = fs.add(name, false)
		fs.truncate(f, 0)
	case creates && flags&syscall.O_EXCL != 0:
		return 0, syscall.EEXIST
	case f.isFolder && flags&syscall.O_ACCMODE != syscall.O_RDONLY:
		return 0, syscall.EISDIR
	case !f.isFolder && flags&syscall.O_DIRECTORY != 0:
		return 0, syscall.ENOTDIR
	case flags&syscall.O_TRUNC != 0:
		fs.truncate(f, 0)
	}
	return uintptr(fs.node.kernel.open(&openFile{file: f, fs: fs, flags: flags})), 0
}

func (fs *files) remove(f *file, asFolder bool) errno {
	switch {
	case f.isFolder && !asFolder:
		return syscall.EISDIR
	case asFolder && !f.isFolder:
		return syscall.ENOTDIR
	case asFolder && len(fs.below(f.path)) > 0:
		return syscall.ENOTEMPTY
	}
	fs.store(Delete(f.key()))
	delete(fs.byPath, f.path)
	f.path = ""
	return 0
}

func (fs *files) rename(from, to string) {
	var changes []Change
	for _, name := range append(fs.below(from), from) {
		f, target := fs.byPath[name], to+name[len(from):]
		changes = append(changes, Delete(f.key()))
		delete(fs.byPath, name)
		if replaced := fs.byPath[target]; replaced != nil {
			replaced.path = ""
		}
		f.path, fs.byPath[target] = target, f
		changes = append(changes, f.whole())
	}
	fs.store(changes...)
}

func (o *openFile) call(trap uintptr, a [6]uintptr) (uintptr, errno) {
	offset := &o.offset
	if trap == syscall.SYS_PREAD64 || trap == syscall.SYS_PWRITE64 {
		given := int(a[3])
		offset = &given
	}
	switch trap {
	case syscall.SYS_READ, syscall.SYS_PREAD64:
		if o.isFolder {
			return 0, syscall.EISDIR
		} else if *offset < len(o.data) {
			size := copy(memory(a[1], a[2]), o.data[*offset:])
			*offset += size
			return uintptr(size), 0
		}
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64:
		return o.write(offset, memory(a[1], a[2]))
	case syscall.SYS_LSEEK:
		to := [...]int{0, o.offset, len(o.data)}[a[2]%3] + int(a[1])
		if to < 0 {
			return 0, syscall.EINVAL
		}
		o.offset, o.listed = to, ""
		return uintptr(to), 0
	case syscall.SYS_FSTAT:
		return o.stat(a[1])
	case syscall.SYS_FTRUNCATE:
		o.fs.truncate(o.file, int(a[1]))
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		o.fs.sync()
	case syscall.SYS_GETDENTS64:
		return o.list(memory(a[1], a[2]))
	}
	return 0, 0
}

func (o *openFile) write(offset *int, b []byte) (uintptr, errno) {
	if o.flags&syscall.O_ACCMODE == syscall.O_RDONLY {
		return 0, syscall.EBADF
	}
	if o.flags&syscall.O_APPEND != 0 {
		*offset = len(o.data)
	}
	o.fs.write(o.file, *offset, b)
	if *offset += len(b); o.flags&syscall.O_DSYNC != 0 {
		o.fs.sync()
	}
	return uintptr(len(b)), 0
}

// list returns the next name of a folder.
func (o *openFile) list(b []byte) (uintptr, errno) {
	if !o.isFolder {
		return 0, syscall.ENOTDIR
	}
	for _, name := range o.fs.below(o.path) {
		if path.Dir(name) == o.path && name > o.listed {
			o.listed = name
			entry := syscall.Dirent{Ino: o.fs.byPath[name].number}
			entry.Reclen = uint16(unsafe.Sizeof(entry))
			copy((*[255]byte)(unsafe.Pointer(&entry.Name))[:], path.Base(name))
			return uintptr(copy(b, unsafe.Slice((*byte)(unsafe.Pointer(&entry)), entry.Reclen))), 0
		}
	}
	return 0, 0
}
