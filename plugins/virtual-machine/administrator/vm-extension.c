/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-extension.h"
#include "vm-console.h"

/* The extension of Cluster Administrator for the type `virtual-machine`. It does not link to libvirt. */

static GtkWidget *
create_properties (ClusterAdminForm *form, GError **error)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group),
                             cluster_admin_chooser_new (form, "Domain", _ ("Choose a Guest")));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_check_new (form, "Domain"));
  return group;
}

/* Returns: (nullable): %NULL while the owner reports no figures */
static char *
describe (ClusterResourceObject *guest)
{
  g_autoptr (GVariant) figures = cluster_resource_object_dup_figures (guest, NULL);
  g_autofree char *memory = NULL;
  const char *name;
  guint64 memory_bytes;
  guint n_cpus;

  if (!g_variant_lookup (figures, "name", "&s", &name)
      || !g_variant_lookup (figures, "memory-bytes", "t", &memory_bytes)
      || !g_variant_lookup (figures, "cpus", "u", &n_cpus))
    return NULL;
  memory = g_format_size_full (memory_bytes, G_FORMAT_SIZE_IEC_UNITS);
  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE, "Guest “%s” · %u CPU · %s of memory", "Guest “%s” · %u CPUs · %s of memory", n_cpus),
    name, n_cpus, memory);
}

static void
changed_cb (ClusterResourceObject *guest, const char *property, GtkWidget *status)
{
  g_autofree char *text = describe (guest);

  g_object_set (gtk_widget_get_first_child (status), "label", text != NULL ? text : "", "visible", text != NULL, NULL);
  gtk_widget_set_sensitive (gtk_widget_get_last_child (status), vm_console_is_available (guest));
}

static void
console_clicked_cb (GtkWidget *button, ClusterResourceObject *guest)
{
  g_autoptr (GError) error = NULL;
  GtkWidget *dialog;

  if (vm_console_open (guest, &error))
    return;
  dialog =
    adw_message_dialog_new (GTK_WINDOW (gtk_widget_get_root (button)), _ ("Cannot Open the Console"), error->message);
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _ ("_Close"));
  gtk_window_present (GTK_WINDOW (dialog));
}

static GtkWidget *
create_status (ClusterResourceObject *guest, GError **error)
{
  GtkWidget *status = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "label", _ ("Open Console"), "valign", GTK_ALIGN_CENTER, NULL);

  gtk_box_append (GTK_BOX (status),
                  g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR,
                                "natural-wrap-mode", GTK_NATURAL_WRAP_NONE, NULL));
  gtk_box_append (GTK_BOX (status), button);
  g_signal_connect_object (button, "clicked", G_CALLBACK (console_clicked_cb), guest, 0);
  g_signal_connect_object (guest, "changed", G_CALLBACK (changed_cb), status, 0);
  changed_cb (guest, NULL, status);
  return status;
}

/* Returns: (transfer container): the running guests of a single selected resource or group */
static GPtrArray *
list_guests (GListModel *selection)
{
  g_autoptr (ClusterObject) selected = g_list_model_get_item (selection, 0);
  ClusterClient *client = g_list_model_get_n_items (selection) == 1 ? cluster_object_get_client (selected) : NULL;
  GListModel *resources = client != NULL ? cluster_client_get_resources (client) : NULL;
  GPtrArray *guests = g_ptr_array_new ();

  for (guint i = 0; resources != NULL && i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr (ClusterResourceObject) resource = g_list_model_get_item (resources, i);

      if ((CLUSTER_OBJECT (resource) == selected
           || CLUSTER_OBJECT (cluster_resource_object_get_group (resource)) == selected)
          && cluster_resource_object_get_resource_type (resource)
               == cluster_client_find_resource_type (client, "virtual-machine")
          && vm_console_is_available (resource))
        g_ptr_array_add (guests, resource);
    }
  return guests;
}

static gboolean
has_console (GListModel *selection)
{
  g_autoptr (GPtrArray) guests = list_guests (selection);

  return guests->len > 0;
}

static void
open_consoles (ClusterAdminRequest *request)
{
  g_autoptr (GPtrArray) guests = list_guests (cluster_admin_request_get_objects (request));
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < guests->len && error == NULL; i++)
    if (!vm_console_open (guests->pdata[i], &error))
      cluster_admin_request_fail (request, error->message);
}

const ClusterAdminExtensionTable *
cluster_admin_extension_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  static ClusterAdminAction actions[] = {
    { .name = "console",
      .scope = CLUSTER_ADMIN_SCOPE_RESOURCES | CLUSTER_ADMIN_SCOPE_GROUPS,
      .is_possible = has_console,
      .activate = open_consoles },
    { NULL },
  };
  static ClusterAdminExtensionTable table = {
    .abi = CLUSTER_ADMIN_EXTENSION_ABI,
    .size = sizeof (ClusterAdminExtensionTable),
    .type_name = "virtual-machine",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
    .create_status = create_status,
    .actions = actions,
  };

  actions[0].label = _ ("Open Console");
  table.title = _ ("Virtual Machine");
  return &table;
}
