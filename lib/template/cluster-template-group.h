/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The sections [Group] and [Group ID] of a template. */

#include "cluster-reader.h"

gboolean cluster_template_group_read (ClusterReader *reader, const char *section);
/* Reads the key Group of a resource. */
gboolean
cluster_template_group_read_membership (ClusterReader *reader, const char *section, ClusterTemplateResource *resource);
/* The group properties that a template can set, in the form of a resource type's Properties. Returns a new reference.
 */
GVariant *cluster_template_group_list_properties (void);
