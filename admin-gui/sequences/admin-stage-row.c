/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-output-window.h"
#include "admin-stage-row.h"
#include "admin-state.h"
#include "cluster-sequence-text.h"

/* A stage: the consecutive steps of a drill or an update that have the same node and group. */
struct _AdminStageRow
{
  AdwActionRow parent_instance;
  char *node_path;
  GtkWidget *image;
  GtkWidget *output;
};

/* A stage has the first of these states that one of its steps has. @look is the name of an AdminState. */
static const struct
{
  const char *name;
  const char *look;
} states[] = {
  { "failed", "failed" }, { "running", "pending" }, { "pending", "offline" },
  { "done", "done" },     { "skipped", "offline" },
};

G_DEFINE_FINAL_TYPE (AdminStageRow, admin_stage_row, ADW_TYPE_ACTION_ROW)

static gboolean
has_begun (const AdminStep *step)
{
  return !g_str_equal (step->state, "pending") && !g_str_equal (step->state, "skipped");
}

/* A node is not done if a cancellation skipped the step that the others prepare for. */
static gboolean
is_purpose (const AdminStep *step)
{
  if (*step->group != '\0')
    return g_str_equal (step->action, "check");
  return g_str_equal (step->action, "command") || g_str_equal (step->action, "fence");
}

static guint
find_state (AdminStep *const *steps, guint n_steps)
{
  const guint skipped = G_N_ELEMENTS (states) - 1;
  gboolean is_cut_short = FALSE;
  guint first = skipped;

  for (guint i = 0; i < n_steps; i++)
    {
      is_cut_short |= is_purpose (steps[i]) && !has_begun (steps[i]) && !g_str_equal (steps[0]->action, "return");
      for (guint j = 0; j < first; j++)
        if (g_str_equal (steps[i]->state, states[j].name))
          first = j;
    }
  return is_cut_short && g_str_equal (states[first].name, "done") ? skipped : first;
}

/* The state, the results of the steps, and a line for a step that runs or has failed, or a missing check. */
static char *
describe (AdminStep *const *steps, guint n_steps, const char *state)
{
  GString *text = g_string_new (cluster_sequence_describe_state (state));

  for (guint i = 0; i < n_steps; i++)
    {
      const AdminStep *step = steps[i];
      gboolean is_current = g_str_equal (step->state, "running") || g_str_equal (step->state, "failed");

      if (is_current && n_steps > 1)
        {
          g_string_append_c (text, '\n');
          g_string_append_printf (text, _ ("Step %u of %u: %s"), i + 1, n_steps, step->title);
        }
      if (g_str_equal (state, "done") && g_str_equal (step->action, "check") && !has_begun (step))
        {
          g_string_append_c (text, '\n');
          g_string_append_printf (text, _ ("%s: %s"), step->title, cluster_sequence_describe_state (step->state));
        }
      /* The command's result says that a reboot is needed, which is no longer true after the reboot. */
      if (i + 1 < n_steps && g_str_equal (steps[i + 1]->action, "reboot") && g_str_equal (steps[i + 1]->state, "done"))
        g_string_append_printf (text, " · %s", _ ("rebooted"));
      else if (*step->result != '\0')
        g_string_append_printf (text, " · %s", step->result);
    }
  return g_string_free (text, FALSE);
}

static char *
dup_title (const AdminStep *first)
{
  if (*first->node == '\0' || g_str_equal (first->action, "return"))
    return g_strdup (first->title);
  return *first->group != '\0' ? g_strdup_printf (_ ("%s on %s"), first->group, first->node) : g_strdup (first->node);
}

static void
output_cb (AdminStageRow *self)
{
  admin_output_window_open (admin_context_for_widget (GTK_WIDGET (self)), self->node_path,
                            adw_preferences_row_get_title (ADW_PREFERENCES_ROW (self)));
}

static void
admin_stage_row_finalize (GObject *object)
{
  g_free (ADMIN_STAGE_ROW (object)->node_path);
  G_OBJECT_CLASS (admin_stage_row_parent_class)->finalize (object);
}

static void
admin_stage_row_class_init (AdminStageRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_stage_row_finalize;
}

static void
admin_stage_row_init (AdminStageRow *self)
{
  self->image = gtk_image_new ();
  self->output = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Output"), "valign", GTK_ALIGN_CENTER, NULL);
  g_signal_connect_swapped (self->output, "clicked", G_CALLBACK (output_cb), self);
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (self), FALSE);
  adw_action_row_add_prefix (ADW_ACTION_ROW (self), self->image);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), self->output);
}

/* @n_steps: at least 1 */
void
admin_stage_row_show (AdminStageRow *self, AdminStep *const *steps, guint n_steps)
{
  guint state = find_state (steps, n_steps);
  const AdminState *look = admin_state_find (states[state].look);
  const char *classes[] = { look->style, NULL };
  g_autofree char *title = dup_title (steps[0]), *text = describe (steps, n_steps, states[state].name);
  g_autofree char *spoken = g_strdup_printf (_ ("%s, %s"), title, text);
  gboolean has_output = FALSE;

  for (guint i = 0; i < n_steps; i++)
    has_output |=
      (g_str_equal (steps[i]->action, "command") || g_str_equal (steps[i]->action, "download")) && has_begun (steps[i]);
  g_free (self->node_path);
  self->node_path = g_strdup (steps[0]->node_path);
  g_object_set (self, "title", title, "subtitle", text, NULL);
  g_object_set (self->image, "icon-name", look->icon_name, "css-classes", classes, NULL);
  gtk_widget_set_visible (self->output, has_output);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}
