/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-load-bars.h"
#include "admin-wrap-layout.h"

/* Bars that compare the demands on a node with its capacities. */

#define BAR_WIDTH 180
#define NEARLY_FULL 0.9

/* Memory is in MiB. */
static char *
format_amount (const char *name, guint64 amount)
{
  if (g_str_equal (name, "memory") && amount > 0)
    return g_format_size_full (amount << 20, G_FORMAT_SIZE_IEC_UNITS);
  return g_strdup_printf ("%" G_GUINT64_FORMAT, amount);
}

static char *
describe (const char *name, guint64 used, guint64 size, gboolean is_enforced)
{
  const char *title = g_str_equal (name, "memory") ? _ ("Memory") : g_str_equal (name, "cpu") ? _ ("CPUs") : name;
  g_autofree char *part = format_amount (name, used), *whole = format_amount (name, size);

  if (!is_enforced && size == 0)
    return g_strdup_printf (_ ("%s: %s (no limit)"), title, part);
  if (used <= size)
    /* Translators: as in “CPUs: 4 of 16” */
    return g_strdup_printf (_ ("%s: %s of %s"), title, part, whole);
  return g_strdup_printf (is_enforced ? _ ("%s: %s of %s (over capacity)") : _ ("%s: %s of %s (overcommitted)"), title,
                          part, whole);
}

static GtkWidget *
new_bar (const char *name, guint64 used, guint64 size, gboolean is_enforced)
{
  g_autofree char *text = describe (name, used, size, is_enforced);
  double fraction = size > 0 ? (double) used / (double) size : is_enforced && used > 0;
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3), *bar = gtk_progress_bar_new ();

  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (bar), MIN (fraction, 1));
  gtk_widget_add_css_class (bar, "admin-load");
  if (is_enforced && fraction >= NEARLY_FULL)
    gtk_widget_add_css_class (bar, used > size ? "error" : "warning");
  admin_accessible_set_name (bar, text);
  gtk_widget_add_css_class (box, "caption");
  gtk_widget_set_size_request (box, BAR_WIDTH, -1);
  gtk_box_append (GTK_BOX (box), g_object_new (GTK_TYPE_LABEL, "label", text, "xalign", 0.0, "wrap", TRUE, "wrap-mode",
                                               PANGO_WRAP_WORD_CHAR, NULL));
  gtk_box_append (GTK_BOX (box), bar);
  return box;
}

static void
remove_children (GtkWidget *box)
{
  while (gtk_widget_get_first_child (box) != NULL)
    gtk_box_remove (GTK_BOX (box), gtk_widget_get_first_child (box));
}

static void
load_changed_cb (ClusterObject *node, const char *property, GtkWidget *bars)
{
  g_autoptr (GVariant) load = cluster_object_get_value (node, "Load");

  remove_children (bars);
  for (gsize i = 0; load != NULL && i < g_variant_n_children (load); i++)
    {
      const char *name;
      guint64 used, size;
      gboolean is_enforced;

      g_variant_get_child (load, i, "{&s(ttb)}", &name, &used, &size, &is_enforced);
      gtk_box_append (GTK_BOX (bars), new_bar (name, used, size, is_enforced));
    }
  gtk_widget_set_visible (bars, gtk_widget_get_first_child (bars) != NULL);
}

static void
summarize_cb (ClusterObject *node, const char *property, GtkWidget *label)
{
  g_autoptr (GVariant) load = cluster_object_get_value (node, "Load");
  g_autoptr (GString) parts = g_string_new (NULL);
  gboolean is_used = FALSE, is_over = FALSE;

  for (gsize i = 0; load != NULL && i < g_variant_n_children (load); i++)
    {
      g_autofree char *part = NULL;
      const char *name;
      guint64 used, size;
      gboolean is_enforced;

      g_variant_get_child (load, i, "{&s(ttb)}", &name, &used, &size, &is_enforced);
      part = describe (name, used, size, is_enforced);
      g_string_append (parts, i > 0 ? "\n" : "");
      /* Translators: %s is a demand and a capacity, as in “CPUs: 2 of 16” */
      g_string_append_printf (parts, _ ("Reserved %s"), part);
      is_used |= used > 0;
      is_over |= is_enforced && used > size;
    }
  gtk_label_set_text (GTK_LABEL (label), parts->str);
  gtk_widget_set_css_classes (label, (const char *[]){ "admin-small", is_over ? "error" : "dim-label", NULL });
  gtk_widget_set_visible (label, is_used);
}

/* Returns: (transfer floating): the bars of @node side by side; hidden while it has none */
GtkWidget *
admin_load_bars_new (ClusterObject *node)
{
  GtkWidget *bars = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  g_signal_connect_object (node, "changed::Load", G_CALLBACK (load_changed_cb), bars, 0);
  load_changed_cb (node, NULL, bars);
  gtk_widget_set_layout_manager (bars, admin_wrap_layout_new (12));
  return bars;
}

/* Returns: (transfer floating): the same figures as a label; hidden while the groups of @node demand nothing */
GtkWidget *
admin_load_bars_new_summary (ClusterObject *node)
{
  GtkWidget *label =
    g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, NULL);

  g_signal_connect_object (node, "changed::Load", G_CALLBACK (summarize_cb), label, 0);
  summarize_cb (node, NULL, label);
  return label;
}
