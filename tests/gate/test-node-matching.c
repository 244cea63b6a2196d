/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint.h"
#include "cs-restore.h"
#include "cs-sequence.h"
#include "cs-text.h"
#include "gate-fixture.h"

/* The source had a as node 1 and b as node 2. This cluster was built in the other order. */
#define PRESENT "[/nodes/1]\nName = 'b'\nAddresses = ['10.0.0.2']\n[/nodes/2]\nName = 'a'\nAddresses = ['10.0.0.1']\n"
#define SOURCE                                                                                                                    \
  "[/nodes/1]\nName = 'a'\nAddresses = ['10.0.0.1']\nFenceLevels = [['pdu']]\n[/nodes/2]\nName = 'b'\nAddresses = ['10.0.0.2']\n" \
  "[/interfaces/10]\nDescription = 'of a'\n[/groups/g]\nPreferredOwners = ['1', '2']\n[/resources/r]\nPossibleOwners = ['2']\n"

static CsTree *
restore (const char *present_text, const char *backup_text, GError **error)
{
  g_autoptr (CsTree) present = gate_tree_new (present_text), backup = gate_tree_new (backup_text);

  return cs_restore_adapt_backup (present, backup, error);
}

static gboolean
import (CsTree *tree, const char *text, GError **error)
{
  g_autoptr (CsModel) model = cs_model_new ("1");
  g_autoptr (CsTransaction) change = cs_text_import (tree, model, text, TRUE, NULL, NULL, NULL, error);

  if (change != NULL)
    cs_applied_free (cs_transaction_apply (change, tree, 2, 0));
  return change != NULL;
}

static void
assert_matched_by_name (CsTree *tree)
{
  gate_assert_value (tree, "/nodes/1/Name", "'b'");
  gate_assert_value (tree, "/nodes/1/FenceLevels", "absent");
  gate_assert_value (tree, "/nodes/2/Name", "'a'");
  gate_assert_value (tree, "/nodes/2/Addresses", "['10.0.0.1']");
  gate_assert_value (tree, "/nodes/2/FenceLevels", "[['pdu']]");
  gate_assert_value (tree, "/interfaces/20/Description", "'of a'");
  gate_assert_value (tree, "/groups/g/PreferredOwners", "['2', '1']");
  gate_assert_value (tree, "/resources/r/PossibleOwners", "['1']");
}

START_TEST (restore_matches_by_name)
{
  g_autoptr (CsTree) tree = restore (PRESENT, SOURCE "[/groups/g]\nOwner = '1'\n", NULL);

  assert_matched_by_name (tree);
  gate_assert_value (tree, "/groups/g/Owner", "'2'");
}
END_TEST

START_TEST (restore_neither_begins_nor_ends_the_pause_of_an_update)
{
#define NODES "[/nodes/1]\nName = 'a'\n%s[/nodes/2]\nName = 'b'\n%s"
  const char *pause = "Paused = true\nPauseReason = '" CS_PAUSED_BY_UPDATE "'\n";
  g_autofree char *present = g_strdup_printf (NODES, pause, ""), *backup = g_strdup_printf (NODES, "", pause);
  g_autoptr (CsTree) tree = restore (present, backup, NULL);

  gate_assert_value (tree, "/nodes/1/Paused", "true");
  ck_assert_ptr_null (cs_tree_lookup (tree, "/nodes/2/Paused", NULL));
}
END_TEST

START_TEST (import_matches_by_name)
{
  g_autoptr (CsTree) tree = gate_tree_new (PRESENT);

  ck_assert (import (tree, "format = 1\n" SOURCE, NULL));
  assert_matched_by_name (tree);
}
END_TEST

START_TEST (partial_export_carries_node_names)
{
  g_autoptr (CsTree) source = gate_tree_new (SOURCE), tree = gate_tree_new (PRESENT);
  g_autofree char *text = cs_text_export (source, "/groups/g", TRUE, NULL, NULL);

  ck_assert (import (tree, text, NULL));
  gate_assert_value (tree, "/groups/g/PreferredOwners", "['2', '1']");
}
END_TEST

START_TEST (import_refuses_unknown_nodes)
{
  static const char *const texts[] = {
    "format = 1\n[/nodes/1]\nName = 'c'\n",
    "format = 1\n[/groups/g]\nPreferredOwners = ['7']\n",
  };
  g_autoptr (CsTree) tree = gate_tree_new (PRESENT);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (GError) error = NULL;

      ck_assert (!import (tree, texts[i], &error));
      ck_assert_msg (g_str_has_prefix (error->message, "Line 3 ")
                       && strstr (error->message, "is not in this cluster") != NULL,
                     "%s", error->message);
    }
}
END_TEST

START_TEST (restore_drops_missing_nodes)
{
  g_autoptr (CsTree) tree =
    restore (PRESENT,
             SOURCE "[/nodes/3]\nName = 'c'\n[/groups/h]\nPreferredOwners = ['3', '1']\nOwner = '3'\n"
                    "[/fence-devices/pdu]\nPlugs = {'a': '1', 'c': '3'}\n",
             NULL);
  g_autoptr (GError) error = NULL;

  gate_assert_value (tree, "/nodes/3/Name", "absent");
  gate_assert_value (tree, "/groups/h/PreferredOwners", "['2']");
  gate_assert_value (tree, "/groups/h/Owner", "absent");
  gate_assert_value (tree, "/fence-devices/pdu/Plugs", "{'a': '1'}");
  ck_assert_ptr_null (
    restore (PRESENT, SOURCE "[/nodes/3]\nName = 'c'\n[/resources/s]\nPossibleOwners = ['3']\n", &error));
  ck_assert_ptr_nonnull (strstr (error->message, "no possible owner"));
}
END_TEST

START_TEST (restore_keeps_fencing_of_new_nodes)
{
  g_autoptr (CsTree) tree =
    restore (PRESENT "[/nodes/3]\nName = 'c'\nFenceLevels = [['bmc'], ['new']]\n[/fence-devices/bmc]\nName = 'bmc'\n"
                     "[/fence-devices/new]\nName = 'rack'\nPlugs = {'c': '3'}\n",
             SOURCE "[/fence-devices/pdu]\nName = 'rack'\nPlugs = {'a': '1'}\n", NULL);

  gate_assert_value (tree, "/nodes/3/FenceLevels", "[['bmc'], ['pdu']]");
  gate_assert_value (tree, "/fence-devices/bmc/Name", "'bmc'");
  gate_assert_value (tree, "/fence-devices/pdu/Plugs", "{'a': '1', 'c': '3'}");
}
END_TEST

START_TEST (restore_keeps_new_name_and_witness)
{
  g_autoptr (CsTree) tree = restore (
    "[/nodes/1]\nName = 'renamed'\nAddresses = ['10.0.0.1']\n[/nodes/2]\nName = 'b'\nAddresses = ['10.0.0.9']\n[/witness]\nId = 'w'\n",
    SOURCE "[/fence-devices/pdu]\nPlugs = {'a': '1'}\n", NULL);

  gate_assert_value (tree, "/nodes/1/Name", "'renamed'");
  gate_assert_value (tree, "/nodes/1/FenceLevels", "[['pdu']]");
  gate_assert_value (tree, "/nodes/2/Addresses", "['10.0.0.9']");
  gate_assert_value (tree, "/fence-devices/pdu/Plugs", "{'renamed': '1'}");
  gate_assert_value (tree, "/witness/Id", "'w'");
}
END_TEST

START_TEST (restore_keeps_saved_state)
{
  g_autoptr (CsTree) present = gate_tree_new (PRESENT), tree = NULL;
  g_autoptr (CsTree) backup = gate_tree_new (PRESENT "[/resources/a]\nName = 'a'\n[/resources/b]\nName = 'b'\n");
  g_autofree char *kept = cs_checkpoint_build_key ("a", "state"), *revived = cs_checkpoint_build_key ("b", "state");
  g_autofree char *dropped = cs_checkpoint_build_key ("c", "state");

  cs_tree_set (backup, kept, g_variant_new_string ("old"), 1);
  cs_tree_set (backup, revived, g_variant_new_string ("old"), 1);
  cs_tree_set (present, kept, g_variant_new_string ("new"), 2);
  cs_tree_set (present, dropped, g_variant_new_string ("new"), 2);
  tree = cs_restore_adapt_backup (present, backup, NULL);
  gate_assert_value (tree, kept, "'new'");
  gate_assert_value (tree, revived, "'old'");
  gate_assert_value (tree, dropped, "absent");
}
END_TEST

START_TEST (undo_drops_evicted_nodes)
{
  g_autoptr (CsTree) tree = gate_tree_new (PRESENT);
  g_autoptr (CsTransaction) undo = cs_transaction_new ();

  cs_transaction_set (undo, "/groups/g/PreferredOwners", g_variant_new_parsed ("['3', '1']"));
  ck_assert (cs_restore_adapt_undo (tree, undo, NULL));
  cs_applied_free (cs_transaction_apply (undo, tree, 2, 0));
  gate_assert_value (tree, "/groups/g/PreferredOwners", "['1']");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    restore_matches_by_name,
    restore_neither_begins_nor_ends_the_pause_of_an_update,
    import_matches_by_name,
    partial_export_carries_node_names,
    import_refuses_unknown_nodes,
    restore_drops_missing_nodes,
    restore_keeps_fencing_of_new_nodes,
    restore_keeps_new_name_and_witness,
    restore_keeps_saved_state,
    undo_drops_evicted_nodes,
  };

  return gate_check_run ("node-matching", tests, G_N_ELEMENTS (tests));
}
