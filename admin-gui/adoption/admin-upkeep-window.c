/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-adoption.h"
#include "admin-context.h"
#include "admin-hand-back.h"
#include "admin-node-names.h"
#include "admin-outlook-page.h"
#include "admin-toast.h"
#include "admin-upkeep-window.h"
#include "admin-volume-change.h"
#include "cluster-adoption-text.h"
#include "cluster-volume-record.h"

/* One page that plans and confirms a hand-back, the growth of a volume, the replacement of a copy, or further
 * directories for a volume. */

#define TYPING_MS 400

/* Each ID names a group in the builder file. */
static const struct
{
  const char *id;
  const char *title;
  const char *verb;
  const char *work;
} upkeeps[] = {
  { "hand-back", N_ ("Hand Back: %s"), N_ ("Hand _Back"), N_ ("Handing back the application…") },
  { "grow", N_ ("Grow Volume: %s"), N_ ("_Grow"), N_ ("Growing the volume…") },
  { "replace", N_ ("Replace Copy: %s"), N_ ("_Replace"), N_ ("Replacing the copy…") },
  { "add", N_ ("Add to Volume: %s"), N_ ("_Add"), N_ ("Copying the data…") },
};

struct _AdminUpkeepWindow
{
  AdminWizard parent_instance;

  AdminConnection *connection;
  AdminUpkeep upkeep;
  char *path;   /* of the group or the volume */
  char *record; /* (nullable): of the volume */
  guint plan_id;

  AdminOutlookPage *page;
  GtkWidget *rows;
  GtkEditable *size;
  AdwComboRow *old_node;
  AdwComboRow *new_node;
  GtkEditable *pool;
  GtkEditable *directories;
};

G_DEFINE_FINAL_TYPE (AdminUpkeepWindow, admin_upkeep_window, ADMIN_TYPE_WIZARD)

static ClusterObject *
find_object (AdminUpkeepWindow *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  return client != NULL ? cluster_client_get_object (client, self->path) : NULL;
}

static gboolean
lacks_record (AdminUpkeepWindow *self)
{
  return self->upkeep == ADMIN_UPKEEP_REPLACE && self->record == NULL;
}

static AdminProcedure *
new_procedure (AdminUpkeepWindow *self, gboolean is_plan)
{
  AdminProcedure *procedure = admin_procedure_new (admin_connection_get_live_client (self->connection));
  ClusterObject *object = find_object (self);
  g_autofree char *text = NULL;

  if (object == NULL || admin_procedure_get_client (procedure) == NULL)
    admin_procedure_refuse (procedure, "%s", _ ("The item no longer exists."));
  else if (self->upkeep == ADMIN_UPKEEP_HAND_BACK)
    admin_hand_back_add (procedure, CLUSTER_GROUP (object), is_plan);
  else if (self->upkeep == ADMIN_UPKEEP_ADD)
    admin_adoption_add_directories (procedure, object, gtk_editable_get_text (self->directories), is_plan);
  else if (lacks_record (self))
    admin_procedure_add (procedure, NULL, "ListAttributes", g_variant_new_parsed ("({'node': <''>},)"), 0);
  else
    text = g_strstrip (g_strdup (gtk_editable_get_text (self->upkeep == ADMIN_UPKEEP_GROW ? self->size : self->pool)));
  if (text != NULL && self->upkeep == ADMIN_UPKEEP_GROW)
    admin_volume_change_add_growth (procedure, object, text, is_plan);
  else if (text != NULL)
    admin_volume_change_add_replacement (procedure, object, self->record,
                                         admin_node_names_get_selected (self->old_node),
                                         admin_node_names_get_selected (self->new_node), text, is_plan);
  return procedure;
}

static void
plan (gpointer user_data)
{
  AdminUpkeepWindow *self = user_data;
  g_autoptr (AdminProcedure) procedure = NULL;

  self->plan_id = 0;
  if (self->upkeep == ADMIN_UPKEEP_GROW && *gtk_editable_get_text (self->size) == '\0')
    return;
  procedure = new_procedure (self, TRUE);
  admin_outlook_page_run (self->page, procedure, TRUE);
}

static void
changed_cb (AdminUpkeepWindow *self)
{
  if (self->connection == NULL)
    return;
  admin_outlook_page_clear (self->page);
  g_clear_handle_id (&self->plan_id, g_source_remove);
  self->plan_id = g_timeout_add_once (TYPING_MS, plan, self);
}

static void
entered_cb (AdminUpkeepWindow *self)
{
  g_clear_handle_id (&self->plan_id, g_source_remove);
  plan (self);
}

static void
new_node_changed_cb (AdminUpkeepWindow *self)
{
  ClusterClient *client = self->connection != NULL ? admin_connection_get_live_client (self->connection) : NULL;
  ClusterNode *node =
    client != NULL ? cluster_client_find_node (client, admin_node_names_get_selected (self->new_node)) : NULL;
  g_autofree char *pool = node != NULL ? admin_volume_change_dup_pool (CLUSTER_OBJECT (node)) : g_strdup ("");

  gtk_editable_set_text (self->pool, pool);
  changed_cb (self);
}

static void
old_node_changed_cb (AdminUpkeepWindow *self)
{
  admin_node_names_select (self->new_node, admin_node_names_get_selected (self->old_node));
  new_node_changed_cb (self);
}

/* Proposes the copy that is not in use. Returns FALSE if the volume has no copies yet. */
static gboolean
offer_copies (AdminUpkeepWindow *self, ClusterObject *resource, GVariant *attributes)
{
  g_autofree char *record = admin_volume_change_find_record (resource, attributes);
  g_autoptr (ClusterVolumeRecord) volume = cluster_volume_record_new (record);
  const char *first = volume->copies[0].node, *second = volume->copies[1].node;
  g_autoptr (GPtrArray) primaries =
    cluster_group_dup_primaries (cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (resource)));
  gboolean keeps_second = primaries->len > 0 ? g_str_equal (cluster_object_get_name (primaries->pdata[0]), second)
                                             : volume->copies[1].is_current && !volume->copies[0].is_current;
  g_autoptr (GtkStringList) names =
    gtk_string_list_new ((const char *[]){ keeps_second ? first : second, keeps_second ? second : first, NULL });

  if (*first == '\0' || *second == '\0')
    return FALSE;
  self->record = g_steal_pointer (&record);
  admin_node_names_offer (self->new_node, cluster_object_get_client (resource), NULL, NULL);
  adw_combo_row_set_model (self->old_node, G_LIST_MODEL (names));
  old_node_changed_cb (self);
  return TRUE;
}

static AdminOutlook *
describe (gpointer user_data, AdminProcedure *procedure, GPtrArray *replies)
{
  AdminUpkeepWindow *self = user_data;
  AdminOutlook *outlook;

  if (self->upkeep == ADMIN_UPKEEP_HAND_BACK)
    return admin_hand_back_describe (procedure, replies);
  if (self->upkeep == ADMIN_UPKEEP_ADD)
    {
      g_autoptr (GVariant) found = admin_adoption_get_plan (replies);

      return admin_adoption_describe (found, NULL);
    }
  outlook = admin_outlook_new ();
  if (self->upkeep == ADMIN_UPKEEP_GROW)
    g_ptr_array_add (outlook->steps,
                     g_strdup_printf (_ ("Grow both copies and the file system to %s, without an interruption"),
                                      gtk_editable_get_text (self->size)));
  else if (!lacks_record (self))
    {
      g_ptr_array_add (outlook->steps, g_strdup_printf (_ ("Give up the copy on %s, and make a new one on %s"),
                                                        admin_node_names_get_selected (self->old_node),
                                                        admin_node_names_get_selected (self->new_node)));
      g_ptr_array_add (outlook->warnings, g_strdup (_ ("The volume has one copy until the new one is complete.")));
    }
  else if (find_object (self) != NULL && offer_copies (self, find_object (self), replies->pdata[0]))
    g_clear_pointer (&outlook, admin_outlook_free);
  else
    g_ptr_array_add (outlook->refusals, g_strdup (_ ("The volume is still being created")));
  return outlook;
}

/* The warnings have the commands that make the application survive a reboot, so they stay until they are read. */
static void
report_hand_back (AdminContext *context, AdminProcedure *procedure, GPtrArray *replies)
{
  g_autoptr (AdminOutlook) outlook = admin_hand_back_describe (procedure, replies);
  g_autofree char *text = admin_outlook_join (outlook->warnings);
  const char *message = _ ("The application keeps running outside the cluster.");
  GtkWidget *dialog;

  if (outlook->warnings->len == 0)
    {
      admin_context_add_toast (context, admin_toast_new (message));
      return;
    }
  dialog = adw_message_dialog_new (admin_context_get_window (context), _ ("Handed Back"), message);
  adw_message_dialog_set_extra_child (ADW_MESSAGE_DIALOG (dialog),
                                      g_object_new (GTK_TYPE_LABEL, "label", text, "selectable", TRUE, "wrap", TRUE,
                                                    "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, NULL));
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _ ("_Close"));
  adw_message_dialog_set_default_response (ADW_MESSAGE_DIALOG (dialog), "close");
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminUpkeepWindow) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) replies = admin_procedure_run_finish (ADMIN_PROCEDURE (source), result, &error);
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));
  AdminContext *context = parent != NULL ? admin_context_for_widget (GTK_WIDGET (parent)) : NULL;
  const char *message = self->upkeep == ADMIN_UPKEEP_ADD ? _ ("The data is on the volume.")
                                                         : _ ("The volume will grow when its group has a primary.");

  if (self->connection == NULL)
    return;
  if (replies == NULL)
    {
      gtk_widget_set_sensitive (self->rows, TRUE);
      admin_wizard_show_problem (ADMIN_WIZARD (self), error->message);
      return;
    }
  admin_wizard_done (ADMIN_WIZARD (self));
  for (guint i = 0; i < replies->len; i++)
    g_variant_lookup (replies->pdata[i], "message", "&s", &message);
  if (context != NULL && self->upkeep == ADMIN_UPKEEP_HAND_BACK)
    report_hand_back (context, ADMIN_PROCEDURE (source), replies);
  else if (context != NULL)
    admin_context_add_toast (context, admin_toast_new (message));
}

static void
admin_upkeep_window_finish (AdminWizard *wizard, const char *verb)
{
  AdminUpkeepWindow *self = ADMIN_UPKEEP_WINDOW (wizard);
  g_autoptr (AdminProcedure) procedure = new_procedure (self, FALSE);

  gtk_widget_set_sensitive (self->rows, FALSE);
  admin_wizard_show_work (wizard, _ (upkeeps[self->upkeep].work));
  admin_procedure_run_async (procedure, NULL, done_cb, g_object_ref (self));
}

/* There is too little to type for a draft. */
static GVariant *
admin_upkeep_window_save (AdminWizard *wizard)
{
  return g_variant_new ("()");
}

static void
admin_upkeep_window_map (GtkWidget *widget)
{
  AdminUpkeepWindow *self = ADMIN_UPKEEP_WINDOW (widget);

  GTK_WIDGET_CLASS (admin_upkeep_window_parent_class)->map (widget);
  if (self->upkeep == ADMIN_UPKEEP_GROW)
    gtk_widget_grab_focus (GTK_WIDGET (self->size));
}

static void
admin_upkeep_window_dispose (GObject *object)
{
  AdminUpkeepWindow *self = ADMIN_UPKEEP_WINDOW (object);

  g_clear_handle_id (&self->plan_id, g_source_remove);
  g_clear_object (&self->connection);
  g_clear_pointer (&self->path, g_free);
  g_clear_pointer (&self->record, g_free);
  G_OBJECT_CLASS (admin_upkeep_window_parent_class)->dispose (object);
}

static void
admin_upkeep_window_class_init (AdminUpkeepWindowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_upkeep_window_dispose;
  GTK_WIDGET_CLASS (klass)->map = admin_upkeep_window_map;
  ADMIN_WIZARD_CLASS (klass)->save = admin_upkeep_window_save;
  ADMIN_WIZARD_CLASS (klass)->finish = admin_upkeep_window_finish;
}

static void
admin_upkeep_window_init (AdminUpkeepWindow *self)
{
}

static gpointer
connect_row (AdminUpkeepWindow *self, GtkBuilder *builder, const char *id, void (*callback) (AdminUpkeepWindow *self))
{
  GObject *row = gtk_builder_get_object (builder, id);

  g_signal_connect_object (row, GTK_IS_EDITABLE (row) ? "changed" : "notify::selected", G_CALLBACK (callback), self,
                           G_CONNECT_SWAPPED);
  return row;
}

static void
add_rows (AdminUpkeepWindow *self, ClusterObject *object)
{
  g_autoptr (GtkBuilder) builder =
    gtk_builder_new_from_resource ("/org/cluster/Administrator/adoption/admin-upkeep-window.ui");

  self->rows = GTK_WIDGET (gtk_builder_get_object (builder, upkeeps[self->upkeep].id));
  admin_accessible_name_lists (self->rows, gtk_window_get_title (GTK_WINDOW (self)));
  gtk_box_append (admin_outlook_page_get_content (self->page), self->rows);
  if (self->upkeep == ADMIN_UPKEEP_GROW)
    {
      g_autofree char *size = admin_volume_change_dup_setting (object, "Size");
      g_autofree char *text =
        g_markup_printf_escaped (_ ("The size is now %s. A volume grows while it is in use, and cannot shrink."), size);

      adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (self->rows), text);
      self->size = connect_row (self, builder, "size", changed_cb);
    }
  else if (self->upkeep == ADMIN_UPKEEP_REPLACE)
    {
      self->old_node = connect_row (self, builder, "old_node", old_node_changed_cb);
      self->new_node = connect_row (self, builder, "new_node", new_node_changed_cb);
      self->pool = connect_row (self, builder, "pool", changed_cb);
    }
  else if (self->upkeep == ADMIN_UPKEEP_ADD)
    self->directories = connect_row (self, builder, "directories", changed_cb);
}

/* @object is the main group for a hand-back or an addition, and otherwise the volume. @directory may be NULL. */
void
admin_upkeep_window_show (GtkWindow *parent,
                          AdminConnection *connection,
                          AdminUpkeep upkeep,
                          ClusterObject *object,
                          const char *directory)
{
  g_autofree char *key = g_strjoin (" ", upkeeps[upkeep].id, admin_connection_get_title (connection),
                                    cluster_object_get_path (object), NULL);
  g_autofree char *title = g_strdup_printf (_ (upkeeps[upkeep].title), cluster_object_get_name (object));
  AdminUpkeepWindow *self = (AdminUpkeepWindow *) admin_wizard_find (key);

  if (self == NULL)
    {
      self = g_object_new (ADMIN_TYPE_UPKEEP_WINDOW, "title", title, "transient-for", parent, NULL);
      gtk_window_set_default_size (GTK_WINDOW (self), 620, 560);
      self->connection = g_object_ref (connection);
      self->upkeep = upkeep;
      self->path = g_strdup (cluster_object_get_path (object));
      self->page = admin_outlook_page_new (_ ("Review"), describe, self);
      add_rows (self, object);
      g_signal_connect_object (self->page, "entered", G_CALLBACK (entered_cb), self, G_CONNECT_SWAPPED);
      admin_wizard_insert_page (ADMIN_WIZARD (self), ADMIN_WIZARD_PAGE (self->page), NULL);
      admin_wizard_add_verb (ADMIN_WIZARD (self), upkeeps[upkeep].id, _ (upkeeps[upkeep].verb));
      admin_wizard_set_connection (ADMIN_WIZARD (self), connection);
      admin_wizard_start (ADMIN_WIZARD (self), key);
    }
  if (directory != NULL && self->directories != NULL)
    gtk_editable_set_text (self->directories, directory);
  gtk_window_present (GTK_WINDOW (self));
}
