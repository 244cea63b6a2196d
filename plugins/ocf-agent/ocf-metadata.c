/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "ocf-metadata.h"

/* Metadata comes from whoever wrote the agent. */
#define ITEMS_MAX 1000
#define TIMEOUT_MAX_MS (24u * 3600 * 1000)

typedef struct
{
  OcfMetadata *metadata;
  OcfParameter *parameter; /* (unowned): the one that is being read */
  GString *text;           /* of the innermost element */
} Reader;

static void
parameter_free (gpointer data)
{
  OcfParameter *parameter = data;

  g_free (parameter->name);
  g_free (parameter->type);
  g_free (parameter->fallback);
  g_free (parameter->choices);
  g_free (parameter->shortdesc);
  g_free (parameter->longdesc);
  g_free (parameter);
}

static void
action_free (gpointer data)
{
  OcfAction *action = data;

  g_free (action->name);
  g_free (action);
}

static void
metadata_clear (gpointer data)
{
  OcfMetadata *metadata = data;

  g_free (metadata->name);
  g_free (metadata->version);
  g_free (metadata->shortdesc);
  g_free (metadata->longdesc);
  g_ptr_array_unref (metadata->parameters);
  g_ptr_array_unref (metadata->actions);
}

static const char *
get_attribute (const char **names,
               const char **values,
               const char  *name)
{
  for (guint i = 0; names[i] != NULL; i++)
    if (g_str_equal (names[i], name))
      return values[i];
  return NULL;
}

static gboolean
is_true (const char *text)
{
  return text != NULL && (g_str_equal (text, "1") || g_ascii_strcasecmp (text, "true") == 0 || g_ascii_strcasecmp (text, "yes") == 0);
}

/* "20", "20s", "20000ms", "1m", "1min": a bare number is seconds. */
static guint
parse_time_ms (const char *text)
{
  char *unit;
  guint64 number = text != NULL ? g_ascii_strtoull (text, &unit, 10) : 0;

  if (number == 0 || number > TIMEOUT_MAX_MS)
    return 0;
  if (g_str_has_prefix (unit, "ms"))
    return (guint) number;
  number *= g_str_has_prefix (unit, "m") ? 60000 : g_str_has_prefix (unit, "h") ? 3600000 : 1000;
  return (guint) MIN (number, TIMEOUT_MAX_MS);
}

static void
begin_parameter (Reader      *reader,
                 const char **names,
                 const char **values)
{
  const char *name = get_attribute (names, values, "name");

  reader->parameter = NULL;
  if (name == NULL || *name == '\0' || reader->metadata->parameters->len >= ITEMS_MAX)
    return;
  reader->parameter = g_new0 (OcfParameter, 1);
  reader->parameter->name = g_strdup (name);
  reader->parameter->is_required = is_true (get_attribute (names, values, "required"));
  g_ptr_array_add (reader->metadata->parameters, reader->parameter);
}

static void
take_content (Reader      *reader,
              const char **names,
              const char **values)
{
  if (reader->parameter == NULL || reader->parameter->type != NULL)
    return;
  reader->parameter->type = g_strdup (get_attribute (names, values, "type"));
  reader->parameter->fallback = g_strdup (get_attribute (names, values, "default"));
}

static void
take_option (Reader      *reader,
             const char **names,
             const char **values)
{
  const char *value = get_attribute (names, values, "value");
  char *old;

  if (reader->parameter == NULL || value == NULL)
    return;
  old = reader->parameter->choices;
  reader->parameter->choices = old != NULL ? g_strconcat (old, "|", value, NULL) : g_strdup (value);
  g_free (old);
}

static void
take_action (Reader      *reader,
             const char **names,
             const char **values)
{
  const char *name = get_attribute (names, values, "name");
  const char *depth = get_attribute (names, values, "depth");
  OcfAction *action;

  if (name == NULL || reader->metadata->actions->len >= ITEMS_MAX)
    return;
  action = g_new0 (OcfAction, 1);
  action->name = g_strdup (name);
  action->timeout_ms = parse_time_ms (get_attribute (names, values, "timeout"));
  action->interval_ms = parse_time_ms (get_attribute (names, values, "interval"));
  action->depth = depth != NULL ? (guint) g_ascii_strtoull (depth, NULL, 10) : 0;
  g_ptr_array_add (reader->metadata->actions, action);
}

static void
take_agent (Reader      *reader,
            const char **names,
            const char **values)
{
  if (reader->metadata->name == NULL)
    reader->metadata->name = g_strdup (get_attribute (names, values, "name"));
  if (reader->metadata->version == NULL)
    reader->metadata->version = g_strdup (get_attribute (names, values, "version"));
}

static void
take_deprecation (Reader      *reader,
                  const char **names,
                  const char **values)
{
  if (reader->parameter != NULL)
    reader->parameter->is_deprecated = TRUE;
}

static const struct
{
  const char *element;
  void (*take) (Reader *reader, const char **names, const char **values);
} starts[] = {
  { "resource-agent", take_agent },
  { "parameter", begin_parameter },
  { "content", take_content },
  { "option", take_option },
  { "action", take_action },
  { "deprecated", take_deprecation },
};

static void
start_element (GMarkupParseContext  *context,
               const char           *element,
               const char          **names,
               const char          **values,
               gpointer              user_data,
               GError              **error)
{
  Reader *reader = user_data;

  g_string_truncate (reader->text, 0);
  for (gsize i = 0; i < G_N_ELEMENTS (starts); i++)
    if (g_str_equal (element, starts[i].element))
      starts[i].take (reader, names, values);
}

/* The first of several languages; OCF agents describe themselves in English. */
static void
keep_text (Reader  *reader,
           char   **where)
{
  if (*where == NULL)
    *where = g_strdup (g_strstrip (reader->text->str));
  g_string_set_size (reader->text, strlen (reader->text->str));
}

static void
end_element (GMarkupParseContext  *context,
             const char           *element,
             gpointer              user_data,
             GError              **error)
{
  Reader *reader = user_data;

  if (g_str_equal (element, "shortdesc"))
    keep_text (reader, reader->parameter != NULL ? &reader->parameter->shortdesc : &reader->metadata->shortdesc);
  else if (g_str_equal (element, "longdesc"))
    keep_text (reader, reader->parameter != NULL ? &reader->parameter->longdesc : &reader->metadata->longdesc);
  else if (g_str_equal (element, "parameter"))
    reader->parameter = NULL;
  g_string_truncate (reader->text, 0);
}

static void
take_text (GMarkupParseContext  *context,
           const char           *text,
           gsize                 length,
           gpointer              user_data,
           GError              **error)
{
  Reader *reader = user_data;

  g_string_append_len (reader->text, text, length);
}

/* Agents print warnings before it, and bytes that are no UTF-8 in it. */
static char *
find_document (const char *text)
{
  const char *start = strstr (text, "<?xml");

  if (start == NULL)
    start = strstr (text, "<resource-agent");
  return g_utf8_make_valid (start != NULL ? start : text, -1);
}

/**
 * ocf_metadata_parse:
 * @text: what an agent printed for `meta-data`
 * @error: %CLUSTER_ERROR_MODULE_FAILED: it is no metadata
 *
 * Reads an agent's description, kindly: what comes before a mistake in it counts.
 *
 * Source: OCF resource agent API 1.1, "Resource agent metadata"; OCF-spec ra/1.1/ra-api.rng.
 *
 * Returns: (transfer full): the metadata, or %NULL with @error
 */
OcfMetadata *
ocf_metadata_parse (const char  *text,
                    GError     **error)
{
  static const GMarkupParser parser = { .start_element = start_element, .end_element = end_element, .text = take_text };
  g_autofree char *document = find_document (text);
  g_autoptr(OcfMetadata) metadata = g_atomic_rc_box_new0 (OcfMetadata);
  g_autoptr(GString) inner = g_string_new (NULL);
  g_autoptr(GMarkupParseContext) context = NULL;
  g_autoptr(GError) problem = NULL;
  Reader reader = { metadata, NULL, inner };

  metadata->parameters = g_ptr_array_new_with_free_func (parameter_free);
  metadata->actions = g_ptr_array_new_with_free_func (action_free);
  context = g_markup_parse_context_new (&parser, G_MARKUP_TREAT_CDATA_AS_TEXT | G_MARKUP_IGNORE_QUALIFIED, &reader, NULL);
  if (g_markup_parse_context_parse (context, document, -1, &problem))
    g_markup_parse_context_end_parse (context, problem == NULL ? &problem : NULL);
  if (metadata->name != NULL)
    return g_steal_pointer (&metadata);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _("cannot parse the agent's metadata: %s"),
               problem != NULL ? problem->message : _("the agent name is missing"));
  return NULL;
}

/**
 * ocf_metadata_ref:
 * @metadata: metadata, which does not change
 *
 * Returns: (transfer full): @metadata
 */
OcfMetadata *
ocf_metadata_ref (OcfMetadata *metadata)
{
  return g_atomic_rc_box_acquire (metadata);
}

/**
 * ocf_metadata_unref:
 * @metadata: (transfer full): metadata
 *
 * Gives up a reference.
 */
void
ocf_metadata_unref (OcfMetadata *metadata)
{
  g_atomic_rc_box_release_full (metadata, metadata_clear);
}

/**
 * ocf_metadata_find_parameter:
 * @metadata: metadata
 * @name: a parameter
 *
 * Returns: (transfer none) (nullable): its description
 */
const OcfParameter *
ocf_metadata_find_parameter (const OcfMetadata *metadata,
                             const char        *name)
{
  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      const OcfParameter *parameter = g_ptr_array_index (metadata->parameters, i);

      if (g_str_equal (parameter->name, name))
        return parameter;
    }
  return NULL;
}

/**
 * ocf_metadata_find_action:
 * @metadata: metadata
 * @name: an action
 *
 * Returns: (transfer none) (nullable): its first description
 */
const OcfAction *
ocf_metadata_find_action (const OcfMetadata *metadata,
                          const char        *name)
{
  for (guint i = 0; i < metadata->actions->len; i++)
    {
      const OcfAction *action = g_ptr_array_index (metadata->actions, i);

      if (g_str_equal (action->name, name))
        return action;
    }
  return NULL;
}

/**
 * ocf_metadata_find_action_at_depth:
 * @metadata: metadata
 * @name: an action
 * @depth: a check level
 *
 * An agent runs the next lower level in place of one that it lacks. Source: OCF resource agent API 1.1, "Check Levels".
 *
 * Returns: (transfer none) (nullable): the description for that level; without one, the first
 */
const OcfAction *
ocf_metadata_find_action_at_depth (const OcfMetadata *metadata,
                                   const char        *name,
                                   guint              depth)
{
  const OcfAction *best = NULL;

  for (guint i = 0; i < metadata->actions->len; i++)
    {
      const OcfAction *action = g_ptr_array_index (metadata->actions, i);

      if (g_str_equal (action->name, name) && action->depth <= depth && (best == NULL || action->depth > best->depth))
        best = action;
    }
  return best != NULL ? best : ocf_metadata_find_action (metadata, name);
}
