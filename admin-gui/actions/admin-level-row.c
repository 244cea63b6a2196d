/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-level-row.h"

/**
 * AdminLevelRow:
 *
 * A row to choose in which step a fence device is to cut off a node, if in any.
 */
struct _AdminLevelRow
{
  AdwComboRow parent_instance;

  char *device;   /* (owned): its name */
};

G_DEFINE_FINAL_TYPE (AdminLevelRow, admin_level_row, ADW_TYPE_COMBO_ROW)

static void
admin_level_row_finalize (GObject *object)
{
  g_free (ADMIN_LEVEL_ROW (object)->device);
  G_OBJECT_CLASS (admin_level_row_parent_class)->finalize (object);
}

static void
admin_level_row_class_init (AdminLevelRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_level_row_finalize;
}

static void
admin_level_row_init (AdminLevelRow *self)
{
}

/* From 1; 0: in none. */
static guint
find_level (GVariant   *levels,
            const char *device)
{
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);
      g_autofree const char **names = g_variant_get_strv (level, NULL);

      if (g_strv_contains (names, device))
        return i + 1;
    }
  return 0;
}

/**
 * admin_level_row_new:
 * @device: a fence device
 * @levels: the fence levels of the node, an `aas`
 * @n_levels: how many there may be
 *
 * Returns: (transfer floating): the row
 */
GtkWidget *
admin_level_row_new (ClusterObject *device,
                     GVariant      *levels,
                     guint          n_levels)
{
  AdminLevelRow *self = g_object_new (ADMIN_TYPE_LEVEL_ROW, "use-markup", FALSE, NULL);
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), cluster_object_get_name (device));
  self->device = g_strdup (cluster_object_get_name (device));
  gtk_string_list_append (texts, _("Not Used"));
  for (guint i = 1; i <= n_levels; i++)
    {
      g_autofree char *text = g_strdup_printf (_("Level %u"), i);

      gtk_string_list_append (texts, text);
    }
  adw_combo_row_set_model (ADW_COMBO_ROW (self), G_LIST_MODEL (texts));
  adw_combo_row_set_selected (ADW_COMBO_ROW (self), find_level (levels, self->device));
  return GTK_WIDGET (self);
}

/**
 * admin_level_row_collect:
 * @rows: (element-type AdminLevelRow): a row for each device
 *
 * Returns: (transfer full): what they say together, an `aas` as text; steps that nobody chose are left out
 */
char *
admin_level_row_collect (GPtrArray *rows)
{
  g_autoptr(GVariant) all = NULL;
  GVariantBuilder levels;

  g_variant_builder_init (&levels, G_VARIANT_TYPE ("aas"));
  for (guint step = 1; step <= rows->len; step++)
    {
      g_autoptr(GPtrArray) devices = g_ptr_array_new ();

      for (guint i = 0; i < rows->len; i++)
        if (adw_combo_row_get_selected (rows->pdata[i]) == step)
          g_ptr_array_add (devices, ADMIN_LEVEL_ROW (rows->pdata[i])->device);
      if (devices->len > 0)
        g_variant_builder_add_value (&levels, g_variant_new_strv ((const char *const *) devices->pdata, devices->len));
    }
  all = g_variant_ref_sink (g_variant_builder_end (&levels));
  return g_variant_print (all, TRUE);
}
