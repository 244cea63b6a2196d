/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-file-row-private.h"
#include "cluster-admin-files.h"
#include "cluster-admin-inquiry.h"

#define CLUSTER_TYPE_ADMIN_FILES (cluster_admin_files_get_type ())
G_DECLARE_FINAL_TYPE (ClusterAdminFiles, cluster_admin_files, CLUSTER, ADMIN_FILES, AdwWindow)

/*
 * ClusterAdminFiles:
 *
 * The files of a node, to choose one. Nothing can be changed there, and the windows around it stay usable.
 */
struct _ClusterAdminFiles
{
  AdwWindow parent_instance;

  ClusterResourceType *type; /* (owned) */
  gboolean is_for_programs;
  GtkStringList *nodes;      /* (owned): their names */
  GtkWidget *node;           /* GtkDropDown */
  GtkWidget *path;
  GtkWidget *list;
  GtkWidget *status;
  char *directory;           /* (owned): what is shown, or asked for */
  GCancellable *cancellable; /* (owned) (nullable) */
};

G_DEFINE_FINAL_TYPE (ClusterAdminFiles, cluster_admin_files, ADW_TYPE_WINDOW)

static guint chosen_signal;

static void
cluster_admin_files_dispose (GObject *object)
{
  ClusterAdminFiles *self = CLUSTER_ADMIN_FILES (object);

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  G_OBJECT_CLASS (cluster_admin_files_parent_class)->dispose (object);
}

static void
cluster_admin_files_finalize (GObject *object)
{
  ClusterAdminFiles *self = CLUSTER_ADMIN_FILES (object);

  g_object_unref (self->type);
  g_object_unref (self->nodes);
  g_free (self->directory);
  G_OBJECT_CLASS (cluster_admin_files_parent_class)->finalize (object);
}

static void
cluster_admin_files_class_init (ClusterAdminFilesClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = cluster_admin_files_dispose;
  G_OBJECT_CLASS (klass)->finalize = cluster_admin_files_finalize;
  chosen_signal = g_signal_new ("chosen", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "window.close", NULL);
}

static void
cluster_admin_files_init (ClusterAdminFiles *self)
{
}

static void
tell (ClusterAdminFiles *self,
      const char        *text)
{
  gtk_label_set_text (GTK_LABEL (self->status), text);
  gtk_widget_set_visible (self->status, *text != '\0');
}

static void
show_files (ClusterAdminFiles *self,
            GVariant          *answer)
{
  g_autoptr(GVariant) files = g_variant_lookup_value (answer, "files", G_VARIANT_TYPE ("aa{sv}"));
  gboolean is_cut = FALSE;
  gsize n_files = files != NULL ? g_variant_n_children (files) : 0;

  g_variant_lookup (answer, "cut", "b", &is_cut);
  for (gsize i = 0; i < n_files; i++)
    {
      g_autoptr(GVariant) file = g_variant_get_child_value (files, i);

      gtk_list_box_append (GTK_LIST_BOX (self->list), cluster_admin_file_row_new (file, self->is_for_programs));
    }
  tell (self, is_cut ? _("Not all files are shown. Enter the full path above.") : n_files == 0 ? _("This folder is empty.") : "");
}

static void
listed_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(ClusterAdminFiles) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) answer = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  if (answer != NULL)
    show_files (self, answer);
  else
    tell (self, error->message);
}

static void
list (ClusterAdminFiles *self)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (self->type));
  guint index = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->node));
  const char *name = gtk_string_list_get_string (self->nodes, index);
  ClusterNode *node = client != NULL && name != NULL ? cluster_client_find_node (client, name) : NULL;

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  for (GtkWidget *row; (row = gtk_widget_get_first_child (self->list)) != NULL;)
    gtk_list_box_remove (GTK_LIST_BOX (self->list), row);
  if (node == NULL)
    {
      tell (self, _("No node is available."));
      return;
    }
  tell (self, _("Loading…"));
  self->cancellable = g_cancellable_new ();
  cluster_object_query_async (CLUSTER_OBJECT (self->type), "Control", g_variant_new_parsed ("('browse', {'directory': <%s>})", self->directory),
                              g_variant_new_parsed ("{'node': <%o>}", cluster_object_get_path (CLUSTER_OBJECT (node))), self->cancellable, listed_cb,
                              g_object_ref (self));
}

/* Takes @directory. */
static void
open_directory (ClusterAdminFiles *self,
                char              *directory)
{
  g_free (self->directory);
  self->directory = directory;
  gtk_editable_set_text (GTK_EDITABLE (self->path), directory);
  list (self);
}

static void
up_cb (ClusterAdminFiles *self)
{
  open_directory (self, g_path_get_dirname (self->directory));
}

static void
activated_cb (ClusterAdminFiles *self,
              GtkWidget         *row)
{
  g_autofree char *path = g_build_filename (self->directory, cluster_admin_file_row_get_name (row), NULL);

  if (cluster_admin_file_row_is_directory (row))
    {
      open_directory (self, g_steal_pointer (&path));
      return;
    }
  g_signal_emit (self, chosen_signal, 0, path);
  gtk_window_close (GTK_WINDOW (self));
}

/* A folder ends with a slash, or is one that is shown: everything else is a file, seen or not. */
static void
written_cb (ClusterAdminFiles *self)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (self->path));
  g_autofree char *path = g_canonicalize_filename (text, "/");

  if (g_str_has_suffix (text, "/") || g_str_equal (path, self->directory))
    {
      open_directory (self, g_steal_pointer (&path));
      return;
    }
  g_signal_emit (self, chosen_signal, 0, path);
  gtk_window_close (GTK_WINDOW (self));
}

static GtkWidget *
build_header (ClusterAdminFiles *self)
{
  GtkWidget *header = adw_header_bar_new (), *up = gtk_button_new_from_icon_name ("go-up-symbolic");

  self->node = gtk_drop_down_new (G_LIST_MODEL (g_object_ref (self->nodes)), NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->node), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Node"), -1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (gtk_widget_get_first_child (self->node)), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Node"), -1);
  gtk_widget_set_tooltip_text (self->node, _("The node to browse"));
  gtk_accessible_update_property (GTK_ACCESSIBLE (up), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Parent Folder"), -1);
  gtk_widget_set_tooltip_text (up, _("Parent Folder"));
  g_signal_connect_object (up, "clicked", G_CALLBACK (up_cb), self, G_CONNECT_SWAPPED);
  adw_header_bar_pack_start (ADW_HEADER_BAR (header), up);
  adw_header_bar_pack_end (ADW_HEADER_BAR (header), self->node);
  return header;
}

static void
build (ClusterAdminFiles *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();

  self->path = gtk_entry_new ();
  self->list = gtk_list_box_new ();
  self->status = gtk_label_new (NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->path), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Path on the Node"), -1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->list), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Files"), -1);
  gtk_widget_set_margin_start (self->path, 12);
  gtk_widget_set_margin_end (self->path, 12);
  gtk_widget_set_margin_top (self->path, 6);
  gtk_widget_set_margin_bottom (self->path, 6);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->list);
  gtk_widget_set_focusable (scrolled, FALSE);
  gtk_widget_set_vexpand (scrolled, TRUE);
  gtk_label_set_wrap (GTK_LABEL (self->status), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->status), PANGO_WRAP_WORD_CHAR);
  gtk_widget_set_margin_start (self->status, 12);
  gtk_widget_set_margin_end (self->status, 12);
  gtk_widget_set_margin_top (self->status, 12);
  gtk_widget_set_margin_bottom (self->status, 12);
  gtk_box_append (GTK_BOX (box), build_header (self));
  gtk_box_append (GTK_BOX (box), self->path);
  gtk_box_append (GTK_BOX (box), scrolled);
  gtk_box_append (GTK_BOX (box), self->status);
  adw_window_set_content (ADW_WINDOW (self), box);
  g_signal_connect_object (self->path, "activate", G_CALLBACK (written_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-activated", G_CALLBACK (activated_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->node, "notify::selected", G_CALLBACK (list), self, G_CONNECT_SWAPPED);
}

static void
read_nodes (ClusterAdminFiles *self)
{
  g_autoptr(GPtrArray) nodes = cluster_admin_inquiry_list_nodes (self->type);

  self->nodes = gtk_string_list_new (NULL);
  for (guint i = 0; i < nodes->len; i++)
    gtk_string_list_append (self->nodes, cluster_object_get_name (nodes->pdata[i]));
}

/**
 * cluster_admin_files_new:
 * @type: a resource type whose module implements the control command `browse`, like cluster_resource_list_files()
 * @title: the translated window title
 * @path: (nullable): the absolute path of the current selection, whose directory is shown first
 * @is_for_programs: whether only executable files can be selected
 *
 * Creates a file chooser window for the files on the nodes. The caller presents it. When the user selects a file,
 * the window emits `chosen` with the path and closes.
 *
 * Returns: (transfer floating): the window
 */
GtkWidget *
cluster_admin_files_new (ClusterResourceType *type,
                         const char          *title,
                         const char          *path,
                         gboolean             is_for_programs)
{
  ClusterAdminFiles *self = g_object_new (CLUSTER_TYPE_ADMIN_FILES, "title", title, "default-width", 420, "default-height", 480, NULL);

  self->type = g_object_ref (type);
  self->is_for_programs = is_for_programs;
  read_nodes (self);
  build (self);
  open_directory (self, path != NULL && g_path_is_absolute (path) ? g_path_get_dirname (path) : g_strdup ("/"));
  return GTK_WIDGET (self);
}
