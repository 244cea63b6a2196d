/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <sys/file.h>

#include "cluster-error.h"
#include "service-bus.h"
#include "service-gate.h"

/* A drop-in makes the service wait for a lock that the monitor holds. Without a monitor the lock is free, so a drop-in
 * that stays behind changes nothing.
 *
 * systemd takes a condition that it cannot start, as with a missing User=, for one that is not met. So the result of
 * the wait is ignored, and such a job fails at its own command. A second condition exists only while a run is skipped.
 */

#define UNITS "/run/systemd/system/"
#define DROP_IN "cluster-job.conf"
#define LOCK "cluster-lock"
#define RESULT "cluster-result"

static const char drop_in[] = "# Cluster Server records each run of this job before it begins.\n"
                              "[Service]\n"
                              "ExecCondition=-+flock --shared " UNITS "%n.d/" LOCK " /bin/true\n"
                              "ExecStopPost=-+ln -sfn ${SERVICE_RESULT} " UNITS "%n.d/" RESULT "\n";

/* A code in the job's SuccessExitStatus= would not skip it, so this one is unusual. */
#define SKIP_FORMAT "ExecCondition=+/bin/sh -c \"test $$INVOCATION_ID != %s || exit 197\"\n"

struct ServiceGate
{
  char *unit;
  char *skipped; /* (nullable): the invocation that systemd has been told to skip */
  int fd;
};

static char *
build_path (const char *unit, const char *name)
{
  return g_strconcat (UNITS, unit, ".d/", name, NULL);
}

static gboolean
reload (GError **error)
{
  g_autoptr (GVariant) reply = service_bus_call (NULL, NULL, "Reload", NULL, NULL, error);

  return reply != NULL;
}

static gboolean
install (const char *unit, GError **error)
{
  g_autofree char *path = build_path (unit, DROP_IN), *folder = build_path (unit, ""), *text = NULL;

  if (g_file_get_contents (path, &text, NULL, NULL) && g_str_equal (text, drop_in))
    return TRUE;
  g_mkdir_with_parents (folder, 0755);
  if (g_file_set_contents (path, drop_in, -1, error) && reload (error))
    return TRUE;
  g_unlink (path);
  return FALSE;
}

/* Replaces the lock by one that is held already, so that the gate is never open for a later start. Returns it, or -1.
 */
static int
create_lock (const char *unit)
{
  g_autofree char *path = build_path (unit, LOCK), *next = build_path (unit, LOCK ".new");
  int fd = g_open (next, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

  if (fd < 0 || (flock (fd, LOCK_EX | LOCK_NB) == 0 && g_rename (next, path) == 0))
    return fd;
  close (fd);
  return -1;
}

static void
unlock (int fd)
{
  if (fd >= 0)
    close (fd);
}

/* Returns whether systemd skips @invocation (nullable), and no other. It reloads for each change. */
static gboolean
set_skipped (ServiceGate *self, const char *invocation)
{
  g_autofree char *path = build_path (self->unit, DROP_IN);
  g_autofree char *text =
    invocation != NULL ? g_strdup_printf ("%s" SKIP_FORMAT, drop_in, invocation) : g_strdup (drop_in);

  if (g_strcmp0 (invocation, self->skipped) == 0)
    return TRUE;
  if (!g_file_set_contents (path, text, -1, NULL) || !reload (NULL))
    return FALSE;
  g_free (self->skipped);
  self->skipped = g_strdup (invocation);
  return TRUE;
}

/* Reloads systemd, unless the drop-in exists. */
ServiceGate *
service_gate_new (const char *unit, GError **error)
{
  ServiceGate gate = { 0 };

  if (!install (unit, error))
    return NULL;
  gate.fd = create_lock (unit);
  if (gate.fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("cannot create a lock in %s: %s"), UNITS,
                   g_strerror (errno));
      return NULL;
    }
  gate.unit = g_strdup (unit);
  return g_memdup2 (&gate, sizeof gate);
}

/* Opens the gate for good. */
void
service_gate_free (ServiceGate *self)
{
  unlock (self->fd);
  set_skipped (self, NULL);
  g_free (self->skipped);
  g_free (self->unit);
  g_free (self);
}

/* Releases the start that waits now. It runs nothing if it is @skipped_invocation (nullable). A start may not have
 * reached the lock yet, so repeat the call while the unit is in the state `condition`. */
void
service_gate_pass (ServiceGate *self, const char *skipped_invocation)
{
  int old = self->fd;

  if (skipped_invocation != NULL && !set_skipped (self, skipped_invocation))
    return;
  self->fd = create_lock (self->unit);
  unlock (old);
}

/* Call it when no start waits. */
void
service_gate_tidy (ServiceGate *self)
{
  set_skipped (self, NULL);
}

/* Returns: (nullable): how the last run ended. systemd itself forgets that as soon as the next one is due. */
char *
service_gate_dup_last_result (const char *unit)
{
  g_autofree char *path = build_path (unit, RESULT);

  return g_file_read_link (path, NULL);
}

/* The directory stays, because a start that is under way needs it. */
void
service_gate_uninstall (const char *unit)
{
  g_autofree char *path = build_path (unit, DROP_IN), *lock = build_path (unit, LOCK);
  g_autofree char *result = build_path (unit, RESULT);

  if (service_bus_is_going_down (NULL) || g_unlink (path) != 0)
    return;
  reload (NULL);
  g_unlink (lock);
  g_unlink (result);
}
