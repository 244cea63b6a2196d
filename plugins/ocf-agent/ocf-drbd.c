/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "ocf-drbd.h"
#include "ocf-program.h"

/* Checks that ocf:linbit:drbd omits. Its monitor succeeds whatever the state of the replication. */

#define HANDLER CLUSTER_LIBEXEC_DIR "/drbd-fence-peer"
#define RESUME_TIMEOUT_MS 30000

static gboolean
has_line (const char *text, const char *pattern)
{
  return g_regex_match_simple (pattern, text, G_REGEX_MULTILINE, 0);
}

static void
check_config (OcfStorageCheck *check, const char *name, const char *config)
{
  g_autofree char *handler = ocf_storage_extract (config, "^\\s*fence-peer\\s+\"?(/\\S*/drbd-fence-peer)\"?;");

  if (has_line (config, "^\\s*fencing\\s+resource-only;"))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD resource '%s' acknowledges writes before its peer is marked as outdated, so a "
                           "failover can lose them; set: fencing resource-and-stonith;"),
                        name);
  else if (!has_line (config, "^\\s*fencing\\s+resource-and-stonith;"))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD resource '%s' has no fencing policy, so a node with outdated data can be "
                           "promoted; set: fencing resource-and-stonith;"),
                        name);
  if (handler == NULL || !g_file_test (handler, G_FILE_TEST_IS_EXECUTABLE))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD resource '%s' does not use the cluster's fence handler, so the cluster "
                           "cannot tell which node is outdated; set: fence-peer \"%s\";"),
                        name, HANDLER);
  if (!has_line (config, "^\\s*unfence-peer\\s+\"/\\S*/drbd-fence-peer +--unfence\";"))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD resource '%s' does not use the cluster's unfence handler, so an outdated "
                           "node stays excluded; set: unfence-peer \"%s --unfence\";"),
                        name, HANDLER);
  if (has_line (config, "^\\s*protocol\\s+[ABab];"))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD resource '%s' does not wait for the peer's disk, so a failover can lose "
                           "acknowledged writes; set: protocol C;"),
                        name);
}

static void
check_unit (OcfStorageCheck *check, const char *unit)
{
  const char *const argv[] = { "systemctl", "show", "--property=UnitFileState", "--value", "--", unit, NULL };
  g_autoptr (GError) error = NULL;
  g_autofree char *state = ocf_program_ask (argv, OCF_STORAGE_TIMEOUT_MS, &error);

  if (state == NULL)
    ocf_storage_report (check, FALSE, "%s", error->message);
  else if (has_line (state, "^enabled$"))
    ocf_storage_report (check, FALSE,
                        _ ("DRBD is started at boot, outside the cluster's control; "
                           "run: systemctl disable %s"),
                        unit);
}

/* Blocks. The DRBD resource need not be up. */
void
ocf_drbd_check (OcfStorageCheck *check)
{
  const char *name = ocf_storage_get_parameter (check->parameters, "drbd_resource", NULL);
  const char *file = ocf_storage_get_parameter (check->parameters, "drbdconf", "/etc/drbd.conf");
  g_autofree char *config = NULL, *target = NULL;

  /* With -d -v, the dump includes the options that are inherited from the section "common". */
  if (name != NULL && *name != '-')
    config = ocf_storage_ask (check, (const char *[]){ "drbdadm", "-c", file, "-d", "-v", "dump", name, NULL });
  if (config == NULL)
    return;
  check_config (check, name, config);
  target = g_strdup_printf ("drbd@%s.target", name);
  check_unit (check, "drbd.service");
  check_unit (check, target);
}

/* DRBD 9 marks nodes that are diskless on purpose as clients. */
static char *
describe_replication (const char *name, const char *state, gboolean is_primary)
{
  g_autofree char *connection = ocf_storage_extract (state, " connection:(?!Connected)(\\w+)");
  g_autofree char *disk = ocf_storage_extract (state, " disk:(?!UpToDate|.* client:yes)(\\w+)");
  g_autofree char *peer_disk = ocf_storage_extract (state, " peer-disk:(?!UpToDate|.* peer-client:yes)(\\w+)");

  if (g_strcmp0 (connection, "StandAlone") == 0 || !has_line (state, " connection:"))
    return g_strdup_printf (_ ("DRBD is disconnected from its peer and does not try to reconnect. Check the kernel log "
                               "for a split brain, then run: drbdadm connect %s"),
                            name);
  if (connection != NULL)
    return g_strdup (_ ("DRBD is disconnected from its peer, so writes are not replicated. "
                        "Check the peer and the replication link"));
  if (disk == NULL && (peer_disk == NULL || !is_primary))
    return NULL;
  if (has_line (state, " replication:Sync"))
    return g_strdup_printf (_ ("DRBD is resynchronizing an outdated disk. To see the progress, "
                               "run: drbdadm status %s"),
                            name);
  if (disk != NULL)
    return g_strdup_printf (_ ("The DRBD disk of this node is %s. Run: drbdadm status %s"), disk, name);
  return g_strdup_printf (_ ("The DRBD disk of the peer is %s. Run: drbdadm status %s"), peer_disk, name);
}

/* Returns what is wrong with the running DRBD resource @name, and sets the degradation's @key; or NULL. Blocks.
 * The key is NULL for a failure. */
char *
ocf_drbd_find_degradation (const char *name, const char **key)
{
  const char *const argv[] = { "drbdsetup", "events2", "--now", name, NULL };
  g_autoptr (GError) error = NULL;
  g_autofree char *state = ocf_program_ask (argv, OCF_STORAGE_TIMEOUT_MS, &error);
  gboolean is_primary = state != NULL && has_line (state, "^exists resource .* role:Primary");

  *key = is_primary ? "no-replica" : "not-replicating";
  if (state == NULL)
    return g_strdup_printf (_ ("The state of DRBD is unknown: %s"), error->message);
  if (is_primary && has_line (state, "^exists resource .* suspended:(?!no( |$))"))
    {
      *key = "outage";
      return g_strdup (_ ("DRBD has suspended I/O, so the application hangs. Check the kernel log, and "
                          "run: journalctl -t drbd-fence-peer"));
    }
  if (!is_primary || !has_line (state, " disk:Diskless(?!.* client:yes)"))
    return describe_replication (name, state, is_primary);
  /* It could work through its peer, but in a partition it would fence the only node with the data. */
  *key = NULL;
  return g_strdup (_ ("the DRBD primary has lost its disk; for details, run: journalctl -k"));
}

/* Completes the work of a fence handler that has given up. The handler logs why it cannot. */
static gboolean
resume_io (const char *name)
{
  g_autofree char *variable = g_strconcat ("DRBD_RESOURCE=", name, NULL);
  const char *handler = HANDLER;
  g_autofree char *output =
    ocf_program_ask ((const char *[]){ "env", variable, handler, "--resume", NULL }, RESUME_TIMEOUT_MS, NULL);

  return output != NULL;
}

gboolean
ocf_drbd_check_health (ClusterResource *resource, GVariant *parameters, GError **error)
{
  static const char *const keys[] = { "outage", "no-replica", "not-replicating" };
  const char *name = ocf_storage_get_parameter (parameters, "drbd_resource", ""), *key;
  g_autofree char *message = ocf_drbd_find_degradation (name, &key);

  if (g_strcmp0 (key, "outage") == 0 && resume_io (name))
    {
      g_free (message);
      message = ocf_drbd_find_degradation (name, &key);
    }
  if (key == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, message);
      return FALSE;
    }
  cluster_resource_set_degraded (resource, key, message, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (keys); i++)
    if (!g_str_equal (keys[i], key))
      cluster_resource_set_degraded (resource, keys[i], NULL, NULL);
  return TRUE;
}
