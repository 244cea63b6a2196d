/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-clone.h"
#include "admin-provider-rows.h"

/* The rows that choose the provider of a group and, for a new dependency, its kind. */

/* The options of AddDependency, which are also the words of DependsOn and the ids of the rows. */
static const char *const flags[] = { "same-node",  "primary",     "for-primary", "optional",
                                     "start-only", "follow-only", "prefer-node" };

typedef struct
{
  GtkWidget *group;      /* owns this */
  AdminRequest *request; /* (owned) */
  GtkBuilder *builder;   /* (owned) */
  GPtrArray *providers;  /* (owned) (element-type ClusterGroup): in the order of the list */
} Rows;

static void
free_rows (gpointer data)
{
  Rows *self = data;

  g_object_unref (self->request);
  g_object_unref (self->builder);
  g_ptr_array_unref (self->providers);
  g_free (self);
}

static GtkSwitch *
get_switch (Rows *self, const char *flag)
{
  return GTK_SWITCH (
    adw_action_row_get_activatable_widget (ADW_ACTION_ROW (gtk_builder_get_object (self->builder, flag))));
}

static gboolean
is_adding (Rows *self)
{
  return admin_request_get_action (self->request)->argument == ADMIN_ARGUMENT_NEW_PROVIDER;
}

static gboolean
is_offered (Rows *self, const char *flag, ClusterObject *provider)
{
  gboolean is_same_node = gtk_switch_get_active (get_switch (self, "same-node"));

  if (g_str_equal (flag, "follow-only"))
    return is_same_node && admin_clone_is_promotable (provider) && gtk_switch_get_active (get_switch (self, "primary"));
  if (g_str_equal (flag, "prefer-node"))
    return !is_same_node && !cluster_group_is_clone (CLUSTER_GROUP (admin_request_get_object (self->request)));
  if (g_str_equal (flag, "primary"))
    return admin_clone_is_promotable (provider);
  return !g_str_equal (flag, "for-primary") || admin_clone_is_promotable (admin_request_get_object (self->request));
}

static void
chosen_cb (GObject *group)
{
  Rows *self = g_object_get_data (group, "provider-rows");
  guint selected = adw_combo_row_get_selected (ADW_COMBO_ROW (gtk_builder_get_object (self->builder, "provider")));
  ClusterObject *provider = selected < self->providers->len ? self->providers->pdata[selected] : NULL;
  g_autoptr (GString) words = g_string_new (NULL);

  for (guint i = 0; is_adding (self) && i < G_N_ELEMENTS (flags); i++)
    {
      gboolean is_shown = is_offered (self, flags[i], provider);

      gtk_widget_set_visible (GTK_WIDGET (gtk_builder_get_object (self->builder, flags[i])), is_shown);
      if (is_shown && gtk_switch_get_active (get_switch (self, flags[i])))
        g_string_append_printf (words, "%s%s", words->len > 0 ? " " : "", flags[i]);
    }
  admin_request_set (self->request, ADMIN_CHOICE_NODE, provider != NULL ? cluster_object_get_path (provider) : NULL);
  admin_request_set (self->request, ADMIN_CHOICE_FLAGS, words->str);
  g_signal_emit_by_name (self->group, "changed");
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return g_utf8_collate (cluster_object_get_name (*(ClusterObject *const *) a),
                         cluster_object_get_name (*(ClusterObject *const *) b));
}

static GPtrArray *
list_providers (Rows *self)
{
  ClusterObject *dependent = admin_request_get_object (self->request);
  GListModel *groups = cluster_client_get_groups (cluster_object_get_client (dependent));
  g_autoptr (GVariant) existing = cluster_object_get_value (dependent, "DependsOn");
  GPtrArray *providers = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr (ClusterObject) group = g_list_model_get_item (groups, i);

      if (is_adding (self)
            ? group != dependent
            : existing != NULL && g_variant_lookup (existing, cluster_object_get_path (group), "&s", NULL))
        g_ptr_array_add (providers, g_steal_pointer (&group));
    }
  g_ptr_array_sort (providers, compare_names);
  return providers;
}

static void
add_providers (Rows *self)
{
  AdwComboRow *row = ADW_COMBO_ROW (gtk_builder_get_object (self->builder, "provider"));
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);
  guint selected = 0;

  for (guint i = 0; i < self->providers->len; i++)
    {
      gtk_string_list_append (names, cluster_object_get_name (self->providers->pdata[i]));
      if (g_strcmp0 (cluster_object_get_path (self->providers->pdata[i]),
                     admin_request_get (self->request, ADMIN_CHOICE_NODE))
          == 0)
        selected = i;
    }
  adw_combo_row_set_model (row, G_LIST_MODEL (names));
  adw_combo_row_set_selected (row, selected);
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (chosen_cb), self->group, G_CONNECT_SWAPPED);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self->group), GTK_WIDGET (row));
}

static void
add_flags (Rows *self)
{
  const char *known = admin_request_get (self->request, ADMIN_CHOICE_FLAGS);
  g_auto (GStrv) words = g_strsplit (known != NULL ? known : "", " ", -1);

  for (guint i = 0; i < G_N_ELEMENTS (flags); i++)
    {
      AdwPreferencesRow *row = ADW_PREFERENCES_ROW (gtk_builder_get_object (self->builder, flags[i]));
      GtkSwitch *toggle = get_switch (self, flags[i]);

      gtk_switch_set_active (toggle, g_strv_contains ((const char *const *) words, flags[i]));
      admin_accessible_set_name (GTK_WIDGET (toggle), adw_preferences_row_get_title (row));
      g_signal_connect_object (toggle, "notify::active", G_CALLBACK (chosen_cb), self->group, G_CONNECT_SWAPPED);
      adw_preferences_group_add (ADW_PREFERENCES_GROUP (self->group), GTK_WIDGET (row));
    }
}

/* @group: gets the rows, and emits its signal `changed` when they have changed @request */
void
admin_provider_rows_add (AdwPreferencesGroup *group, AdminRequest *request)
{
  Rows *self = g_new0 (Rows, 1);

  self->group = GTK_WIDGET (group);
  self->request = g_object_ref (request);
  self->builder = gtk_builder_new_from_resource ("/org/cluster/Administrator/actions/admin-provider-rows.ui");
  self->providers = list_providers (self);
  g_object_set_data_full (G_OBJECT (group), "provider-rows", self, free_rows);
  add_providers (self);
  if (is_adding (self))
    add_flags (self);
  chosen_cb (G_OBJECT (group));
}
