#include "tools/nodes/native/linux/buffers.h"

#include <assert.h>
#include <limits.h>
#include <string.h>

#include "tools/nodes/native/linux/kit.h"

__asm__(".pushsection .text\n"
        ".globl buffer__can_read, buffer__unreadable\n"
        "buffer__can_read:\n"
        "    movzbl (%rdi), %eax; mov $1, %eax; ret\n"
        "buffer__unreadable:\n"
        "    xor %eax, %eax; ret\n"
        ".popsection\n");

bool buffer_is_valid(const void *data, size_t size)
{
    uintptr_t address = (uintptr_t)data;
    return size == 0 || (address >= PAGE_BYTES && address < LINUX_END &&
                         size <= LINUX_END - address && buffer__can_read(data));
}

long vector_check(const struct iovec *parts, size_t count)
{
    assert(count <= IOV_MAX);
    if (count > 0 && parts == NULL) {
        return -EFAULT;
    }
    for (size_t i = 0; i < count; i++) {
        if (!buffer_is_valid(parts[i].iov_base, parts[i].iov_len)) {
            return parts[i].iov_len > SSIZE_MAX ? -EINVAL : -EFAULT;
        }
    }
    return 0;
}

void vector_gather(const struct iovec *parts, size_t count,
                   struct sim_text *all)
{
    sim_text_put(all, "");
    for (size_t i = 0; i < count; i++) {
        bytes_add(all, parts[i].iov_base, parts[i].iov_len);
    }
}

size_t vector_size(const struct iovec *parts, size_t count)
{
    size_t size = 0;
    for (size_t i = 0; i < count; i++) {
        size += parts[i].iov_len;
    }
    return size;
}

void vector_scatter(const struct iovec *parts, const char *data, size_t size)
{
    for (; size > 0; parts++) {
        size_t part = sim_min(size, parts->iov_len);
        if (part > 0) {
            memcpy(parts->iov_base, data, part);
        }
        data += part;
        size -= part;
    }
}
