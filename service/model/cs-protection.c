/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-targets.h"
#include "cs-protection.h"
#include "cs-safety.h"

#define SLACK_MS 1000 /* for scheduling; a hundredth is added for clock drift */

/* How well a node that fails is kept away from what it owned. */

static gboolean
is_level_usable (CsModel  *model,
                 CsNode   *node,
                 GVariant *level)
{
  GVariantIter iter;
  const char *id;

  g_variant_iter_init (&iter, level);
  while (g_variant_iter_next (&iter, "&s", &id))
    {
      CsFenceDevice *device = cs_model_get_fence_device (model, id);
      g_autofree char *fault = device != NULL ? cs_fence_targets_find_fault (model, device, node) : NULL;

      if (device == NULL || fault != NULL || g_str_equal (cs_fence_device_get_state (device), "failed"))
        return FALSE;
    }
  return g_variant_n_children (level) > 0;
}

/* Such a level succeeds, so the levels after it are never tried. */
static gboolean
is_level_dummy (CsModel  *model,
                GVariant *level)
{
  g_autofree const char **ids = g_variant_get_strv (level, NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      CsFenceDevice *device = cs_model_get_fence_device (model, ids[i]);

      if (device == NULL || cs_fence_targets_get_proof (device) != CLUSTER_FENCE_PROOF_DUMMY)
        return FALSE;
    }
  return ids[0] != NULL;
}

/**
 * cs_protection_has_devices:
 * @model: the model
 * @node: a node
 *
 * Returns: whether there is a level of fence devices none of which is known to have failed or to miss @node
 */
gboolean
cs_protection_has_devices (CsModel *model,
                           CsNode  *node)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);

      if (is_level_dummy (model, level))
        return FALSE;
      if (is_level_usable (model, node, level))
        return TRUE;
    }
  return FALSE;
}

/* Whether fencing @node is expected to report success. Unlike for cs_protection_has_devices(), a dummy agent counts. */
gboolean
cs_protection_expects_fencing (CsModel *model,
                               CsNode  *node)
{
  GVariant *levels = cs_properties_get (&node->properties, CS_NODE_FENCE_LEVELS);

  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr(GVariant) level = g_variant_get_child_value (levels, i);

      if (is_level_dummy (model, level) || is_level_usable (model, node, level))
        return TRUE;
    }
  return FALSE;
}

/**
 * cs_protection_get_promise:
 * @node: a node
 * @promise: (out): what it says in the log; valid until the next change of @node
 *
 * Reads property `SelfFencing`.
 */
void
cs_protection_get_promise (CsNode        *node,
                           CsSelfFencing *promise)
{
  g_variant_get (cs_properties_get (&node->properties, CS_NODE_SELF_FENCING), "(&sut)", &promise->watchdog, &promise->stops_ms, &promise->generation);
}

/**
 * cs_protection_is_trusted:
 * @model: the model
 * @node: a node
 *
 * Returns: whether its own watchdog ends what it ran, as surely as the cluster wants it
 */
gboolean
cs_protection_is_trusted (CsModel *model,
                          CsNode  *node)
{
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  return promise.stops_ms != 0 && (g_str_equal (promise.watchdog, "hardware") || cs_properties_get_boolean (cs_model_get_cluster (model), CS_CLUSTER_ALLOW_WEAK_WATCHDOG));
}

static gboolean
is_weak (CsNode *node)
{
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  return !g_str_equal (promise.watchdog, "hardware");
}

static gboolean
owns_any (CsModel *model,
          CsNode  *node)
{
  g_autoptr(GPtrArray) groups = cs_model_list_runnable (model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    if (g_str_equal (cs_group_get_owner (groups->pdata[i]), node->id))
      return TRUE;
  return FALSE;
}

/**
 * cs_protection_get_state:
 * @model: the model
 * @unprotected: (nullable) (element-type CsNode): gets the nodes that nothing can cut off
 *
 * Returns: (transfer none): `protected`; `protected-weak`: some nodes only by a watchdog that a hanging kernel or a paused virtual machine
 *   stops; `protected-by-quorum`: some nodes cannot be fenced, but no group needs that; `partly-protected` or `not-protected`
 */
const char *
cs_protection_get_state (CsModel   *model,
                         GPtrArray *unprotected)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  guint hosts = 0, safe = 0, weak = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      gboolean has_devices = cs_protection_has_devices (model, node);

      if (!cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST) && !owns_any (model, node))
        continue;
      hosts++;
      if (has_devices || cs_protection_is_trusted (model, node))
        safe++;
      else if (unprotected != NULL)
        g_ptr_array_add (unprotected, node);
      if (!has_devices && is_weak (node))
        weak++;
    }
  if (g_str_equal (cs_properties_get_string (cs_model_get_cluster (model), CS_CLUSTER_FENCING_POLICY), "none"))
    return "not-protected";
  if (safe < hosts && cs_safety_covers_cluster (model))
    return "protected-by-quorum";
  if (safe == 0)
    return "not-protected";
  return safe < hosts ? "partly-protected" : weak > 0 ? "protected-weak" : "protected";
}

/**
 * cs_protection_get_wait_ms:
 * @model: the model
 *
 * Returns: how long the groups of a lost node wait at most when its watchdog has to end them, in milliseconds; 0: no node's can
 */
guint
cs_protection_get_wait_ms (CsModel *model)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  guint wait_ms = 0;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsSelfFencing promise;

      /* A stopped node runs nothing, and its promise may predate a change of Detection. */
      cs_protection_get_promise (node, &promise);
      if (cs_protection_is_trusted (model, node) && !g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_DOWN))
        wait_ms = MAX (wait_ms, promise.stops_ms);
    }
  return wait_ms;
}

/**
 * cs_protection_make_promise:
 * @lease_ms: the length of the node's lease
 * @terminate_ms: how long terminating its resources may take
 * @watchdog_ms: how long after the deadline the node is certain to be reset
 *
 * Returns: the @stops_ms of a #CsSelfFencing
 */
guint
cs_protection_make_promise (guint lease_ms,
                            guint terminate_ms,
                            guint watchdog_ms)
{
  guint64 sum_ms = (guint64) lease_ms + MAX (terminate_ms, CS_PROTECTION_LEAD_MS) + watchdog_ms;

  return MIN (sum_ms + SLACK_MS + sum_ms / 100, G_MAXUINT - 1);
}

/* Returns how long after the start of its lease a node that promised @stops_ms must be reset. */
gint64
cs_protection_get_deadline_ms (guint stops_ms,
                               guint watchdog_ms)
{
  return ((gint64) stops_ms - SLACK_MS) * 100 / 101 - watchdog_ms;
}
