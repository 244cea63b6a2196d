/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-first-start.h"
#include "cs-level.h"
#include "cs-migrate.h"

static CsTransaction *
make_cluster (const char *cluster_name,
              const char *cluster_id,
              const char *node_id,
              const char *node_name)
{
  CsTransaction *change = cs_transaction_new ();
  g_autofree char *name_key = g_strconcat ("/nodes/", node_id, "/Name", NULL);

  change->host = g_strdup (node_name);
  change->summary = g_strdup_printf (_("Cluster “%s” created with node “%s”"), cluster_name, node_name);
  cs_transaction_add_condition (change, CS_CONDITION_ABSENT, "/cluster/Name", NULL, 0);
  cs_transaction_set (change, "/cluster/Name", g_variant_new_string (cluster_name));
  cs_transaction_set (change, "/cluster/Id", g_variant_new_string (cluster_id));
  cs_migrate_store_defaults (change, "/cluster", CS_OBJECT_CLUSTER, NULL, NULL);
  cs_transaction_set (change, name_key, g_variant_new_string (node_name));
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "cluster-created", "/org/cluster/Cluster", cluster_name, NULL, NULL, change->summary));
  return change;
}

static void
first_change_done (guint64       index,
                   const GError *error,
                   gpointer      user_data)
{
  GError **outcome = user_data;

  *outcome = error != NULL ? g_error_copy (error) : g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, "done");
}

/* At the start only, before anything else runs: commits and waits. */
static gboolean
commit_and_wait (CsDatabase     *database,
                 CsTransaction  *change,
                 GError        **error)
{
  GError *outcome = NULL;

  cs_database_submit (database, change, 0, first_change_done, &outcome);
  while (outcome == NULL)
    g_main_context_iteration (NULL, TRUE);
  if (g_error_matches (outcome, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    {
      g_error_free (outcome);
      return TRUE;
    }
  g_propagate_error (error, outcome);
  return FALSE;
}

static gboolean
record_recovery (CsDatabase  *database,
                 CsModel     *model,
                 GError     **error)
{
  const CsRecovery *recovery = cs_database_get_recovery (database);
  CsTransaction *change;

  if (recovery == NULL || recovery->message == NULL)
    return TRUE;
  change = cs_transaction_new ();
  change->summary = g_strdup (recovery->message);
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_CRITICAL, "database-recovered", "/org/cluster/Cluster",
                                                  cs_model_get_name (model, CS_OBJECT_CLUSTER, ""), NULL, NULL, recovery->message));
  return commit_and_wait (database, change, error);
}

/* A new cluster has no older nodes, so it starts at the highest level. Call this just before submitting its first transaction. */
void
cs_first_start_set_level (CsDatabase *database)
{
  cs_database_raise_level (database, cs_database_get_understood (database), 0, NULL, NULL);
}

/**
 * cs_first_start_run:
 * @database: the open database
 * @model: loaded from it
 * @is_standalone: make a cluster of this node alone when the machine belongs to none
 * @cluster_name: (nullable): its name; %NULL: the node's
 * @node_name: (nullable): the node's name; %NULL: the host's
 * @error: %CLUSTER_ERROR_NOT_READY: the machine belongs to no cluster and none was to be made; or of the database
 *
 * Makes the cluster when the database is new, and records what opening the database found. Runs the main loop until that is durable;
 * only at the start, before anything else runs.
 *
 * Returns: whether the machine belongs to a cluster now
 */
gboolean
cs_first_start_run (CsDatabase  *database,
                    CsModel     *model,
                    gboolean     is_standalone,
                    const char  *cluster_name,
                    const char  *node_name,
                    GError     **error)
{
  gboolean is_new = cs_tree_lookup (cs_model_get_tree (model), "/cluster/Name", NULL) == NULL;
  g_autofree char *id = g_uuid_string_random ();

  if (node_name == NULL)
    node_name = g_get_host_name ();
  if (cluster_name == NULL)
    cluster_name = node_name;
  if (is_new && !is_standalone)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("This machine does not belong to a cluster. To "
                                                                    "create a single-node cluster, start clusterd with "
                                                                    "--standalone"));
      return FALSE;
    }
  if (is_new)
    cs_first_start_set_level (database);
  else if (cs_database_is_unraised (database))
    cs_database_raise_level (database, CS_LEVEL_OLDEST, 0, NULL, NULL);
  if (is_new && !commit_and_wait (database, make_cluster (cluster_name, id, CS_FIRST_NODE_ID, node_name), error))
    return FALSE;
  return record_recovery (database, model, error);
}

/**
 * cs_first_start_found:
 * @identity: the founder's
 * @addresses: (nullable): of the founder, one a link
 *
 * Done twice, the second is refused as a conflict.
 *
 * Returns: (transfer full): the first entries of a cluster of several nodes
 */
CsTransaction *
cs_first_start_found (const CsIdentity  *identity,
                      const char *const *addresses)
{
  g_autofree char *node = g_strdup_printf ("%" PRIu32, identity->node);
  g_autofree char *key = g_strconcat ("/nodes/", node, "/Addresses", NULL);
  CsTransaction *change = make_cluster (identity->cluster_name, identity->cluster_id, node, identity->node_name);

  if (addresses != NULL)
    cs_transaction_set (change, key, g_variant_new_strv (addresses, -1));
  return change;
}
