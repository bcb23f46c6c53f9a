units += {'sim_queue': files('test_event_queue.c')}
