/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-admin-file-row-private.h"

/* A file of a node, with what its permissions say. */

static char *
format_mode (guint mode)
{
  char text[] = "rwxrwxrwx";

  for (guint i = 0; i < 9; i++)
    if (!(mode & (0400u >> i)))
      text[i] = '-';
  return g_strdup (text);
}

static const char *
find_obstacle (GVariant   *file,
               const char *kind,
               guint       mode,
               gboolean    is_for_programs)
{
  const char *problem = NULL;

  if (g_variant_lookup (file, "problem", "&s", &problem))
    return problem;
  if (g_str_equal (kind, "other"))
    return _("Not a regular file");
  return g_str_equal (kind, "file") && is_for_programs && !(mode & 0111) ? _("Not executable") : NULL;
}

/* Returns: (transfer full): who may do what with it, and why it cannot be chosen */
static char *
describe (GVariant   *file,
          const char *kind,
          guint       mode,
          const char *obstacle)
{
  g_autofree char *permissions = format_mode (mode), *size = NULL;
  const char *owner = "";
  guint64 bytes = 0;

  g_variant_lookup (file, "owner", "&s", &owner);
  g_variant_lookup (file, "size", "t", &bytes);
  size = g_str_equal (kind, "file") ? g_format_size (bytes) : NULL;
  return g_strjoin (" · ", permissions, owner, obstacle != NULL ? obstacle : size, obstacle != NULL ? size : NULL, NULL);
}

/*
 * cluster_admin_file_row_new:
 * @file: what the verb `browse` says of it
 * @is_for_programs: whether only what can be run may be chosen
 *
 * Returns: (transfer floating): a row; it cannot be activated when the file cannot be chosen, and says why
 */
GtkWidget *
cluster_admin_file_row_new (GVariant *file,
                            gboolean  is_for_programs)
{
  GtkWidget *row = gtk_list_box_row_new (), *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12), *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  const char *name = "", *kind = "other", *obstacle;
  g_autofree char *details = NULL, *spoken = NULL;
  guint mode = 0;

  g_variant_lookup (file, "name", "&s", &name);
  g_variant_lookup (file, "kind", "&s", &kind);
  g_variant_lookup (file, "mode", "u", &mode);
  obstacle = find_obstacle (file, kind, mode, is_for_programs);
  details = describe (file, kind, mode, obstacle);
  spoken = g_strjoin (" ", name, g_str_equal (kind, "directory") ? _("Folder") : "", details, NULL);
  gtk_box_append (GTK_BOX (box), gtk_image_new_from_icon_name (g_str_equal (kind, "directory") ? "folder-symbolic" : "text-x-generic-symbolic"));
  gtk_box_append (GTK_BOX (texts), gtk_label_new (name));
  gtk_box_append (GTK_BOX (texts), gtk_label_new (details));
  for (GtkWidget *label = gtk_widget_get_first_child (texts); label != NULL; label = gtk_widget_get_next_sibling (label))
    {
      gtk_label_set_xalign (GTK_LABEL (label), 0);
      gtk_label_set_wrap (GTK_LABEL (label), TRUE);
      gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
    }
  gtk_widget_add_css_class (gtk_widget_get_last_child (texts), "caption");
  gtk_widget_add_css_class (gtk_widget_get_last_child (texts), "dim-label");
  gtk_widget_set_margin_top (box, 6);
  gtk_widget_set_margin_bottom (box, 6);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  gtk_widget_set_hexpand (texts, TRUE);
  gtk_box_append (GTK_BOX (box), texts);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), box);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), obstacle == NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, spoken, -1);
  g_object_set_data_full (G_OBJECT (row), "name", g_strdup (name), g_free);
  g_object_set_data (G_OBJECT (row), "is-directory", GINT_TO_POINTER (g_str_equal (kind, "directory")));
  return row;
}

/*
 * cluster_admin_file_row_get_name:
 * @row: a row
 *
 * Returns: (transfer none): the name of the file in its folder
 */
const char *
cluster_admin_file_row_get_name (GtkWidget *row)
{
  return g_object_get_data (G_OBJECT (row), "name");
}

/*
 * cluster_admin_file_row_is_directory:
 * @row: a row
 *
 * Returns: whether it has files in it
 */
gboolean
cluster_admin_file_row_is_directory (GtkWidget *row)
{
  return g_object_get_data (G_OBJECT (row), "is-directory") != NULL;
}
