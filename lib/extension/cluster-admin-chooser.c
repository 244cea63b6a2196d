/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-choice-private.h"
#include "cluster-admin-chooser.h"

/* From so many on, there is something to search. */
#define MANY 8

#define LIST_HEIGHT 300

#define CLUSTER_TYPE_ADMIN_CHOOSER (cluster_admin_chooser_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminChooser, cluster_admin_chooser, CLUSTER, ADMIN_CHOOSER, AdwExpanderRow)

/*
 * ClusterAdminChooser:
 *
 * What a property could be set to, as the nodes see it: the verb `choices` of the module. They are asked when the row opens.
 */
struct _ClusterAdminChooser
{
  AdwExpanderRow parent_instance;

  ClusterAdminForm *form;       /* (owned) */
  char *property;               /* (owned) */
  ClusterAdminInquiry *inquiry; /* (owned) */
  GtkWidget *search;
  GtkWidget *list;
  GtkWidget *status;            /* why it is not complete */
};

G_DEFINE_FINAL_TYPE (ClusterAdminChooser, cluster_admin_chooser, ADW_TYPE_EXPANDER_ROW)

static void
cluster_admin_chooser_finalize (GObject *object)
{
  ClusterAdminChooser *self = CLUSTER_ADMIN_CHOOSER (object);

  g_object_unref (self->form);
  g_free (self->property);
  g_object_unref (self->inquiry);
  G_OBJECT_CLASS (cluster_admin_chooser_parent_class)->finalize (object);
}

static void
cluster_admin_chooser_class_init (ClusterAdminChooserClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_admin_chooser_finalize;
}

static void
cluster_admin_chooser_init (ClusterAdminChooser *self)
{
}

static const char *
get_value (GtkListBoxRow *row)
{
  return g_object_get_data (G_OBJECT (row), "value");
}

static void
add_line (GtkWidget  *box,
          const char *text,
          const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_set_visible (label, *text != '\0');
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
}

/* One that can be used nowhere stays, with the reason: who looks for it would miss it. */
static GtkWidget *
build_row (const ClusterAdminChoice *choice)
{
  GtkWidget *row = gtk_list_box_row_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  g_autofree char *name = g_strjoin (" ", choice->value, choice->description, choice->place, NULL);

  add_line (box, choice->value, choice->is_usable ? NULL : "dim-label");
  add_line (box, choice->description, "caption");
  add_line (box, choice->place, "caption");
  gtk_widget_add_css_class (gtk_widget_get_last_child (box), choice->is_usable ? "dim-label" : "warning");
  gtk_widget_set_margin_top (box, 8);
  gtk_widget_set_margin_bottom (box, 8);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), box);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), choice->is_usable);
  gtk_list_box_row_set_selectable (GTK_LIST_BOX_ROW (row), choice->is_usable);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  g_object_set_data_full (G_OBJECT (row), "value", g_strdup (choice->value), g_free);
  g_object_set_data_full (G_OBJECT (row), "words", g_utf8_casefold (name, -1), g_free);
  return row;
}

/* The one that the property has is selected, whoever wrote it. */
static void
follow_value (ClusterAdminChooser *self)
{
  GVariant *value = cluster_admin_form_get_value (self->form, self->property);
  const char *text = value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";
  GtkListBoxRow *row;

  gtk_list_box_unselect_all (GTK_LIST_BOX (self->list));
  for (int i = 0; (row = gtk_list_box_get_row_at_index (GTK_LIST_BOX (self->list), i)) != NULL; i++)
    if (g_str_equal (get_value (row), text))
      gtk_list_box_select_row (GTK_LIST_BOX (self->list), row);
}

/* Whom one still waits for, and who did not answer. */
static void
tell_status (ClusterAdminChooser *self,
             guint                n_choices)
{
  g_autoptr(GString) text = g_string_new (NULL);
  guint n_nodes = cluster_admin_inquiry_get_n_nodes (self->inquiry), n_waiting = 0;

  for (guint i = 0; i < n_nodes; i++)
    {
      const char *problem = cluster_admin_inquiry_get_problem (self->inquiry, i);

      if (problem != NULL)
        g_string_append_printf (text, "%s%s: %s", text->len > 0 ? "\n" : "", cluster_admin_inquiry_get_node (self->inquiry, i), problem);
      else if (cluster_admin_inquiry_get_answer (self->inquiry, i) == NULL)
        n_waiting++;
    }
  if (n_waiting > 0)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", _("Querying the nodes…"));
  else if (n_nodes == 0)
    g_string_append (text, _("No node is up."));
  else if (n_choices == 0 && text->len == 0)
    g_string_append (text, _("Nothing was found on the nodes."));
  gtk_label_set_text (GTK_LABEL (self->status), text->str);
  gtk_widget_set_visible (self->status, text->len > 0);
}

/* A list gives its rows no more than they need at least: few choices are not scrolled, and many have the same height always. */
static void
fit_height (ClusterAdminChooser *self,
            guint                n_choices)
{
  GtkScrolledWindow *scrolled = GTK_SCROLLED_WINDOW (gtk_widget_get_ancestor (self->list, GTK_TYPE_SCROLLED_WINDOW));
  gboolean is_long = n_choices > MANY;

  gtk_scrolled_window_set_policy (scrolled, GTK_POLICY_NEVER, is_long ? GTK_POLICY_AUTOMATIC : GTK_POLICY_NEVER);
  gtk_scrolled_window_set_min_content_height (scrolled, is_long ? LIST_HEIGHT : -1);
  gtk_widget_set_visible (GTK_WIDGET (scrolled), n_choices > 0);
  gtk_widget_set_visible (self->search, is_long);
}

static void
answered_cb (ClusterAdminChooser *self)
{
  g_autoptr(GPtrArray) choices = cluster_admin_choice_merge (self->inquiry);

  for (GtkWidget *row; (row = gtk_widget_get_first_child (self->list)) != NULL;)
    gtk_list_box_remove (GTK_LIST_BOX (self->list), row);
  for (guint i = 0; i < choices->len; i++)
    gtk_list_box_append (GTK_LIST_BOX (self->list), build_row (choices->pdata[i]));
  fit_height (self, choices->len);
  tell_status (self, choices->len);
  follow_value (self);
}

static void
expanded_cb (ClusterAdminChooser *self)
{
  if (adw_expander_row_get_expanded (ADW_EXPANDER_ROW (self)) && cluster_admin_inquiry_get_n_nodes (self->inquiry) == 0)
    cluster_admin_inquiry_ask (self->inquiry, "choices", g_variant_new_parsed ("{'property': <%s>}", self->property));
}

static void
activated_cb (ClusterAdminChooser *self,
              GtkListBoxRow       *row)
{
  cluster_admin_form_write (self->form, self->property, g_variant_new_string (get_value (row)));
}

static gboolean
is_wanted (GtkListBoxRow *row,
           gpointer       search)
{
  g_autofree char *wanted = g_utf8_casefold (gtk_editable_get_text (search), -1);

  return strstr (g_object_get_data (G_OBJECT (row), "words"), wanted) != NULL;
}

/* Libadwaita gives the lists inside no name. */
static void
name_lists (GtkWidget  *widget,
            const char *name)
{
  if (ADW_IS_EXPANDER_ROW (widget) || GTK_IS_LIST_BOX (widget))
    gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    name_lists (child, name);
}

static void
build (ClusterAdminChooser *self,
       const char          *title)
{
  GtkWidget *row = gtk_list_box_row_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();

  self->search = gtk_search_entry_new ();
  self->list = gtk_list_box_new ();
  self->status = gtk_label_new (NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->search), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Search"), -1);
  gtk_widget_set_margin_top (self->search, 6);
  gtk_widget_set_margin_bottom (self->search, 6);
  gtk_widget_set_margin_start (self->search, 6);
  gtk_widget_set_margin_end (self->search, 6);
  gtk_widget_set_visible (self->search, FALSE);
  gtk_list_box_set_filter_func (GTK_LIST_BOX (self->list), is_wanted, self->search, NULL);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->list);
  gtk_widget_set_focusable (scrolled, FALSE);
  gtk_label_set_wrap (GTK_LABEL (self->status), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->status), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (self->status), 0);
  gtk_widget_add_css_class (self->status, "dim-label");
  gtk_widget_set_margin_top (self->status, 12);
  gtk_widget_set_margin_bottom (self->status, 12);
  gtk_widget_set_margin_start (self->status, 12);
  gtk_widget_set_margin_end (self->status, 12);
  gtk_box_append (GTK_BOX (box), self->search);
  gtk_box_append (GTK_BOX (box), scrolled);
  gtk_box_append (GTK_BOX (box), self->status);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (row), box);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), FALSE);
  gtk_widget_set_focusable (row, FALSE);
  adw_expander_row_add_row (ADW_EXPANDER_ROW (self), row);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), title);
  name_lists (GTK_WIDGET (self), title);
  g_signal_connect_object (self->search, "search-changed", G_CALLBACK (gtk_list_box_invalidate_filter), self->list, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-activated", G_CALLBACK (activated_cb), self, G_CONNECT_SWAPPED);
}

/**
 * cluster_admin_chooser_new:
 * @form: the form
 * @property: a private property of type string
 * @title: the translated title of the row
 *
 * Creates an expandable row for an #AdwPreferencesGroup that lists the values that the nodes offer for the
 * property. It sends the control command `choices` with the input `property`. Each choice has a `value`, and may
 * have a `description`, its `state` on that node, and a `problem` that prevents its use there. The selected value
 * is written to the form.
 *
 * Returns: (transfer floating): the row
 */
GtkWidget *
cluster_admin_chooser_new (ClusterAdminForm *form,
                           const char       *property,
                           const char       *title)
{
  ClusterAdminChooser *self = g_object_new (CLUSTER_TYPE_ADMIN_CHOOSER, NULL);
  g_autofree char *signal = g_strconcat ("changed::", property, NULL);

  self->form = g_object_ref (form);
  self->property = g_strdup (property);
  /* By this the wizard knows that it needs no choice of its own. */
  gtk_widget_set_name (GTK_WIDGET (self), property);
  self->inquiry = cluster_admin_inquiry_new (cluster_admin_form_get_resource_type (form));
  build (self, title);
  g_signal_connect_object (self->inquiry, "changed", G_CALLBACK (answered_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (form, signal, G_CALLBACK (follow_value), self, G_CONNECT_SWAPPED);
  g_signal_connect (self, "notify::expanded", G_CALLBACK (expanded_cb), NULL);
  return GTK_WIDGET (self);
}
