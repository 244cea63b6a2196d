/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

/* A group with all its providers and dependents, direct or not. The arrays have one entry for each group. */
typedef struct
{
  GPtrArray *names;  /* (element-type utf8) */
  GPtrArray *states; /* (element-type utf8) */
  GPtrArray *needs;  /* (element-type GPtrArray): for each provider, a GArray that holds its position */
  char *spoken;      /* all of it in words */
} AdminGroupWeb;

AdminGroupWeb *admin_group_web_new (ClusterObject *group);
void admin_group_web_free (AdminGroupWeb *self);
GPtrArray *admin_group_web_list_links (ClusterObject *group);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminGroupWeb, admin_group_web_free)

G_END_DECLS
