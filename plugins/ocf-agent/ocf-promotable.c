/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "ocf-promotable.h"

/* Agents that can be promoted but also run as one plain copy, and the parameter that would make them promotable when it has another value.
 *
 * Source: the agents' own metadata in resource-agents 4.12. */
static const struct
{
  const char *identity;
  const char *parameter; /* (nullable): they run plainly whatever is set */
  const char *plain;     /* values, separated by `|`; unset counts as the first */
} plain_agents[] = {
  { "ocf:heartbeat:SAPInstance", NULL, NULL },
  { "ocf:heartbeat:conntrackd", NULL, NULL },
  { "ocf:heartbeat:db2", NULL, NULL },
  { "ocf:heartbeat:mysql", "replication_user", "|root" },
  { "ocf:heartbeat:pgsql", "rep_mode", "none" },
};

static gboolean
has_plain_value (GVariant   *parameters,
                 const char *parameter,
                 const char *plain)
{
  g_auto(GStrv) values = g_strsplit (plain, "|", -1);
  const char *value = values[0];

  if (parameters != NULL)
    g_variant_lookup (parameters, parameter, "&s", &value);
  return g_strv_contains ((const char *const *) values, value);
}

static gboolean
is_plain (const OcfIdentity *identity,
          GVariant          *parameters)
{
  for (gsize i = 0; i < G_N_ELEMENTS (plain_agents); i++)
    if (g_str_equal (plain_agents[i].identity, identity->text))
      return plain_agents[i].parameter == NULL || has_plain_value (parameters, plain_agents[i].parameter, plain_agents[i].plain);
  return FALSE;
}

/**
 * ocf_promotable_check:
 * @identity: an agent
 * @metadata: its metadata
 * @parameters: (nullable): `a{ss}`
 * @error: %CLUSTER_ERROR_UNSUPPORTED, with the agent's name
 *
 * An agent with the actions `promote` and `demote` means to be started on several nodes, one of which is promoted. Started as a plain resource it
 * would say that it runs, and serve nothing.
 *
 * Returns: whether the agent can be used outside a clone with primaries
 */
gboolean
ocf_promotable_check (const OcfIdentity  *identity,
                      const OcfMetadata  *metadata,
                      GVariant           *parameters,
                      GError            **error)
{
  if (ocf_metadata_find_action (metadata, "promote") == NULL || is_plain (identity, parameters))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
               _("agent '%s' is promotable and serves nothing until it is promoted; create the resource in a clone with a primary: "
                 "cluster group create NAME --clone --primaries=1"),
               identity->text);
  return FALSE;
}
