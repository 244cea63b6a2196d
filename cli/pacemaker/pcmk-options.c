/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-options.h"

typedef enum
{
  MATCH_NO,
  MATCH_YES,
  MATCH_VARIES,
} Match;

static gboolean
agrees (xmlNode *expression, const char *attribute, const char *actual)
{
  const char *wanted = pcmk_xml_get (expression, attribute);

  return wanted == NULL || g_strcmp0 (wanted, actual) == 0;
}

/* Conditions on the resource or the operation are decided now. Those on nodes and dates have no equivalent. */
static Match
evaluate (PcmkOptions *self, xmlNode *condition)
{
  gboolean is_or = pcmk_text_is (pcmk_xml_get (condition, "boolean-op"), "or");
  Match result = is_or ? MATCH_NO : MATCH_YES;

  if (pcmk_xml_is (condition, "rsc_expression"))
    return self->agent != NULL && agrees (condition, "class", pcmk_xml_get (self->agent, "class"))
           && agrees (condition, "provider", pcmk_xml_get (self->agent, "provider"))
           && agrees (condition, "type", pcmk_xml_get (self->agent, "type"));
  if (pcmk_xml_is (condition, "op_expression"))
    return self->action != NULL && agrees (condition, "name", self->action)
           && (pcmk_xml_get (condition, "interval") == NULL
               || pcmk_text_to_milliseconds (pcmk_xml_get (condition, "interval")) == self->interval_ms);
  if (!pcmk_xml_is (condition, "rule") || pcmk_xml_get (condition, "id-ref") != NULL)
    return MATCH_VARIES;
  PCMK_FOREACH (child, condition, NULL)
  {
    Match match = evaluate (self, child);

    if (match == (is_or ? MATCH_YES : MATCH_NO))
      return match;
    if (match == MATCH_VARIES)
      result = match;
  }
  return result;
}

static void
add_set (PcmkOptions *self, xmlNode *set)
{
  xmlNode *rule = pcmk_xml_first (set, "rule"), *wrapper = pcmk_xml_first (set, "attributes");
  Match match = rule != NULL ? evaluate (self, pcmk_cib_follow (self->conversion->cib, rule)) : MATCH_YES;

  if (pcmk_xml_get (set, "id-ref") != NULL)
    return;
  pcmk_xml_mark (set);
  pcmk_xml_mark (wrapper);
  pcmk_xml_mark_tree (rule);
  if (match == MATCH_VARIES)
    {
      pcmk_xml_mark_tree (set);
      pcmk_loss (
        self->conversion, set,
        _ (
          "Settings that depend on the node or the date are left out. Use the same value everywhere, or a separate resource for each node."));
    }
  if (match == MATCH_YES)
    PCMK_FOREACH (child, wrapper != NULL ? wrapper : set, "nvpair")
    {
      xmlNode *pair = pcmk_cib_follow (self->conversion->cib, child);

      if (g_strcmp0 (pcmk_xml_get (pair, "value"), "#default") == 0)
        pcmk_xml_mark (pair);
      else if (pcmk_xml_get (pair, "value") != NULL && *pcmk_pair_get_name (pair) != '\0')
        /* A reference may give the value another name, so the reference itself is kept. */
        g_ptr_array_add (self->pairs,
                         pair == child || pcmk_xml_get (child, "name") == NULL ? pair : (child->psvi = pair, child));
    }
}

static int
get_rank (xmlNode *set)
{
  return g_str_equal (pcmk_xml_get_id (set), "cib-bootstrap-options")
           ? PCMK_INFINITY + 1
           : pcmk_text_to_score (pcmk_xml_get (set, "score"), 0);
}

static int
compare_sets (gconstpointer one, gconstpointer other)
{
  return get_rank (*(xmlNode **) other) - get_rank (*(xmlNode **) one);
}

PcmkOptions *
pcmk_options_new (PcmkConversion *conversion, xmlNode *agent)
{
  PcmkOptions *self = g_new0 (PcmkOptions, 1);

  self->conversion = conversion;
  self->agent = agent;
  self->pairs = g_ptr_array_new ();
  return self;
}

void
pcmk_options_free (PcmkOptions *self)
{
  g_ptr_array_unref (self->pairs);
  g_free (self);
}

/* Adds the sets with this element name of @parent, which may be NULL. What was added earlier takes precedence. */
void
pcmk_options_add (PcmkOptions *self, xmlNode *parent, const char *set_name)
{
  g_autoptr (GPtrArray) sets = g_ptr_array_new ();

  PCMK_FOREACH (set, parent, set_name)
  {
    g_ptr_array_add (sets, pcmk_cib_follow (self->conversion->cib, set));
  }
  g_ptr_array_sort (sets, compare_sets);
  for (guint i = 0; i < sets->len; i++)
    add_set (self, sets->pdata[i]);
}

/* Marks all pairs with this name. Returns: (nullable): the one that applies */
xmlNode *
pcmk_options_find (PcmkOptions *self, const char *name)
{
  xmlNode *first = NULL;

  for (guint i = self->pairs->len; i-- > 0;)
    if (g_str_equal (pcmk_pair_get_name (self->pairs->pdata[i]), name))
      pcmk_xml_mark (first = self->pairs->pdata[i]);
  return first;
}

const char *
pcmk_options_get (PcmkOptions *self, const char *name)
{
  return pcmk_pair_get_value (pcmk_options_find (self, name));
}

/* Marks all pairs. Returns: (transfer container): the one that applies for each name */
GPtrArray *
pcmk_options_list (PcmkOptions *self)
{
  g_autoptr (GHashTable) names = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *pairs = g_ptr_array_new ();

  for (guint i = 0; i < self->pairs->len; i++)
    {
      pcmk_xml_mark (self->pairs->pdata[i]);
      if (g_hash_table_add (names, (gpointer) pcmk_pair_get_name (self->pairs->pdata[i])))
        g_ptr_array_add (pairs, self->pairs->pdata[i]);
    }
  return pairs;
}

const char *
pcmk_pair_get_name (xmlNode *pair)
{
  const char *name = pcmk_xml_get (pair, "name");

  return name != NULL ? name : "";
}

/* Returns: (nullable): the value of @pair, which may be NULL, or of the pair that it refers to */
const char *
pcmk_pair_get_value (xmlNode *pair)
{
  return pcmk_xml_get (pair != NULL && pair->psvi != NULL ? pair->psvi : pair, "value");
}
