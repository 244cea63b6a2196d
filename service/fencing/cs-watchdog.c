/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "cs-watchdog-page.h"
#include "cs-watchdog.h"

#define LOOK_AGAIN_US (2 * G_USEC_PER_SEC)
#define START_US (3 * G_USEC_PER_SEC)
#define LATE_START_US (G_USEC_PER_SEC / 2) /* within the margin that the other nodes add to the deadline */

struct _CsWatchdog
{
  char *path;
  CsWatchdogPage *page; /* NULL: cluster-watchdog has never run since the boot */
  gint64 looked_us;
};

static gint64
read_clock (void)
{
  struct timespec time;

  clock_gettime (CLOCK_BOOTTIME, &time);
  return (gint64) time.tv_sec * G_USEC_PER_SEC + time.tv_nsec / 1000;
}

/**
 * cs_watchdog_new:
 * @path: of the page that is shared
 *
 * Returns: (transfer full): the end of a cluster-watchdog that may not run yet
 */
CsWatchdog *
cs_watchdog_new (const char *path)
{
  CsWatchdog *self = g_new0 (CsWatchdog, 1);

  self->path = g_strdup (path);
  return self;
}

/**
 * cs_watchdog_free:
 * @self: (transfer full): a watchdog
 *
 * Frees @self; the deadline stands.
 */
void
cs_watchdog_free (CsWatchdog *self)
{
  if (self->page != NULL)
    munmap (self->page, sizeof *self->page);
  g_free (self->path);
  g_free (self);
}

static void
find_page (CsWatchdog *self)
{
  gint64 now_us = read_clock ();
  struct stat info;
  void *page;
  int fd;

  if (self->page != NULL || (self->looked_us != 0 && now_us < self->looked_us + LOOK_AGAIN_US))
    return;
  self->looked_us = now_us;
  fd = open (self->path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
  if (fd < 0)
    return;
  page = fstat (fd, &info) == 0 && info.st_size >= G_STRUCT_OFFSET (CsWatchdogPage, lead_ms)
         ? mmap (NULL, sizeof *self->page, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0) : MAP_FAILED;
  close (fd);
  if (page == MAP_FAILED)
    return;
  if (((CsWatchdogPage *) page)->magic == CS_WATCHDOG_PAGE_MAGIC)
    self->page = page;
  else
    munmap (page, sizeof *self->page);
}

static CsWatchdogKind
load_kind (CsWatchdog *self)
{
  return __atomic_load_n (&self->page->kind, __ATOMIC_SEQ_CST);
}

/* The device has been counting since @lead_ms before the deadline. Its timer may run 5% slow. */
static guint
get_time_after_deadline (const CsWatchdogPage *page)
{
  return page->timeout_ms + page->timeout_ms / 20 - MIN (page->lead_ms, page->timeout_ms);
}

/**
 * cs_watchdog_get_kind:
 * @self: a watchdog
 * @timeout_ms: (out): so long after the deadline the machine is started anew, whatever hangs; 0: it need not be
 *
 * Returns: (transfer none): `hardware`, `weak`, `virtual`, `busy` or `none`
 */
const char *
cs_watchdog_get_kind (CsWatchdog *self,
                      guint      *timeout_ms)
{
  static const char *const names[] = { "none", "busy", "weak", "virtual", "hardware" };
  CsWatchdogKind kind;

  find_page (self);
  kind = self->page != NULL ? load_kind (self) : CS_WATCHDOG_NONE;
  *timeout_ms = kind >= CS_WATCHDOG_WEAK ? get_time_after_deadline (self->page) : 0;
  return kind < G_N_ELEMENTS (names) ? names[kind] : "none";
}

/* Returns whether cluster-watchdog was waiting for it. */
static gboolean
ring_bell (CsWatchdog *self)
{
  __atomic_add_fetch (&self->page->bell, 1, __ATOMIC_SEQ_CST);
  return syscall (SYS_futex, &self->page->bell, FUTEX_WAKE, 1, NULL, NULL, 0) > 0;
}

/* Returns whether the device runs, and has started early enough to expire by the deadline. */
static gboolean
await_device (CsWatchdog *self,
              gint64      deadline_us)
{
  gint64 now_us = read_clock (), last_feed_us = deadline_us - (gint64) self->page->lead_ms * 1000;
  gint64 limit_us = CLAMP (last_feed_us, now_us + LATE_START_US, now_us + START_US);

  while (__atomic_load_n (&self->page->is_stopped, __ATOMIC_SEQ_CST))
    {
      gint64 rest_us = limit_us - read_clock ();
      const struct timespec timeout = { rest_us / G_USEC_PER_SEC, rest_us % G_USEC_PER_SEC * 1000 };

      if (rest_us <= 0 || load_kind (self) < CS_WATCHDOG_WEAK)
        return FALSE;
      ring_bell (self);
      syscall (SYS_futex, &self->page->is_stopped, FUTEX_WAIT, TRUE, &timeout, NULL, 0);
    }
  return TRUE;
}

/**
 * cs_watchdog_feed_until:
 * @self: a watchdog
 * @deadline_us: CLOCK_BOOTTIME until which this machine may run; %G_MAXINT64: nobody counts on its end
 *
 * Sets the deadline. From then on it holds, whatever becomes of this process. If the device is stopped, this blocks until cluster-watchdog has
 * started it. That takes one call to the driver, and is given up after three seconds.
 *
 * Returns: whether it holds. If not, there is no watchdog any more, or the last deadline is past and the machine about to end
 */
gboolean
cs_watchdog_feed_until (CsWatchdog *self,
                        gint64      deadline_us)
{
  gint64 before_us;

  find_page (self);
  if (self->page == NULL)
    return deadline_us == G_MAXINT64;
  before_us = __atomic_load_n (&self->page->deadline_us, __ATOMIC_SEQ_CST);
  if (before_us <= read_clock ())
    return FALSE;
  if (before_us != deadline_us)
    __atomic_store_n (&self->page->deadline_us, deadline_us, __ATOMIC_SEQ_CST);
  if (deadline_us == G_MAXINT64)
    return TRUE;
  if (await_device (self, deadline_us))
    return load_kind (self) >= CS_WATCHDOG_WEAK;
  /* Nothing relies on the new deadline yet, so the node can continue without a watchdog. */
  __atomic_store_n (&self->page->kind, CS_WATCHDOG_NONE, __ATOMIC_SEQ_CST);
  __atomic_store_n (&self->page->deadline_us, before_us, __ATOMIC_SEQ_CST);
  return FALSE;
}

/**
 * cs_watchdog_reboot:
 * @self: a watchdog
 *
 * Has the machine started anew at once. Needs cluster-watchdog, but no device.
 *
 * Returns: whether somebody can have heard it
 */
gboolean
cs_watchdog_reboot (CsWatchdog *self)
{
  find_page (self);
  if (self->page == NULL)
    return FALSE;
  __atomic_store_n (&self->page->deadline_us, 0, __ATOMIC_SEQ_CST);
  return ring_bell (self);
}

/**
 * cs_watchdog_test:
 * @self: a watchdog
 *
 * Asks cluster-watchdog to let the device expire. If the machine survives that, the kind becomes `none`.
 */
void
cs_watchdog_test (CsWatchdog *self)
{
  find_page (self);
  if (self->page == NULL)
    return;
  __atomic_store_n (&self->page->test_before_us, read_clock () + START_US, __ATOMIC_SEQ_CST);
  ring_bell (self);
}
