/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-group-chip.h"
#include "admin-health.h"
#include "admin-load-bars.h"
#include "admin-name-order.h"
#include "admin-node-card.h"
#include "admin-page.h"
#include "admin-usage.h"
#include "admin-wrap-layout.h"

#define NEARLY_FULL 0.9

/* A node on the overview: its state, its measured use and its groups. The card without a node has the groups that have
 * no owner. */
struct _AdminNodeCard
{
  GtkBox parent_instance;

  ClusterNode *node; /* (owned) (nullable) */
  AdminUsage *usage; /* (owned) (nullable) */
  const AdminState *shown;
  GtkWidget *head;
  GtkImage *icon;
  GtkLabel *name;
  GtkLabel *status;
  GtkWidget *meters;
  GtkLabel *cpu;
  GtkLabel *memory;
  GtkWidget *cpu_bar;
  GtkWidget *memory_bar;
  GtkBox *chips;
  GtkWidget *more;
  GtkWidget *empty;
};

G_DEFINE_FINAL_TYPE (AdminNodeCard, admin_node_card, GTK_TYPE_BOX)

/* GTK lays a label out again even if its text is the same. */
static void
set_text (GtkLabel *label, const char *text)
{
  if (!g_str_equal (gtk_label_get_text (label), text))
    gtk_label_set_text (label, text);
}

/* Takes @text. */
static void
show_meter (GtkLabel *label, GtkWidget *bar, char *text, double fraction)
{
  if (!g_str_equal (gtk_label_get_text (label), text))
    {
      gtk_label_set_text (label, text);
      gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (bar), CLAMP (fraction, 0, 1));
      (fraction >= NEARLY_FULL ? gtk_widget_add_css_class : gtk_widget_remove_css_class) (bar, "warning");
    }
  g_free (text);
}

static void
show_node (AdminNodeCard *self)
{
  ClusterObject *node = CLUSTER_OBJECT (self->node);
  const AdminState *state = admin_state_of (node), *icon = admin_health_get_state (node);
  gboolean is_lost = state->severity == ADMIN_SEVERITY_ERROR;
  const AdminUsageNow *now = is_lost ? NULL : admin_usage_get_now (self->usage);
  g_autofree char *uptime = now != NULL && g_str_equal (state->name, "up") ? admin_usage_format_uptime (now) : NULL;
  /* Translators: %s is the time since the node booted, as in “Up 12 days” */
  g_autofree char *status =
    uptime != NULL ? g_strdup_printf (_ ("Up %s"), uptime) : g_strdup (admin_state_get_word (state));
  g_autofree char *spoken = g_strdup_printf (_ ("%s, %s"), cluster_object_get_name (node), status);

  set_text (self->name, cluster_object_get_name (node));
  set_text (self->status, status);
  admin_accessible_set_name (self->head, spoken);
  if (icon != self->shown)
    {
      self->shown = icon;
      gtk_image_set_from_icon_name (self->icon, icon->icon_name);
      gtk_widget_set_css_classes (GTK_WIDGET (self->icon), (const char *[]){ icon->style, NULL });
      (is_lost ? gtk_widget_add_css_class : gtk_widget_remove_css_class) (GTK_WIDGET (self), "admin-failed");
    }
  gtk_widget_set_visible (self->meters, now != NULL);
  if (now == NULL)
    return;
  show_meter (self->cpu, self->cpu_bar, admin_usage_format_cpu (now), now->cpu);
  show_meter (self->memory, self->memory_bar, admin_usage_format_memory (now),
              (double) now->memory_used / (double) MAX (now->memory_total, 1));
}

static void
usage_changed_cb (AdminNodeCard *self)
{
  if (cluster_object_get_client (CLUSTER_OBJECT (self->node)) != NULL)
    show_node (self);
}

static void
open_cb (AdminNodeCard *self)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.show", "s",
                              self->node != NULL ? cluster_object_get_path (CLUSTER_OBJECT (self->node)) : "groups");
}

static void
admin_node_card_dispose (GObject *object)
{
  AdminNodeCard *self = ADMIN_NODE_CARD (object);

  if (self->usage != NULL)
    g_signal_handlers_disconnect_by_data (self->usage, self);
  g_clear_object (&self->usage);
  g_clear_object (&self->node);
  G_OBJECT_CLASS (admin_node_card_parent_class)->dispose (object);
}

static void
admin_node_card_class_init (AdminNodeCardClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_node_card_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/overview/admin-node-card.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, head);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, icon);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, name);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, status);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, meters);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, cpu);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, memory);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, cpu_bar);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, memory_bar);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, chips);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, more);
  gtk_widget_class_bind_template_child (widget_class, AdminNodeCard, empty);
  gtk_widget_class_bind_template_callback (widget_class, open_cb);
}

static void
admin_node_card_init (AdminNodeCard *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_layout_manager (GTK_WIDGET (self->chips), admin_wrap_layout_new (4));
}

/* @node may be NULL. Returns: (transfer floating): a card that is empty until its first update */
GtkWidget *
admin_node_card_new (ClusterNode *node)
{
  AdminNodeCard *self = g_object_new (ADMIN_TYPE_NODE_CARD, NULL);

  if (node == NULL)
    {
      gtk_label_set_text (self->name, _ ("No Owner"));
      admin_accessible_set_name (self->head, _ ("No Owner"));
      return GTK_WIDGET (self);
    }
  self->node = g_object_ref (node);
  self->usage = admin_usage_new (CLUSTER_OBJECT (node), GTK_WIDGET (self), FALSE);
  g_signal_connect_swapped (self->usage, "changed", G_CALLBACK (usage_changed_cb), self);
  gtk_box_append (GTK_BOX (self), admin_load_bars_new_summary (CLUSTER_OBJECT (node)));
  return GTK_WIDGET (self);
}

ClusterNode *
admin_node_card_get_node (AdminNodeCard *self)
{
  return self->node;
}

/* Groups with a problem have the highest rank, and offline groups the lowest. */
static int
rank (ClusterObject *group)
{
  const AdminState *state = admin_health_get_state (group);

  if (state->severity != ADMIN_SEVERITY_NONE)
    return (int) state->severity + 2;
  return g_str_equal (state->name, "offline") ? 0 : g_str_equal (state->name, "online") ? 1 : 2;
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return admin_name_order_compare (*(ClusterObject *const *) a, *(ClusterObject *const *) b);
}

/* Returns: (transfer container): the @limit groups of the highest rank. They are sorted by name, so that a change of
 * state does not move them. */
static GPtrArray *
choose (GPtrArray *groups, guint limit)
{
  GPtrArray *chosen = g_ptr_array_new ();
  g_autofree int *ranks = g_new (int, groups->len);

  g_ptr_array_sort (groups, compare_names);
  for (guint i = 0; i < groups->len; i++)
    ranks[i] = rank (groups->pdata[i]);
  for (int wanted = ADMIN_SEVERITY_ERROR + 2; wanted >= 0; wanted--)
    for (guint i = 0; i < groups->len && chosen->len < limit; i++)
      if (ranks[i] == wanted)
        g_ptr_array_add (chosen, groups->pdata[i]);
  g_ptr_array_sort (chosen, compare_names);
  return chosen;
}

/* Existing chips are kept, and so is the focus. */
static void
show_chips (AdminNodeCard *self, GPtrArray *groups)
{
  GtkWidget *previous = NULL, *next;

  for (guint i = 0; i < groups->len; i++)
    {
      GtkWidget *chip = gtk_widget_get_first_child (GTK_WIDGET (self->chips));

      while (ADMIN_IS_GROUP_CHIP (chip) && admin_group_chip_get_group (ADMIN_GROUP_CHIP (chip)) != groups->pdata[i])
        chip = gtk_widget_get_next_sibling (chip);
      if (!ADMIN_IS_GROUP_CHIP (chip))
        gtk_box_insert_child_after (self->chips, chip = GTK_WIDGET (admin_group_chip_new (groups->pdata[i])), previous);
      else if (gtk_widget_get_prev_sibling (chip) != previous)
        gtk_box_reorder_child_after (self->chips, chip, previous);
      admin_group_chip_update (ADMIN_GROUP_CHIP (chip), self->node);
      previous = chip;
    }
  while ((next = gtk_widget_get_prev_sibling (self->more)) != previous)
    {
      if (gtk_widget_is_focus (next))
        gtk_widget_grab_focus (self->head);
      gtk_box_remove (self->chips, next);
    }
}

/* Shows the current state, and at most @limit of the node's @groups. Sorts @groups. */
void
admin_node_card_update (AdminNodeCard *self, GPtrArray *groups, guint limit)
{
  g_autoptr (GPtrArray) chosen = choose (groups, limit);
  guint rest = groups->len - chosen->len;
  g_autofree char *more = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "and %u more", "and %u more", rest), rest);

  if (self->node != NULL)
    show_node (self);
  show_chips (self, chosen);
  if (g_strcmp0 (gtk_button_get_label (GTK_BUTTON (self->more)), more) != 0)
    gtk_button_set_label (GTK_BUTTON (self->more), more);
  gtk_widget_set_visible (self->more, rest > 0);
  gtk_widget_set_visible (self->empty, groups->len == 0);
  gtk_widget_set_visible (GTK_WIDGET (self), self->node != NULL || groups->len > 0);
}
