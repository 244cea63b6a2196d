/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fnmatch.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-drift.h"

/* Compares the facts of two nodes, for the list of problems and for Resource.Compare alike. */

enum
{
  FIELD_TYPE,
  FIELD_MODE,
  FIELD_OWNER,
  FIELD_GROUP,
  FIELD_DIGEST,
  N_FIELDS
};

static const char *const declared[] = { CS_FACT_FILE, CS_FACT_MENTION, CS_FACT_PACKAGE,
                                        CS_FACT_USER, CS_FACT_GROUP,   CS_FACT_NEEDED_USER };

static const char *
find_prefix (const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (declared); i++)
    if (g_str_has_prefix (name, declared[i]))
      return declared[i];
  return NULL;
}

gboolean
cs_drift_is_from_host (const char *name)
{
  return find_prefix (name) != NULL || g_str_has_prefix (name, CS_FACT_ACCOUNT)
         || g_str_equal (name, CS_FACT_DECLARATIONS);
}

/* Returns the name that users see and accept: the path of a file, or else the name of the fact. */
const char *
cs_drift_get_subject (const char *name)
{
  if (g_str_has_prefix (name, CS_FACT_NEEDED_USER))
    return strstr (name, CS_FACT_USER);
  if (g_str_has_prefix (name, CS_FACT_MENTION))
    return name + strlen (CS_FACT_MENTION);
  if (g_str_has_prefix (name, CS_FACT_SIZE))
    return name + strlen (CS_FACT_SIZE);
  return g_str_has_prefix (name, CS_FACT_FILE) ? name + strlen (CS_FACT_FILE) : name;
}

/* @accepted (nullable) is AcceptedDifferences. An entry may be a pattern, and a directory covers its contents. */
gboolean
cs_drift_is_accepted (GVariant *accepted, const char *name)
{
  const char *subject = cs_drift_get_subject (name);

  for (gsize i = 0; accepted != NULL && i < g_variant_n_children (accepted); i++)
    {
      g_autofree char *entry = NULL;
      gsize length;

      g_variant_get_child (accepted, i, "s", &entry);
      for (length = strlen (entry); length > 1 && entry[length - 1] == '/'; length--)
        entry[length - 1] = '\0';
      if ((strncmp (subject, entry, length) == 0 && (subject[length] == '\0' || subject[length] == '/'))
          || fnmatch (entry, subject, FNM_PATHNAME | FNM_LEADING_DIR) == 0)
        return TRUE;
    }
  return FALSE;
}

/* After a change of the declarations, the nodes review at different times. */
gboolean
cs_drift_can_compare (GVariant *reference, GVariant *other)
{
  const char *ours = NULL, *theirs = NULL;

  g_variant_lookup (reference, CS_FACT_DECLARATIONS, "&s", &ours);
  g_variant_lookup (other, CS_FACT_DECLARATIONS, "&s", &theirs);
  return g_strcmp0 (ours, theirs) == 0;
}

/* Returns the values of the a{ss} @texts by their names, which both belong to it. */
GHashTable *
cs_drift_index (GVariant *texts)
{
  GHashTable *values = g_hash_table_new (g_str_hash, g_str_equal);
  GVariantIter iter;
  char *name, *value;

  /* Serializing it later would invalidate the strings. */
  g_variant_get_data (texts);
  for (g_variant_iter_init (&iter, texts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    g_hash_table_insert (values, name, value);
  return values;
}

static GHashTable *
index_facts (GVariant *facts, GTree *names)
{
  GHashTable *values = g_hash_table_new (g_str_hash, g_str_equal);
  GVariantIter iter;
  char *name, *value;

  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    {
      g_hash_table_insert (values, name, value);
      if (!g_str_has_prefix (name, CS_FACT_ACCOUNT) && !g_str_equal (name, CS_FACT_DECLARATIONS))
        g_tree_insert (names, name, name);
    }
  return values;
}

/* A node that lists its local accounts has that of root. */
static const char *
look_up_needed_user (GHashTable *values, const char *name)
{
  g_autofree char *account = g_strconcat (CS_FACT_ACCOUNT, name + strlen (CS_FACT_NEEDED_USER), NULL);
  gboolean is_listed =
    g_hash_table_contains (values, CS_FACT_ACCOUNT "root") && !g_hash_table_contains (values, CS_FACT_NEEDED_USER);

  return !is_listed || g_hash_table_contains (values, account)
             || g_hash_table_contains (values, cs_drift_get_subject (name))
           ? CS_FACT_UNKNOWN
           : NULL;
}

static const char *
look_up (GHashTable *values, const char *name)
{
  const char *value = g_hash_table_lookup (values, name), *prefix = find_prefix (name);

  if (value == NULL && g_str_has_prefix (name, CS_FACT_NEEDED_USER))
    return look_up_needed_user (values, name);
  if (value == NULL && g_str_has_prefix (name, CS_FACT_USER))
    {
      g_autofree char *account = g_strconcat (CS_FACT_ACCOUNT, name + strlen (CS_FACT_USER), NULL);

      value = g_hash_table_lookup (values, account);
    }
  if (value == NULL
      && (prefix == NULL || g_str_equal (prefix, CS_FACT_MENTION) || g_hash_table_contains (values, prefix)))
    return CS_FACT_UNKNOWN;
  return value;
}

static gboolean
is_directory (const char *value)
{
  return value != NULL && *value == 'd';
}

static gboolean
is_implied (const char *name, GHashTable *ours, GHashTable *theirs)
{
  g_autofree char *parent = g_path_get_dirname (name);

  return g_str_has_prefix (name, CS_FACT_FILE)
         && is_directory (g_hash_table_lookup (ours, parent)) != is_directory (g_hash_table_lookup (theirs, parent));
}

static gboolean
has_unknown_content (const char *value)
{
  return value != NULL && g_str_has_prefix (value, "f:") && g_str_has_suffix (value, ":" CS_FACT_UNKNOWN);
}

/* Whether no file was left out of @facts, and all could be read. */
gboolean
cs_drift_has_all_files (GVariant *facts)
{
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (g_str_has_prefix (name, CS_FACT_FILE) && (g_str_equal (value, CS_FACT_UNKNOWN) || has_unknown_content (value)))
      return FALSE;
  return TRUE;
}

/* A file that cannot be read can still differ in its type, mode or owner. The node reports that it cannot read it. */
static gboolean
is_known_to_differ (const CsDifference *difference)
{
  const char *expected = difference->expected, *found = difference->found;

  if (g_strcmp0 (expected, found) == 0 || g_strcmp0 (expected, CS_FACT_UNKNOWN) == 0
      || g_strcmp0 (found, CS_FACT_UNKNOWN) == 0)
    return FALSE;
  if (expected == NULL || found == NULL || !(has_unknown_content (expected) || has_unknown_content (found)))
    return TRUE;
  return strncmp (expected, found, strlen (has_unknown_content (found) ? found : expected) - 1) != 0;
}

/* Returns the CsDifference items between two sets of facts, sorted by name. A directory precedes its contents. */
GArray *
cs_drift_compare (GVariant *reference, GVariant *other, GVariant *accepted)
{
  GArray *differences = g_array_new (FALSE, FALSE, sizeof (CsDifference));
  g_autoptr (GHashTable) ours = NULL, theirs = NULL;
  g_autoptr (GTree) names = NULL;
  gboolean can_compare;

  if (g_variant_equal (reference, other))
    return differences;
  can_compare = cs_drift_can_compare (reference, other);
  names = g_tree_new ((GCompareFunc) strcmp);
  ours = index_facts (reference, names);
  theirs = index_facts (other, names);
  for (GTreeNode *node = g_tree_node_first (names); node != NULL; node = g_tree_node_next (node))
    {
      const char *name = g_tree_node_key (node);
      CsDifference difference = { name, look_up (ours, name), look_up (theirs, name) };

      if (!is_known_to_differ (&difference) || (!can_compare && find_prefix (name) != NULL)
          || cs_drift_is_accepted (accepted, name))
        continue;
      difference.is_implied = is_implied (name, ours, theirs);
      g_array_append_val (differences, difference);
    }
  return differences;
}

/* Returns the index of the first of @facts that agrees with the most others. */
guint
cs_drift_find_majority (GVariant *const *facts, guint count, GVariant *accepted)
{
  guint best = 0, most = 0;

  for (guint i = 0; i < count && 2 * most <= count; i++)
    {
      guint agreeing = 0;

      for (guint j = 0; j < count; j++)
        {
          g_autoptr (GArray) differences = cs_drift_compare (facts[i], facts[j], accepted);

          agreeing += differences->len == 0 && cs_drift_can_compare (facts[i], facts[j]);
        }
      if (agreeing > most)
        {
          best = i;
          most = agreeing;
        }
    }
  return best;
}

/* Whether the fact @name is a file that a sync can write on the node with these @notes. */
gboolean
cs_drift_can_copy (GVariant *notes, const char *name)
{
  const char *note = "";

  if (!g_variant_lookup (notes, CS_FACT_FILE, "&s", &note))
    g_variant_lookup (notes, name, "&s", &note);
  return g_str_has_prefix (name, CS_FACT_FILE) && !g_str_equal (note, CS_NOTE_FIXED);
}

/* Returns when a node with these @facts and @notes last changed one of the files in @differences, in milliseconds, or
 * 0. Only the time of its directory dates a removal, and that has other causes too. So it counts only if no file
 * exists in two versions. */
gint64
cs_drift_find_last_edit (const GArray *differences, GVariant *facts, GVariant *notes)
{
  g_autoptr (GHashTable) values = cs_drift_index (facts), noted = cs_drift_index (notes);
  gboolean has_two_versions = FALSE;
  gint64 edited_ms = 0, removed_ms = 0;

  for (guint i = 0; i < differences->len && !g_hash_table_contains (noted, CS_FACT_FILE); i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      g_autofree char *parent = g_path_get_dirname (difference->name);
      const char *note = g_hash_table_lookup (noted, difference->name),
                 *parent_note = g_hash_table_lookup (noted, parent);

      if (!g_str_has_prefix (difference->name, CS_FACT_FILE "/") || g_strcmp0 (note, CS_NOTE_FIXED) == 0)
        continue;
      has_two_versions |= difference->expected != NULL && difference->found != NULL;
      if (note != NULL)
        edited_ms = MAX (edited_ms, g_ascii_strtoll (note, NULL, 10));
      else if (parent_note != NULL && !g_hash_table_contains (values, difference->name))
        removed_ms = MAX (removed_ms, g_ascii_strtoll (parent_note, NULL, 10));
    }
  return has_two_versions ? edited_ms : MAX (edited_ms, removed_ms);
}

/* Whether a sync from the node with these @facts and @notes may replace a file of the other node by a package's
 * default, or remove one that this node never had. */
gboolean
cs_drift_spreads_defaults (const GArray *differences, GVariant *facts, GVariant *notes)
{
  g_autoptr (GHashTable) values = cs_drift_index (facts), noted = cs_drift_index (notes);

  for (guint i = 0; i < differences->len; i++)
    {
      const CsDifference *difference = &g_array_index (differences, CsDifference, i);
      g_autofree char *parent = g_path_get_dirname (difference->name);
      gboolean exists = g_hash_table_contains (values, difference->name);
      gboolean has_same_content = difference->expected != NULL && difference->found != NULL
                                  && *difference->expected == *difference->found && *difference->found != 'l'
                                  && !cs_drift_has_other_content (difference);

      if (g_str_equal (difference->name, CS_FACT_FILE))
        return TRUE;
      if (!g_str_has_prefix (difference->name, CS_FACT_FILE) || difference->is_implied || has_same_content)
        continue;
      if (g_strcmp0 (g_hash_table_lookup (noted, exists ? difference->name : parent), CS_NOTE_DEFAULT) == 0
          || (!exists && !g_hash_table_contains (values, parent)))
        return TRUE;
    }
  return FALSE;
}

/* Whether the node with the value @found (nullable) of the fact @name lacks an account, or a user's membership in a
 * group, that a sync from the node with @expected (nullable) would create. */
gboolean
cs_drift_lacks_account (const char *name, const char *expected, const char *found)
{
  g_auto (GStrv) ours = NULL, theirs = NULL;

  if (expected == NULL
      || !(g_str_has_prefix (name, CS_FACT_USER) || g_str_has_prefix (name, CS_FACT_GROUP)
           || g_str_has_prefix (name, CS_FACT_NEEDED_USER)))
    return FALSE;
  if (found == NULL)
    return TRUE;
  ours = g_strsplit (expected, "+", -1);
  theirs = g_strsplit (found, "+", -1);
  for (guint i = 1; ours[0] != NULL && ours[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *) theirs, ours[i]))
      return TRUE;
  return FALSE;
}

/* Whether both nodes have a regular file, with different contents. */
gboolean
cs_drift_has_other_content (const CsDifference *difference)
{
  const char *expected = difference->expected, *found = difference->found;

  return g_str_has_prefix (difference->name, CS_FACT_FILE) && expected != NULL && found != NULL
         && g_str_has_prefix (expected, "f:") && g_str_has_prefix (found, "f:") && !has_unknown_content (expected)
         && !has_unknown_content (found) && !g_str_equal (strrchr (expected, ':'), strrchr (found, ':'));
}

/* Returns: (nullable): the path whose checkpoint would end a difference in a file that the configuration only names */
const char *
cs_drift_get_checkpoint (const CsDifference *difference)
{
  return g_str_has_prefix (difference->name, CS_FACT_MENTION) ? strchr (difference->expected, '/') : NULL;
}

static char *
describe_mention (const CsDifference *difference, const char *reference, const char *node)
{
  const char *path = cs_drift_get_subject (difference->name);
  gboolean is_missing_here = g_str_equal (difference->found, CS_FACT_MISSING);

  if (is_missing_here || g_str_equal (difference->expected, CS_FACT_MISSING))
    return g_strdup_printf (_ ("%s is missing on %s"), path, is_missing_here ? node : reference);
  return g_strdup_printf (_ ("%s has different contents on %s and %s"), path, node, reference);
}

static char *
describe_type (const char *value)
{
  if (g_str_has_prefix (value, "l:"))
    return g_strdup_printf (_ ("a link to %s"), value + 2);
  return g_strdup (is_directory (value) ? _ ("a directory") : _ ("a regular file"));
}

static char *
describe_file (const CsDifference *difference, const char *reference, const char *node)
{
  const char *path = cs_drift_get_subject (difference->name);
  g_auto (GStrv) ours = g_strsplit (difference->expected, ":", N_FIELDS);
  g_auto (GStrv) theirs = g_strsplit (difference->found, ":", N_FIELDS);

  if (*difference->expected != *difference->found || *difference->found == 'l' || g_strv_length (ours) <= FIELD_GROUP
      || g_strv_length (theirs) <= FIELD_GROUP)
    {
      g_autofree char *expected = describe_type (difference->expected), *found = describe_type (difference->found);

      return g_strdup_printf (_ ("%s is %s on %s, and %s on %s"), path, found, node, expected, reference);
    }
  if (cs_drift_has_other_content (difference))
    return g_strdup_printf (_ ("%s has different contents on %s and %s"), path, node, reference);
  if (!g_str_equal (ours[FIELD_MODE], theirs[FIELD_MODE]))
    return g_strdup_printf (_ ("%s has mode %s on %s, and %s on %s"), path, theirs[FIELD_MODE], node, ours[FIELD_MODE],
                            reference);
  return g_strdup_printf (_ ("%s belongs to %s:%s on %s, and to %s:%s on %s"), path, theirs[FIELD_OWNER],
                          theirs[FIELD_GROUP], node, ours[FIELD_OWNER], ours[FIELD_GROUP], reference);
}

static char *
name_object (const char *name)
{
  if (g_str_has_prefix (name, CS_FACT_PACKAGE))
    return g_strdup_printf (_ ("Package %s"), name + strlen (CS_FACT_PACKAGE));
  if (g_str_has_prefix (name, CS_FACT_USER))
    return g_strdup_printf (_ ("User %s"), name + strlen (CS_FACT_USER));
  if (g_str_has_prefix (name, CS_FACT_GROUP))
    return g_strdup_printf (_ ("User group %s"), name + strlen (CS_FACT_GROUP));
  return g_strdup (cs_drift_get_subject (name));
}

/* Returns a sentence without its period. @reference and @node are the names of the two nodes. */
char *
cs_drift_describe (const CsDifference *difference, const char *reference, const char *node)
{
  g_autofree char *object =
    name_object (g_str_has_prefix (difference->name, CS_FACT_NEEDED_USER) ? cs_drift_get_subject (difference->name)
                                                                          : difference->name);
  const char *expected = difference->expected, *found = difference->found;

  if (g_str_equal (difference->name, CS_FACT_FILE))
    return g_strdup_printf (_ ("Files differ between %s and %s, and there are too many to name them here"), node,
                            reference);
  if (found == NULL)
    return g_strdup_printf (_ ("%s is missing on %s"), object, node);
  if (expected == NULL)
    return g_strdup_printf (_ ("%s exists on %s, but not on %s"), object, node, reference);
  if (g_str_has_prefix (difference->name, CS_FACT_FILE))
    return describe_file (difference, reference, node);
  if (g_str_has_prefix (difference->name, CS_FACT_MENTION))
    return describe_mention (difference, reference, node);
  if (g_str_has_prefix (difference->name, CS_FACT_SIZE))
    return g_strdup_printf (_ ("%s has %s on %s, and %s on %s. A sync does not copy this, so use rsync"), object, found,
                            node, expected, reference);
  if (g_str_has_prefix (difference->name, CS_FACT_PACKAGE))
    return g_strdup_printf (_ ("%s has version %s on %s, and %s on %s"), object, found, node, expected, reference);
  if (find_prefix (difference->name) != NULL)
    return g_strdup_printf (_ ("%s has %s on %s, and %s on %s"), object, found, node, expected, reference);
  return g_strdup_printf (_ ("%s is “%s” on %s, and “%s” on %s"), object, found, node, expected, reference);
}
