/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-asked.h"
#include "cs-calls-depend.h"
#include "cs-calls-submit.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-group-links.h"
#include "cs-method-handlers.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"

/* Calls about dependencies between groups. The gate checks the result for cycles. */

static CsGroup *
find_provider (CsEngine *self, CsRequest *request)
{
  g_autofree char *id = NULL;
  CsGroup *group = NULL;
  CsObjectKind kind;
  const char *path;

  g_variant_get (request->parameters, "(&o)", &path);
  if (cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_GROUP)
    group = cs_model_get_group (self->model, id);
  if (group == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _ ("Group %s does not exist"), path);
  return group;
}

static CsLinkFlags
get_flag (CsRequest *request, const char *option, CsLinkFlags flag)
{
  gboolean is_set = FALSE;

  g_variant_lookup (request->options, option, "b", &is_set);
  return is_set ? flag : 0;
}

/* Replaces the entry for @provider with @words, or removes it if @words is NULL. */
static void
submit (CsEngine *self, CsRequest *request, CsGroup *group, CsGroup *provider, const char *words)
{
  const GArray *links = cs_group_links_get (self->model, group);
  CsTransaction *change = cs_engine_new_change (self, request);
  g_autoptr (GVariant) value = NULL;
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{ss}"));
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (!g_str_equal (link->provider, provider->id))
        g_variant_builder_add (&builder, "{ss}", link->provider, cs_link_flags_to_string (link->flags));
    }
  if (words != NULL)
    g_variant_builder_add (&builder, "{ss}", provider->id, words);
  value = g_variant_ref_sink (g_variant_builder_end (&builder));
  if (g_variant_n_children (value) > 0)
    cs_engine_set (change, CS_OBJECT_GROUP, group->id, "DependsOn", value);
  else
    cs_engine_unset (change, CS_OBJECT_GROUP, group->id, "DependsOn");
  change->summary = words != NULL ? g_strdup_printf (_ ("Group “%s” now depends on group “%s” (%s)"),
                                                     cs_group_get_name (group), cs_group_get_name (provider), words)
                                  : g_strdup_printf (_ ("Group “%s” no longer depends on group “%s”"),
                                                     cs_group_get_name (group), cs_group_get_name (provider));
  cs_calls_submit (self, request, change, NULL, NULL, NULL);
}

void
cs_method_group_add_dependency (CsEngine *self, CsRequest *request)
{
  CsGroup *group = cs_model_get_group (self->model, request->object_id), *provider = find_provider (self, request);
  CsLinkFlags flags =
    get_flag (request, "same-node", CS_LINK_SAME_NODE) | get_flag (request, "primary", CS_LINK_PRIMARY)
    | get_flag (request, "optional", CS_LINK_OPTIONAL) | get_flag (request, "start-only", CS_LINK_START_ONLY)
    | get_flag (request, "for-primary", CS_LINK_FOR_PRIMARY) | get_flag (request, "follow-only", CS_LINK_FOLLOW_ONLY)
    | get_flag (request, "prefer-node", CS_LINK_PREFER_NODE);
  const CsLink *link = provider != NULL ? cs_group_links_find (self->model, group, provider) : NULL;

  if (provider == NULL)
    return;
  if (link != NULL && link->flags == flags)
    cs_request_return_new_error (request, CLUSTER_ERROR_EXISTS, _ ("Group “%s” already depends on group “%s”"),
                                 cs_group_get_name (group), cs_group_get_name (provider));
  else if (!(flags & (CS_LINK_OPTIONAL | CS_LINK_START_ONLY))
           && (group->state == CS_GROUP_ONLINE || group->state == CS_GROUP_PARTIAL) && group->resources->len > 0
           && (!cs_group_is_desired (provider) || provider->state == CS_GROUP_FAILED
               || provider->state == CS_GROUP_BLOCKED))
    cs_request_return_new_error (
      request, CLUSTER_ERROR_INVALID_STATE,
      _ (
        "Group “%s” is not online, so the dependency would stop group “%s”. Bring it online first: cluster group online %s"),
      cs_group_get_name (provider), cs_group_get_name (group), CS_WORD (cs_group_get_name (provider)));
  else
    submit (self, request, group, provider, cs_link_flags_to_string (flags));
}

void
cs_method_group_remove_dependency (CsEngine *self, CsRequest *request)
{
  CsGroup *group = cs_model_get_group (self->model, request->object_id), *provider = find_provider (self, request);

  if (provider != NULL && cs_group_links_find (self->model, group, provider) == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_DEPENDENCY_MISSING,
                                 _ ("Group “%s” does not depend on group “%s”"), cs_group_get_name (group),
                                 cs_group_get_name (provider));
  else if (provider != NULL)
    submit (self, request, group, provider, NULL);
}

static void
start_provider (CsEngine *self, CsTransaction *change, CsGroup *provider, CsGroup *dependent)
{
  g_autofree char *message = NULL;

  if (cs_group_is_desired (provider) && provider->state == CS_GROUP_ONLINE)
    return;
  cs_asked_add (self, change, CS_OBJECT_GROUP, provider->id, CS_ASKED_AFRESH);
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, provider->id, "ColdHeld");
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, provider->id, "Failovers");
  if (cs_group_is_desired (provider))
    return;
  cs_engine_set (change, CS_OBJECT_GROUP, provider->id, "PersistentState", g_variant_new_boolean (TRUE));
  cs_ownership_drop (self, change, CS_OBJECT_GROUP, provider->id, "OfflineUntil");
  message =
    g_strdup_printf (_ ("Requested to come online, because group “%s” depends on it"), cs_group_get_name (dependent));
  cs_transaction_add_event (change,
                            cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "online-requested", provider->path,
                                          cs_group_get_name (provider), "DependsOn", NULL, message));
}

/* @change brings @group online. Adds its mandatory providers, and theirs. */
void
cs_calls_start_providers (CsEngine *self, CsTransaction *change, CsGroup *group)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();

  g_ptr_array_add (groups, group);
  for (guint i = 0; i < groups->len; i++)
    {
      const GArray *links = cs_group_links_get (self->model, groups->pdata[i]);

      for (guint j = 0; j < links->len; j++)
        {
          const CsLink *link = &g_array_index (links, CsLink, j);
          CsGroup *provider = cs_model_get_group (self->model, link->provider);

          if (provider == NULL || (link->flags & CS_LINK_OPTIONAL) || !g_hash_table_add (seen, provider))
            continue;
          start_provider (self, change, provider, groups->pdata[i]);
          g_ptr_array_add (groups, provider);
        }
    }
}
