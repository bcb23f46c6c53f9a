#include "tools/symbols/unwind.h"

#include "tools/symbols/libdw.h"

/* libdw is shown one process with one thread, which both have this id. */
#define THREAD_ID 1

struct walk {
    uintptr_t *addresses;
    size_t count, room;
};

static pid_t next_thread(Dwfl *session, void *unwinder, void **thread)
{
    bool is_first = *thread == NULL;
    (void)session;
    *thread = unwinder;
    return is_first ? THREAD_ID : 0;
}

static bool read_word(Dwfl *session, Dwarf_Addr address, Dwarf_Word *word,
                      void *context)
{
    const struct unwinder *unwinder = context;
    uintptr_t value = 0;
    bool is_read = unwinder->read((uintptr_t)address, &value, sizeof value);
    (void)session;
    *word = value;
    return is_read;
}

static bool set_registers(Dwfl_Thread *thread, void *context)
{
    const struct unwinder *unwinder = context;
    return libdw.dwfl_thread_state_registers(thread, 0, unwinder->n_registers,
                                             unwinder->registers);
}

static Dwfl *begin_session(struct unwinder *unwinder)
{
    static const Dwfl_Thread_Callbacks callbacks = {.next_thread = next_thread,
                                                    .memory_read = read_word,
                                                    .set_initial_registers =
                                                        set_registers};
    Dwfl *session = libdw_begin();
    if (session == NULL) {
        return NULL;
    }

    for (const struct loaded_file *at = unwinder->files; at->path != NULL;
         at++) {
        libdw.dwfl_report_elf(session, at->path, at->path, -1, at->bias, true);
    }
    libdw.dwfl_report_end(session, NULL, NULL);
    libdw.dwfl_attach_state(session, NULL, THREAD_ID, &callbacks, unwinder);
    return session;
}

static int take_frame(Dwfl_Frame *frame, void *context)
{
    struct walk *walk = context;
    Dwarf_Addr address = 0;
    bool is_exact = false;
    if (walk->count == walk->room ||
        !libdw.dwfl_frame_pc(frame, &address, &is_exact)) {
        return DWARF_CB_ABORT;
    }
    walk->addresses[walk->count++] = (uintptr_t)address - (is_exact ? 0 : 1);
    return DWARF_CB_OK;
}

size_t symbols_unwind(struct unwinder *unwinder, uintptr_t *addresses,
                      size_t room)
{
    struct walk walk = {.room = room};
    walk.addresses = addresses;
    if (unwinder->session == NULL) {
        unwinder->session = begin_session(unwinder);
    }
    if (unwinder->session != NULL) {
        libdw.dwfl_getthread_frames(unwinder->session, THREAD_ID, take_frame,
                                    &walk);
    }
    return walk.count;
}
