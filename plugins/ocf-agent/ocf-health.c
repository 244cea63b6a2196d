/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "ocf-compat/compat-attribute.h"
#include "ocf-health.h"

/* Agents whose monitor succeeds whatever it finds, and stores the finding in a node attribute for Pacemaker's location
 * rules. Their parameter `name` overrides the attribute's name. */
static const struct
{
  const char *type;
  const char *prefix;
  const char *parameter; /* (nullable): its value follows @prefix */
} reporters[] = {
  { "ethmonitor", "ethmonitor-", "interface" },
  { "ovsmonitor", "ovsmonitor-", "bond" },
  { "ping", "pingd", NULL },
  { "pingd", "pingd", NULL },
};

static const char *
get_parameter (const OcfSetup *setup, const char *name)
{
  const char *value = "";

  if (name != NULL && setup->parameters != NULL)
    g_variant_lookup (setup->parameters, name, "&s", &value);
  return value;
}

static char *
dup_attribute_name (const OcfSetup *setup)
{
  const char *name = get_parameter (setup, "name");

  for (gsize i = 0; i < G_N_ELEMENTS (reporters); i++)
    if (g_str_equal (reporters[i].type, setup->identity->type))
      return *name != '\0' ? g_strdup (name)
                           : g_strconcat (reporters[i].prefix, get_parameter (setup, reporters[i].parameter), NULL);
  return NULL;
}

/**
 * ocf_health_check:
 * @resource: a resource whose start or monitor has just succeeded
 * @setup: its setup
 * @error: %CLUSTER_ERROR_FAILED
 *
 * In a plain group, a lost connection that an agent reports in a node attribute is a failure of the resource, which
 * moves the group. In a clone the agent keeps running, and placement rules act on the attribute.
 *
 * Returns: whether the agent has reported no loss
 */
gboolean
ocf_health_check (ClusterResource *resource, const OcfSetup *setup, GError **error)
{
  g_autofree char *name = cluster_resource_get_max_instances (resource) == 0 ? dup_attribute_name (setup) : NULL;
  g_autofree char *value =
    name != NULL ? compat_attribute_get (resource->run_directory, resource->node_name, name) : NULL;

  if (g_strcmp0 (value, "0") != 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _ ("agent '%s' reports that this node has no connectivity (%s=0)"), setup->identity->text, name);
  return FALSE;
}
