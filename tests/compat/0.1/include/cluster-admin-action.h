/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <cluster-admin-request.h>

G_BEGIN_DECLS

/**
 * ClusterAdminScope:
 * @CLUSTER_ADMIN_SCOPE_RESOURCES: resources of the extension's type, one or several
 * @CLUSTER_ADMIN_SCOPE_TYPE: the resource type itself
 * @CLUSTER_ADMIN_SCOPE_GROUPS: groups that each have such a resource, one or several
 *
 * What an action can be done to.
 */
typedef enum
{
  CLUSTER_ADMIN_SCOPE_RESOURCES = 1 << 0,
  CLUSTER_ADMIN_SCOPE_TYPE = 1 << 1,
  CLUSTER_ADMIN_SCOPE_GROUPS = 1 << 2,
} ClusterAdminScope;

/**
 * ClusterAdminAction:
 * @name: its own among those of the extension, `a-z` and `-`
 * @label: in the menu, in the language of the reader, with `_` before the letter that chooses it; with `…` at the end when something is asked first
 * @submenu: (nullable): label of a menu below in which it stands with the others that name the same
 * @scope: what it can be done to: #ClusterAdminScope
 * @is_possible: (nullable): whether it can be done to these now; it is not in the menu otherwise. %NULL: always
 * @activate: does it. Take a reference to the request when that takes time
 *
 * Something that an extension adds to the menus of the Administrator.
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
