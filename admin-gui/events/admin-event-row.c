/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-event-row.h"
#include "admin-event-words.h"
#include "admin-state.h"

/**
 * AdminEventRow:
 *
 * An event in a list: how bad it is, what happened and when; while it is open, why, too.
 */
struct _AdminEventRow
{
  GtkBox parent_instance;

  ClusterClient *client;   /* (owned) */
  ClusterEvent *event;     /* (owned) (nullable) */
  GtkWidget *image;
  GtkWidget *text;
  GtkWidget *when;
  GtkWidget *why;
  gboolean is_open;
};

G_DEFINE_FINAL_TYPE (AdminEventRow, admin_event_row, GTK_TYPE_BOX)

static void
admin_event_row_dispose (GObject *object)
{
  AdminEventRow *self = ADMIN_EVENT_ROW (object);

  g_clear_object (&self->event);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_event_row_parent_class)->dispose (object);
}

static void
admin_event_row_class_init (AdminEventRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_event_row_dispose;
}

static GtkWidget *
add_line (GtkWidget  *lines,
          const char *style)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  if (style != NULL)
    {
      gtk_widget_add_css_class (label, "caption");
      gtk_widget_add_css_class (label, style);
    }
  gtk_box_append (GTK_BOX (lines), label);
  return label;
}

static void
admin_event_row_init (AdminEventRow *self)
{
  GtkWidget *lines = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);

  gtk_box_set_spacing (GTK_BOX (self), 12);
  gtk_widget_set_hexpand (lines, TRUE);
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-event");
  self->image = gtk_image_new ();
  gtk_widget_set_valign (self->image, GTK_ALIGN_START);
  self->text = add_line (lines, NULL);
  self->when = add_line (lines, "dim-label");
  self->why = add_line (lines, "dim-label");
  gtk_box_append (GTK_BOX (self), self->image);
  gtk_box_append (GTK_BOX (self), lines);
}

/**
 * admin_event_row_new:
 * @client: knows the objects that events mention
 *
 * Returns: (transfer floating): an empty row
 */
GtkWidget *
admin_event_row_new (ClusterClient *client)
{
  AdminEventRow *self = g_object_new (ADMIN_TYPE_EVENT_ROW, NULL);

  self->client = g_object_ref (client);
  return GTK_WIDGET (self);
}

/* The event that resolves a problem has the problem's severity, but is good news. */
static const AdminState *
get_state (ClusterEvent *event)
{
  gboolean is_resolved = g_strcmp0 (cluster_event_get_kind (event), "problem-resolved") == 0;

  return admin_state_find (is_resolved ? "done" : cluster_event_get_severity (event));
}

static void
update_why (AdminEventRow *self)
{
  g_autofree char *why = self->is_open && self->event != NULL ? admin_event_dup_why (self->event, self->client) : NULL;

  gtk_label_set_text (GTK_LABEL (self->why), why != NULL ? why : "");
  gtk_widget_set_visible (self->why, why != NULL);
}

/**
 * admin_event_row_set_event:
 * @self: a row
 * @event: (nullable): what it shows from now on
 */
void
admin_event_row_set_event (AdminEventRow *self,
                           ClusterEvent  *event)
{
  const AdminState *severity;
  const char *classes[] = { NULL, NULL };
  g_autofree char *text = NULL;

  g_set_object (&self->event, event);
  if (event == NULL)
    return;
  severity = get_state (event);
  classes[0] = severity->style;
  text = admin_event_dup_text (event);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), severity->icon_name);
  gtk_widget_set_css_classes (self->image, classes);
  admin_accessible_set_name (self->image, admin_state_get_word (severity));
  gtk_label_set_text (GTK_LABEL (self->text), text);
  update_why (self);
  admin_event_row_update_time (self);
}

/**
 * admin_event_row_set_open:
 * @self: a row
 * @is_open: whether it says why, too
 */
void
admin_event_row_set_open (AdminEventRow *self,
                          gboolean       is_open)
{
  self->is_open = is_open;
  update_why (self);
  if (self->event != NULL)
    admin_event_row_update_time (self);
}

/**
 * admin_event_row_update_time:
 * @self: a row
 *
 * Says how long ago it was by now.
 */
void
admin_event_row_update_time (AdminEventRow *self)
{
  g_autofree char *when = admin_event_dup_when (self->event, g_get_real_time ()), *spoken = NULL;
  const char *severity = admin_state_get_word (get_state (self->event));

  gtk_label_set_text (GTK_LABEL (self->when), when);
  spoken = g_strjoin (", ", severity, gtk_label_get_text (GTK_LABEL (self->text)), when,
                      self->is_open ? gtk_label_get_text (GTK_LABEL (self->why)) : NULL, NULL);
  admin_accessible_set_row_name (GTK_WIDGET (self), spoken);
}
