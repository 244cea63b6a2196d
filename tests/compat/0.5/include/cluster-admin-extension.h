/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-admin-extension
 * @title: Extension API
 * @short_description: add support for a resource type to Cluster Administrator
 *
 * An extension is a shared object (GModule) on the workstation, named after its resource type. It exports one
 * symbol, `cluster_admin_extension_startup`, which returns a table of entry points. The Administrator loads the
 * extension when it is first needed, and never unloads it. All entry points run in the main
 * thread and must not block.
 */

#include <gtk/gtk.h>

#include <cluster-admin-action.h>
#include <cluster-admin-check.h>
#include <cluster-admin-chooser.h>
#include <cluster-admin-files.h>
#include <cluster-admin-form.h>
#include <cluster-admin-inquiry.h>
#include <cluster-admin-page.h>

G_BEGIN_DECLS

/**
 * CLUSTER_ADMIN_EXTENSION_ABI:
 *
 * The ABI version of #ClusterAdminExtensionTable and the types that it refers to. The Administrator refuses an
 * extension whose table has a different version.
 */
#define CLUSTER_ADMIN_EXTENSION_ABI 1

/**
 * ClusterAdminObjectKinds:
 * @CLUSTER_ADMIN_OBJECT_GROUP: groups
 * @CLUSTER_ADMIN_OBJECT_NODE: nodes
 * @CLUSTER_ADMIN_OBJECT_NETWORK: networks
 *
 * The objects other than resources whose properties window an extension can add a page to. Since 0.2.
 */
typedef enum
{
  CLUSTER_ADMIN_OBJECT_GROUP = 1 << 0,
  CLUSTER_ADMIN_OBJECT_NODE = 1 << 1,
  CLUSTER_ADMIN_OBJECT_NETWORK = 1 << 2,
} ClusterAdminObjectKinds;

/**
 * ClusterAdminExtensionTable:
 * @abi: the %CLUSTER_ADMIN_EXTENSION_ABI that the extension was built with; always the first member, in every
 *   version
 * @size: sizeof (ClusterAdminExtensionTable)
 * @type_name: the resource type
 * @title: the translated heading for the extension's widgets
 * @version: the version of the extension, in any format
 * @create_properties: (nullable): creates the widget for the properties window of a resource, (transfer floating).
 *   If it returns %NULL with @error set, the message is shown instead. Do not keep the form longer than the widget
 * @create_pages: (nullable): creates the wizard pages for a new resource, (transfer full) (element-type
 *   ClusterAdminPage); the list is read once. If it returns %NULL with @error set, the message is shown instead.
 *   Without this entry point, the wizard shows the widget from @create_properties. The form has no resource yet
 * @validate: (nullable): validates a value that was entered anywhere in the window.
 *   Returns (transfer full) (nullable) a sentence that describes the problem and how to fix it. Changes cannot be
 *   applied until the value is corrected. @value is %NULL for the default
 * @create_status: (nullable): creates the widget below the state on the page of a resource, (transfer floating). If
 *   it returns %NULL with @error set, the message is shown instead. Update the widget on the resource's `changed`
 *   signal
 * @actions: (nullable) (array): the menu items in order, terminated by an entry without a name
 * @action_size: the size of one entry of @actions, or 0 for sizeof (ClusterAdminAction). Since 0.2
 * @object_kinds: the #ClusterAdminObjectKinds for which @create_object_properties is called. Since 0.2
 * @create_object_properties: (nullable): like @create_properties, for a group, node or network; see
 *   cluster_admin_form_get_object() and cluster_admin_form_declare(). Returns %NULL without @error if the extension has
 *   no page for this object. Since 0.2
 *
 * The entry points and metadata of an extension. New members are optional and are only added at the end. The
 * Administrator accepts the table of any version: it treats members beyond @size as unset and ignores members that
 * it does not know.
 */
typedef struct
{
  guint abi;
  gsize size;

  const char *type_name;
  const char *title;
  const char *version;

  GtkWidget *(*create_properties) (ClusterAdminForm *form, GError **error);
  GListModel *(*create_pages) (ClusterAdminForm *form, GError **error);
  char *(*validate) (ClusterAdminForm *form, const char *name, GVariant *value);
  GtkWidget *(*create_status) (ClusterResourceObject *resource, GError **error);
  const ClusterAdminAction *actions;

  /* Since 0.2 */
  gsize action_size;
  guint object_kinds;
  GtkWidget *(*create_object_properties) (ClusterAdminForm *form, GError **error);
} ClusterAdminExtensionTable;

/**
 * ClusterAdminExtensionStartup:
 * @type_name: the requested type
 * @abi_min: the oldest #CLUSTER_ADMIN_EXTENSION_ABI that the Administrator supports
 * @abi_max: the newest supported version
 * @error: return location for the reason why the type is not available
 *
 * The type of the exported function `cluster_admin_extension_startup`. It is called once, before any entry point.
 *
 * Returns: (transfer none): a table that stays valid, or %NULL with @error set
 */
typedef const ClusterAdminExtensionTable *(*ClusterAdminExtensionStartup) (const char *type_name, guint abi_min, guint abi_max, GError **error);

#define CLUSTER_ADMIN_EXTENSION_STARTUP_SYMBOL "cluster_admin_extension_startup"

#define CLUSTER_ADMIN_EXTENSION_EXPORT __attribute__ ((visibility ("default")))

/**
 * cluster_admin_extension_startup:
 * @type_name: the requested type
 * @abi_min: the oldest ABI version that the Administrator supports
 * @abi_max: the newest supported version
 * @error: return location for the reason why the type is not available
 *
 * The only function that an extension defines and exports. It is called once for each type, before any entry point.
 *
 * Returns: (transfer none): a table that stays valid, or %NULL with @error set
 */
CLUSTER_ADMIN_EXTENSION_EXPORT
const ClusterAdminExtensionTable *cluster_admin_extension_startup (const char *type_name, guint abi_min, guint abi_max, GError **error);

G_END_DECLS
