/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "backup-job.h"
#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-run.h"

#define ID_LENGTH 12
#define SYSTEMD_TIMEOUT_MS 30000
/* How long the result of a job is kept */
#define KEPT_S 3600

static void
remove_old_jobs (void)
{
  g_autoptr (GDir) jobs = g_dir_open (BACKUP_JOBS, 0, NULL);
  const char *id;

  while (jobs != NULL && (id = g_dir_read_name (jobs)) != NULL)
    {
      g_autofree char *directory = g_build_filename (BACKUP_JOBS, id, NULL);
      g_autoptr (GVariant) status = NULL;
      struct stat info;

      if (stat (directory, &info) == 0 && info.st_mtime < time (NULL) - KEPT_S)
        status = backup_job_read_status (id, NULL);
      if (status != NULL && cluster_lookup_flag (status, "done"))
        cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("rm", "-r", directory) }, SYSTEMD_TIMEOUT_MS, NULL, NULL);
    }
}

gboolean
backup_fail (GError **error, int code, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_propagate_error (error, g_error_new_valist (CLUSTER_ERROR, code, format, arguments));
  va_end (arguments);
  return FALSE;
}

gboolean
backup_fail_on_path (GError **error, const char *path)
{
  const char *cause = g_strerror (errno);
  g_autofree char *shown = g_utf8_make_valid (path, -1);

  return backup_fail (error, CLUSTER_ERROR_FAILED, "%s: %s", shown, cause);
}

gboolean
backup_write_dictionary (const char *path, GVariant *value, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (value);
  g_autofree char *text = g_variant_print (owned, TRUE);

  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

GVariant *
backup_read_dictionary (const char *path, GError **error)
{
  g_autofree char *text = NULL;
  GVariant *value = g_file_get_contents (path, &text, NULL, error)
                      ? g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, error)
                      : NULL;

  /* Serializing it later would invalidate the strings that were borrowed from it. */
  if (value != NULL)
    g_variant_get_data (value);
  return value;
}

char *
backup_job_new_id (void)
{
  return g_strdup_printf ("%08x%04x", g_random_int (), g_random_int () >> 16);
}

char *
backup_job_build_unit (const char *id)
{
  return g_strdup_printf ("cluster-backup-%s.service", id);
}

gboolean
backup_job_start (const char *id, GVariant *order, GError **error)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (order);
  g_autofree char *directory = g_build_filename (BACKUP_JOBS, id, NULL), *unit = backup_job_build_unit (id);
  g_autofree char *order_path = g_build_filename (directory, "order", NULL),
                  *status_path = g_build_filename (directory, "status", NULL);
  g_autofree char *cleanup = g_strconcat ("--property=ExecStopPost=" BACKUP_PROGRAM " clean ", id, NULL);
  /* Unlike the idle classes, these weights cannot starve a job while its snapshot fills. */
  const char *const *argv =
    CLUSTER_ARGV ("systemd-run", "--quiet", "--collect", "--unit", unit, "--description=Cluster Server backup job",
                  "--property=CPUWeight=50", "--property=IOWeight=50", "--property=OOMScoreAdjust=500",
                  "--property=KillSignal=INT", "--property=TimeoutStopSec=60",
                  "--property=SyslogIdentifier=cluster-backup", cleanup, (BACKUP_PROGRAM), "work", id);

  remove_old_jobs ();
  if (g_mkdir_with_parents (directory, 0700) != 0)
    return backup_fail_on_path (error, directory);
  if (backup_write_dictionary (order_path, owned, error)
      && backup_write_dictionary (status_path, g_variant_new ("a{sv}", NULL), error)
      && cluster_run (&(ClusterRun){ .argv = argv }, SYSTEMD_TIMEOUT_MS, NULL, error))
    return TRUE;
  unlink (order_path);
  unlink (status_path);
  rmdir (directory);
  return FALSE;
}

void
backup_job_stop (const char *id)
{
  g_autofree char *unit = backup_job_build_unit (id);

  cluster_run (&(ClusterRun){ .argv = CLUSTER_ARGV ("systemctl", "stop", "--no-block", unit) }, SYSTEMD_TIMEOUT_MS,
               NULL, NULL);
}

GVariant *
backup_job_read_status (const char *id, GError **error)
{
  g_autofree char *path = g_build_filename (BACKUP_JOBS, id, "status", NULL);
  gboolean is_valid = strlen (id) == ID_LENGTH && strspn (id, G_CSET_DIGITS "abcdef") == ID_LENGTH;
  GVariant *status = is_valid ? backup_read_dictionary (path, NULL) : NULL;

  if (status == NULL)
    backup_fail (error, CLUSTER_ERROR_NOT_FOUND, "%s", _ ("This node does not have that job. It may have rebooted"));
  return status;
}
