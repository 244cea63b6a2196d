/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-chosen-check.h"
#include "cs-clone.h"
#include "cs-dependencies.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-health-check.h"
#include "cs-health-url.h"
#include "cs-outside-check.h"
#include "cs-record.h"
#include "cs-runtime.h"

/* The configuration of a resource's HealthCheck, and whether it has ever passed. */

#define ID_LENGTH 16

static const char *
get_text (CsResource *resource, guint property)
{
  return cs_properties_get_string (&resource->properties, property);
}

static const char *
get_address (const CsResource *resource)
{
  GVariant *value = g_hash_table_lookup (resource->private_properties, "Address");

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL) : "";
}

/* Returns: (nullable): the virtual IP address that @resource depends on, directly or not. Of several, the one whose
 * resource has the first name, so that all nodes agree. */
char *
cs_health_check_dup_address (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) providers = g_ptr_array_new ();
  const char *address = NULL, *name = NULL;

  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS, providers);
  for (guint i = 0; i < providers->len; i++)
    {
      CsResource *provider = providers->pdata[i];

      if (provider != resource && g_hostname_is_ip_address (get_address (provider))
          && (name == NULL || g_strcmp0 (cs_resource_get_name (provider), name) < 0))
        {
          name = cs_resource_get_name (provider);
          address = get_address (provider);
        }
    }
  return g_strdup (address);
}

/* Returns: (transfer floating): the virtual IP addresses at which clients reach @resource, as `as`: those that it
 * depends on, and those that follow its clone. There are none with OutsideCheck=none. */
GVariant *
cs_health_check_list_addresses (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) related = g_ptr_array_new (), addresses = g_ptr_array_new ();
  g_autoptr (GPtrArray) followers =
    cs_resource_is_instance (resource) ? cs_group_links_list_dependents (self->model, resource->group) : NULL;

  if (g_str_equal (get_text (resource, CS_RESOURCE_OUTSIDE_CHECK), CS_OUTSIDE_CHECK_NONE))
    return g_variant_new_strv (NULL, 0);
  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS, related);
  for (guint i = 0; followers != NULL && i < followers->len; i++)
    g_ptr_array_extend (related, ((CsGroup *) followers->pdata[i])->resources, NULL, NULL);
  for (guint i = 0; i < related->len; i++)
    if (g_hostname_is_ip_address (get_address (related->pdata[i])))
      g_ptr_array_add (addresses, (gpointer) get_address (related->pdata[i]));
  return g_variant_new_strv ((const char *const *) addresses->pdata, addresses->len);
}

/* Returns: (nullable): the address that replaces an empty host */
static char *
dup_default_host (CsEngine *self, CsResource *resource)
{
  const char *check = cs_resource_get_health_check (resource);
  g_autoptr (CsHealthUrl) url = cs_health_is_url (check) ? cs_health_url_parse (check, NULL, NULL) : NULL;

  return url != NULL && url->has_default_host ? cs_health_check_dup_address (self, resource) : NULL;
}

/* Whether the check of an instance names a virtual IP address that follows its clone. It then tests only the holder. */
static gboolean
asks_holder (CsEngine *self, CsResource *resource)
{
  const char *check = cs_resource_get_health_check (resource);
  g_autoptr (CsHealthUrl) url =
    cs_resource_is_instance (resource) && cs_health_is_url (check) ? cs_health_url_parse (check, NULL, NULL) : NULL;
  g_autoptr (GPtrArray) groups =
    url != NULL && url->host != NULL ? cs_group_links_list_dependents (self->model, resource->group) : NULL;

  for (guint i = 0; groups != NULL && i < groups->len; i++)
    {
      const GPtrArray *resources = ((CsGroup *) groups->pdata[i])->resources;

      for (guint j = 0; j < resources->len; j++)
        if (g_ascii_strcasecmp (get_address (resources->pdata[j]), url->host) == 0)
          return TRUE;
    }
  return FALSE;
}

/* The ID covers the settings that can make a healthy service miss its check. */
static char *
dup_id (CsResource *resource, const char *host)
{
  g_autofree char *text = g_strdup_printf (
    "%u %s %s", g_variant_get_uint32 (cs_properties_get (&resource->properties, CS_RESOURCE_HEALTH_CHECK_TIMEOUT)),
    host != NULL ? host : "", cs_resource_get_health_check (resource));
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  return g_strndup (digest, ID_LENGTH);
}

static char *
dup_key (CsResource *resource)
{
  return g_strconcat (CS_CHECKS_PASSED_FOLDER, cs_resource_get_definition (resource)->id, NULL);
}

static gboolean
is_recorded (CsEngine *self, CsResource *resource, const char *id)
{
  g_autofree char *key = dup_key (resource);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
         && g_str_equal (g_variant_get_string (value, NULL), id);
}

/* Whether HealthCheck has passed with its present configuration, on any node. */
gboolean
cs_health_check_has_passed (CsEngine *self, CsResource *resource)
{
  g_autofree char *host = dup_default_host (self, resource), *id = dup_id (resource, host);

  return is_recorded (self, resource, id);
}

/* Whether the cluster has chosen the check, and it has passed on any node. After a start, its failure is an outage even
 * before it may start a recovery. */
gboolean
cs_health_check_is_proven_choice (CsEngine *self, CsResource *resource)
{
  return cs_chosen_check_is_used (resource)
         && !g_str_equal (get_text (resource, CS_RESOURCE_HEALTH_CHECK_ACTION), "report")
         && cs_health_check_has_passed (self, resource);
}

/* Whether the resource has a HealthCheck whose failure starts a recovery. */
gboolean
cs_health_check_acts (CsEngine *self, CsResource *resource)
{
  const char *action = get_text (resource, CS_RESOURCE_HEALTH_CHECK_ACTION);

  return *cs_resource_get_health_check (resource) != '\0'
         && (cs_resource_check_demands_recovery (resource)
             || (g_str_equal (action, "auto") && cs_health_check_has_passed (self, resource)));
}

/* Returns how long the missed check of @resource had waited for an answer when it was reported. */
gint64
cs_health_check_get_wait_us (CsResource *resource)
{
  const char *check = cs_resource_get_health_check (resource);
  guint wait_ms = cs_properties_get_uint (&resource->properties, CS_RESOURCE_HEALTH_CHECK_TIMEOUT);
  g_autoptr (CsHealthUrl) url = NULL;

  if (!resource->check.has_timed_out || *check == '\0')
    return 0;
  url = cs_health_is_url (check) ? cs_health_url_parse (check, NULL, NULL) : NULL;
  if (url != NULL && url->scheme->poke != NULL && resource->check.evidence != CS_EVIDENCE_BUSY)
    wait_ms = MIN (wait_ms, 2 * CS_HEALTH_POKE_MS);
  return wait_ms * G_TIME_SPAN_MILLISECOND;
}

/* Adds the key `Check`, if the resource has a HealthCheck; see CsOrder. Otherwise the settings that were made
 * explicitly apply to the module's CheckCommand. */
void
cs_health_check_add_config (CsEngine *self, CsResource *resource, GVariantBuilder *config)
{
  static const guint shared[] = { CS_RESOURCE_HEALTH_CHECK_INTERVAL, CS_RESOURCE_HEALTH_CHECK_MISSES,
                                  CS_RESOURCE_HEALTH_CHECK_ACTION };
  const CsProperties *properties = &resource->properties;
  g_autofree char *host = NULL, *id = NULL;
  GVariantBuilder check;

  if (!cs_resource_has_common_check (resource))
    {
      for (guint i = 0; i < G_N_ELEMENTS (shared); i++)
        if (properties->values[shared[i]] != NULL)
          cs_dictionary_add (config, properties->specs[shared[i]].name, properties->values[shared[i]]);
      return;
    }
  host = dup_default_host (self, resource);
  id = dup_id (resource, host);
  g_variant_builder_init (&check, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add (&check, "Target", cs_properties_get (properties, CS_RESOURCE_HEALTH_CHECK));
  cs_dictionary_add (&check, "IntervalMs", cs_properties_get (properties, CS_RESOURCE_HEALTH_CHECK_INTERVAL));
  cs_dictionary_add (&check, "TimeoutMs", cs_properties_get (properties, CS_RESOURCE_HEALTH_CHECK_TIMEOUT));
  cs_dictionary_add (&check, "Misses", cs_properties_get (properties, CS_RESOURCE_HEALTH_CHECK_MISSES));
  cs_dictionary_add (&check, "Action", cs_properties_get (properties, CS_RESOURCE_HEALTH_CHECK_ACTION));
  cs_dictionary_add (&check, "Id", g_variant_new_string (id));
  /* No start waits for a check that nobody asked for. The server may have been set to listen elsewhere. */
  cs_dictionary_add (&check, "HasPassed",
                     g_variant_new_boolean (!cs_chosen_check_is_used (resource) && is_recorded (self, resource, id)));
  cs_dictionary_add (&check, "AsksHolder", g_variant_new_boolean (asks_holder (self, resource)));
  if (properties->values[CS_RESOURCE_HEALTH_CHECK_TIMEOUT] != NULL
      || properties->values[CS_RESOURCE_HEALTH_CHECK_MISSES] != NULL)
    cs_dictionary_add (&check, "HasOwnLimits", g_variant_new_boolean (TRUE));
  if (host != NULL)
    cs_dictionary_add (&check, "Address", g_variant_new_string (host));
  cs_dictionary_add (config, "Check", g_variant_builder_end (&check));
}

/* The check has passed on this node with the configuration @id. Records that, unless it is outdated or known. */
void
cs_health_check_note_passed (CsEngine *self, CsResource *resource, const char *id)
{
  g_autofree char *host = NULL, *current = NULL, *key = NULL;

  if (id == NULL || *id == '\0' || is_recorded (self, resource, id))
    return;
  host = dup_default_host (self, resource);
  current = dup_id (resource, host);
  key = dup_key (resource);
  if (g_str_equal (id, current))
    cs_transaction_set (cs_engine_get_record (self), key, g_variant_new_string (id));
}
