/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cs-checkpoint.h"
#include "cs-round-differences.h"

/* The name of the side that is no node. */
#define CLUSTER_SIDE "cluster"

static gboolean
may_read (CsNodeRound *round)
{
  return (round->request->denied & CS_RIGHT_CONFIGURE) == 0;
}

static gboolean
has_text (const CsDifference *difference)
{
  const char *only = difference->expected == NULL ? difference->found
                     : difference->found == NULL  ? difference->expected
                                                  : "";

  return cs_drift_has_other_content (difference)
         || (g_str_has_prefix (difference->name, CS_FACT_FILE) && g_str_has_prefix (only, "f:"));
}

/* Returns the text of the file on @node: empty if it has none, and NULL if that is withheld. */
static char *
dup_text (CsRoundNode *node, const char *path, const char *fact)
{
  g_autoptr (GVariant) texts = NULL;

  if (fact == NULL)
    return g_strdup ("");
  /* Once it is serialized, the answer holds the strings of the index. */
  if (node->texts == NULL && node->output != NULL && g_variant_get_data (node->output) != NULL)
    texts = g_variant_lookup_value (node->output, "texts", G_VARIANT_TYPE ("a{ss}"));
  if (texts != NULL)
    node->texts = cs_drift_index (texts);
  return node->texts != NULL ? g_strdup (g_hash_table_lookup (node->texts, path)) : NULL;
}

static void
add_texts (CsNodeRound *round, GVariantDict *fields, const char *expected, const char *found)
{
  if (expected != NULL && found != NULL && may_read (round))
    {
      g_variant_dict_insert (fields, "reference-text", "s", expected);
      g_variant_dict_insert (fields, "text", "s", found);
    }
  else
    g_variant_dict_insert (fields, "withheld", "s", may_read (round) ? "contents" : "permission");
}

static void
add_time (GVariantDict *fields, const char *key, gint64 time_us)
{
  if (time_us > 0)
    g_variant_dict_insert (fields, key, "t", (guint64) time_us);
}

/* Returns when the file with the fact @name was edited on @node, or 0. */
static gint64
get_edit_time (CsRoundNode *node, const char *name)
{
  const char *note = node->times != NULL ? g_hash_table_lookup (node->times, name) : NULL;

  return note != NULL ? CLAMP (g_ascii_strtoll (note, NULL, 10), 0, G_MAXINT64 / 1000) * 1000 : 0;
}

static void
ask_for_texts (CsRoundNode *node, GPtrArray *paths)
{
  if (paths->len > 0)
    cs_node_round_ask (
      node, "show",
      g_variant_new_parsed ("{'paths': %v}", g_variant_new_strv ((const char *const *) paths->pdata, paths->len)));
}

/* Has the nodes show the files in which they differ from the reference. */
void
cs_round_ask_for_texts (CsNodeRound *round)
{
  g_autoptr (GPtrArray) all = g_ptr_array_new ();

  for (guint i = 0; may_read (round) && i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      g_autoptr (GArray) differences = cs_drift_compare (round->reference->facts, node->facts, round->accepted);
      g_autoptr (GPtrArray) paths = g_ptr_array_new ();

      for (guint j = 0; j < differences->len; j++)
        if (has_text (&g_array_index (differences, CsDifference, j)))
          g_ptr_array_add (paths, (gpointer) cs_drift_get_subject (g_array_index (differences, CsDifference, j).name));
      g_ptr_array_extend (all, paths, NULL, NULL);
      ask_for_texts (node, paths);
    }
  ask_for_texts (round->reference, all);
}

/* After cs_round_ask_for_texts(). */
void
cs_round_add_difference (CsRoundNode *node, const CsDifference *difference)
{
  CsRoundNode *reference = node->round->reference;
  const char *subject = cs_drift_get_subject (difference->name);
  g_autofree char *message = cs_drift_describe (difference, reference->name, node->name);
  GVariantDict fields = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_insert (&fields, "name", "s", subject);
  g_variant_dict_insert (&fields, "node", "o", node->path);
  g_variant_dict_insert (&fields, "message", "s", message);
  if (difference->found == NULL)
    g_variant_dict_insert (&fields, "missing", "b", TRUE);
  add_time (&fields, "reference-time", get_edit_time (reference, difference->name));
  add_time (&fields, "time", get_edit_time (node, difference->name));
  if (node->round->request->plan)
    {
      g_variant_dict_insert (&fields, "reference-label", "s", reference->name);
      g_variant_dict_insert (&fields, "label", "s", node->name);
    }
  if (has_text (difference))
    {
      g_autofree char *expected = dup_text (reference, subject, difference->expected);
      g_autofree char *found = dup_text (node, subject, difference->found);

      add_texts (node->round, &fields, expected, found);
    }
  g_ptr_array_add (node->round->differences, g_variant_ref_sink (g_variant_dict_end (&fields)));
}

/* Warns of each node whose edits are newer than the reference's files, which are about to replace them. */
void
cs_round_warn_of_newer_files (CsNodeRound *round)
{
  CsRoundNode *source = round->reference;

  for (guint i = 0; i < round->nodes->len; i++)
    {
      CsRoundNode *node = round->nodes->pdata[i];
      g_autoptr (GArray) differences = cs_drift_compare (source->facts, node->facts, round->accepted);

      if (cs_node_round_is_online (node) && cs_drift_spreads_defaults (differences, source->facts, source->notes))
        cs_node_round_warn (
          round,
          _ (
            "The files on %s may be only the defaults of an installation, and they replace those of the running server on %s"),
          source->name, node->name);
      else if (cs_drift_find_last_edit (differences, node->facts, node->notes)
               > cs_drift_find_last_edit (differences, source->facts, source->notes))
        cs_node_round_warn (round, _ ("The files on %s are newer than those on %s, which replace them"), node->name,
                            source->name);
    }
}

/* Asks how the @version of @node differs from the cluster's version of the checkpoint @path, or of all checkpoints if
 * that is NULL; see cs_checkpoint_preview(). */
void
cs_round_ask_for_preview (CsRoundNode *node, const char *path, const char *version)
{
  CsResource *resource = cs_node_round_get_resource (node->round);
  GVariant *all = resource != NULL ? cs_properties_get (&resource->properties, CS_RESOURCE_CHECKPOINTS) : NULL;

  if (all != NULL && g_variant_n_children (all) > 0)
    cs_node_round_ask (node, "preview",
                       g_variant_new_parsed ("{'id': <%s>, 'paths': %v, 'version': <%s>}", resource->id,
                                             path != NULL ? g_variant_new_strv (&path, 1) : all, version));
}

static char *
describe_change (const char *path, const char *node, guint own_mode, guint cluster_mode)
{
  if (own_mode == 0)
    return g_strdup_printf (_ ("%s is in the cluster's version, but not on %s"), path, node);
  if (cluster_mode == 0)
    return g_strdup_printf (_ ("%s is on %s, but not in the cluster's version"), path, node);
  return g_strdup_printf (_ ("%s differs between %s and the cluster's version"), path, node);
}

static gboolean
take_edit_time_cb (const char *key, GVariant *record, guint64 revision, gpointer newest_us)
{
  gint64 edited_us;

  if (g_variant_is_of_type (record, G_VARIANT_TYPE_VARDICT) && g_variant_lookup (record, "edited", "x", &edited_us))
    *(gint64 *) newest_us = MAX (*(gint64 *) newest_us, edited_us);
  return TRUE;
}

/* Returns the time of the newest edit that a node has saved in the checkpoint @path, or 0. */
static gint64
find_saved_time (CsNodeRound *round, const char *path)
{
  CsResource *resource = cs_node_round_get_resource (round);
  g_autofree char *folder = NULL, *records = NULL;
  gint64 newest_us = 0;

  if (resource == NULL)
    return 0;
  folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource->id, path);
  records = g_strconcat (folder, "/nodes/", NULL);
  cs_tree_visit (cs_model_get_tree (cs_engine_get_model (round->host.engine)), records, take_edit_time_cb, &newest_us);
  return newest_us;
}

static GVariant *
describe_preview (CsRoundNode *node, GVariant *change, gboolean is_reference)
{
  const char *path = "", *checkpoint = "", *own = NULL, *common = NULL;
  GVariantDict fields = G_VARIANT_DICT_INIT (NULL);
  g_autofree char *message = NULL;
  guint own_mode = 0, cluster_mode = 0;
  gint64 own_us = 0;

  g_variant_lookup (change, "node-time", "x", &own_us);
  g_variant_lookup (change, "name", "&s", &path);
  g_variant_lookup (change, "checkpoint", "&s", &checkpoint);
  g_variant_lookup (change, "node", "u", &own_mode);
  g_variant_lookup (change, "cluster", "u", &cluster_mode);
  if (!g_variant_lookup (change, "node-text", "&s", &own) && !S_ISREG (own_mode))
    own = "";
  if (!g_variant_lookup (change, "cluster-text", "&s", &common) && !S_ISREG (cluster_mode))
    common = "";
  message = describe_change (path, node->name, own_mode, cluster_mode);
  g_variant_dict_insert (&fields, "name", "s", path);
  g_variant_dict_insert (&fields, "node", "o", node->path);
  g_variant_dict_insert (&fields, "message", "s", message);
  g_variant_dict_insert (&fields, "checkpoint", "s", checkpoint);
  g_variant_dict_insert (&fields, "reference-label", "s", is_reference ? node->name : CLUSTER_SIDE);
  g_variant_dict_insert (&fields, "label", "s", is_reference ? CLUSTER_SIDE : node->name);
  g_variant_dict_insert (&fields, "in-reference", "b", (is_reference ? own_mode : cluster_mode) != 0);
  add_time (&fields, is_reference ? "reference-time" : "time", own_us);
  if (cluster_mode != 0)
    add_time (&fields, is_reference ? "time" : "reference-time", find_saved_time (node->round, checkpoint));
  if (S_ISREG (own_mode) || S_ISREG (cluster_mode))
    add_texts (node->round, &fields, is_reference ? own : common, is_reference ? common : own);
  return g_variant_ref_sink (g_variant_dict_end (&fields));
}

/* After cs_round_ask_for_preview(). The reference is the cluster's version, unless @node @is_reference. Returns the
 * number of its differences. */
guint
cs_round_add_preview (CsRoundNode *node, gboolean is_reference)
{
  g_autoptr (GVariant) changes =
    node->output != NULL ? g_variant_lookup_value (node->output, "changes", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  guint count = changes != NULL ? g_variant_n_children (changes) : 0;

  for (guint i = 0; i < count; i++)
    {
      g_autoptr (GVariant) change = g_variant_get_child_value (changes, i);

      g_ptr_array_add (node->round->differences, describe_preview (node, change, is_reference));
    }
  return count;
}

/* Adds the steps that give @target the reference's side of the differences of a preview. */
void
cs_round_plan_copies (CsRoundNode *target)
{
  CsNodeRound *round = target->round;

  for (guint i = 0; i < round->differences->len; i++)
    {
      const char *path = "";
      gboolean is_wanted = TRUE;

      g_variant_lookup (round->differences->pdata[i], "name", "&s", &path);
      g_variant_lookup (round->differences->pdata[i], "in-reference", "b", &is_wanted);
      cs_node_round_add_step (round, is_wanted ? "copy" : "remove", path, target->name);
    }
}

/* Names the first file that differs, and counts the others. There must be one. */
char *
cs_round_name_differences (CsNodeRound *round)
{
  guint more = round->differences->len - 1;
  const char *path = "";

  g_variant_lookup (round->differences->pdata[0], "name", "&s", &path);
  if (more == 0)
    return g_strdup (path);
  return g_strdup_printf (ngettext ("%s and %u more file", "%s and %u more files", more), path, more);
}
