/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-check.h"
#include "cluster-admin-inquiry.h"
#include "cluster-translate.h"

/* So long nobody writes before the nodes are asked. */
#define PAUSE_MS 500

#define CLUSTER_TYPE_ADMIN_CHECK (cluster_admin_check_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminCheck, cluster_admin_check, CLUSTER, ADMIN_CHECK, AdwPreferencesRow)

/*
 * ClusterAdminCheck:
 *
 * What each node says of the values that stand in the form: the verb `check` of the module.
 */
struct _ClusterAdminCheck
{
  AdwPreferencesRow parent_instance;

  ClusterAdminForm *form;       /* (owned) */
  char *property;               /* (owned): without it there is nothing to check */
  ClusterAdminInquiry *inquiry; /* (owned) */
  GtkWidget *lines;
  guint pause_id;
};

G_DEFINE_FINAL_TYPE (ClusterAdminCheck, cluster_admin_check, ADW_TYPE_PREFERENCES_ROW)

static void
cluster_admin_check_dispose (GObject *object)
{
  g_clear_handle_id (&CLUSTER_ADMIN_CHECK (object)->pause_id, g_source_remove);
  G_OBJECT_CLASS (cluster_admin_check_parent_class)->dispose (object);
}

static void
cluster_admin_check_finalize (GObject *object)
{
  ClusterAdminCheck *self = CLUSTER_ADMIN_CHECK (object);

  g_object_unref (self->form);
  g_free (self->property);
  g_object_unref (self->inquiry);
  G_OBJECT_CLASS (cluster_admin_check_parent_class)->finalize (object);
}

static void
cluster_admin_check_class_init (ClusterAdminCheckClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cluster_admin_check_dispose;
  G_OBJECT_CLASS (klass)->finalize = cluster_admin_check_finalize;
}

static void
cluster_admin_check_init (ClusterAdminCheck *self)
{
}

/* What a resource that is online holds itself is not taken by another. */
static gboolean
is_online (ClusterAdminCheck *self)
{
  ClusterResourceObject *resource = cluster_admin_form_get_resource (self->form);

  return resource != NULL && g_str_equal (cluster_resource_object_get_state (resource), "online");
}

/* @answer: `problems`, or `message` and whether the value is `free`. @icon: (out): what it means */
static char *
read_answer (ClusterAdminCheck  *self,
             GVariant           *answer,
             const char        **icon)
{
  g_autoptr(GVariant) problems = g_variant_lookup_value (answer, "problems", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GString) text = g_string_new (NULL);
  const char *message = _("No problems found");
  gboolean is_free = TRUE;

  for (gsize i = 0; problems != NULL && i < g_variant_n_children (problems); i++)
    {
      g_autoptr(GVariant) problem = g_variant_get_child_value (problems, i);
      const char *sentence = "";
      g_autofree char *translated = NULL;

      g_variant_lookup (problem, "message", "&s", &sentence);
      translated = cluster_translate_text (sentence);
      g_string_append_printf (text, "%s%s", i > 0 ? "\n" : "", translated);
    }
  *icon = "dialog-warning-symbolic";
  if (text->len > 0)
    return g_string_free (g_steal_pointer (&text), FALSE);
  g_variant_lookup (answer, "message", "&s", &message);
  g_variant_lookup (answer, "free", "b", &is_free);
  if (is_free)
    *icon = "object-select-symbolic";
  else if (is_online (self))
    *icon = "dialog-information-symbolic";
  return cluster_translate_text (message);
}

/* Nodes that say the same stand together. */
static GtkWidget *
build_line (const char *icon_name,
            const char *text)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8), *icon = gtk_image_new_from_icon_name (icon_name), *label = gtk_label_new (text);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_set_valign (icon, GTK_ALIGN_START);
  gtk_widget_add_css_class (icon, g_str_equal (icon_name, "object-select-symbolic") ? "success" : g_str_equal (icon_name, "dialog-warning-symbolic") ? "warning" : "dim-label");
  gtk_box_append (GTK_BOX (line), icon);
  gtk_box_append (GTK_BOX (line), label);
  return line;
}

static char *
describe (ClusterAdminCheck  *self,
          guint               node,
          const char        **icon)
{
  GVariant *answer = cluster_admin_inquiry_get_answer (self->inquiry, node);
  const char *problem = cluster_admin_inquiry_get_problem (self->inquiry, node);

  if (answer != NULL)
    return read_answer (self, answer, icon);
  *icon = problem != NULL ? "dialog-warning-symbolic" : "content-loading-symbolic";
  return g_strdup (problem != NULL ? problem : _("Checking…"));
}

static void
answered_cb (ClusterAdminCheck *self)
{
  guint n_nodes = cluster_admin_inquiry_get_n_nodes (self->inquiry);
  g_autoptr(GPtrArray) sentences = g_ptr_array_new_with_free_func (g_free), icons = g_ptr_array_new ();

  for (GtkWidget *line; (line = gtk_widget_get_first_child (self->lines)) != NULL;)
    gtk_box_remove (GTK_BOX (self->lines), line);
  for (guint i = 0; i < n_nodes; i++)
    {
      const char *icon;

      g_ptr_array_add (sentences, describe (self, i, &icon));
      g_ptr_array_add (icons, (gpointer) icon);
    }
  for (guint i = 0; i < n_nodes; i++)
    {
      g_autoptr(GString) text = g_string_new (cluster_admin_inquiry_get_node (self->inquiry, i));
      const char *sentence = sentences->pdata[i];

      if (sentence == NULL)
        continue;
      for (guint j = i + 1; j < n_nodes; j++)
        if (g_strcmp0 (sentences->pdata[j], sentence) == 0)
          {
            g_string_append_printf (text, "%s%s", _(", "), cluster_admin_inquiry_get_node (self->inquiry, j));
            g_clear_pointer (&sentences->pdata[j], g_free);
          }
      g_string_append_printf (text, ": %s", sentence);
      gtk_box_append (GTK_BOX (self->lines), build_line (icons->pdata[i], text->str));
    }
}

static gboolean
ask_cb (gpointer user_data)
{
  ClusterAdminCheck *self = user_data;
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (cluster_admin_form_get_resource_type (self->form)));
  gboolean may_prompt = client != NULL && cluster_client_get_interactive (client);

  self->pause_id = 0;
  /* Looking at the properties of a resource is not worth a password. */
  if (may_prompt && cluster_admin_form_get_resource (self->form) != NULL)
    cluster_client_set_interactive (client, FALSE);
  cluster_admin_inquiry_ask (self->inquiry, "check", cluster_admin_form_get_values (self->form));
  if (may_prompt)
    cluster_client_set_interactive (client, TRUE);
  return G_SOURCE_REMOVE;
}

static gboolean
is_empty (GVariant *value)
{
  return value == NULL || (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? *g_variant_get_string (value, NULL) == '\0'
                                                                               : g_variant_is_container (value) && g_variant_n_children (value) == 0);
}

static void
changed_cb (ClusterAdminCheck *self)
{
  gboolean has_value = !is_empty (cluster_admin_form_get_value (self->form, self->property));

  g_clear_handle_id (&self->pause_id, g_source_remove);
  gtk_widget_set_visible (GTK_WIDGET (self), has_value);
  if (has_value)
    self->pause_id = g_timeout_add (PAUSE_MS, ask_cb, self);
}

static void
build (ClusterAdminCheck *self)
{
  self->lines = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  gtk_widget_set_margin_top (self->lines, 12);
  gtk_widget_set_margin_bottom (self->lines, 12);
  gtk_widget_set_margin_start (self->lines, 12);
  gtk_widget_set_margin_end (self->lines, 12);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (self), self->lines);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), _("Node Checks"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Node Checks"), -1);
}

/**
 * cluster_admin_check_new:
 * @form: the form
 * @property: a private property that must be set before the check can run
 *
 * Creates a row for an #AdwPreferencesGroup that checks the form's values on every node, and again after each
 * change. It sends the control command `check` with the values as input. The reply has either `problems`, each with
 * a `message`, or a `message` that describes the successful result, plus `free` (b) if it tested whether the value
 * is already in use.
 *
 * Returns: (transfer floating): the row
 */
GtkWidget *
cluster_admin_check_new (ClusterAdminForm *form,
                         const char       *property)
{
  ClusterAdminCheck *self = g_object_new (CLUSTER_TYPE_ADMIN_CHECK, NULL);

  self->form = g_object_ref (form);
  self->property = g_strdup (property);
  self->inquiry = cluster_admin_inquiry_new (cluster_admin_form_get_resource_type (form));
  build (self);
  g_signal_connect_object (self->inquiry, "changed", G_CALLBACK (answered_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (form, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  changed_cb (self);
  return GTK_WIDGET (self);
}
