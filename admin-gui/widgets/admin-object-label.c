/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-object-label.h"
#include "admin-place.h"

/**
 * AdminObjectLabel:
 *
 * State and name of an object, live: in rows of lists and trees, and wherever else an object is mentioned.
 */
struct _AdminObjectLabel
{
  GtkBox parent_instance;

  GtkWidget *image;
  GtkWidget *label;
  ClusterObject *object;   /* (owned) (nullable) */
  GObject *source;         /* (owned) (nullable): signals changes of its state */
  const AdminState *shown;
  gboolean is_old;
};

G_DEFINE_FINAL_TYPE (AdminObjectLabel, admin_object_label, GTK_TYPE_BOX)

/* What a cluster said last of its quorum is no longer how it is. */
static const AdminState *
get_state (AdminObjectLabel *self)
{
  return self->is_old && CLUSTER_IS_CLUSTER (self->object) ? admin_state_find ("unreachable") : admin_health_get_state (self->object);
}

static void
update (AdminObjectLabel *self)
{
  const AdminState *state = get_state (self);
  const char *classes[] = { state->style, NULL };
  g_autofree char *name = admin_place_dup_title (self->object);
  /* Translators: name of an object and its state, as a screen reader says them. */
  g_autofree char *spoken = g_strdup_printf (_("%s, %s"), name, admin_state_get_word (CLUSTER_IS_CLUSTER (self->object) ? state : admin_health_get_named_state (self->object)));

  self->shown = state;
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, classes);
  gtk_label_set_text (GTK_LABEL (self->label), name);
  admin_accessible_set_row_name (GTK_WIDGET (self), spoken);
}

static void
health_changed_cb (AdminObjectLabel *self)
{
  if (get_state (self) != self->shown)
    update (self);
}

/* Made when somebody wants to read it: with each text that a widget is given GTK asks the display where the pointer is, for each row while a list scrolls. */
static gboolean
query_tooltip_cb (AdminObjectLabel *self,
                  int               x,
                  int               y,
                  gboolean          is_by_keyboard,
                  GtkTooltip       *tooltip)
{
  if (self->object != NULL)
    gtk_tooltip_set_text (tooltip, admin_state_get_word (get_state (self)));
  return self->object != NULL;
}

static void
forget (AdminObjectLabel *self)
{
  if (self->object != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->object, self);
      g_signal_handlers_disconnect_by_data (self->source, self);
    }
  g_clear_object (&self->object);
  g_clear_object (&self->source);
}

static void
admin_object_label_dispose (GObject *object)
{
  forget (ADMIN_OBJECT_LABEL (object));
  G_OBJECT_CLASS (admin_object_label_parent_class)->dispose (object);
}

static void
admin_object_label_class_init (AdminObjectLabelClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_object_label_dispose;
}

static void
admin_object_label_init (AdminObjectLabel *self)
{
  gtk_box_set_spacing (GTK_BOX (self), 6);
  self->image = gtk_image_new ();
  gtk_widget_set_has_tooltip (self->image, TRUE);
  g_signal_connect_object (self->image, "query-tooltip", G_CALLBACK (query_tooltip_cb), self, G_CONNECT_SWAPPED);
  self->label = gtk_label_new (NULL);
  gtk_label_set_ellipsize (GTK_LABEL (self->label), PANGO_ELLIPSIZE_END);
  gtk_label_set_width_chars (GTK_LABEL (self->label), 12);
  gtk_label_set_xalign (GTK_LABEL (self->label), 0);
  gtk_box_append (GTK_BOX (self), self->image);
  gtk_box_append (GTK_BOX (self), self->label);
}

/**
 * admin_object_label_new:
 *
 * Returns: (transfer floating): an empty label
 */
GtkWidget *
admin_object_label_new (void)
{
  return g_object_new (ADMIN_TYPE_OBJECT_LABEL, NULL);
}

/**
 * admin_object_label_set_object:
 * @self: a label
 * @object: (nullable): what it shows from now on
 */
void
admin_object_label_set_object (AdminObjectLabel *self,
                               ClusterObject    *object)
{
  forget (self);
  if (object == NULL)
    return;
  self->object = g_object_ref (object);
  self->source = g_object_ref (admin_health_get_source (object));
  g_signal_connect_swapped (self->object, "changed", G_CALLBACK (update), self);
  g_signal_connect_swapped (self->source, "changed", G_CALLBACK (health_changed_cb), self);
  update (self);
}

/**
 * admin_object_label_set_text:
 * @self: a label
 * @icon_name: name of an icon
 * @text: what is no object, as the title of a section
 */
void
admin_object_label_set_text (AdminObjectLabel *self,
                             const char       *icon_name,
                             const char       *text)
{
  forget (self);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), icon_name);
  gtk_widget_set_css_classes (self->image, (const char *[]) { NULL });
  gtk_label_set_text (GTK_LABEL (self->label), text);
  admin_accessible_set_row_name (GTK_WIDGET (self), text);
}

/**
 * admin_object_label_set_old:
 * @self: a label
 * @is_old: whether there is no contact with the cluster, so that what is shown may not be true any more
 *
 * What is old looks old, and a cluster says why.
 */
void
admin_object_label_set_old (AdminObjectLabel *self,
                            gboolean          is_old)
{
  if (self->is_old == is_old)
    return;
  self->is_old = is_old;
  if (is_old)
    gtk_widget_add_css_class (GTK_WIDGET (self), "admin-stale");
  else
    gtk_widget_remove_css_class (GTK_WIDGET (self), "admin-stale");
  if (self->object != NULL)
    update (self);
}
