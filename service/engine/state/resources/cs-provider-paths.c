/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-local-state.h"
#include "cs-mount-order.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-provider-paths.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* Where files can appear on this node when the providers of a resource start. A review expects all other files. */

/* A server creates sockets and state, and some attach devices or mount through FUSE. */
static const char *const server_paths[] = { "/dev", "/mnt", "/run", "/tmp", "/var/lib" };

typedef struct
{
  CsEngine *engine;
  GHashTable *seen; /* resources and groups */
  GPtrArray *paths;
  CsGroup *storage_of; /* (nullable): asks for the storage that this group brings, whether or not it is here now */
} Search;

static void
add_path (Search *search, const char *path)
{
  if (!g_ptr_array_find_with_equal_func (search->paths, path, g_str_equal, NULL))
    g_ptr_array_add (search->paths, g_strdup (path));
}

static gboolean
is_server (const CsResource *resource)
{
  const char *unit = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);

  if (unit != NULL)
    return !g_str_has_suffix (unit, "mount") && !g_str_has_suffix (unit, ".target");
  return cs_resource_has_trait (resource, CS_TRAIT_CHECKS_ITSELF)
         || cs_resource_has_trait (resource, CS_TRAIT_HAS_DEFINITION);
}

static void
add_mounts (Search *search, CsResource *resource)
{
  g_autofree char *path = cs_mount_order_dup_path (resource);
  g_auto (GStrv) directories = cs_volume_dup_directories (resource);

  for (guint i = 0; directories[i] != NULL; i++)
    add_path (search, directories[i]);
  /* A volume has its own mount point there. */
  add_path (search, path != NULL ? path : cs_resource_is_volume (resource) ? "/run" : "/");
}

static void
add_own_paths (Search *search, CsResource *provider, gboolean serves_mount)
{
  if (cs_resource_has_trait (provider, CS_TRAIT_PROVIDES_NO_FILES)
      || (provider->type != NULL && g_strcmp0 (provider->type->class_name, "network") == 0))
    return;
  if (cs_resource_has_trait (provider, CS_TRAIT_MOUNTS))
    add_mounts (search, provider);
  else if (serves_mount || cs_resource_get_trait (provider, CS_TRAIT_DISK) != NULL)
    add_path (search, search->storage_of != NULL ? "/dev/cluster" : "/dev");
  else if (!is_server (provider))
    add_path (search, "/");
  /* A server or a guest in another group is needed for its service. */
  else if (search->storage_of == NULL || search->storage_of == provider->group)
    for (guint i = 0; i < G_N_ELEMENTS (server_paths); i++)
      add_path (search, server_paths[i]);
}

/* Adds what @resource and its providers bring. Those of a file system, such as LVM or DRBD, bring only its device. */
static void
visit (Search *search, CsResource *resource, gboolean is_provider, gboolean serves_mount)
{
  CsNode *here = cs_presence_get_local_node (search->engine);
  g_autoptr (GPtrArray) ids = NULL;

  if (resource == NULL || !g_hash_table_add (search->seen, resource))
    return;
  if (is_provider
      && (search->storage_of != NULL || cs_resource_is_promotable (resource)
          || !cs_local_state_is_up (cs_probes_get_part (resource, here))))
    add_own_paths (search, resource, serves_mount);
  serves_mount |= is_provider && cs_resource_has_trait (resource, CS_TRAIT_MOUNTS);
  ids = resource->expression != NULL ? cs_expression_get_ids (resource->expression) : NULL;
  for (guint i = 0; ids != NULL && i < ids->len; i++)
    visit (search, cs_model_get_resource (search->engine->model, ids->pdata[i]), TRUE, serves_mount);
}

/* @subject is the reviewed resource if this is its own group, and NULL if the whole group is a provider. */
static void
visit_group (Search *search, CsGroup *group, CsResource *subject)
{
  const GArray *links;

  if (group == NULL || !g_hash_table_add (search->seen, group))
    return;
  for (guint i = 0; i < group->resources->len; i++)
    if (group->resources->pdata[i] != subject && cs_resource_has_trait (group->resources->pdata[i], CS_TRAIT_MOUNTS))
      visit (search, group->resources->pdata[i], TRUE, FALSE);
  visit (search, subject, FALSE, FALSE);
  for (guint i = 0; i < group->resources->len; i++)
    if (subject == NULL
        || (cs_properties_get_boolean (&subject->properties, CS_RESOURCE_PRIMARY_ONLY)
            && cs_resource_is_promotable (group->resources->pdata[i])))
      visit (search, group->resources->pdata[i], TRUE, FALSE);
  links = cs_group_links_get (search->engine->model, group);
  for (guint i = 0; i < links->len; i++)
    if ((g_array_index (links, CsLink, i).flags & (CS_LINK_SAME_NODE | CS_LINK_PREFER_NODE)) != 0)
      visit_group (search, cs_model_get_group (search->engine->model, g_array_index (links, CsLink, i).provider), NULL);
}

static char **
list_paths (CsEngine *self, CsResource *definition, CsGroup *storage_of)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  Search search = { self, seen, g_ptr_array_new (), storage_of };

  visit_group (&search, definition->group, definition);
  g_ptr_array_add (search.paths, NULL);
  return (char **) g_ptr_array_free (search.paths, FALSE);
}

/* Returns the directories of the providers that are offline here. They include "/" if a provider, such as a script or
 * an agent, could create any file. */
char **
cs_provider_paths_list_missing (CsEngine *self, CsResource *definition)
{
  return list_paths (self, definition, NULL);
}

/* Returns the directories in which the cluster attaches storage for the resource, on any node. */
char **
cs_provider_paths_list_storage (CsEngine *self, CsResource *definition)
{
  return list_paths (self, definition, definition->group);
}
