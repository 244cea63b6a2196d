/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster-admin-request.h>

G_BEGIN_DECLS

/**
 * ClusterAdminScope:
 * @CLUSTER_ADMIN_SCOPE_RESOURCES: one or more resources of the extension's type
 * @CLUSTER_ADMIN_SCOPE_TYPE: the resource type itself
 * @CLUSTER_ADMIN_SCOPE_GROUPS: one or more groups that each contain such a resource
 *
 * The objects that an action applies to.
 */
typedef enum
{
  CLUSTER_ADMIN_SCOPE_RESOURCES = 1 << 0,
  CLUSTER_ADMIN_SCOPE_TYPE = 1 << 1,
  CLUSTER_ADMIN_SCOPE_GROUPS = 1 << 2,
} ClusterAdminScope;

/**
 * ClusterAdminAction:
 * @name: a name that is unique within the extension, made of `a-z` and `-`
 * @label: the translated menu label, with `_` before the mnemonic, and ending in `…` if the action asks for input
 *   first
 * @submenu: (nullable): the label of a submenu; actions with the same label share it
 * @scope: the #ClusterAdminScope that the action applies to
 * @is_possible: (nullable): returns whether the action currently applies to these objects; if not, it is hidden.
 *   %NULL means always
 * @activate: performs the action. Keep a reference to the request if the action completes later
 *
 * A menu item that an extension adds to Cluster Administrator.
 */
typedef struct
{
  const char *name;
  const char *label;
  const char *submenu;
  guint scope;

  gboolean (*is_possible) (GListModel *objects);
  void (*activate) (ClusterAdminRequest *request);
} ClusterAdminAction;

G_END_DECLS
