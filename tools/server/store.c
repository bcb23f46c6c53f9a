#include "tools/server/store.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* SQLite's write-ahead log is emptied when it has so many pages, of 4 KiB. */
#define CHECKPOINT_PAGES 1000

/* A write that waits for its turn, with its entries and their data behind it.
 */
struct job {
    struct job *next;
    struct table_metadata *metadata; /* NULL: it is a write */
    struct raft_write write;
    struct raft_entry entries[];
};

struct store {
    struct folder *folder;
    uv_async_t *progress;
    uv_thread_t thread;

    uv_mutex_t mutex; /* guards the fields below */
    uv_cond_t has_work;
    struct job *first;
    struct job **last;
    bool is_stopping;
    struct store_status state;
};

static struct job *copy_of(const struct raft_write *write)
{
    size_t entries_size = write->n_entries * sizeof(struct raft_entry);
    size_t data_size = 0;
    for (uint32_t i = 0; i < write->n_entries; i++) {
        data_size += write->entries[i].size;
    }
    struct job *job =
        memory_resize(NULL, sizeof *job + entries_size + data_size);
    uint8_t *data = (uint8_t *)job->entries + entries_size;
    *job = (struct job){.write = *write};
    job->write.entries = job->entries;
    for (uint32_t i = 0; i < write->n_entries; i++) {
        struct raft_entry *entry = &job->entries[i];
        *entry = write->entries[i];
        if (entry->size > 0) {
            memcpy(data, entry->data, entry->size);
            entry->data = data;
            data += entry->size;
        }
    }
    return job;
}

static void add_job(struct store *store, struct job *job)
{
    uv_mutex_lock(&store->mutex);
    *store->last = job;
    store->last = &job->next;
    if (store->state.busy_since_us == 0) {
        store->state.busy_since_us = uv_hrtime() / 1000;
    }
    uv_cond_signal(&store->has_work);
    uv_mutex_unlock(&store->mutex);
}

void store_write(struct store *store, const struct raft_write *write)
{
    add_job(store, copy_of(write));
}

void store_metadata(struct store *store, const struct table_metadata *metadata)
{
    struct job *job = memory_new(sizeof *job);
    job->metadata = memory_resize(NULL, sizeof *metadata);
    *job->metadata = *metadata;
    add_job(store, job);
}

void store_poll(struct store *store, struct store_status *status)
{
    uv_mutex_lock(&store->mutex);
    *status = store->state;
    uv_mutex_unlock(&store->mutex);
}

/* --- the thread ----------------------------------------------------------- */

/* Waits for writes and returns them all, or NULL if the store is to stop. */
static struct job *take_jobs(struct store *store)
{
    uv_mutex_lock(&store->mutex);
    while (store->first == NULL && !store->is_stopping) {
        uv_cond_wait(&store->has_work, &store->mutex);
    }
    struct job *jobs = NULL;
    if (!store->is_stopping) {
        jobs = store->first;
        store->first = NULL;
        store->last = &store->first;
        store->state.busy_since_us = uv_hrtime() / 1000;
    }
    uv_mutex_unlock(&store->mutex);
    return jobs;
}

static void free_jobs(struct job *jobs)
{
    while (jobs != NULL) {
        struct job *next = jobs->next;
        memory_resize(jobs->metadata, 0);
        memory_resize(jobs, 0);
        jobs = next;
    }
}

/* Makes a group of writes durable. */
static bool commit(struct table *table, const struct job *jobs)
{
    if (!table_begin(table)) {
        return false;
    }
    for (const struct job *job = jobs; job != NULL; job = job->next) {
        if (job->metadata != NULL ? !table_put_metadata(table, job->metadata)
                                  : !table_put_write(table, &job->write)) {
            return false;
        }
    }
    return table_commit(table);
}

static void report(struct store *store, uint64_t durable, const char *problem)
{
    uv_mutex_lock(&store->mutex);
    if (problem != NULL) {
        store->state.has_failed = true;
        snprintf(store->state.problem, sizeof store->state.problem, "%s",
                 problem);
    } else if (durable != 0) {
        store->state.durable = durable;
    }
    if (store->first == NULL) {
        store->state.busy_since_us = 0;
    }
    uv_mutex_unlock(&store->mutex);
    uv_async_send(store->progress);
}

/* Returns the id of the latest write among them, or 0 if there is none. */
static uint64_t last_id(const struct job *jobs)
{
    uint64_t id = 0;
    for (; jobs != NULL; jobs = jobs->next) {
        id = jobs->metadata == NULL ? jobs->write.id : id;
    }
    return id;
}

/* Writes until it is stopped, or something fails. */
static void write_all(struct store *store, struct table *table)
{
    for (struct job *jobs = take_jobs(store); jobs != NULL;
         jobs = take_jobs(store)) {
        bool done = commit(table, jobs);
        uint64_t durable = last_id(jobs);
        free_jobs(jobs);
        if (!done) {
            report(store, 0, table->problem);
            return;
        }
        if (!folder_count(store->folder, table->state.commits)) {
            report(store, 0, store->folder->problem);
            return;
        }
        report(store, durable, NULL);
        if (table->log_pages >= CHECKPOINT_PAGES && !table_checkpoint(table)) {
            report(store, 0, table->problem);
            return;
        }
    }
}

static void run(void *argument)
{
    struct store *store = argument;
    struct table table;
    char path[FOLDER_MAX_PATH + 64];
    folder_table(store->folder, path);
    if (!table_open(&table, path, TABLE_WRITE) || !table_resume(&table)) {
        report(store, 0, table.problem);
    } else {
        write_all(store, &table);
    }
    table_close(&table);
}

struct store *store_start(struct folder *folder, uv_async_t *progress)
{
    struct store *store = memory_new(sizeof *store);
    store->folder = folder;
    store->progress = progress;
    store->last = &store->first;
    if (uv_mutex_init(&store->mutex) != 0 ||
        uv_cond_init(&store->has_work) != 0 ||
        uv_thread_create(&store->thread, run, store) != 0) {
        fprintf(stderr, "raftkv: cannot start a thread; stopped\n");
        exit(EXIT_FAILURE);
    }
    return store;
}

void store_stop(struct store *store)
{
    uv_mutex_lock(&store->mutex);
    store->is_stopping = true;
    uv_cond_signal(&store->has_work);
    uv_mutex_unlock(&store->mutex);
    uv_thread_join(&store->thread);
    free_jobs(store->first);
    uv_cond_destroy(&store->has_work);
    uv_mutex_destroy(&store->mutex);
    memory_resize(store, 0);
}
