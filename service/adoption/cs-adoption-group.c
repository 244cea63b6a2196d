/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-expression.h"
#include "cs-adoption-private.h"
#include "cs-chosen-check.h"
#include "cs-drift.h"
#include "cs-freeze-promise.h"
#include "cs-level.h"

/* Turns the findings into the arguments of Cluster.CreateApplication. */

#define RESOURCES_TYPE G_VARIANT_TYPE ("a(sssa{sv}a{sv})")

const char *
cs_adoption_get_unit (CsAdoption *self, guint unit)
{
  return cs_adoption_get_text (self->units[unit], "unit");
}

/* Returns "openvpn-office" for openvpn@office.service. */
const char *
cs_adoption_get_stem (CsAdoption *self, guint unit)
{
  char *stem = cs_adoption_keep (self, g_strdup (cs_adoption_get_unit (self, unit))), *suffix = strrchr (stem, '.');

  if (suffix != NULL)
    *suffix = '\0';
  return g_strdelimit (stem, "@:\\", '-');
}

const char *
cs_adoption_name_service (CsAdoption *self, guint unit)
{
  const char *word = g_str_has_suffix (cs_adoption_get_unit (self, unit), ".timer") ? "timer" : "service";

  if (self->servers != NULL)
    return self->servers[unit];
  return cs_adoption_format (self, "%s-%s", self->group, unit == 0 ? word : cs_adoption_get_stem (self, unit));
}

const char *
cs_adoption_name_numbered (CsAdoption *self, const char *word, guint index)
{
  return index == 0 ? cs_adoption_format (self, "%s-%s", self->group, word)
                    : cs_adoption_format (self, "%s-%s-%u", self->group, word, index + 1);
}

gboolean
cs_adoption_moves_files (CsAdoption *self)
{
  return self->mounts->len > 0 || self->volume.resource != NULL;
}

/* Whether @directory is on a file system that moves with the group. */
gboolean
cs_adoption_is_shared (CsAdoption *self, const char *directory)
{
  for (guint i = 0; i < self->mounts->len; i++)
    if (g_str_has_prefix (CS_FORMAT ("%s/", directory),
                          CS_FORMAT ("%s/", cs_adoption_get_text (self->mounts->pdata[i], "path"))))
      return TRUE;
  CS_EACH_TEXT (top, self, self->volume.properties, "Directories")
    if (g_str_has_prefix (CS_FORMAT ("%s/", directory), CS_FORMAT ("%s/", *top)))
      return TRUE;
  return FALSE;
}

/* Adds an entry to the list @name. */
void
cs_adoption_append (CsAdoption *self, GVariantDict *properties, const char *name, const char *prefix, const char *entry)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) before = NULL, after = NULL;

  if (g_variant_dict_lookup (properties, name, "^as", &before))
    g_strv_builder_addv (builder, (const char **) before);
  g_strv_builder_add (builder, cs_adoption_format (self, "%s%s", prefix, entry));
  after = g_strv_builder_end (builder);
  g_variant_dict_insert (properties, name, "^as", after);
}

static void
declare_unit (CsAdoption *self, GVariantDict *properties, GVariant *unit, const char *paths, gboolean with_users)
{
  CS_EACH_TEXT (path, self, unit, paths)
    cs_adoption_append (self, properties, "ConfigurationPaths", "", *path);
  CS_EACH_TEXT (member, self, unit, "members")
    cs_adoption_append (self, properties, "ConfigurationPaths", "unit:", *member);
  CS_EACH_TEXT (package, self, unit, "packages")
    cs_adoption_append (self, properties, "Packages", "", *package);
  CS_EACH_TEXT (user, self, unit, "users")
    if (with_users)
      cs_adoption_append (self, properties, "Users", "", *user);
}

/* Returns all that is compared between the nodes before the resources exist. */
GVariant *
cs_adoption_declare (CsAdoption *self)
{
  g_auto (GVariantDict) config = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&config, "Name", "s", self->group);
  for (guint i = 0; i < self->n_units; i++)
    declare_unit (self, &config, self->units[i], "paths", TRUE);
  for (guint i = 0; i < self->mounts->len; i++)
    cs_adoption_append (self, &config, "MountPoints", "", cs_adoption_get_text (self->mounts->pdata[i], "path"));
  CS_EACH_TEXT (directory, self, self->volume.properties, "Directories")
    cs_adoption_append (self, &config, "MountPoints", "", *directory);
  return cs_adoption_hold (self, g_variant_dict_end (&config));
}

/* The IDs of users matter only for files that move between nodes. */
static GVariant *
build_properties (CsAdoption *self, guint unit)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (self->checks[unit]);
  GVariant *options = self->request->options;
  const char *test = cs_adoption_get_text (self->units[unit], "test");

  declare_unit (self, &properties, self->units[unit], "configuration", cs_adoption_moves_files (self));
  if (*test != '\0')
    g_variant_dict_insert (&properties, "ConfigurationTest", "s", test);
  if (self->volume.resource != NULL)
    g_variant_dict_insert (&properties, "PrimaryOnly", "b", TRUE);
  cs_adoption_append (self, &properties, "Packages", "unit:", cs_adoption_get_unit (self, unit));
  if (g_strv_contains (cs_adoption_get_texts (self, options, "data"), "none"))
    cs_adoption_append (self, &properties, "AcceptedDifferences", "", CS_FACT_ALL_DATA);
  if (cs_adoption_get_flag (options, "harmless-copies") || cs_adoption_get_flag (options, "clone"))
    g_variant_dict_insert (&properties, "SafeWithoutFencing", "s", "yes");
  else if (self->volume.resource != NULL)
    g_variant_dict_insert (&properties, "SafeWithoutFencing", "s", "auto");
  if (g_str_equal (cs_adoption_get_text (options, "check"), "none") && cs_level_is_reached (self->model, CS_LEVEL_7))
    g_variant_dict_insert (&properties, "HealthCheck", "s", CS_HEALTH_CHECK_NONE);
  if (self->addresses->len == 0)
    g_variant_dict_remove (&properties, "OutsideCheck");
  return g_variant_dict_end (&properties);
}

static GVariant *
build_private (CsAdoption *self, guint unit)
{
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  const char *name = cs_adoption_get_unit (self, unit);
  gboolean keeps_data = g_strv_contains (cs_adoption_get_texts (self, self->request->options, "data"), "local");

  g_variant_dict_insert (&properties, "ServiceName", "s", name);
  CS_EACH_TEXT (other, self, self->units[unit], "enabled")
    if (!g_str_equal (*other, name) && !g_str_has_suffix (*other, ".service"))
      cs_adoption_append (self, &properties, "TriggerUnits", "", *other);
  CS_EACH_TEXT (directory, self, self->units[unit], "data")
    if (keeps_data && !cs_adoption_is_shared (self, *directory))
      cs_adoption_append (self, &properties, "LocalData", "", *directory);
  return g_variant_dict_end (&properties);
}

static void
add_clause (GPtrArray *clauses, const char *provider)
{
  GPtrArray *clause = g_ptr_array_new ();

  g_ptr_array_add (clause, (gpointer) provider);
  g_ptr_array_add (clauses, clause);
}

typedef enum
{
  UNLISTED,
  WAITING,
  LISTED,
} Progress;

/* Adds the units that @unit requires first. */
static void
add_service (CsAdoption *self, GVariantBuilder *resources, guint unit, Progress *progress)
{
  g_autoptr (GPtrArray) clauses = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  if (progress[unit] != UNLISTED)
    return;
  progress[unit] = WAITING;
  for (guint i = 0; i < self->addresses->len && !cs_adoption_get_flag (self->request->options, "clone"); i++)
    add_clause (clauses, cs_adoption_name_numbered (self, "address", i));
  for (guint i = 0; i < self->mounts->len; i++)
    add_clause (clauses, cs_adoption_name_numbered (self, "files", i));
  if (self->volume.resource != NULL)
    add_clause (clauses, self->volume.resource);
  for (guint i = 0; i < self->n_units; i++)
    if (g_strv_contains (cs_adoption_get_texts (self, self->units[unit], "requires"), cs_adoption_get_unit (self, i)))
      {
        add_service (self, resources, i, progress);
        if (progress[i] == LISTED)
          add_clause (clauses, cs_adoption_name_service (self, i));
      }
  g_variant_builder_add_parsed (resources, "(%s, %s, %s, %@a{sv}, %@a{sv})", cs_adoption_name_service (self, unit),
                                CS_ADOPTION_UNIT_TYPE, cs_adoption_keep (self, cluster_expression_format (clauses)),
                                build_properties (self, unit), build_private (self, unit));
  progress[unit] = LISTED;
}

/* The kernel lists the node's own addresses among the options of a network file system. */
static void
add_mount (CsAdoption *self, GVariantBuilder *resources, guint index)
{
  GVariant *mount = self->mounts->pdata[index];
  g_autoptr (GRegex) own = g_regex_new (",(client|mount)?addr=[^,]*", 0, 0, NULL);
  g_autofree char *options = g_regex_replace_literal (own, cs_adoption_get_text (mount, "options"), -1, 0, "", 0, NULL);

  g_variant_builder_add_parsed (
    resources,
    "(%s, 'file-system', '', @a{sv} {}, {'Device': <%s>, 'MountPoint': <%s>, 'FileSystemType': <%s>, 'Options': <%s>})",
    cs_adoption_name_numbered (self, "files", index), cs_adoption_get_text (mount, "device"),
    cs_adoption_get_text (mount, "path"), cs_adoption_get_text (mount, "type"), options);
}

/* Returns a floating tuple. */
GVariant *
cs_adoption_build_group (CsAdoption *self)
{
  g_auto (GVariantBuilder) resources = G_VARIANT_BUILDER_INIT (RESOURCES_TYPE);
  g_auto (GVariantBuilder) followers = G_VARIANT_BUILDER_INIT (RESOURCES_TYPE);
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  gboolean is_clone = cs_adoption_get_flag (self->request->options, "clone");
  g_autofree Progress *progress = g_new0 (Progress, self->n_units);

  for (guint i = 0; i < self->addresses->len; i++)
    g_variant_builder_add_parsed (is_clone ? &followers : &resources, "(%s, %s, '', %@a{sv}, %@a{sv})",
                                  cs_adoption_name_numbered (self, "address", i), CS_ADOPTION_ADDRESS_TYPE,
                                  g_variant_new_parsed (self->volume.resource != NULL
                                                          ? "{'OutsideCheck': <'gateway'>, 'PrimaryOnly': <true>}"
                                                          : "{'OutsideCheck': <'gateway'>}"),
                                  self->addresses->pdata[i]);
  if (self->volume.resource != NULL)
    {
      g_variant_builder_add_value (&resources, cs_adoption_build_volume (self, NULL, ""));
      g_variant_dict_insert (&properties, "InstanceCount", "u", 2);
      g_variant_dict_insert (&properties, "PrimaryCount", "u", 1);
    }
  for (guint i = 0; i < self->mounts->len; i++)
    add_mount (self, &resources, i);
  for (guint i = 0; i < self->n_units; i++)
    add_service (self, &resources, i, progress);
  g_variant_dict_insert (&properties, "Description", "s", cs_adoption_get_mark (self));
  if (is_clone || self->volume.resource != NULL)
    g_variant_dict_insert (&properties, "Clone", "b", TRUE);
  if (is_clone && self->addresses->len > 0)
    g_variant_dict_insert_value (&properties, "Dependents",
                                 g_variant_new_parsed ("[(%s, 'same-node', {'FailoverWithoutQuorum': <true>}, %*)]",
                                                       cs_adoption_name_numbered (self, "addresses", 0),
                                                       g_variant_builder_end (&followers)));
  return g_variant_new ("(s@a{sv}a(sssa{sv}a{sv}))", self->group, g_variant_dict_end (&properties), &resources);
}

/* Whether a server with these private @properties is safe on a volume with SafeWithoutFencing=auto. */
gboolean
cs_adoption_can_freeze (CsAdoption *self, const char *type, GVariant *properties)
{
  return cs_level_is_reached (self->model, CS_LEVEL_7)
         && cs_freeze_is_possible (cs_model_get_type_by_name (self->model, type), properties);
}
