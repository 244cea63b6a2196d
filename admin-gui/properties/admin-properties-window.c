/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-apply-bar.h"
#include "admin-dispute-banner.h"
#include "admin-extension-group.h"
#include "admin-extension-list.h"
#include "admin-preflight.h"
#include "admin-properties-window.h"
#include "admin-property-tabs.h"
#include "admin-review-dialog.h"
#include "admin-toast.h"
#include "admin-undo-dialog.h"

/**
 * AdminPropertiesWindow:
 *
 * What can be set of an object, or of several of a kind. Nothing is changed before somebody applies it, and then it can be undone; what was written
 * survives a lost connection.
 */
struct _AdminPropertiesWindow
{
  AdwWindow parent_instance;

  AdminEditor *editor;       /* (owned) */
  GCancellable *cancellable; /* (owned) */
  GtkWidget *title;
  GtkWidget *toasts;
  GtkWidget *box;
  GtkWidget *review;         /* (weak) (nullable) */
  char *planned;             /* (owned) (nullable): the commands for the changes in the last plan */
  AdminPlan *plan;           /* (owned) (nullable): while the nodes check the changes */
  gboolean needs_restart;    /* for the changes that are being applied */
  gboolean is_planning;
  gboolean wants_review;
  gboolean may_close;
};

G_DEFINE_FINAL_TYPE (AdminPropertiesWindow, admin_properties_window, ADW_TYPE_WINDOW)

static void
add_toast (AdminPropertiesWindow *self,
           AdwToast              *toast)
{
  admin_toast_show (ADW_TOAST_OVERLAY (self->toasts), toast);
}

static void
add_error (AdminPropertiesWindow *self,
           const GError          *error)
{
  if (!g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    add_toast (self, admin_toast_new_problem (error->message));
}

static void
undone_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(AdminPropertiesWindow) self = user_data;
  AdminEditor *editor = ADMIN_EDITOR (source);
  g_autoptr(GError) error = NULL;
  g_autofree char *text = NULL;

  if (admin_editor_undo_finish (editor, result, &error))
    {
      text = admin_request_dup_done (admin_editor_get_undo (editor));
      add_toast (self, admin_toast_new (text));
    }
  else if (error != NULL)
    add_error (self, error);
  else
    admin_undo_dialog_show (admin_editor_get_undo (editor), admin_editor_get_connection (editor), GTK_WIDGET (self));
}

static void
undo (AdminPropertiesWindow *self)
{
  admin_editor_undo_async (self->editor, self->cancellable, undone_cb, g_object_ref (self));
}

static void
applied_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminPropertiesWindow) self = user_data;
  g_autoptr(GError) error = NULL;
  guint count = admin_editor_apply_finish (ADMIN_EDITOR (source), result, &error);
  g_autofree char *text = NULL, *pending = NULL;
  AdwToast *toast;

  if (error != NULL)
    {
      add_error (self, error);
      return;
    }
  text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Changed %u property", "Changed %u properties", count), count);
  pending = g_strdup_printf (_("%s. The resource runs with its old parameters until its next start."), text);
  toast = self->needs_restart ? admin_toast_new_problem (pending) : adw_toast_new (text);
  adw_toast_set_button_label (toast, _("_Undo"));
  g_signal_connect_object (toast, "button-clicked", G_CALLBACK (undo), self, G_CONNECT_SWAPPED);
  adw_toast_set_timeout (toast, 10);
  add_toast (self, toast);
}

/* The form stays editable meanwhile. Changes that were not in the plan need a new one. */
static void
apply_planned (AdminPropertiesWindow *self)
{
  g_autofree char *command = admin_editor_get_command (self->editor);

  self->needs_restart = admin_preflight_needs_restart (self->editor);
  if (!g_str_equal (command, self->planned))
    gtk_widget_activate_action (GTK_WIDGET (self), "properties.review", NULL);
  else if (admin_editor_can_apply (self->editor))
    admin_editor_apply_async (self->editor, self->cancellable, applied_cb, g_object_ref (self));
}

static void
review_or_apply (AdminPropertiesWindow *self,
                 AdminPlan             *plan,
                 const GError          *error)
{
  self->is_planning = FALSE;
  if (self->cancellable == NULL || self->may_close)
    return;
  if (self->wants_review || (plan != NULL && plan->interrupts))
    {
      g_set_weak_pointer (&self->review, admin_review_dialog_show (GTK_WINDOW (self), admin_editor_get_form (self->editor), plan, error));
      g_signal_connect_object (self->review, "response::apply", G_CALLBACK (apply_planned), self, G_CONNECT_SWAPPED);
    }
  else if (plan != NULL)
    apply_planned (self);
  else
    add_error (self, error);
}

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminPropertiesWindow) self = user_data;
  g_autoptr(AdminPlan) plan = g_steal_pointer (&self->plan);
  GPtrArray *warnings = admin_preflight_finish (result);

  self->wants_review |= warnings->len > 0;
  g_ptr_array_extend_and_steal (plan->warnings, warnings);
  review_or_apply (self, plan, NULL);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminPropertiesWindow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) answer = admin_editor_plan_finish (ADMIN_EDITOR (source), result, &error);
  ClusterClient *client = admin_connection_get_live_client (admin_editor_get_connection (self->editor));

  self->plan = answer != NULL ? admin_plan_new (answer, client) : NULL;
  if (self->plan != NULL)
    admin_preflight_async (self->editor, self->cancellable, checked_cb, g_object_ref (self));
  else
    review_or_apply (self, NULL, error);
}

/* Apply and Review both ask for the plan. Apply shows it only if it interrupts clients or a node objects. */
static void
apply_cb (GtkWidget  *widget,
          const char *action_name,
          GVariant   *parameter)
{
  AdminPropertiesWindow *self = ADMIN_PROPERTIES_WINDOW (widget);

  if (self->is_planning || !admin_editor_can_apply (self->editor))
    return;
  if (self->review != NULL)
    gtk_window_close (GTK_WINDOW (self->review));
  g_free (self->planned);
  self->planned = admin_editor_get_command (self->editor);
  self->is_planning = TRUE;
  self->wants_review = g_str_equal (action_name, "properties.review");
  admin_editor_plan_async (self->editor, self->cancellable, planned_cb, g_object_ref (self));
}

static void
reset_cb (GtkWidget  *widget,
          const char *action_name,
          GVariant   *parameter)
{
  admin_form_reset (admin_editor_get_form (ADMIN_PROPERTIES_WINDOW (widget)->editor));
}

static void
discarded_cb (AdminPropertiesWindow *self,
              const char            *response)
{
  self->may_close = g_str_equal (response, "discard");
  if (self->may_close)
    gtk_window_close (GTK_WINDOW (self));
}

/* Nothing written gets lost by a slip. */
static gboolean
admin_properties_window_close_request (GtkWindow *window)
{
  AdminPropertiesWindow *self = ADMIN_PROPERTIES_WINDOW (window);
  GtkWidget *dialog;

  if (self->may_close || admin_form_count_edited (admin_editor_get_form (self->editor)) == 0)
    return GTK_WINDOW_CLASS (admin_properties_window_parent_class)->close_request (window);
  dialog = adw_message_dialog_new (window, _("Discard Changes?"), _("Your changes have not been applied."));
  adw_message_dialog_add_responses (ADW_MESSAGE_DIALOG (dialog), "cancel", _("_Keep Editing"), "discard", _("_Discard"), NULL);
  adw_message_dialog_set_response_appearance (ADW_MESSAGE_DIALOG (dialog), "discard", ADW_RESPONSE_DESTRUCTIVE);
  g_signal_connect_object (dialog, "response", G_CALLBACK (discarded_cb), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
  return TRUE;
}

static void
admin_properties_window_dispose (GObject *object)
{
  AdminPropertiesWindow *self = ADMIN_PROPERTIES_WINDOW (object);

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  g_clear_weak_pointer (&self->review);
  G_OBJECT_CLASS (admin_properties_window_parent_class)->dispose (object);
}

static void
admin_properties_window_finalize (GObject *object)
{
  g_clear_object (&ADMIN_PROPERTIES_WINDOW (object)->editor);
  g_free (ADMIN_PROPERTIES_WINDOW (object)->planned);
  G_OBJECT_CLASS (admin_properties_window_parent_class)->finalize (object);
}

static void
admin_properties_window_class_init (AdminPropertiesWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_properties_window_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_properties_window_finalize;
  GTK_WINDOW_CLASS (klass)->close_request = admin_properties_window_close_request;
  gtk_widget_class_install_action (widget_class, "properties.apply", NULL, apply_cb);
  gtk_widget_class_install_action (widget_class, "properties.review", NULL, apply_cb);
  gtk_widget_class_install_action (widget_class, "properties.reset", NULL, reset_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Return, GDK_CONTROL_MASK, "properties.apply", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_w, GDK_CONTROL_MASK, "window.close", NULL);
}

static void
admin_properties_window_init (AdminPropertiesWindow *self)
{
  /* GTK 4.8 leaves a window without its role if a child gets the focus before the window is shown. */
  g_object_set (self, "accessible-role", GTK_ACCESSIBLE_ROLE_WINDOW, NULL);
  self->cancellable = g_cancellable_new ();
  self->toasts = adw_toast_overlay_new ();
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  gtk_window_set_default_size (GTK_WINDOW (self), 860, 680);
  gtk_widget_set_size_request (GTK_WIDGET (self), 360, 294);
  adw_window_set_content (ADW_WINDOW (self), self->box);
}

/* Of one object its name, which can be changed right here. */
static void
update_title (AdminPropertiesWindow *self)
{
  AdminForm *form = admin_editor_get_form (self->editor);
  guint n_objects = admin_form_get_n_objects (form);
  g_autofree char *several = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u object", "%u objects", n_objects), n_objects);
  const char *name = n_objects == 1 ? admin_form_get_name (form, 0) : several;
  g_autofree char *title = g_strdup_printf (_("%s – Properties"), name);

  gtk_window_set_title (GTK_WINDOW (self), title);
  adw_window_title_set_title (ADW_WINDOW_TITLE (self->title), name);
}

static void
update (AdminPropertiesWindow *self)
{
  gboolean can_apply = admin_editor_can_apply (self->editor);

  update_title (self);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "properties.apply", can_apply);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "properties.review", can_apply);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "properties.reset", admin_form_count_edited (admin_editor_get_form (self->editor)) > 0);
}

/* Returns: (transfer container) (element-type GtkWidget): the groups of the extensions for a single object */
static GPtrArray *
create_extension_groups (AdminPropertiesWindow *self,
                         GListModel            *objects)
{
  g_autoptr(ClusterObject) object = g_list_model_get_item (objects, 0);
  AdminExtension *own = admin_extension_list_find (object);
  GListModel *all = admin_extension_list_get ();
  GPtrArray *groups = g_ptr_array_new ();

  for (guint i = 0; g_list_model_get_n_items (objects) == 1 && i < g_list_model_get_n_items (all); i++)
    {
      g_autoptr(AdminExtension) extension = g_list_model_get_item (all, i);

      if (extension == own || admin_extension_extends (extension, object))
        g_ptr_array_add (groups, admin_extension_group_new (self->editor, extension, object));
    }
  return groups;
}

static void
build (AdminPropertiesWindow *self,
       GListModel            *objects)
{
  GtkWidget *header = adw_header_bar_new (), *tabs;
  /* The extensions come first: the properties that they cover get no rows. */
  g_autoptr(GPtrArray) extensions = create_extension_groups (self, objects);
  g_autofree char *subtitle = g_strdup_printf ("%s · %s", _("Properties"), admin_connection_get_title (admin_editor_get_connection (self->editor)));

  self->title = adw_window_title_new ("", subtitle);
  adw_header_bar_set_title_widget (ADW_HEADER_BAR (header), self->title);
  tabs = admin_property_tabs_new (self->editor, extensions);
  gtk_widget_set_vexpand (self->toasts, TRUE);
  adw_toast_overlay_set_child (ADW_TOAST_OVERLAY (self->toasts), tabs);
  gtk_box_append (GTK_BOX (self->box), header);
  gtk_box_append (GTK_BOX (self->box), admin_dispute_banner_new (self->editor));
  gtk_box_append (GTK_BOX (self->box), self->toasts);
  gtk_box_append (GTK_BOX (self->box), admin_apply_bar_new (self->editor));
  /* The focus is on the scrolled area, so that typing does not overwrite the name. */
  gtk_window_set_focus (GTK_WINDOW (self), gtk_widget_get_first_child (gtk_notebook_get_nth_page (GTK_NOTEBOOK (tabs), 0)));
}

/**
 * admin_properties_window_new:
 * @connection: the connection to their cluster
 * @objects: (element-type ClusterObject): at least one, all of one kind
 *
 * Returns: (transfer floating): a window with their properties
 */
GtkWidget *
admin_properties_window_new (AdminConnection *connection,
                             GListModel      *objects)
{
  AdminPropertiesWindow *self = g_object_new (ADMIN_TYPE_PROPERTIES_WINDOW, NULL);

  self->editor = admin_editor_new (connection, objects);
  build (self, objects);
  update (self);
  g_signal_connect_object (self->editor, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/**
 * admin_properties_window_get_editor:
 * @self: a window
 *
 * Returns: (transfer none): what is edited in it
 */
AdminEditor *
admin_properties_window_get_editor (AdminPropertiesWindow *self)
{
  return self->editor;
}

static gboolean
is_about (AdminPropertiesWindow *self,
          AdminConnection       *connection,
          GListModel            *objects)
{
  AdminForm *form = admin_editor_get_form (self->editor);

  if (admin_editor_get_connection (self->editor) != connection || admin_form_get_n_objects (form) != g_list_model_get_n_items (objects))
    return FALSE;
  for (guint i = 0; i < admin_form_get_n_objects (form); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      if (!g_str_equal (admin_form_get_path (form, i), cluster_object_get_path (object)))
        return FALSE;
    }
  return TRUE;
}

/**
 * admin_properties_window_show:
 * @application: the program
 * @connection: the connection to their cluster
 * @objects: (element-type ClusterObject): at least one, all of one kind
 *
 * Shows their properties, in the window that does so already when there is one.
 *
 * Returns: (transfer none): the window
 */
AdminPropertiesWindow *
admin_properties_window_show (GtkApplication  *application,
                              AdminConnection *connection,
                              GListModel      *objects)
{
  GtkWidget *window = NULL;

  for (GList *l = gtk_application_get_windows (application); l != NULL && window == NULL; l = l->next)
    if (ADMIN_IS_PROPERTIES_WINDOW (l->data) && is_about (l->data, connection, objects))
      window = l->data;
  if (window == NULL)
    window = admin_properties_window_new (connection, objects);
  gtk_window_set_application (GTK_WINDOW (window), application);
  gtk_window_present (GTK_WINDOW (window));
  return ADMIN_PROPERTIES_WINDOW (window);
}
