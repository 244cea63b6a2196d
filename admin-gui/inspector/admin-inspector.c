/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-choices.h"
#include "admin-command-group.h"
#include "admin-details.h"
#include "admin-explanation.h"
#include "admin-health.h"
#include "admin-inspector.h"
#include "admin-prospects.h"
#include "admin-settings.h"
#include "admin-state.h"

/**
 * AdminInspector:
 *
 * One object beside the page, live: its state and why, where else it could run, its details, and the command that tells the same.
 */
struct _AdminInspector
{
  AdwPreferencesPage parent_instance;

  ClusterObject *object;    /* (owned) */
  guint ask_id;
  GtkWidget *name;
  GtkWidget *image;
  GtkWidget *state;
  GtkWidget *problems;
  GtkWidget *explanation;   /* these four: (nullable) */
  GtkWidget *locked;        /* stands in for it while a password is needed */
  GtkWidget *prospects;
  GtkWidget *command;
};

/* Milliseconds in which changes are gathered before the service is asked again. */
#define ASK_INTERVAL_MS 500
#define VIEW "org.cluster.view"

G_DEFINE_FINAL_TYPE (AdminInspector, admin_inspector, ADW_TYPE_PREFERENCES_PAGE)

static void
ask (AdminInspector *self)
{
  gtk_widget_set_visible (self->locked, FALSE);
  gtk_widget_set_visible (self->explanation, TRUE);
  admin_explanation_ask (ADMIN_EXPLANATION (self->explanation));
  if (self->prospects != NULL)
    admin_prospects_ask (ADMIN_PROSPECTS (self->prospects));
}

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminInspector) self = user_data;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr(GVariant) granted = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  gboolean may_look = TRUE; /* what else is wrong the question itself will tell */

  if (gtk_widget_get_root (GTK_WIDGET (self)) == NULL)
    return;
  if (granted != NULL)
    g_variant_lookup (granted, VIEW, "b", &may_look);
  if (may_look)
    {
      ask (self);
      return;
    }
  gtk_widget_set_visible (self->locked, TRUE);
  gtk_widget_set_visible (self->explanation, FALSE);
  if (self->prospects != NULL)
    gtk_widget_set_visible (self->prospects, FALSE);
}

/* polkit forgets a password after some minutes, and nobody is to be asked for it who has clicked nothing. */
static gboolean
ask_cb (gpointer user_data)
{
  AdminInspector *self = user_data;
  ClusterClient *client = cluster_object_get_client (self->object);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;

  self->ask_id = 0;
  if (cluster != NULL)
    cluster_object_query_async (CLUSTER_OBJECT (cluster), "CheckAccess", g_variant_new_parsed ("([%s],)", VIEW), NULL, NULL, checked_cb, g_object_ref (self));
  return G_SOURCE_REMOVE;
}

static gpointer
get_group (ClusterObject *object)
{
  return CLUSTER_IS_RESOURCE_OBJECT (object) ? (gpointer) cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : object;
}

/* Why something is so depends on the nodes, and on what else is in its group. */
static void
news_cb (AdminInspector *self,
         ClusterObject  *object)
{
  gboolean matters = CLUSTER_IS_NODE (object) || CLUSTER_IS_QUORUM (object) || get_group (object) == get_group (self->object);

  if (matters && self->ask_id == 0)
    self->ask_id = g_timeout_add (ASK_INTERVAL_MS, ask_cb, self);
}

static void
update (AdminInspector *self)
{
  const AdminState *state = admin_health_get_state (self->object);
  g_autofree char *problems = admin_health_dup_problems (self->object, FALSE);
  const AdminAction look = { .command = "%k explain %o" };
  g_autofree char *described = admin_state_describe (self->object, admin_health_get_named_state (self->object));
  g_autofree char *command = admin_choices_get_command (&(AdminChoices) { 0 }, &look, self->object);

  gtk_label_set_text (GTK_LABEL (self->name), cluster_object_get_name (self->object));
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, (const char *[]) { state->style, NULL });
  gtk_label_set_text (GTK_LABEL (self->state), described);
  gtk_label_set_text (GTK_LABEL (self->problems), problems);
  gtk_widget_set_visible (self->problems, *problems != '\0');
  if (self->command != NULL)
    admin_command_group_set (ADMIN_COMMAND_GROUP (self->command), command);
}

static GtkWidget *
add (AdminInspector *self,
     GtkWidget      *group)
{
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (group));
  return group;
}

static void
add_reasons (AdminInspector *self,
             ClusterClient  *client)
{
  static const char *const signals[] = { "object-added", "object-changed", "object-removed" };
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "label", _("Explain"), "halign", GTK_ALIGN_START, NULL);

  self->locked = add (self, g_object_new (ADW_TYPE_PREFERENCES_GROUP, "description", _("The state has changed. Authenticate again to see the explanation."), NULL));
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (ask), self);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self->locked), button);
  self->explanation = add (self, admin_explanation_new (self->object));
  if (CLUSTER_IS_GROUP (self->object))
    self->prospects = add (self, admin_prospects_new (CLUSTER_GROUP (self->object)));
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (client, signals[i], G_CALLBACK (news_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (client, "ready", G_CALLBACK (ask), self, G_CONNECT_SWAPPED);
  ask (self);
}

static GtkWidget *
new_line (void)
{
  return g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "lines", 3, "ellipsize", PANGO_ELLIPSIZE_END, "xalign", 0.0, NULL);
}

static void
admin_inspector_dispose (GObject *object)
{
  AdminInspector *self = ADMIN_INSPECTOR (object);

  g_clear_handle_id (&self->ask_id, g_source_remove);
  g_clear_object (&self->object);
  G_OBJECT_CLASS (admin_inspector_parent_class)->dispose (object);
}

static void
admin_inspector_class_init (AdminInspectorClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_inspector_dispose;
}

static void
admin_inspector_init (AdminInspector *self)
{
  GtkWidget *head = add (self, adw_preferences_group_new ());
  GtkWidget *line = g_object_new (GTK_TYPE_BOX, "spacing", 6, "margin-top", 6, NULL);

  self->name = new_line ();
  gtk_widget_add_css_class (self->name, "title-4");
  self->image = gtk_image_new ();
  self->state = new_line ();
  gtk_box_append (GTK_BOX (line), self->image);
  gtk_box_append (GTK_BOX (line), self->state);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (head), self->name);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (head), line);
  self->problems = new_line ();
  gtk_widget_set_margin_top (self->problems, 6);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (head), self->problems);
  /* What scrolls takes the focus. */
  admin_accessible_set_name (gtk_widget_get_first_child (GTK_WIDGET (self)), _("Inspector"));
}

/**
 * admin_inspector_new:
 * @object: an object that has its client
 * @has_details: %FALSE where they are to be seen beside it already
 * @has_state: %FALSE if the headline of the page shows its state
 *
 * Of the past there is nobody to explain anything.
 *
 * Returns: (transfer floating): its inspector
 */
GtkWidget *
admin_inspector_new (ClusterObject *object,
                     gboolean       has_details,
                     gboolean       has_state)
{
  AdminInspector *self = g_object_new (ADMIN_TYPE_INSPECTOR, NULL);
  ClusterClient *client = cluster_object_get_client (object);
  gboolean is_now = cluster_client_get_record_time (client) == 0;

  self->object = g_object_ref (object);
  if (is_now && admin_explanation_is_for (object))
    add_reasons (self, client);
  if (has_details)
    admin_details_add (ADW_PREFERENCES_PAGE (self), object);
  if (is_now && (CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_OBJECT (object)) && admin_settings_get_on ("show-commands", TRUE))
    {
      self->command = add (self, admin_command_group_new ());
      /* The access keys of the window are those of its page. */
      gtk_button_set_label (GTK_BUTTON (adw_preferences_group_get_header_suffix (ADW_PREFERENCES_GROUP (self->command))), _("Copy"));
    }
  gtk_widget_set_visible (gtk_widget_get_parent (self->state), has_state && !CLUSTER_IS_CLUSTER (object));
  g_signal_connect_object (object, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_health_of (client), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
