/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-catalog.h"
#include "ocf-setup.h"

/* Where neither the administrator nor the agent says how long an action may take; also the least that is believed of an agent */
#define TIMEOUT_DEFAULT_MS 20000
/* How often the checks of a running resource ask again an agent that has not described itself */
#define METADATA_RETRY_US (5 * G_TIME_SPAN_MINUTE)

/* @id is NULL for a clone. Its instances have different ids, but agents must see one name on all nodes. */
char *
ocf_setup_build_instance (const char *name,
                          const char *id)
{
  g_autofree char *digest = NULL;

  if (id != NULL)
    return ocf_environment_build_instance (name, id);
  digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, name, -1);
  digest[16] = '\0';
  return ocf_environment_build_instance (name, digest);
}

/**
 * ocf_setup_read:
 * @resource: a resource
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, %CLUSTER_ERROR_UNSUPPORTED: what is wrong with its properties
 *
 * Reads the properties and asks the agent to describe itself, unless that has failed before: a stop must not wait for it. See
 * ocf_setup_retry_metadata().
 *
 * Returns: (transfer full): all that an action needs
 */
OcfSetup *
ocf_setup_read (ClusterResource  *resource,
                GError          **error)
{
  g_autoptr(OcfSetup) setup = g_atomic_rc_box_new0 (OcfSetup);
  const char *agent = NULL;

  setup->agent = cluster_resource_get_property (resource, "Agent");
  setup->parameters = cluster_resource_get_property (resource, "Parameters");
  if (setup->agent != NULL && g_variant_is_of_type (setup->agent, G_VARIANT_TYPE_STRING))
    agent = g_variant_get_string (setup->agent, NULL);
  setup->identity = ocf_identity_parse (agent, error);
  setup->instance = ocf_setup_build_instance (cluster_resource_get_name (resource),
                                              cluster_resource_get_max_instances (resource) == 0 ? cluster_resource_get_id (resource) : NULL);
  if (setup->identity == NULL || !ocf_environment_check_parameters (setup->parameters, error))
    return NULL;
  setup->metadata = ocf_catalog_get_since (setup->identity, 0, NULL);
  return g_steal_pointer (&setup);
}

/**
 * ocf_setup_retry_metadata:
 * @setup: a setup without metadata
 * @resource: its resource
 * @is_recurring: it is for a check, which does not ask every time
 *
 * Asks the agent to describe itself again.
 *
 * Returns: whether it did, so that the next ocf_setup_read() has its metadata
 */
gboolean
ocf_setup_retry_metadata (const OcfSetup  *setup,
                          ClusterResource *resource,
                          gboolean         is_recurring)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(OcfMetadata) metadata = ocf_catalog_get_since (setup->identity, g_get_monotonic_time () - (is_recurring ? METADATA_RETRY_US : 0), &error);

  if (!is_recurring && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _("meta-data: %s; actions time out after %u ms unless StartTimeoutMs, StopTimeoutMs or MonitorTimeoutMs is set"), error->message,
                          TIMEOUT_DEFAULT_MS);
  return metadata != NULL;
}

/**
 * ocf_setup_is_current:
 * @setup: a setup
 * @resource: the resource it was read from
 *
 * A property that is set anew is a new value, and what @setup holds is not freed before: to compare the pointers is enough.
 *
 * Returns: whether the properties are still the same
 */
gboolean
ocf_setup_is_current (const OcfSetup  *setup,
                      ClusterResource *resource)
{
  g_autoptr(GVariant) agent = cluster_resource_get_property (resource, "Agent");
  g_autoptr(GVariant) parameters = cluster_resource_get_property (resource, "Parameters");

  return agent == setup->agent && parameters == setup->parameters;
}

/**
 * ocf_setup_get_timeout:
 * @setup: a setup
 * @resource: its resource
 * @property: the property that says how long the action may take
 * @action: the action
 *
 * Returns: milliseconds: what the administrator says; otherwise what the agent advises, if that is enough to be believed
 */
guint
ocf_setup_get_timeout (const OcfSetup  *setup,
                       ClusterResource *resource,
                       const char      *property,
                       const char      *action)
{
  guint timeout_ms = (guint) cluster_resource_get_integer (resource, property);
  guint depth = (guint) cluster_resource_get_integer (resource, "MonitorDepth");
  const OcfAction *advice;

  if (timeout_ms != 0)
    return timeout_ms;
  advice = setup->metadata != NULL ? ocf_metadata_find_action_at_depth (setup->metadata, action, depth) : NULL;
  return advice != NULL ? MAX (advice->timeout_ms, TIMEOUT_DEFAULT_MS) : TIMEOUT_DEFAULT_MS;
}

/**
 * ocf_setup_get_monitor:
 * @setup: a setup, its agent's lock held
 * @call: a recurring monitor of it, with `meta` set
 *
 * Returns: (transfer none): the environment for @call, made only when it differs from that of the last one
 */
char **
ocf_setup_get_monitor (OcfSetup      *setup,
                       const OcfCall *call)
{
  if (setup->monitor != NULL && setup->monitor_timeout_ms == call->timeout_ms && setup->monitor_depth == call->depth
      && g_strv_equal ((const char *const *) setup->monitor_meta, (const char *const *) call->meta))
    return setup->monitor;
  g_strfreev (setup->monitor_meta);
  setup->monitor_meta = g_strdupv (call->meta);
  g_clear_pointer (&setup->monitor, g_strfreev);
  g_clear_pointer (&setup->script, g_free);
  setup->monitor = ocf_environment_build (call);
  setup->monitor_timeout_ms = call->timeout_ms;
  setup->monitor_depth = call->depth;
  return setup->monitor;
}

/**
 * ocf_setup_ref:
 * @setup: a setup
 *
 * Returns: (transfer full): @setup
 */
OcfSetup *
ocf_setup_ref (OcfSetup *setup)
{
  return g_atomic_rc_box_acquire (setup);
}

static void
setup_clear (gpointer data)
{
  OcfSetup *setup = data;

  g_clear_pointer (&setup->agent, g_variant_unref);
  g_clear_pointer (&setup->parameters, g_variant_unref);
  g_clear_pointer (&setup->identity, ocf_identity_free);
  g_clear_pointer (&setup->metadata, ocf_metadata_unref);
  g_clear_pointer (&setup->instance, g_free);
  g_clear_pointer (&setup->monitor, g_strfreev);
  g_clear_pointer (&setup->monitor_meta, g_strfreev);
  g_clear_pointer (&setup->script, g_free);
}

/**
 * ocf_setup_unref:
 * @setup: (transfer full): a setup
 *
 * Drops a reference; with the last one it is freed.
 */
void
ocf_setup_unref (OcfSetup *setup)
{
  g_atomic_rc_box_release_full (setup, setup_clear);
}
