/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-inquiry.h"
#include "admin-plain.h"
#include "admin-type-page.h"
#include "admin-word.h"

/**
 * AdminTypePage:
 *
 * All resource types of a cluster, to choose one from: what each is good for and, of the chosen one, on which nodes it is installed.
 */
struct _AdminTypePage
{
  AdminWizardPage parent_instance;

  AdminConnection *connection; /* (owned) */
  GListModel *types;           /* (owned) (nullable) (element-type ClusterResourceType) */
  char *chosen;                /* (owned) (nullable): name of a type */
  GtkWidget *search;
  GtkWidget *list;
  GtkWidget *place;            /* tells where it is installed */
  GCancellable *cancellable;   /* (owned) (nullable): while the nodes are asked */
};

G_DEFINE_FINAL_TYPE (AdminTypePage, admin_type_page, ADMIN_TYPE_WIZARD_PAGE)

static void
stop_asking (AdminTypePage *self)
{
  if (self->cancellable != NULL)
    g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
}

static void
admin_type_page_dispose (GObject *object)
{
  AdminTypePage *self = ADMIN_TYPE_PAGE (object);

  stop_asking (self);
  g_clear_object (&self->types);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_type_page_parent_class)->dispose (object);
}

static void
admin_type_page_finalize (GObject *object)
{
  g_free (ADMIN_TYPE_PAGE (object)->chosen);
  G_OBJECT_CLASS (admin_type_page_parent_class)->finalize (object);
}

static void
admin_type_page_class_init (AdminTypePageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_type_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_type_page_finalize;
}

/* ---- where it is installed ---- */

static void
found_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(AdminTypePage) self = user_data;
  g_autoptr(GPtrArray) findings = admin_inquiry_check_finish (result, NULL);
  GString *nodes = g_string_new (NULL);
  g_autofree char *text = NULL;

  for (guint i = 0; findings != NULL && i < findings->len; i++)
    if (((AdminObjection *) findings->pdata[i])->is_missing)
      g_string_append_printf (nodes, "%s%s", nodes->len > 0 ? ", " : "", ((AdminObjection *) findings->pdata[i])->node);
  text = nodes->len > 0 ? g_strdup_printf (_("Not installed on %s. Resources of this type cannot run there."), nodes->str) : g_strdup (_("Installed on all reachable nodes."));
  if (findings != NULL)
    gtk_label_set_text (GTK_LABEL (self->place), text);
  gtk_widget_set_visible (self->place, findings != NULL);
  g_string_free (nodes, TRUE);
}

static void
ask_nodes (AdminTypePage *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  ClusterResourceType *type = client != NULL && self->chosen != NULL ? cluster_client_find_resource_type (client, self->chosen) : NULL;
  GListModel *all = type != NULL ? cluster_client_get_nodes (client) : NULL;
  g_autoptr(GPtrArray) nodes = g_ptr_array_new_with_free_func (g_object_unref);

  stop_asking (self);
  gtk_widget_set_visible (self->place, FALSE);
  for (guint i = 0; all != NULL && i < g_list_model_get_n_items (all); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (all, i);

      if (g_strcmp0 (cluster_node_get_state (node), "up") == 0)
        g_ptr_array_add (nodes, g_steal_pointer (&node));
    }
  if (nodes->len == 0)
    return;
  self->cancellable = g_cancellable_new ();
  admin_inquiry_check_async (type, NULL, nodes, self->cancellable, found_cb, g_object_ref (self));
}

/* ---- the list ---- */

static ClusterObject *
get_type_of (GtkListBoxRow *row)
{
  return g_object_get_data (G_OBJECT (row), "type");
}

static GtkWidget *
new_row_cb (gpointer item,
            gpointer user_data)
{
  ClusterObject *type = item;
  g_autoptr(GVariant) class = cluster_object_get_value (type, "Class"), problem = cluster_object_get_value (type, "Problem");
  const char *word = class != NULL ? admin_word_find ("Class", g_variant_get_string (class, NULL)) : NULL;
  const char *title = cluster_resource_type_get_display_name (item), *trouble = problem != NULL ? g_variant_get_string (problem, NULL) : "";
  GtkWidget *row = admin_plain_row_new (title, NULL);
  GtkWidget *label = gtk_label_new (word);

  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), *trouble != '\0' ? trouble : cluster_object_get_description (type));
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 3);
  gtk_widget_add_css_class (label, "dim-label");
  if (word != NULL)
    adw_action_row_add_suffix (ADW_ACTION_ROW (row), label);
  else
    g_object_ref_sink (label), g_object_unref (label);
  admin_accessible_set_name (row, title);
  g_object_set_data_full (G_OBJECT (row), "type", g_object_ref (type), g_object_unref);
  return row;
}

static void
select_chosen (AdminTypePage *self)
{
  GtkListBoxRow *row;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (GTK_LIST_BOX (self->list), i)) != NULL; i++)
    if (g_strcmp0 (cluster_object_get_name (get_type_of (row)), self->chosen) == 0)
      gtk_list_box_select_row (GTK_LIST_BOX (self->list), row);
}

static void
row_selected_cb (AdminTypePage *self,
                 GtkListBoxRow *row)
{
  const char *name = row != NULL ? cluster_object_get_name (get_type_of (row)) : NULL;

  /* The list is empty while there is no connection; what was chosen stays. */
  if (name != NULL && g_strcmp0 (name, self->chosen) != 0)
    admin_type_page_choose (self, name);
}

static void
row_activated_cb (AdminTypePage *self,
                  GtkListBoxRow *row)
{
  row_selected_cb (self, row);
  gtk_widget_activate_action (GTK_WIDGET (self), "wizard.next", NULL);
}

static gboolean
is_sought_cb (gpointer item,
              gpointer user_data)
{
  AdminTypePage *self = user_data;
  g_autofree char *text = g_strjoin (" ", cluster_resource_type_get_display_name (item), cluster_object_get_name (item), cluster_object_get_description (item), NULL);

  return g_str_match_string (gtk_editable_get_text (GTK_EDITABLE (self->search)), text, TRUE);
}

static int
compare_cb (gconstpointer a,
            gconstpointer b,
            gpointer      user_data)
{
  return g_utf8_collate (cluster_resource_type_get_display_name ((ClusterResourceType *) a), cluster_resource_type_get_display_name ((ClusterResourceType *) b));
}

static void
client_changed_cb (AdminTypePage *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  GtkFilter *filter = GTK_FILTER (gtk_custom_filter_new (is_sought_cb, self, NULL));
  GtkSorter *sorter = GTK_SORTER (gtk_custom_sorter_new (compare_cb, NULL, NULL));
  GListModel *types = client != NULL ? g_object_ref (cluster_client_get_resource_types (client)) : NULL;

  g_clear_object (&self->types);
  self->types = G_LIST_MODEL (gtk_filter_list_model_new (G_LIST_MODEL (gtk_sort_list_model_new (types, sorter)), filter));
  gtk_list_box_bind_model (GTK_LIST_BOX (self->list), self->types, new_row_cb, NULL, NULL);
  g_signal_connect_object (self->types, "items-changed", G_CALLBACK (select_chosen), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  select_chosen (self);
}

static void
search_changed_cb (AdminTypePage *self)
{
  gtk_filter_changed (gtk_filter_list_model_get_filter (GTK_FILTER_LIST_MODEL (self->types)), GTK_FILTER_CHANGE_DIFFERENT);
}

/* Who searches and presses Return wants the first; who presses it again goes on. */
static void
search_activated_cb (AdminTypePage *self)
{
  GtkListBoxRow *first = gtk_list_box_get_row_at_index (GTK_LIST_BOX (self->list), 0);

  if (gtk_list_box_get_selected_row (GTK_LIST_BOX (self->list)) != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "wizard.next", NULL);
  else if (first != NULL)
    gtk_list_box_select_row (GTK_LIST_BOX (self->list), first);
}

static void
admin_type_page_init (AdminTypePage *self)
{
  GtkWidget *group = adw_preferences_group_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12), *empty = gtk_label_new (_("No Results Found"));

  self->search = gtk_search_entry_new ();
  self->list = gtk_list_box_new ();
  self->place = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, "wrap", TRUE, "xalign", 0.0, "visible", FALSE, NULL);
  gtk_widget_add_css_class (self->place, "dim-label");
  gtk_widget_add_css_class (self->list, "boxed-list");
  gtk_widget_add_css_class (empty, "admin-link");
  gtk_list_box_set_activate_on_single_click (GTK_LIST_BOX (self->list), FALSE);
  gtk_list_box_set_placeholder (GTK_LIST_BOX (self->list), empty);
  admin_accessible_set_name (self->search, _("Search"));
  admin_accessible_set_name (self->list, _("Type"));
  g_object_set (self->search, "placeholder-text", _("Search"), NULL);
  gtk_box_append (GTK_BOX (box), self->search);
  gtk_box_append (GTK_BOX (box), self->place);
  gtk_box_append (GTK_BOX (box), self->list);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (group), _("Choose a Resource Type"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), box);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (group));
  g_signal_connect_object (self->search, "search-changed", G_CALLBACK (search_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->search, "activate", G_CALLBACK (search_activated_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-selected", G_CALLBACK (row_selected_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-activated", G_CALLBACK (row_activated_cb), self, G_CONNECT_SWAPPED);
}

/**
 * admin_type_page_new:
 * @connection: a cluster
 *
 * Returns: (transfer floating): a page with its types, none of them chosen
 */
AdminTypePage *
admin_type_page_new (AdminConnection *connection)
{
  AdminTypePage *self = g_object_new (ADMIN_TYPE_TYPE_PAGE, "title", _("Type"), NULL);

  self->connection = g_object_ref (connection);
  g_signal_connect_object (connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  client_changed_cb (self);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), FALSE);
  return self;
}

/**
 * admin_type_page_get:
 * @self: a page
 *
 * Returns: (transfer none) (nullable): name of the type that is chosen
 */
const char *
admin_type_page_get (AdminTypePage *self)
{
  return self->chosen;
}

/**
 * admin_type_page_choose:
 * @self: a page
 * @type: name of a type
 */
void
admin_type_page_choose (AdminTypePage *self,
                        const char    *type)
{
  char *copy = g_strdup (type);

  g_free (self->chosen);
  self->chosen = copy;
  select_chosen (self);
  ask_nodes (self);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), TRUE);
}
