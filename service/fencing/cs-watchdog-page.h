/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_WATCHDOG_PAGE_MAGIC 0x31646f67 /* "dog1" */

/**
 * CsWatchdogKind:
 * @CS_WATCHDOG_NONE: there is none, or it is being closed
 * @CS_WATCHDOG_BUSY: another program has it
 * @CS_WATCHDOG_WEAK: in the kernel's software: a kernel that hangs stops it
 * @CS_WATCHDOG_VIRTUAL: a virtual machine's: it stops while that is paused, and so does all that it should end
 * @CS_WATCHDOG_HARDWARE: a device
 */
typedef enum
{
  CS_WATCHDOG_NONE,
  CS_WATCHDOG_BUSY,
  CS_WATCHDOG_WEAK,
  CS_WATCHDOG_VIRTUAL,
  CS_WATCHDOG_HARDWARE,
} CsWatchdogKind;

/**
 * CsWatchdogPage:
 * @magic: %CS_WATCHDOG_PAGE_MAGIC
 * @kind: #CsWatchdogKind; of cluster-watchdog
 * @timeout_ms: so long after it was fed last the device starts the machine anew; of cluster-watchdog
 * @bell: raised, with a futex wake, when @deadline_us is not to wait
 * @deadline_us: CLOCK_BOOTTIME at which the machine is reset; %G_MAXINT64: never, as long as cluster-watchdog runs. Of clusterd
 * @lead_ms: the device is not fed for this long before the deadline; of cluster-watchdog. The page of version 0.1 ends before it, and it reads as 0
 * @padding: undefined in the page of version 0.2, which ends after it
 * @is_stopped: the device may be stopped, so a new deadline does not hold yet. cluster-watchdog clears it with a futex wake
 * @test_before_us: clusterd asks for a test of the device, which must begin before this CLOCK_BOOTTIME. The page of version 0.3 ends before it
 *
 * What clusterd and cluster-watchdog share: one page of a file in memory, which outlives both of them. clusterd writes the deadline, then reads
 * the kind; cluster-watchdog takes back the kind, then reads the deadline: so one of them notices when the device is given up just as it is
 * counted on. The same order applies to @is_stopped. If the device does not start, clusterd clears @kind, and cluster-watchdog restores it
 * when it runs again.
 */
typedef struct
{
  guint32 magic;
  guint32 kind;
  guint32 timeout_ms;
  guint32 bell;
  gint64 deadline_us;
  guint32 lead_ms;
  guint32 padding;
  guint32 is_stopped;
  gint64 test_before_us;
} CsWatchdogPage;

G_END_DECLS
