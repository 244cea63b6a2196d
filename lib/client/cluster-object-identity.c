/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-object-private.h"

/* What tells one object from another, whatever its kind. */

/**
 * cluster_object_get_id:
 * @self: an object
 *
 * Gets the ID. The ID of a resource type is its name, and the ID of a job is its number.
 *
 * Returns: (transfer none): the ID, which never changes
 */
const char *
cluster_object_get_id (ClusterObject *self)
{
  const char *id;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  id = cluster_object_peek_string (self, "Id");
  if (id == NULL)
    id = cluster_object_peek_string (self, "Name");
  return id != NULL ? id : strrchr (cluster_object_get_path (self), '/') + 1;
}

/**
 * cluster_object_get_name:
 * @self: an object
 *
 * Gets the name. Objects of different kinds may have the same name. Programs should store IDs instead of names.
 *
 * Returns: (transfer none): the name, or the ID if the object has no name
 */
const char *
cluster_object_get_name (ClusterObject *self)
{
  const char *name;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  name = cluster_object_peek_string (self, "Name");
  return name != NULL ? name : cluster_object_get_id (self);
}

/**
 * cluster_object_get_description:
 * @self: an object
 *
 * Gets the administrator's description of the object.
 *
 * Returns: (transfer none): the description, which may be empty
 */
const char *
cluster_object_get_description (ClusterObject *self)
{
  const char *description;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  description = cluster_object_peek_string (self, "Description");
  return description != NULL ? description : "";
}

/**
 * cluster_object_get_revision:
 * @self: an object
 *
 * Gets the revision that last changed the object.
 *
 * Returns: the revision; 0 for objects that have none, such as jobs
 */
guint64
cluster_object_get_revision (ClusterObject *self)
{
  g_autoptr(GVariant) revision = NULL;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), 0);
  revision = cluster_object_get_value (self, "Revision");
  return revision != NULL ? g_variant_get_uint64 (revision) : 0;
}
