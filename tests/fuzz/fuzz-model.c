/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stddef.h>
#include <stdint.h>

#include "cs-engine.h"

/*
 * Transactions of any content, applied to a model with an engine on it. Four bytes are a change: what, of which object, which property,
 * which value; 0xff ends a transaction. Behind each the model must be what a model loaded from the same tree is.
 */

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

static const char *const folders[] = { "/groups/", "/resources/", "/nodes/", "/types/", "/cluster/", "/applications/" };
static const char *const ids[] = { "1", "2", "3", "app" };
static const char *const properties[] = {
  "Name", "Group", "Owner", "Type", "DependencyExpression", "PersistentState", "Stopped", "Paused", "Hold", "OfflineUntil", "Maintenance", "Priority", "private/x",
};
static const char *const values[] = {
  "'1'", "'2'", "'3'", "'app'", "'1 & 2'", "'(1 | 3)'", "'((('", "true", "false", "'online'", "'offline'", "uint64 5", "uint32 7", "''", "{'until': <uint64 9>}", "@a{sv} {}",
};

static void
add_change (CsTransaction *transaction,
            const uint8_t *at)
{
  g_autofree char *object = g_strconcat (folders[at[1] % G_N_ELEMENTS (folders)], ids[at[1] / G_N_ELEMENTS (folders) % G_N_ELEMENTS (ids)], NULL);
  g_autofree char *key = g_strconcat (object, "/", properties[at[2] % G_N_ELEMENTS (properties)], NULL);

  if (at[0] % 8 == 0)
    cs_transaction_delete_tree (transaction, object);
  else if (at[0] % 8 == 1)
    cs_transaction_delete (transaction, key);
  else
    cs_transaction_set (transaction, key, g_variant_new_parsed (values[at[3] % G_N_ELEMENTS (values)]));
}

static gboolean
copy_key (const char *key,
          GVariant   *value,
          guint64     revision,
          gpointer    user_data)
{
  cs_tree_set (user_data, key, value, revision);
  return TRUE;
}

static void
compare (CsModel *model)
{
  g_autoptr(CsModel) fresh = cs_model_new ("1");
  g_autoptr(GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP), resources = cs_model_list (model, CS_OBJECT_RESOURCE);
  g_autoptr(GPtrArray) fresh_groups = NULL, fresh_resources = NULL;

  cs_tree_visit (cs_model_get_tree (model), "", copy_key, cs_model_get_tree (fresh));
  cs_model_load (fresh, 1);
  fresh_groups = cs_model_list (fresh, CS_OBJECT_GROUP);
  fresh_resources = cs_model_list (fresh, CS_OBJECT_RESOURCE);
  g_assert_cmpuint (groups->len, ==, fresh_groups->len);
  g_assert_cmpuint (resources->len, ==, fresh_resources->len);
  for (guint i = 0; i < groups->len; i++)
    g_assert_cmpuint (((CsGroup *) groups->pdata[i])->resources->len, ==, ((CsGroup *) fresh_groups->pdata[i])->resources->len);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *one = resources->pdata[i], *other = fresh_resources->pdata[i];

      g_assert_cmpstr (one->id, ==, other->id);
      g_assert_cmpstr (cs_resource_get_name (one), ==, cs_resource_get_name (other));
      g_assert_cmpuint (one->dependents->len, ==, other->dependents->len);
      g_assert_true ((one->group == NULL) == (other->group == NULL) && (one->expression == NULL) == (other->expression == NULL));
      g_assert_true ((one->type == NULL) == (other->type == NULL));
    }
}

static void
apply (CsModel       *model,
       CsEngine      *engine,
       CsTransaction *transaction,
       guint64        index)
{
  const CsClock now = { index * 1000, index * 1000 };
  g_autoptr(CsApplied) applied = cs_transaction_apply (transaction, cs_model_get_tree (model), index, now.wall_us);

  cs_model_applied (model, applied);
  cs_engine_applied (engine, applied, &now);
  cs_engine_tick (engine, &now);
  g_ptr_array_unref (cs_engine_take_actions (engine, &now));
  compare (model);
}

/* Nothing is committed here, so the tree already says that the node is admitted. */
static void
admit_node (CsModel       *model,
            CsEngine      *engine,
            const CsClock *now)
{
  g_autoptr(CsMembership) membership = cs_membership_new ();
  CsMember *member = cs_member_new ("1");

  cs_tree_set (cs_model_get_tree (model), "/nodes/1/Name", g_variant_new_string ("n1"), 1);
  cs_tree_set (cs_model_get_tree (model), "/nodes/1/Membership", g_variant_new_string (CS_MEMBERSHIP_UP), 1);
  cs_tree_set (cs_model_get_tree (model), "/nodes/1/Incarnation", g_variant_new_uint64 (1), 1);
  cs_model_load (model, 1);
  member->incarnation = 1;
  member->can_host = member->can_probe = member->is_synced = TRUE;
  g_ptr_array_add (membership->members, member);
  membership->has_quorum = membership->leads = TRUE;
  cs_engine_set_membership (engine, membership, now);
  cs_engine_set_lease (engine, now->steady_us, G_MAXINT64, TRUE, now);
}

int
LLVMFuzzerTestOneInput (const uint8_t *data,
                        size_t         size)
{
  static const CsClock begin = { 1, 1 };
  g_autoptr(CsModel) model = cs_model_new ("1");
  g_autoptr(CsEngine) engine = cs_engine_new (model);
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(CsReport) settled = cs_report_new (CS_REPORT_SETTLED, NULL, 0);
  guint64 index = 1;

  admit_node (model, engine, &begin);
  cs_engine_start (engine, &begin);
  cs_engine_report (engine, settled, &begin);
  for (size_t i = 0; i < size && index < 100;)
    {
      if (data[i] == 0xff || size - i < 4)
        {
          apply (model, engine, transaction, ++index);
          cs_transaction_free (transaction);
          transaction = cs_transaction_new ();
          i++;
          continue;
        }
      add_change (transaction, data + i);
      i += 4;
    }
  apply (model, engine, transaction, ++index);
  return 0;
}
