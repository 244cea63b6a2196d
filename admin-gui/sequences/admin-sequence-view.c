/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-action.h"
#include "admin-moment.h"
#include "admin-sequence-view.h"
#include "admin-stage-row.h"
#include "admin-value.h"
#include "cluster-sequence-text.h"

/* One drill or update, with a row for each stage. Rows are reused, so that the focus stays during progress. */
struct _AdminSequenceView
{
  GtkBox parent_instance;
  GtkWidget *heading;
  GtkWidget *origin;
  GtkWidget *message;
  GtkWidget *notes;
  GtkWidget *progress;
  GtkWidget *cancel;
  GtkListBox *stages;
};

G_DEFINE_FINAL_TYPE (AdminSequenceView, admin_sequence_view, GTK_TYPE_BOX)

static GtkWidget *
add_label (gpointer box, const char *style)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0,
                                   "hexpand", TRUE, NULL);

  gtk_widget_add_css_class (label, style);
  gtk_box_append (box, label);
  return label;
}

static void
show_stages (AdminSequenceView *self, GPtrArray *all)
{
  AdminStep *const *steps = (AdminStep *const *) all->pdata;
  GtkListBoxRow *row;
  int position = 0;

  for (guint first = 0, end = 0; first < all->len; first = end)
    {
      while (end < all->len && g_str_equal (steps[end]->node, steps[first]->node)
             && g_str_equal (steps[end]->group, steps[first]->group))
        end++;
      row = gtk_list_box_get_row_at_index (self->stages, position++);
      if (row == NULL)
        {
          row = g_object_new (ADMIN_TYPE_STAGE_ROW, NULL);
          gtk_list_box_append (self->stages, GTK_WIDGET (row));
        }
      admin_stage_row_show (ADMIN_STAGE_ROW (row), steps + first, end - first);
    }
  while ((row = gtk_list_box_get_row_at_index (self->stages, position)) != NULL)
    gtk_list_box_remove (self->stages, GTK_WIDGET (row));
}

static void
show_notes (AdminSequenceView *self, const AdminSequence *sequence)
{
  g_auto (GStrv) notes = NULL;
  g_autofree char *text = g_variant_lookup (sequence->record, "notes", "^as", &notes) ? g_strjoinv ("\n", notes) : NULL;

  g_object_set (self->notes, "label", text != NULL ? text : "", "visible", text != NULL, NULL);
}

static void
show_cancel (AdminSequenceView *self, const AdminSequence *sequence, ClusterClient *client)
{
  const AdminAction *action =
    admin_action_find (g_str_equal (sequence->kind, "update") ? "cancel-update" : "cancel-drill");

  g_object_set (self->cancel, "label", _ (action->label), "tooltip-text", _ (action->description), NULL);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (self->cancel), "(ss)", action->name,
                                    cluster_object_get_path (CLUSTER_OBJECT (cluster_client_get_cluster (client))));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->cancel), "win.act-on");
  gtk_widget_set_visible (self->cancel, g_str_equal (sequence->state, "running")
                                          && cluster_client_get_connected (client)
                                          && !cluster_client_get_silent (client));
}

static void
admin_sequence_view_class_init (AdminSequenceViewClass *klass)
{
}

static void
admin_sequence_view_init (AdminSequenceView *self)
{
  GtkWidget *head = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12), *titles = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);

  g_object_set (self, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 12, NULL);
  self->heading = add_label (titles, "heading");
  self->origin = add_label (titles, "dim-label");
  self->cancel = g_object_new (GTK_TYPE_BUTTON, "valign", GTK_ALIGN_CENTER, NULL);
  gtk_box_append (GTK_BOX (head), titles);
  gtk_box_append (GTK_BOX (head), self->cancel);
  gtk_box_append (GTK_BOX (self), head);
  self->message = add_label (self, "error");
  gtk_label_set_selectable (GTK_LABEL (self->message), TRUE);
  self->notes = add_label (self, "warning");
  gtk_label_set_selectable (GTK_LABEL (self->notes), TRUE);
  self->progress = gtk_progress_bar_new ();
  admin_accessible_set_name (self->progress, _ ("Progress"));
  gtk_box_append (GTK_BOX (self), self->progress);
  self->stages = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->stages), "boxed-list");
  admin_accessible_set_name (GTK_WIDGET (self->stages), _ ("Nodes"));
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (self->stages));
}

/* @sequence: (nullable): NULL hides the view */
void
admin_sequence_view_show (AdminSequenceView *self, const AdminSequence *sequence, ClusterClient *client)
{
  g_autofree char *heading = NULL, *time = NULL, *origin = NULL, *person = NULL;

  gtk_widget_set_visible (GTK_WIDGET (self), sequence != NULL);
  if (sequence == NULL)
    return;
  heading = g_strdup_printf (_ ("%s: %s"), cluster_sequence_describe_kind (sequence->kind),
                             cluster_sequence_describe_state (sequence->state));
  time = admin_moment_format (sequence->started_us);
  /* Translators: a time and a user */
  person = admin_value_dup_person (sequence->user);
  origin = g_strdup_printf (_ ("Started %s by %s"), time, person);
  gtk_label_set_text (GTK_LABEL (self->heading), heading);
  gtk_label_set_text (GTK_LABEL (self->origin), origin);
  g_object_set (self->message, "label", sequence->message, "visible", *sequence->message != '\0', NULL);
  g_object_set (self->progress, "fraction", (double) sequence->n_ended / MAX (sequence->steps->len, 1), "visible",
                sequence->is_active, NULL);
  show_notes (self, sequence);
  show_cancel (self, sequence, client);
  show_stages (self, sequence->steps);
}
