/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"
#include "cs-adoption-source.h"
#include "cs-traits.h"

/* The stages of Cluster.CreateApplication with a replicated volume, from the last to the first. It is an adoption whose
 * resources come from a template. */

typedef struct
{
  const char *name; /* NULL ends a list */
  const char *type;
  const char *dependencies;
  GVariant *common;
  GVariant *properties;
  GVariant *entry;
} Resource;

static Resource *
list_resources (CsAdoption *self)
{
  GVariant *entries = cs_adoption_hold (self, g_variant_get_child_value (self->request->parameters, 2));
  Resource *all = cs_adoption_keep (self, g_new0 (Resource, g_variant_n_children (entries) + 1));

  for (gsize i = 0; i < g_variant_n_children (entries); i++)
    {
      all[i].entry = cs_adoption_hold (self, g_variant_get_child_value (entries, i));
      g_variant_get (all[i].entry, "(&s&s&s@a{sv}@a{sv})", &all[i].name, &all[i].type, &all[i].dependencies,
                     &all[i].common, &all[i].properties);
      cs_adoption_hold (self, all[i].common);
      cs_adoption_hold (self, all[i].properties);
    }
  return all;
}

static GVariant *
build_arguments (CsAdoption *self)
{
  GVariantBuilder entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sssa{sv}a{sv})"));
  g_autoptr (GVariant) properties = g_variant_get_child_value (self->request->parameters, 1);

  for (const Resource *each = list_resources (self); each->name != NULL; each++)
    g_variant_builder_add_value (&entries, g_str_equal (each->type, self->volume.type)
                                             ? cs_adoption_build_volume (self, each->common, each->dependencies)
                                             : each->entry);
  return g_variant_new ("(s@a{sv}a(sssa{sv}a{sv}))", self->group, properties, &entries);
}

static void
conclude (CsAdoption *self)
{
  if (cs_adoption_fail_if_unanswered (self))
    return;
  cs_adoption_add_step (self, "create", self->group, 0);
  cs_adoption_judge_durability (self);
  cs_adoption_judge_volume (self);
  cs_adoption_judge_addresses (self);
  cs_adoption_judge_standby (self, 1);
  for (guint i = 0; i < self->n_units; i++)
    {
      const char *unit = cs_adoption_get_unit (self, i),
                 *manager = cs_adoption_find_manager (self, self->units[i], G_MAXUINT64);

      if (manager != NULL)
        cs_adoption_refuse (self, "units", _ ("%s already belongs to group “%s”"), unit, manager);
      if (!g_str_equal (cs_adoption_get_text (self->units[i], "load-state"), "loaded"))
        cs_adoption_refuse (self, "units", _ ("%s is missing or masked on node “%s”. Install it there"), unit,
                            self->nodes[0].name);
      CS_EACH_TEXT (directory, self, self->units[i], "data")
        if (!cs_adoption_is_shared (self, *directory) && !cs_adoption_is_carried (self, *directory))
          cs_adoption_warn (
            self,
            _ ("%s also has data in %s, which would stay on its node. To replicate it, add it to --set=directories"),
            unit, *directory);
    }
  if (self->rehearsal->error != NULL && self->refusals->len == 0)
    cs_adoption_refuse (self, "group", "%s", self->rehearsal->error->message);
  self->findings =
    cs_adoption_hold (self, g_variant_new_parsed ("{'group': <%s>, 'node': <%s>}", self->group, self->nodes[0].name));
  if (cs_adoption_get_flag (self->request->options, "start"))
    cs_adoption_queue_volume (self, build_arguments (self));
  else
    cs_adoption_queue_creation (self, self->group, build_arguments (self));
  if (!cs_adoption_end_with_plan (self))
    cs_adoption_run_script (self);
}

/* Returns NULL with a refusal if that is not clear. */
static const char *
find_source (CsAdoption *self)
{
  g_autofree CsSourceCandidate *candidates = g_new0 (CsSourceCandidate, self->n_nodes);
  g_autoptr (GString) list = g_string_new (NULL);
  int index;

  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_autofree char *size = NULL;
      guint64 bytes = 0;

      g_variant_lookup (self->nodes[i].space->output, "data-files", "t", &candidates[i].n_files);
      g_variant_lookup (self->nodes[i].space->output, "data-bytes", "t", &bytes);
      for (guint j = 0; j < self->n_units; j++)
        candidates[i].is_running |= cs_adoption_get_flag (self->nodes[i].units[j]->output, "running");
      size = g_format_size (bytes);
      g_string_append (list, i > 0 ? "; " : "");
      g_string_append_printf (
        list,
        g_dngettext (GETTEXT_PACKAGE, "%s has %lu file with %s", "%s has %lu files with %s", candidates[i].n_files),
        self->nodes[i].name, (gulong) candidates[i].n_files, size);
    }
  index = cs_adoption_choose_source (candidates, self->n_nodes);
  if (index < 0)
    cs_adoption_refuse (self, "source",
                        _ ("It is not clear which node has the real data in %s (%s). Name it with --set=source=NODE"),
                        cs_adoption_join_directories (self), list->str);
  return index >= 0 ? self->nodes[index].name : NULL;
}

static void
survey (CsAdoption *self)
{
  const char *source = cs_adoption_get_text (self->volume.properties, "Source");

  if (cs_adoption_fail_if_unanswered (self))
    return;
  if (self->volume.is_kept)
    source = self->volume.owners[0];
  else if (*source == '\0' && self->refusals->len == 0)
    source = find_source (self);
  if (!cs_adoption_place_volume (self, source))
    return;
  for (guint i = 0; i < self->n_units; i++)
    self->units[i] = self->nodes[0].units[i]->output;
  for (guint i = 0; i < self->n_nodes; i++)
    cs_adoption_survey_node (self, i);
  self->rehearsal = cs_errand_send (cs_errand_new_creation (self, build_arguments (self), TRUE));
  cs_adoption_then (self, 0, conclude);
}

/* Whether SafeWithoutFencing=yes is certain to count for @resource. See cs-safety.c. */
static gboolean
can_be_safe (CsAdoption *self, const Resource *resource)
{
  const CsResourceType *type = cs_model_get_type_by_name (self->model, resource->type);
  const char *condition;

  if (type == NULL || type->traits == NULL)
    return TRUE;
  condition = g_hash_table_lookup (type->traits, CS_TRAIT_SAFE_WITHOUT_FENCING);
  return condition != NULL ? g_str_equal (condition, "true")
                           : !g_hash_table_contains (type->traits, CS_TRAIT_HAS_DEFINITION);
}

/* A type that has the trait needs only `auto`. So does a server that can be frozen. */
static void
judge_safety (CsAdoption *self, const Resource *resource)
{
  const CsResourceType *type = cs_model_get_type_by_name (self->model, resource->type);
  const char *setting = cs_adoption_get_text (resource->common, "SafeWithoutFencing");
  gboolean has_trait =
    type != NULL && type->traits != NULL && g_hash_table_contains (type->traits, CS_TRAIT_SAFE_WITHOUT_FENCING);
  gboolean is_auto = g_str_equal (setting, "auto") || (has_trait && *setting == '\0');

  self->volume.needs_fencing |= !can_be_safe (self, resource);
  self->volume.may_overlap |= !has_trait && g_str_equal (setting, "yes");
  self->volume.is_unfenced &=
    can_be_safe (self, resource)
    && (g_str_equal (setting, "yes")
        || (is_auto && (has_trait || cs_adoption_can_freeze (self, resource->type, resource->properties))));
}

static void
read_resource (CsAdoption *self, const Resource *resource, GVariantDict *declarations)
{
  static const char *const lists[] = { "ConfigurationPaths", "Packages", "Users" };

  judge_safety (self, resource);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    CS_EACH_TEXT (entry, self, resource->common, lists[i])
      if (!g_str_equal (lists[i], "Packages") || !g_str_has_prefix (*entry, "unit:"))
        cs_adoption_append (self, declarations, lists[i], "", *entry);
  CS_EACH_TEXT (directory, self, resource->properties, "Directories")
    cs_adoption_append (self, declarations, "MountPoints", "", *directory);
  if (g_str_equal (resource->type, CS_ADOPTION_ADDRESS_TYPE))
    g_ptr_array_add (self->addresses, resource->properties);
  self->servers[self->n_units] = resource->name;
  if (g_str_equal (resource->type, CS_ADOPTION_UNIT_TYPE))
    self->units[self->n_units++] = cs_adoption_hold (
      self, g_variant_new_parsed ("{'unit': <%s>}", cs_adoption_get_text (resource->properties, "ServiceName")));
}

static void
read_application (CsAdoption *self)
{
  g_auto (GVariantDict) declarations = G_VARIANT_DICT_INIT (NULL);
  const Resource *all = list_resources (self);
  guint count = 0;

  while (all[count].name != NULL)
    count++;
  self->servers = cs_adoption_keep (self, g_new0 (const char *, count));
  self->units = cs_adoption_keep (self, g_new0 (GVariant *, count));
  for (guint i = 0; i < count; i++)
    if (g_str_equal (all[i].type, self->volume.type))
      cs_adoption_set_volume (self, all[i].name, all[i].properties,
                              cs_adoption_get_texts (self, all[i].common, "PossibleOwners"));
  self->volume.is_unfenced = TRUE;
  for (guint i = 0; i < count; i++)
    read_resource (self, &all[i], &declarations);
  g_variant_dict_insert (&declarations, "Name", "s", self->group);
  self->declarations = cs_adoption_hold (self, g_variant_dict_end (&declarations));
  if (self->refusals->len == 0)
    cs_adoption_check_space (self);
  cs_adoption_then (self, 0, survey);
}

/* Returns whether it will answer @request. If the group exists, the engine does that. */
gboolean
cs_adoption_take_application (const CsAdoptionHost *host, CsRequest *request)
{
  gboolean starts = cs_adoption_get_flag (request->options, "start");
  g_autoptr (GVariantIter) resources = NULL;
  g_autofree char *existing = NULL;
  CsAdoption *self = NULL;
  const char *volume_type = cs_adoption_find_volume_type (cs_engine_get_model (host->engine)), *name, *type;
  guint n_volumes = 0;

  g_variant_get (request->parameters, "(&s@a{sv}a(sssa{sv}a{sv}))", &name, NULL, &resources);
  while (g_variant_iter_next (resources, "(&s&s&s@a{sv}@a{sv})", NULL, &type, NULL, NULL, NULL))
    n_volumes += g_strcmp0 (type, volume_type) == 0 ? 1 : 0;
  existing = cs_model_find (cs_engine_get_model (host->engine), CS_OBJECT_GROUP, name);
  if ((n_volumes == 0 && !starts) || existing != NULL || cs_adoption_get_flag (request->options, CS_VOLUME_PLACED))
    return FALSE;
  if (n_volumes != 1)
    cs_request_return_new_error (
      request, CLUSTER_ERROR_INVALID_ARGUMENT, "%s",
      _ ("An application can have only one replicated volume, and the option “start” needs one"));
  else if (!starts || cs_request_require (request, CS_RIGHT_OPERATE))
    self = cs_adoption_new (host, request);
  if (self == NULL)
    return TRUE;
  self->group = cs_adoption_format (self, "%s", name);
  self->volume.type = volume_type;
  cs_adoption_then (self, 0, read_application);
  return TRUE;
}
