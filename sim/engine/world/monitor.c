#include "sim/engine/world/monitor.h"

const struct sim_monitor *sim_monitor;
