/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/**
 * SECTION:cluster-admin-extension
 * @title: Extension API
 * @short_description: how a vendor teaches Cluster Administrator a resource type
 *
 * An extension is a shared object (GModule) on the workstation, named after the resource type it is for, that exports one symbol,
 * `cluster_admin_extension_startup`. The Administrator loads it when the first resource of the type is opened, and never unloads it. It calls the entry
 * points of the table that the extension answers with, all in the main thread: none may block.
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
 * The version of #ClusterAdminExtensionTable and of all that it leads to. The Administrator refuses an extension whose table says another.
 */
#define CLUSTER_ADMIN_EXTENSION_ABI 1

/**
 * ClusterAdminExtensionTable:
 * @abi: %CLUSTER_ADMIN_EXTENSION_ABI the extension was built with; first, so that it can be read whatever follows
 * @size: sizeof (ClusterAdminExtensionTable)
 * @type_name: the resource type
 * @title: for people, in their language: above what the extension shows
 * @version: the extension's own version, free text
 * @create_properties: (nullable): makes what is shown in the properties window of one resource, (transfer floating); %NULL with @error: the sentence is
 *   shown instead. Keep the form no longer than the widget
 * @create_pages: (nullable): makes the pages of the wizard for a new resource, (transfer full) (element-type ClusterAdminPage), read once; %NULL with
 *   @error: the sentence is shown instead. Without this entry point the wizard shows what @create_properties makes. The form belongs to no resource yet
 * @validate: (nullable): looks at a value that somebody wrote, wherever in the window. Returns (transfer full) (nullable) a sentence that says what is wrong
 *   with it and what to do; nothing can be applied before another one is written. @value is %NULL for the default
 * @create_status: (nullable): makes what is shown below the state on the page of one resource, (transfer floating); %NULL with @error: the sentence is shown
 *   instead. Follow the resource's `changed`
 * @actions: (nullable) (array): what is added to the menus, in their order; the last one has no name
 *
 * What an extension offers for one type.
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
} ClusterAdminExtensionTable;

/**
 * ClusterAdminExtensionStartup:
 * @type_name: the type asked for
 * @abi_min: the oldest #CLUSTER_ADMIN_EXTENSION_ABI the Administrator can work with
 * @abi_max: the newest
 * @error: why the type is not served
 *
 * The type of the one exported symbol, `cluster_admin_extension_startup`. Called once, before anything else.
 *
 * Returns: (transfer none): a table that stays valid, or %NULL with @error
 */
typedef const ClusterAdminExtensionTable *(*ClusterAdminExtensionStartup) (const char *type_name, guint abi_min, guint abi_max, GError **error);

#define CLUSTER_ADMIN_EXTENSION_STARTUP_SYMBOL "cluster_admin_extension_startup"

#define CLUSTER_ADMIN_EXTENSION_EXPORT __attribute__ ((visibility ("default")))

CLUSTER_ADMIN_EXTENSION_EXPORT
const ClusterAdminExtensionTable *cluster_admin_extension_startup (const char *type_name, guint abi_min, guint abi_max, GError **error);

G_END_DECLS
