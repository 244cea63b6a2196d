/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-adoption-page.h"
#include "admin-adoption.h"
#include "admin-node-names.h"
#include "admin-nodes.h"
#include "admin-volume-change.h"
#include "cluster-adoption-text.h"

/* The settings of an adoption: its name and addresses, what happens to its data, and the pools of the nodes. */

enum
{
  GROUP,
  SIZE,
  CHECK,
  ADDRESSES,
  PATHS,
  N_ENTRIES
};
enum
{
  COPY_CONFIGURATION,
  HARMLESS_COPIES,
  CLONE,
  N_SWITCHES
};
enum
{
  REPLICATED,
  LOCAL,
  SHARED,
  KEPT,
  N_KINDS
};

/* The IDs in the builder file. Those of the first three entries and of the switches are also options of Adopt. */
static const char *const entry_ids[] = { "group", "size", "check", "addresses", "paths" };
static const char *const switch_ids[] = { "copy-configuration", "harmless-copies", "clone" };
static const char *const kind_ids[] = { "replicated", "local", "shared", "kept" };

struct _AdminAdoptionPage
{
  AdminWizardPage parent_instance;

  char *proposed;       /* the name that the service has proposed last */
  gboolean has_data;    /* the inspection has found some */
  GPtrArray *pool_rows; /* each is named like its node */

  GtkEditable *entries[N_ENTRIES];
  GtkSwitch *switches[N_SWITCHES];
  GtkCheckButton *kinds[N_KINDS];
  AdwPreferencesGroup *data;
  AdwPreferencesGroup *pools;
  AdwComboRow *second;
  GtkSwitch *only;
};

G_DEFINE_FINAL_TYPE (AdminAdoptionPage, admin_adoption_page, ADMIN_TYPE_WIZARD_PAGE)

static gboolean
is_kind (AdminAdoptionPage *self, guint kind)
{
  return gtk_check_button_get_active (self->kinds[kind]);
}

static char *
dup_text (GtkEditable *entry)
{
  return g_strstrip (g_strdup (gtk_widget_get_visible (GTK_WIDGET (entry)) ? gtk_editable_get_text (entry) : ""));
}

/* Found data needs a decision, because each choice has its price. */
static void
changed_cb (AdminAdoptionPage *self)
{
  gboolean is_replicated = is_kind (self, REPLICATED), is_shared = is_kind (self, SHARED);
  g_autofree char *paths = NULL;

  gtk_widget_set_visible (GTK_WIDGET (self->entries[SIZE]), is_replicated);
  gtk_widget_set_visible (GTK_WIDGET (self->second), is_replicated);
  gtk_widget_set_visible (GTK_WIDGET (self->pools), is_replicated);
  gtk_widget_set_visible (GTK_WIDGET (self->entries[PATHS]), is_replicated || is_shared);
  gtk_widget_set_visible (gtk_widget_get_ancestor (GTK_WIDGET (self->only), ADW_TYPE_ACTION_ROW),
                          (is_replicated || is_shared) && self->has_data);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->entries[PATHS]),
                                 is_shared ? _ ("Mount Points") : _ ("Further Directories"));
  paths = dup_text (self->entries[PATHS]);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), is_shared ? *paths != '\0'
                                                                 : is_replicated || is_kind (self, LOCAL)
                                                                     || is_kind (self, KEPT) || !self->has_data);
}

static void
add_pool_row (AdminAdoptionPage *self, ClusterObject *node)
{
  g_autofree char *title = g_strdup_printf (_ ("Pool of %s"), cluster_object_get_name (node));
  g_autofree char *pool = admin_volume_change_dup_pool (node);
  GtkWidget *row = g_object_new (ADW_TYPE_ENTRY_ROW, "use-markup", FALSE, "name", cluster_object_get_name (node), NULL);

  g_object_set (row, "title", title, "text", pool, "activates-default", TRUE, NULL);
  g_signal_connect_object (row, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_add (self->pools, row);
  g_ptr_array_add (self->pool_rows, row);
}

static void
admin_adoption_page_finalize (GObject *object)
{
  AdminAdoptionPage *self = ADMIN_ADOPTION_PAGE (object);

  g_free (self->proposed);
  g_ptr_array_unref (self->pool_rows);
  G_OBJECT_CLASS (admin_adoption_page_parent_class)->finalize (object);
}

static void
bind_children (GtkWidgetClass *widget_class, const char *const *ids, gsize n_ids, gssize offset)
{
  for (gsize i = 0; i < n_ids; i++)
    gtk_widget_class_bind_template_child_full (widget_class, ids[i], FALSE, offset + (gssize) (i * sizeof (gpointer)));
}

static void
admin_adoption_page_class_init (AdminAdoptionPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_adoption_page_finalize;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/adoption/admin-adoption-page.ui");
  bind_children (widget_class, entry_ids, N_ENTRIES, G_STRUCT_OFFSET (AdminAdoptionPage, entries));
  bind_children (widget_class, switch_ids, N_SWITCHES, G_STRUCT_OFFSET (AdminAdoptionPage, switches));
  bind_children (widget_class, kind_ids, N_KINDS, G_STRUCT_OFFSET (AdminAdoptionPage, kinds));
  gtk_widget_class_bind_template_child (widget_class, AdminAdoptionPage, data);
  gtk_widget_class_bind_template_child (widget_class, AdminAdoptionPage, pools);
  gtk_widget_class_bind_template_child (widget_class, AdminAdoptionPage, second);
  gtk_widget_class_bind_template_child (widget_class, AdminAdoptionPage, only);
  gtk_widget_class_bind_template_callback (widget_class, changed_cb);
}

static void
admin_adoption_page_init (AdminAdoptionPage *self)
{
  self->proposed = g_strdup ("");
  self->pool_rows = g_ptr_array_new ();
  gtk_widget_init_template (GTK_WIDGET (self));
}

/* @client may be NULL. */
AdminAdoptionPage *
admin_adoption_page_new (ClusterClient *client)
{
  AdminAdoptionPage *self = g_object_new (ADMIN_TYPE_ADOPTION_PAGE, NULL);
  GListModel *nodes = client != NULL ? admin_nodes_by_name (client) : NULL;

  for (guint i = 0; nodes != NULL && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, i);

      add_pool_row (self, node);
    }
  admin_node_names_offer (self->second, client, _ ("Automatic"), NULL);
  changed_cb (self);
  return self;
}

/* Takes the findings of @plan for units on @node. A name that the user has typed stays. */
void
admin_adoption_page_prepare (AdminAdoptionPage *self, ClusterClient *client, const char *node, GVariant *plan)
{
  g_autofree char *data = admin_adoption_dup_data (plan),
                  *second = g_strdup (admin_node_names_get_selected (self->second));
  g_autofree char *found =
    g_markup_printf_escaped (_ ("The service keeps data in %s. Choose what happens to it."), data);

  if (g_str_equal (gtk_editable_get_text (self->entries[GROUP]), self->proposed))
    gtk_editable_set_text (self->entries[GROUP], cluster_adoption_get_text (plan, "group"));
  g_free (self->proposed);
  self->proposed = g_strdup (cluster_adoption_get_text (plan, "group"));
  self->has_data = *data != '\0';
  adw_preferences_group_set_description (
    self->data,
    self->has_data
      ? found
      : _ ("No data was found. If the service has some, choose a volume or a disk and name the directories."));
  admin_node_names_offer (self->second, client, _ ("Automatic"), node);
  admin_node_names_select (self->second, second);
  changed_cb (self);
}

/* Returns the options for admin_adoption_add(), in a fixed order. */
GVariant *
admin_adoption_page_dup_options (AdminAdoptionPage *self)
{
  GVariantBuilder options = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_autofree char *typed_paths = dup_text (self->entries[PATHS]);
  g_auto (GStrv) addresses = admin_adoption_split (gtk_editable_get_text (self->entries[ADDRESSES]));
  g_auto (GStrv) paths = admin_adoption_split (typed_paths), data = NULL;
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();

  if (is_kind (self, REPLICATED))
    g_strv_builder_add (words, "replicated");
  if (is_kind (self, KEPT))
    g_strv_builder_add (words, "local");
  else if (is_kind (self, LOCAL) || (self->has_data && gtk_switch_get_active (self->only)))
    g_strv_builder_add (words, "none");
  g_strv_builder_addv (words, (const char **) paths);
  data = g_strv_builder_end (words);
  g_variant_builder_add (&options, "{sv}", "addresses", g_variant_new ("^as", addresses));
  g_variant_builder_add (&options, "{sv}", "data", g_variant_new ("^as", data));
  for (guint i = GROUP; i <= CHECK; i++)
    {
      g_autofree char *text = dup_text (self->entries[i]);

      if (*text != '\0')
        g_variant_builder_add (&options, "{sv}", entry_ids[i], g_variant_new_string (text));
    }
  if (is_kind (self, REPLICATED) && adw_combo_row_get_selected (self->second) > 0)
    g_variant_builder_add (&options, "{sv}", "second-node",
                           g_variant_new_string (admin_node_names_get_selected (self->second)));
  for (guint i = 0; i < N_SWITCHES; i++)
    if (gtk_switch_get_active (self->switches[i]))
      g_variant_builder_add (&options, "{sv}", switch_ids[i], g_variant_new_boolean (TRUE));
  return g_variant_ref_sink (g_variant_builder_end (&options));
}

/* Adds the calls that name the changed pools. */
void
admin_adoption_page_add_pools (AdminAdoptionPage *self, AdminProcedure *procedure)
{
  for (guint i = 0; is_kind (self, REPLICATED) && i < self->pool_rows->len; i++)
    {
      g_autofree char *pool = dup_text (self->pool_rows->pdata[i]);

      admin_volume_change_add_pool (procedure, gtk_widget_get_name (self->pool_rows->pdata[i]), pool);
    }
}

/* Returns a floating a{sv}. */
GVariant *
admin_adoption_page_save (AdminAdoptionPage *self)
{
  g_auto (GVariantDict) draft = G_VARIANT_DICT_INIT (NULL);

  for (guint i = 0; i < N_ENTRIES; i++)
    if (i != GROUP || !g_str_equal (gtk_editable_get_text (self->entries[i]), self->proposed))
      g_variant_dict_insert (&draft, entry_ids[i], "s", gtk_editable_get_text (self->entries[i]));
  for (guint i = 0; i < N_SWITCHES; i++)
    g_variant_dict_insert (&draft, switch_ids[i], "b", gtk_switch_get_active (self->switches[i]));
  for (guint i = 0; i < N_KINDS; i++)
    if (is_kind (self, i))
      g_variant_dict_insert (&draft, "kind", "s", kind_ids[i]);
  g_variant_dict_insert (&draft, "only", "b", gtk_switch_get_active (self->only));
  g_variant_dict_insert (&draft, "second", "s", admin_node_names_get_selected (self->second));
  return g_variant_dict_end (&draft);
}

void
admin_adoption_page_restore (AdminAdoptionPage *self, GVariant *draft)
{
  gboolean is_on;

  for (guint i = 0; i < N_ENTRIES; i++)
    gtk_editable_set_text (self->entries[i], cluster_adoption_get_text (draft, entry_ids[i]));
  for (guint i = 0; i < N_SWITCHES; i++)
    gtk_switch_set_active (self->switches[i], g_variant_lookup (draft, switch_ids[i], "b", &is_on) && is_on);
  for (guint i = 0; i < N_KINDS; i++)
    if (g_str_equal (cluster_adoption_get_text (draft, "kind"), kind_ids[i]))
      gtk_check_button_set_active (self->kinds[i], TRUE);
  gtk_switch_set_active (self->only, g_variant_lookup (draft, "only", "b", &is_on) && is_on);
  admin_node_names_select (self->second, cluster_adoption_get_text (draft, "second"));
}
