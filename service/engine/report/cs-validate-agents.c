/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-findings.h"
#include "cs-validate.h"

static const char *
get_parameter (CsResource *resource, const char *name)
{
  GVariant *parameters = g_hash_table_lookup (resource->private_properties, "Parameters");
  const char *value = NULL;

  if (parameters != NULL && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("a{ss}")))
    g_variant_lookup (parameters, name, "&s", &value);
  return value;
}

/* drbd-fence-peer looks for exactly this rule. */
static void
validate_drbd (CsResource *resource, GVariantBuilder *findings)
{
  g_autofree const char **rules = cs_properties_get_strv (&resource->group->properties, CS_GROUP_PRIMARY_RULES);
  g_autofree char *rule =
    g_strconcat ("forbid defined " CS_DRBD_MARK_PREFIX, get_parameter (resource, "drbd_resource"), NULL);
  g_autofree char *advice = g_strdup_printf (_ ("Add “%s” to the PrimaryRules of its group."), rule);

  if (!g_strv_contains (rules, rule))
    cs_validate_find (findings, resource->path, "warning", advice,
                      _ ("No rule keeps an outdated node from becoming the primary of “%s”"),
                      cs_resource_get_name (resource));
}

/* @name is PROVIDER:TYPE. */
gboolean
cs_validate_has_agent (CsResource *resource, const char *name)
{
  GVariant *agent = g_hash_table_lookup (resource->private_properties, "Agent");

  return agent != NULL && g_variant_is_of_type (agent, G_VARIANT_TYPE_STRING)
         && g_str_has_suffix (g_variant_get_string (agent, NULL), name);
}

/* Several resources may export one directory to different clients. */
static void
validate_export (CsResource *resource, GVariantBuilder *findings)
{
  const char *fsid = get_parameter (resource, "fsid");

  for (guint i = 0; fsid != NULL && i < resource->group->resources->len; i++)
    {
      CsResource *other = resource->group->resources->pdata[i];

      if (cs_validate_has_agent (other, "heartbeat:exportfs") && g_strcmp0 (get_parameter (other, "fsid"), fsid) == 0
          && g_strcmp0 (get_parameter (other, "directory"), get_parameter (resource, "directory")) != 0)
        {
          cs_validate_find (findings, resource->path, "error", _ ("Give the newer share another fsid."),
                            _ ("“%s” has the same fsid as “%s”, so NFS clients get stale file handles"),
                            cs_resource_get_name (resource), cs_resource_get_name (other));
          return;
        }
    }
}

/* Finds OCF agents that run well but fail their clients in a failover, as in the nfs-share template of release 0.2. */
void
cs_validate_agent (CsResource *resource, GVariantBuilder *findings)
{
  if (cs_validate_has_agent (resource, "linbit:drbd") && resource->group != NULL)
    validate_drbd (resource, findings);
  if (cs_validate_has_agent (resource, "heartbeat:exportfs") && resource->group != NULL)
    validate_export (resource, findings);
  if (cs_validate_has_agent (resource, "heartbeat:nfsserver") && get_parameter (resource, "nfs_shared_infodir") != NULL
      && get_parameter (resource, "nfs_server_scope") == NULL)
    cs_validate_find (
      findings, resource->path, "warning",
      _ ("Switch to the agent ocf:cluster:nfs-server. The page “NFS shares” of the manual has the commands."),
      _ ("“%s” has no nfs_server_scope, so NFS clients lose their locks in a failover"),
      cs_resource_get_name (resource));
}

/* An undone or interrupted conversion leaves the old resource next to the new one. */
static void
check_conversion (GVariantBuilder *findings, CsResource *guest)
{
  GVariant *file = g_hash_table_lookup (guest->private_properties, "ConfigFile");

  for (guint i = 0; file != NULL && i < guest->group->resources->len; i++)
    {
      CsResource *other = guest->group->resources->pdata[i];
      GVariant *parameters = g_hash_table_lookup (other->private_properties, "Parameters");
      g_autoptr (GVariant) config = NULL;

      if (parameters != NULL && g_variant_is_of_type (parameters, G_VARIANT_TYPE ("a{ss}")))
        config = g_variant_lookup_value (parameters, "config", NULL);
      if (config != NULL && g_variant_equal (config, file) && cs_validate_has_agent (other, "heartbeat:VirtualDomain"))
        cs_validate_find (
          findings, guest->path, "error", _ ("Take the group offline, and delete the VirtualDomain resource."),
          _ ("“%s” and “%s” control the same guest"), cs_resource_get_name (guest), cs_resource_get_name (other));
    }
}

static void
check_rename (GVariantBuilder *findings, CsResource *guest, GVariant *state)
{
  GVariant *domain = g_hash_table_lookup (guest->private_properties, "Domain");
  g_autofree char *source = NULL, *name = NULL;

  if (domain != NULL && g_variant_is_of_type (domain, G_VARIANT_TYPE_STRING)
      && g_variant_lookup (state, "source", "s", &source) && g_variant_lookup (state, "name", "s", &name)
      && g_str_equal (source, g_variant_get_string (domain, NULL)) && !g_uuid_string_is_valid (source)
      && !g_str_equal (source, name))
    cs_validate_find (findings, guest->path, "warning", _ ("Set the property Domain to the new name."),
                      _ ("The guest of “%s” was renamed to “%s”, but an exported configuration has its old name"),
                      cs_resource_get_name (guest), name);
}

/* @state (nullable) is the saved state of @guest. */
void
cs_validate_guest (GVariantBuilder *findings, CsResource *guest, GVariant *state)
{
  check_conversion (findings, guest);
  if (state != NULL)
    check_rename (findings, guest, state);
}
