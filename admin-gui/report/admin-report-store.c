/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "admin-report-store.h"
#include "cluster-text-order.h"

/* The reports that are kept: a folder for each cluster in the user's state directory, a file for each report, whose name is its time. */

static char *
get_folder (const char *id)
{
  g_autofree char *escaped = g_uri_escape_string (id, NULL, TRUE);
  g_autofree char *name = g_strconcat ("cluster-", escaped, NULL);

  return g_build_filename (g_get_user_state_dir (), "cluster-administrator", "reports", name, NULL);
}

/* (element-type filename): the oldest first */
static GPtrArray *
list_names (const char *folder)
{
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GDir) directory = g_dir_open (folder, 0, NULL);
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (g_str_has_suffix (name, ".report"))
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, cluster_text_order);
  return names;
}

static AdminReport *
load (const char *folder,
      const char *name)
{
  g_autofree char *path = g_build_filename (folder, name, NULL), *text = NULL;
  g_autoptr(GVariant) variant = NULL;

  if (g_file_get_contents (path, &text, NULL, NULL))
    variant = g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);
  return variant != NULL ? admin_report_new_from_variant (variant) : NULL;
}

/**
 * admin_report_store_load_last:
 * @id: of a cluster
 *
 * Returns: (transfer full) (nullable): its newest report that can be read
 */
AdminReport *
admin_report_store_load_last (const char *id)
{
  g_autofree char *folder = get_folder (id);
  g_autoptr(GPtrArray) names = list_names (folder);
  AdminReport *report = NULL;

  for (guint i = names->len; i > 0 && report == NULL; i--)
    report = load (folder, names->pdata[i - 1]);
  return report;
}

static void
remove_old (const char *folder)
{
  g_autoptr(GPtrArray) names = list_names (folder);

  for (guint i = 0; i + ADMIN_REPORTS_KEPT < names->len; i++)
    {
      g_autofree char *path = g_build_filename (folder, names->pdata[i], NULL);

      g_unlink (path);
    }
}

/**
 * admin_report_store_save:
 * @report: a report
 * @error: it cannot be written
 *
 * Keeps it, and forgets the oldest.
 *
 * Returns: whether it is kept
 */
gboolean
admin_report_store_save (AdminReport  *report,
                         GError      **error)
{
  g_autofree char *folder = get_folder (admin_report_get_id (report));
  g_autofree char *name = g_strdup_printf ("%020" G_GINT64_FORMAT ".report", admin_report_get_time (report));
  g_autofree char *path = g_build_filename (folder, name, NULL), *text = NULL;
  g_autoptr(GVariant) variant = g_variant_ref_sink (admin_report_to_variant (report));

  text = g_variant_print (variant, TRUE);
  if (g_mkdir_with_parents (folder, 0700) < 0)
    {
      g_set_error (error, G_FILE_ERROR, G_FILE_ERROR_FAILED, _("Cannot create the folder “%s”: %s"), folder, g_strerror (errno));
      return FALSE;
    }
  if (!g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error))
    return FALSE;
  remove_old (folder);
  return TRUE;
}
