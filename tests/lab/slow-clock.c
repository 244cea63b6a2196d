/* SPDX-License-Identifier: GPL-2.0-or-later */

/* Preloaded into QEMU, it makes the clocks of an emulated machine SLOWDOWN times slower. vm-node.sh compiles it. */

#include <dlfcn.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <time.h>

#ifndef SLOWDOWN
#define SLOWDOWN 1
#endif

#define SECOND 1'000'000'000LL
#define EXPORTED __attribute__ ((visibility ("default")))
#define CALL_NEXT(name, ...)                                                                                           \
  static typeof (name) *next;                                                                                          \
  if (next == nullptr)                                                                                                 \
    next = (typeof (name) *) dlsym (RTLD_NEXT, #name);                                                                 \
  int result = next (__VA_ARGS__)

static struct timespec
scale (const struct timespec *time, int factor, int divisor)
{
  long long nanoseconds = (time->tv_sec * SECOND + time->tv_nsec) * factor / divisor;

  return (struct timespec){ nanoseconds / SECOND, nanoseconds % SECOND };
}

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name) */
EXPORTED int
clock_gettime (clockid_t clock, struct timespec *time)
{
  CALL_NEXT (clock_gettime, clock, time);

  if (result == 0 && clock == CLOCK_MONOTONIC)
    *time = scale (time, 1, SLOWDOWN);
  return result;
}

/* QEMU's main loop waits here. */
EXPORTED int
ppoll (struct pollfd *fds, nfds_t n_fds, const struct timespec *timeout, const sigset_t *mask)
{
  struct timespec longer = timeout != nullptr ? scale (timeout, SLOWDOWN, 1) : (struct timespec){};
  CALL_NEXT (ppoll, fds, n_fds, timeout != nullptr ? &longer : nullptr, mask);

  return result;
}

/* QEMU's conditions all use the monotonic clock. */
EXPORTED int
pthread_cond_timedwait (pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline)
{
  struct timespec later = scale (deadline, SLOWDOWN, 1);

  return pthread_cond_clockwait (condition, mutex, CLOCK_MONOTONIC, &later);
}
/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
