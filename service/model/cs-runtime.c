/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-attributes.h"
#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-proof.h"
#include "cs-runtime.h"
#include "cs-sequence.h"

/* What stands in the tree about who runs what now. A configuration of another time must not bring it back: groups would run twice. */

/**
 * cs_runtime_is_key:
 * @key: a key
 *
 * Returns: whether it says who is a member, who owns a group, what was asked of the owner, how long things took, or keeps calls from crossing each other
 */
gboolean
cs_runtime_is_key (const char *key)
{
  static const char *const of_nodes[] = { "Membership", "Incarnation", "BootId", "LostAt", "StoppedBy", "Given", "Drain", "ColdDrain", "Failback", "Sbd", "DetectedCapacity", "SelfFencing", "Ended", "Probed", "Strays", "Newcomer", "LastFenced", "LeasePromise", "FreezePromise", NULL };
  static const char *const of_groups[] = { "Owner", "LastOwner", "MovingTo", "MoveReason", "ColdMove", "Migration", "Failovers", "ColdHeld", "AwaitsRoom", "DrainedFrom", "ChosenOwner", "Phase", "Asked", "Resumed", NULL };
  static const char *const of_resources[] = { "Asked", "Resumed", "Waived", "ReportedDemands", "ChosenCheck", NULL };
  const char *name = strrchr (key, '/') + 1;
  gboolean is_direct = strchr (key + 1, '/') != NULL && strchr (strchr (key + 1, '/') + 1, '/') == name - 1;

  if (g_str_has_prefix (key, "/names/") || g_str_has_prefix (key, "/durations/") || g_str_has_prefix (key, "/fencings/") || g_str_equal (key, "/structure") ||
      g_str_has_prefix (key, CS_ATTRIBUTES_FOLDER) || g_str_has_prefix (key, "/problems/") || g_str_has_prefix (key, CS_SEQUENCE_FOLDER) ||
      g_str_has_prefix (key, "/deliveries/") || g_str_equal (key, "/cluster/Asked") || g_str_equal (key, "/cluster/Resumed") || g_str_equal (key, "/cluster/LastNodeId"))
    return TRUE;
  if (g_str_has_prefix (key, CS_LAST_RAN_FOLDER) || g_str_has_prefix (key, CS_CHECKS_PASSED_FOLDER) || g_str_has_prefix (key, CS_LOCAL_DATA_FOLDER) ||
      g_str_has_prefix (key, CS_LEARNED_FOLDER) || g_str_equal (key, CS_WITNESS_SUSPENDED_KEY))
    return TRUE;
  if (!is_direct)
    return FALSE;
  return (g_str_has_prefix (key, "/nodes/") && g_strv_contains (of_nodes, name)) || (g_str_has_prefix (key, "/groups/") && g_strv_contains (of_groups, name)) ||
         (g_str_has_prefix (key, "/resources/") && g_strv_contains (of_resources, name)) ||
         (g_str_has_prefix (key, "/fence-devices/") && g_str_equal (name, "LastTest"));
}

/* Whether the object that the key belongs to is there now; what belongs to none is. */
static gboolean
is_of_living (const char *key,
              CsTree     *tree)
{
  const char *end = strrchr (key, '/');
  g_autofree char *object = g_strndup (key, end - key), *name = g_strconcat (object, "/Name", NULL);

  if (!g_str_has_prefix (key, "/nodes/") && !g_str_has_prefix (key, "/groups/") && !g_str_has_prefix (key, "/resources/") &&
      !g_str_has_prefix (key, "/fence-devices/"))
    return TRUE;
  return strchr (object, CS_PART_SEPARATOR) != NULL || cs_tree_lookup (tree, name, NULL) != NULL;
}

static gboolean
delete_key_cb (const char *key,
               GVariant   *value,
               guint64     revision,
               gpointer    user_data)
{
  cs_transaction_delete (user_data, key);
  return TRUE;
}

/* Deletes what @tree says about the group with the id @group outside its folder: its parts, and where they ran. */
void
cs_runtime_clear_parts (CsTransaction *change,
                        CsTree        *tree,
                        const char    *group)
{
  g_autofree char *prefix = g_strdup_printf ("/groups/%s%c", group, CS_PART_SEPARATOR);
  g_autofree char *last_ran = g_strconcat (CS_LAST_RAN_FOLDER, group, "/", NULL);

  cs_tree_visit (tree, prefix, delete_key_cb, change);
  cs_tree_visit (tree, last_ran, delete_key_cb, change);
}

/* A deleted object also loses its runtime keys and any later setting, which may be a password. */
static void
clear_deleted (CsTransaction *change,
               CsTree        *tree)
{
  static const char *const folders[] = { "resources", "groups", "alerts", "fence-devices", NULL };

  for (guint i = change->changes->len; i-- > 0;)
    {
      const CsChange *one = change->changes->pdata[i];
      g_auto(GStrv) parts = g_strsplit (one->key, "/", -1);
      gboolean is_resource = g_str_has_prefix (one->key, "/resources/");
      g_autofree char *object = NULL;

      if (one->kind != CS_CHANGE_DELETE || g_strv_length (parts) != 4 || !g_str_equal (parts[3], "Name") || !g_strv_contains (folders, parts[1]))
        continue;
      object = g_strconcat ("/", parts[1], "/", parts[2], NULL);
      cs_transaction_delete_tree (change, object);
      if (!is_resource)
        {
          cs_runtime_clear_parts (change, tree, parts[2]);
          continue;
        }
      cs_runtime_forget_resource (change, parts[2]);
    }
}

/**
 * cs_runtime_keep:
 * @change: would make the tree as it was at another time
 * @tree: as it is
 *
 * Takes out of @change what would bring back who ran what then. Objects that are made anew by it get theirs, and those that it takes away lose all.
 */
void
cs_runtime_keep (CsTransaction *change,
                 CsTree        *tree)
{
  for (guint i = change->changes->len; i-- > 0;)
    {
      CsChange *one = change->changes->pdata[i];

      if (one->kind != CS_CHANGE_DELETE_TREE && cs_runtime_is_key (one->key) && (is_of_living (one->key, tree) || g_str_has_suffix (one->key, "/Migration")))
        g_ptr_array_remove_index (change->changes, i);
    }
  clear_deleted (change, tree);
}

/* Deletes the data that is stored about a resource outside its own folder. */
void
cs_runtime_forget_resource (CsTransaction *change,
                            const char    *id)
{
  g_autofree char *durations = g_strconcat ("/durations/", id, NULL), *passed = g_strconcat (CS_CHECKS_PASSED_FOLDER, id, NULL);
  g_autofree char *checkpoints = cs_checkpoint_build_key (id, NULL), *data = g_strconcat (CS_LOCAL_DATA_FOLDER, id, NULL);
  g_autofree char *learned = g_strconcat (CS_LEARNED_FOLDER, id, NULL);

  cs_transaction_delete (change, learned);
  cs_transaction_delete (change, durations);
  cs_transaction_delete (change, passed);
  cs_transaction_delete (change, data);
  cs_transaction_delete_tree (change, checkpoints);
}
