/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "ocf-page.h"

/**
 * OcfPage:
 *
 * What an agent says about itself, and an entry for each of its parameters. The agent is asked on a node, which has it; this workstation need not.
 */
struct _OcfPage
{
  GtkBox parent_instance;

  ClusterAdminForm *form;    /* (owned) */
  GCancellable *cancellable; /* (owned) (nullable): of the question that runs */
  GHashTable *entries;       /* (owned) (element-type utf8 GtkEditable): by parameter */
  gboolean is_filling;       /* nobody writes: the entries follow the form */
};

G_DEFINE_FINAL_TYPE (OcfPage, ocf_page, GTK_TYPE_BOX)

static void
ocf_page_dispose (GObject *object)
{
  OcfPage *self = OCF_PAGE (object);

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  g_clear_object (&self->form);
  g_hash_table_remove_all (self->entries);
  G_OBJECT_CLASS (ocf_page_parent_class)->dispose (object);
}

static void
ocf_page_finalize (GObject *object)
{
  g_hash_table_unref (OCF_PAGE (object)->entries);
  G_OBJECT_CLASS (ocf_page_parent_class)->finalize (object);
}

static void
ocf_page_class_init (OcfPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = ocf_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = ocf_page_finalize;
}

static void
ocf_page_init (OcfPage *self)
{
  self->entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_set_spacing (GTK_BOX (self), 6);
}

static GtkWidget *
add_label (OcfPage    *self,
           const char *text,
           const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (self), label);
  return label;
}

/* An agent has its default where nothing is written. */
static void
entry_changed_cb (OcfPage *self)
{
  g_auto(GVariantBuilder) parameters = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  GVariant *before = cluster_admin_form_get_value (self->form, "Parameters");
  GHashTableIter iter;
  GVariantIter others;
  const char *name, *value;
  GtkEditable *entry;

  if (self->is_filling)
    return;
  g_hash_table_iter_init (&iter, self->entries);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &entry))
    if (*gtk_editable_get_text (entry) != '\0')
      g_variant_builder_add (&parameters, "{ss}", name, gtk_editable_get_text (entry));
  /* What the agent does not name is not lost. */
  if (before != NULL)
    g_variant_iter_init (&others, before);
  while (before != NULL && g_variant_iter_next (&others, "{&s&s}", &name, &value))
    if (!g_hash_table_contains (self->entries, name))
      g_variant_builder_add (&parameters, "{ss}", name, value);
  cluster_admin_form_write (self->form, "Parameters", g_variant_builder_end (&parameters));
}

static void
fill_entries (OcfPage *self)
{
  GVariant *parameters = cluster_admin_form_get_value (self->form, "Parameters");
  GHashTableIter iter;
  const char *name;
  GtkEditable *entry;

  self->is_filling = TRUE;
  g_hash_table_iter_init (&iter, self->entries);
  while (g_hash_table_iter_next (&iter, (gpointer *) &name, (gpointer *) &entry))
    {
      const char *value = "";

      if (parameters != NULL)
        g_variant_lookup (parameters, name, "&s", &value);
      if (!g_str_equal (gtk_editable_get_text (entry), value))
        gtk_editable_set_text (entry, value);
    }
  self->is_filling = FALSE;
}

static void
add_parameter (OcfPage    *self,
               const char *name,
               const char *fallback,
               const char *summary,
               const char *description)
{
  GtkWidget *label = add_label (self, name, "heading"), *entry = gtk_entry_new ();

  gtk_widget_set_margin_top (label, 12);
  gtk_label_set_mnemonic_widget (GTK_LABEL (label), entry);
  gtk_entry_set_placeholder_text (GTK_ENTRY (entry), fallback);
  gtk_widget_set_name (entry, name);
  gtk_widget_set_tooltip_text (entry, description);
  gtk_accessible_update_property (GTK_ACCESSIBLE (entry), GTK_ACCESSIBLE_PROPERTY_LABEL, name, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description, -1);
  gtk_box_append (GTK_BOX (self), entry);
  add_label (self, summary, "caption");
  g_hash_table_insert (self->entries, g_strdup (name), entry);
  g_signal_connect_object (entry, "changed", G_CALLBACK (entry_changed_cb), self, G_CONNECT_SWAPPED);
}

static void
clear (OcfPage *self)
{
  g_hash_table_remove_all (self->entries);
  for (GtkWidget *child; (child = gtk_widget_get_first_child (GTK_WIDGET (self))) != NULL;)
    gtk_box_remove (GTK_BOX (self), child);
}

/* @answer: what the verb `describe` of the type says: ocf-control.c */
static void
show_agent (OcfPage  *self,
            GVariant *answer)
{
  g_autoptr(GVariant) table = g_variant_lookup_value (answer, "properties", G_VARIANT_TYPE ("a(ssvxxssus)"));
  g_autoptr(GVariant) descriptions = g_variant_lookup_value (answer, "descriptions", G_VARIANT_TYPE ("a{ss}"));
  const char *description = "";

  g_variant_lookup (answer, "longdesc", "&s", &description);
  add_label (self, description, "body");
  for (gsize i = 0; table != NULL && i < g_variant_n_children (table); i++)
    {
      g_autoptr(GVariant) fallback = NULL;
      const char *name, *summary, *text;

      g_variant_get_child (table, i, "(&s&svxx&s&su&s)", &name, NULL, &fallback, NULL, NULL, NULL, NULL, NULL, &summary);
      text = summary;
      if (descriptions != NULL)
        g_variant_lookup (descriptions, name, "&s", &text);
      add_parameter (self, name, g_variant_is_of_type (fallback, G_VARIANT_TYPE_STRING) ? g_variant_get_string (fallback, NULL) : "", summary, text);
    }
  fill_entries (self);
}

static void
described_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(OcfPage) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) answer = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  clear (self);
  if (answer != NULL)
    show_agent (self, answer);
  else
    add_label (self, error->message, "dim-label");
}

static void
agent_changed_cb (OcfPage *self)
{
  ClusterResourceType *type = cluster_resource_object_get_resource_type (cluster_admin_form_get_resource (self->form));
  GVariant *agent = cluster_admin_form_get_value (self->form, "Agent");

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  if (agent == NULL || type == NULL)
    return;
  self->cancellable = g_cancellable_new ();
  cluster_object_query_async (CLUSTER_OBJECT (type), "Control", g_variant_new_parsed ("('describe', {'Agent': <%*>}, @a{sv} {})", agent), NULL,
                              self->cancellable, described_cb, g_object_ref (self));
}

/**
 * ocf_page_new:
 * @form: the properties of a resource of type `ocf-agent`
 *
 * Returns: (transfer floating): a page for its agent
 */
GtkWidget *
ocf_page_new (ClusterAdminForm *form)
{
  OcfPage *self = g_object_new (OCF_TYPE_PAGE, NULL);

  self->form = g_object_ref (form);
  add_label (self, _("Querying the agent…"), "dim-label");
  g_signal_connect_object (form, "changed::Agent", G_CALLBACK (agent_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (form, "changed::Parameters", G_CALLBACK (fill_entries), self, G_CONNECT_SWAPPED);
  agent_changed_cb (self);
  return GTK_WIDGET (self);
}
