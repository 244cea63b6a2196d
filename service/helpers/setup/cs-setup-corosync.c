/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-setup-control.h"
#include "cs-setup-corosync.h"

/* Corosync's own programs, and systemd's: always the same words, and nothing of a request among them. */

/* systemctl would see to scripts of System V as well, which are no concern of ours. */
#define SYSTEMD "org.freedesktop.systemd1", "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager"
#define RELOADS_MAX 10
#define AGAIN_US (200 * G_TIME_SPAN_MILLISECOND)

static gboolean
succeed (char *output)
{
  gboolean is_done = output != NULL;

  g_free (output);
  return is_done;
}

/**
 * cs_setup_corosync_start:
 * @places: where
 * @error: why it does not run
 *
 * Starts Corosync anew, now and at every boot. Waits.
 *
 * Returns: whether it runs
 */
gboolean
cs_setup_corosync_start (const CsSetupPlaces  *places,
                         GError              **error)
{
  static const char *const enable[] = { "busctl", "--quiet", "call", SYSTEMD, "EnableUnitFiles", "asbb", "1", "corosync.service", "false", "true", NULL };
  static const char *const start[] = { "systemctl", "restart", "corosync.service", NULL };

  if (succeed (cs_setup_control (places, "start", start, error)) && (places->control != NULL || succeed (cs_setup_run (enable, error))))
    return TRUE;
  g_prefix_error_literal (error, _("Corosync failed to start (see “journalctl -u corosync”). "));
  return FALSE;
}

/**
 * cs_setup_corosync_stop:
 * @places: where
 * @error: why it still runs
 *
 * Ends Corosync, now and at every boot. Waits.
 *
 * Returns: whether it has ended
 */
gboolean
cs_setup_corosync_stop (const CsSetupPlaces  *places,
                        GError              **error)
{
  static const char *const disable[] = { "busctl", "--quiet", "call", SYSTEMD, "DisableUnitFiles", "asb", "1", "corosync.service", "false", NULL };
  /* An ordinary stop would first stop clusterd, which is waiting for this call. */
  static const char *const stop[] = { "systemctl", "stop", "--job-mode=ignore-dependencies", "corosync.service", NULL };

  return succeed (cs_setup_control (places, "stop", stop, error)) && (places->control != NULL || succeed (cs_setup_run (disable, error)));
}

gboolean
cs_setup_corosync_is_active (const CsSetupPlaces *places)
{
  static const char *const is_active[] = { "systemctl", "--quiet", "is-active", "corosync.service", NULL };

  return places->control != NULL || succeed (cs_setup_run (is_active, NULL));
}

static gboolean
has_lockspaces (void)
{
  g_autoptr(GDir) lockspaces = g_dir_open ("/sys/kernel/dlm", 0, NULL);

  return lockspaces != NULL && g_dir_read_name (lockspaces) != NULL;
}

/**
 * cs_setup_corosync_restart:
 * @places: where
 * @error: it is not safe, or it failed
 *
 * Restarts a wedged Corosync, but never starts one that was stopped. It is killed first, because a clean stop needs a working ring. Waits.
 *
 * Returns: whether it was restarted
 */
gboolean
cs_setup_corosync_restart (const CsSetupPlaces  *places,
                           GError              **error)
{
  static const char *const kill[] = { "systemctl", "kill", "--signal=KILL", "corosync.service", NULL };
  static const char *const restart[] = { "systemctl", "restart", "corosync.service", NULL };

  if (places->control != NULL)
    return succeed (cs_setup_control (places, "restart", restart, error));
  if (has_lockspaces ())
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                         _("DLM lockspaces (GFS2, lvmlockd) are in use on this node and would not survive a restart of Corosync. Reboot the node: systemctl reboot"));
  else if (!cs_setup_corosync_is_active (places))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("corosync.service is not active. Start it with: systemctl start corosync"));
  else
    return succeed (cs_setup_run (kill, error)) && succeed (cs_setup_run (restart, error));
  return FALSE;
}

/**
 * cs_setup_corosync_reload:
 * @places: where
 * @error: why not
 *
 * Has Corosync read its configuration again, here and on every node that it reaches. Waits.
 *
 * Returns: whether it did
 */
gboolean
cs_setup_corosync_reload (const CsSetupPlaces  *places,
                          GError              **error)
{
  static const char *const reload[] = { "corosync-cfgtool", "-R", NULL };

  /* While another node's is under way it is refused. */
  for (guint i = 1; i < RELOADS_MAX; i++)
    {
      if (succeed (cs_setup_control (places, "reload", reload, NULL)))
        return TRUE;
      g_usleep (AGAIN_US);
    }
  return succeed (cs_setup_control (places, "reload", reload, error));
}

static guint
count_members (const char *output)
{
  guint n = 0;

  for (const char *at = output; (at = strstr (at, ".status (str) = joined")) != NULL; at++)
    n++;
  return n;
}

/**
 * cs_setup_corosync_meets_others:
 * @places: where
 * @timeout_ms: how long to wait at most
 *
 * Returns: whether Corosync is together with at least one other node
 */
gboolean
cs_setup_corosync_meets_others (const CsSetupPlaces *places,
                                guint                timeout_ms)
{
  static const char *const members[] = { "corosync-cmapctl", "runtime.members.", NULL };
  gint64 end = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;

  do
    {
      g_autofree char *output = cs_setup_control (places, "members", members, NULL);

      if (output != NULL && count_members (output) > 1)
        return TRUE;
      g_usleep (AGAIN_US);
    }
  while (g_get_monotonic_time () < end);
  return FALSE;
}

/**
 * cs_setup_corosync_get_version:
 * @places: where
 * @error: it is not installed
 *
 * Returns: (transfer full) (nullable): its version, as `3.1.7`
 */
char *
cs_setup_corosync_get_version (const CsSetupPlaces  *places,
                               GError              **error)
{
  static const char *const version[] = { "corosync", "-v", NULL };
  g_autofree char *output = cs_setup_control (places, "version", version, error);
  g_auto(GStrv) parts = output != NULL ? g_strsplit (output, "'", 3) : NULL;

  if (parts != NULL && g_strv_length (parts) == 3)
    return g_strdup (parts[1]);
  if (output != NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("Cannot determine the Corosync version"));
  return NULL;
}

/**
 * cs_setup_corosync_is_recent:
 * @version: as `3.1.7`
 *
 * Returns: whether messages are safe with it: before 3.1.6 it could lose or damage them when two parts of a cluster met again
 */
gboolean
cs_setup_corosync_is_recent (const char *version)
{
  guint major = 0, minor = 0, patch = 0;

  if (sscanf (version, "%u.%u.%u", &major, &minor, &patch) < 2)
    return FALSE;
  return major > 3 || (major == 3 && (minor > 1 || (minor == 1 && patch >= 6)));
}
