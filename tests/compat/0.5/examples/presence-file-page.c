/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A complete Cluster Administrator extension for the resource type in ../resource-type. It adds a path entry to the properties window and the
 * new resource wizard, validates the path, shows a status line on the resource's page, adds two menu actions, and adds a page to the properties of nodes.
 * Build it with `make` and install it with `make install`. See ../../administrator-extensions.md.
 */

#include <adwaita.h>
#include <cluster-admin-extension.h>

/* ---- properties ---- */

static void
row_changed_cb (GtkEditable      *row,
                ClusterAdminForm *form)
{
  cluster_admin_form_write (form, g_object_get_data (G_OBJECT (row), "property"), g_variant_new_string (gtk_editable_get_text (row)));
}

/* Called for every change, whether from this row, Undo or another client. */
static void
value_changed_cb (ClusterAdminForm *form,
                  const char       *name,
                  GtkEditable      *row)
{
  GVariant *value = cluster_admin_form_get_value (form, name);
  const char *text = value != NULL ? g_variant_get_string (value, NULL) : "";

  /* Setting a text first empties the row, which the user did not do. */
  g_signal_handlers_block_by_func (row, row_changed_cb, form);
  if (!g_str_equal (gtk_editable_get_text (row), text))
    gtk_editable_set_text (row, text);
  g_signal_handlers_unblock_by_func (row, row_changed_cb, form);
}

/* A list with one row that edits a string property. */
static GtkWidget *
create_list (ClusterAdminForm *form,
             const char       *property,
             const char       *title,
             const char       *widget_name)
{
  GtkWidget *group = adw_preferences_group_new ();
  GtkWidget *row = g_object_new (ADW_TYPE_ENTRY_ROW, "title", title, "name", widget_name, NULL);
  g_autofree char *signal = g_strconcat ("changed::", property, NULL);

  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), row);
  g_object_set_data (G_OBJECT (row), "property", (gpointer) property);
  /* Both handlers are disconnected when the row is destroyed. */
  g_signal_connect_object (form, signal, G_CALLBACK (value_changed_cb), row, 0);
  g_signal_connect_object (row, "changed", G_CALLBACK (row_changed_cb), form, 0);
  value_changed_cb (form, property, GTK_EDITABLE (row));
  return group;
}

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  /* This row replaces the one that the Administrator would generate. */
  cluster_admin_form_cover (form, "Path");
  return create_list (form, "Path", "File that marks the group as online", "presence-file-path");
}

/* The page of a node. Its property is stored among the node's private properties. */
static GtkWidget *
create_object_properties (ClusterAdminForm  *form,
                          GError           **error)
{
  if (!cluster_admin_form_declare (form, "PresenceFileContact", g_variant_new_string ("")))
    return NULL;
  return create_list (form, "PresenceFileContact", "Contact for the files on this node", "presence-file-contact");
}

static char *
validate (ClusterAdminForm *form,
          const char       *name,
          GVariant         *value)
{
  if (g_str_equal (name, "Path") && value != NULL && !g_path_is_absolute (g_variant_get_string (value, NULL)))
    return g_strdup ("Enter the absolute path of the file; it begins with “/”.");
  return NULL;
}

/* ---- the wizard for new resources ---- */

static void
look_for_path (ClusterAdminForm *form,
               const char       *name,
               ClusterAdminPage *page)
{
  GVariant *path = cluster_admin_form_get_value (form, "Path");
  gboolean is_there = path != NULL && *g_variant_get_string (path, NULL) != '\0';

  cluster_admin_page_set_problem (page, is_there ? NULL : "Enter the path of the file.");
}

/* Shows the entry on its own page, which requires a path. Without this function, the wizard would use create_properties. */
static GListModel *
create_pages (ClusterAdminForm  *form,
              GError           **error)
{
  GListStore *pages = g_list_store_new (CLUSTER_TYPE_ADMIN_PAGE);
  g_autoptr(ClusterAdminPage) page = cluster_admin_page_new ("The File", create_properties (form, error));

  g_signal_connect_object (form, "changed::Path", G_CALLBACK (look_for_path), page, 0);
  look_for_path (form, "Path", page);
  g_list_store_append (pages, page);
  return G_LIST_MODEL (pages);
}

/* ---- the page of the resource ---- */

static void
resource_changed_cb (ClusterObject  *resource,
                     char          **names,
                     GtkWidget      *label)
{
  g_autoptr(GVariant) properties = cluster_object_get_value (resource, "PrivateProperties");
  const char *path = "";
  g_autofree char *text = NULL;

  g_variant_lookup (properties, "Path", "&s", &path);
  text = g_strdup_printf ("%s %s", g_str_equal (cluster_resource_object_get_state (CLUSTER_RESOURCE_OBJECT (resource)), "online") ? "There is" : "There will be", path);
  gtk_label_set_text (GTK_LABEL (label), text);
}

static GtkWidget *
create_status (ClusterResourceObject  *resource,
               GError                **error)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  g_signal_connect_object (resource, "changed", G_CALLBACK (resource_changed_cb), label, 0);
  resource_changed_cb (CLUSTER_OBJECT (resource), NULL, label);
  return label;
}

/* ---- the menus ---- */

static void
looked_cb (GObject      *resource,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(ClusterAdminRequest) request = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (resource), result, &error);
  g_autoptr(GVariant) answer = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  gboolean exists = FALSE;

  if (answer == NULL)
    {
      cluster_admin_request_fail (request, error->message);
      return;
    }
  g_variant_lookup (answer, "exists", "b", &exists);
  cluster_admin_request_tell (request, exists ? "The file exists" : "There is no file yet");
}

/* Queries the module on the resource's owner, and keeps the request until the reply arrives. */
static void
look (ClusterAdminRequest *request)
{
  g_autoptr(ClusterObject) resource = g_list_model_get_item (cluster_admin_request_get_objects (request), 0);

  cluster_object_query_async (resource, "Control", g_variant_new_parsed ("('check', @a{sv} {}, @a{sv} {})"), NULL, NULL, looked_cb, g_object_ref (request));
}

static gboolean
is_one (GListModel *objects)
{
  return g_list_model_get_n_items (objects) == 1;
}

/* Whether @object is the resource, its group or its type. */
static gboolean
is_about (ClusterObject         *object,
          ClusterResourceObject *resource)
{
  return object == CLUSTER_OBJECT (resource) || object == CLUSTER_OBJECT (cluster_resource_object_get_group (resource))
         || object == CLUSTER_OBJECT (cluster_resource_object_get_resource_type (resource));
}

static void
list_files (ClusterAdminRequest *request)
{
  GListModel *objects = cluster_admin_request_get_objects (request);
  g_autoptr(ClusterObject) object = g_list_model_get_item (objects, 0);
  GListModel *resources = cluster_client_get_resources (cluster_object_get_client (object));
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterResourceObject) resource = g_list_model_get_item (resources, i);
      g_autoptr(GVariant) properties = cluster_object_get_value (CLUSTER_OBJECT (resource), "PrivateProperties");
      const char *path;

      if (is_about (object, resource) && g_variant_lookup (properties, "Path", "&s", &path))
        g_string_append_printf (text, "%s%s: %s", text->len > 0 ? ", " : "", cluster_object_get_name (CLUSTER_OBJECT (resource)), path);
    }
  cluster_admin_request_tell (request, text->len > 0 ? text->str : "No files are configured");
}

static const ClusterAdminAction actions[] = {
  { "look", "_Look for the File", NULL, CLUSTER_ADMIN_SCOPE_RESOURCES, is_one, look },
  { "list", "Where the _Files Are", NULL, CLUSTER_ADMIN_SCOPE_RESOURCES | CLUSTER_ADMIN_SCOPE_GROUPS | CLUSTER_ADMIN_SCOPE_TYPE, is_one, list_files },
  { NULL }
};

static const ClusterAdminExtensionTable table = {
  .abi = CLUSTER_ADMIN_EXTENSION_ABI,
  .size = sizeof (ClusterAdminExtensionTable),
  .type_name = "presence-file",
  .title = "Presence File",
  .version = "1.0",
  .create_properties = create_properties,
  .create_pages = create_pages,
  .validate = validate,
  .create_status = create_status,
  .actions = actions,
  .object_kinds = CLUSTER_ADMIN_OBJECT_NODE,
  .create_object_properties = create_object_properties,
};

const ClusterAdminExtensionTable *
cluster_admin_extension_startup (const char  *type_name,
                                 guint        abi_min,
                                 guint        abi_max,
                                 GError     **error)
{
  return &table;
}
