/* SIM_RARE before a function that hardly ever is called: the compiler puts it,
 * and what leads to it, apart from the usual way, which then is shorter and
 * lies closer together. It says nothing of what the function does.
 */
#ifndef SIM_RARE_H
#define SIM_RARE_H

#ifdef __GNUC__
#define SIM_RARE __attribute__((cold, noinline))
#else
#define SIM_RARE
#endif

/* SIM_FLAT before a small function of nearly every step: what it calls is
 * compiled into it, unless that is SIM_RARE. */
#ifdef __GNUC__
#define SIM_FLAT __attribute__((flatten))
#else
#define SIM_FLAT
#endif

#endif
