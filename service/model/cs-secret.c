/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-password-name.h"
#include "cs-entries.h"
#include "cs-health-url.h"
#include "cs-password.h"
#include "cs-secret.h"
#include "cs-value.h"
#include "cs-viewable.h"

/* Secrets inside private properties, and inside the common ones that the property table guards: passwords in commands,
 * URLs and parameters, and whatever the user marked. Values that are not known to be harmless are hidden likewise. */

/* Masking a shorter secret would garble every message. */
#define SCRUBBED_LENGTH_MIN 3

typedef struct
{
  const CsSecretRules *rules;
  const char *property;
  gboolean is_all_secret;
  GVariant *stored;
  GPtrArray *texts;
  gboolean is_found;
} Visit;

static gboolean
has_flag (const ClusterPropertySpec *specs, const char *name, guint flag)
{
  for (const ClusterPropertySpec *spec = specs; spec != NULL && spec->name != NULL; spec++)
    if ((spec->flags & flag) != 0 && g_str_equal (spec->name, name))
      return TRUE;
  return FALSE;
}

static gboolean
is_marked (const CsSecretRules *rules, const char *name)
{
  if (has_flag (rules->common, name, CLUSTER_PROPERTY_SECRET))
    return TRUE;
  for (gsize i = 0; rules->marks != NULL && i < g_variant_n_children (rules->marks); i++)
    {
      g_autoptr (GVariant) mark = g_variant_get_child_value (rules->marks, i);

      if (g_ascii_strcasecmp (g_variant_get_string (mark, NULL), name) == 0)
        return TRUE;
    }
  return FALSE;
}

static gboolean
is_secret_entry (const Visit *visit, const char *name)
{
  return visit->is_all_secret
         || (name != NULL
             && (is_marked (visit->rules, name) || (visit->rules->guesses && cluster_password_name_matches (name))));
}

/* The name is part of the syntax in an entry such as `username=a%b`. */
static gboolean
find_passwords (const Visit *visit, const char *name, const char *text, GPtrArray *found)
{
  g_autofree char *entry = name != NULL && visit->rules->guesses ? g_strconcat (name, "=", text, NULL) : NULL;

  return cs_password_find (text, found)
         || (entry != NULL && strchr (text, '%') != NULL && cs_password_find (entry, found));
}

static gboolean
is_secret_text (const Visit *visit, const char *name, const char *text)
{
  return is_secret_entry (visit, name) || find_passwords (visit, name, text, NULL);
}

/* An empty value and the name of a file give nothing away. */
static gboolean
is_worth_hiding (const char *text)
{
  return *text != '\0' && !g_str_has_prefix (text, CS_SECRET_FILE_PREFIX);
}

gboolean
cs_secret_can_be_in (const CsKey *parts)
{
  return parts->is_private || has_flag (cs_common_specs[parts->kind], parts->property, CS_PROPERTY_GUARDED);
}

CsSecretRules
cs_secret_rules_of_object (const CsProperties *properties, gboolean is_resource)
{
  CsSecretRules rules = { NULL, is_resource, properties->specs };

  for (guint i = 0; i < properties->count; i++)
    if (properties->values[i] != NULL && g_str_equal (properties->specs[i].name, CS_SECRET_MARKS))
      rules.marks = properties->values[i];
  return rules;
}

/*
 * The history outlives marks and objects, so every name that was ever marked is kept under this key.
 * Release 0.1 neither exports nor restores what is under /names.
 */
char *
cs_secret_build_past_marks_key (const char *key, const CsKey *parts)
{
  return g_strdup_printf ("/names/secret%.*s", parts->object_length, key);
}

/* The rules for the object of @key. With @is_past, they cover its former values too. */
CsSecretRules
cs_secret_rules_of_key (CsTree *tree, const char *key, const CsKey *parts, gboolean is_past)
{
  g_autofree char *marks_key =
    is_past ? cs_secret_build_past_marks_key (key, parts) : cs_key_sibling (key, parts, CS_SECRET_MARKS);
  GVariant *marks = cs_tree_lookup (tree, marks_key, NULL);

  return (CsSecretRules){ marks != NULL && g_variant_is_of_type (marks, G_VARIANT_TYPE_STRING_ARRAY) ? marks : NULL,
                          parts->kind == CS_OBJECT_RESOURCE || parts->kind == CS_OBJECT_ALERT,
                          cs_common_specs[parts->kind] };
}

static const char *
mask_cb (const char *name, const char *text, gpointer user_data)
{
  const Visit *visit = user_data;
  gboolean is_hidden = is_secret_text (visit, name, text)
                       || (!visit->rules->shows_private && !cs_viewable_check (visit->property, name, text, NULL));

  return is_hidden && is_worth_hiding (text) ? CS_SECRET_PLACEHOLDER : NULL;
}

/* Whether a list has a password outside the value of a NAME=VALUE item, where no placeholder can stand for it. */
static gboolean
has_unnamed_password (GVariant *value)
{
  g_autofree const char **items =
    g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_get_strv (value, NULL) : NULL;

  for (guint i = 0; items != NULL && items[i] != NULL; i++)
    if (items[i][strcspn (items[i], "=:")] != '=' && cs_password_find (items[i], NULL))
      return TRUE;
  return FALSE;
}

/* Returns: (transfer full) (nullable): the property @name with placeholders for its secrets; %NULL if it must
 * be hidden as a whole */
GVariant *
cs_secret_mask (const CsSecretRules *rules, const char *name, GVariant *value)
{
  Visit visit = { .rules = rules, .property = name, .is_all_secret = is_marked (rules, name) };

  if (has_unnamed_password (value))
    return NULL;
  return visit.is_all_secret && !cs_entries_are_addressable (value) ? NULL : cs_entries_map (value, mask_cb, &visit);
}

static GVariant *
show (CsTree *tree, const char *key, GVariant *value, gboolean is_past, gboolean shows_private)
{
  CsSecretRules rules;
  CsKey parts;

  if (!cs_value_is_sendable (value))
    return NULL;
  if (!cs_key_parse (key, &parts) || !cs_secret_can_be_in (&parts))
    return g_variant_ref (value);
  rules = cs_secret_rules_of_key (tree, key, &parts, is_past);
  rules.shows_private = shows_private;
  return cs_secret_mask (&rules, parts.property, value);
}

/**
 * cs_secret_show:
 * @tree: the tree that has the marks
 * @key: any key
 * @value: its value
 * @is_past: whether @value may be a former one
 *
 * The caller must still hide the properties that a resource type or a fence agent declares secret.
 *
 * Returns: (transfer full) (nullable): @value as clients may see it; %NULL if it is secret as a whole, or D-Bus cannot
 * carry it
 */
GVariant *
cs_secret_show (CsTree *tree, const char *key, GVariant *value, gboolean is_past)
{
  return show (tree, key, value, is_past, FALSE);
}

/* Like cs_secret_show() for a current value. @shows_private is for a caller who may configure the cluster. */
GVariant *
cs_secret_show_in_export (CsTree *tree, const char *key, GVariant *value, gboolean shows_private)
{
  return show (tree, key, value, FALSE, shows_private);
}

/* Returns: (transfer full): a common property as clients may see it; its default if it must be hidden as a whole */
GVariant *
cs_secret_show_common (const CsProperties *properties, guint property)
{
  GVariant *value = cs_properties_get (properties, property), *shown;
  CsSecretRules rules;

  if ((properties->specs[property].flags & CS_PROPERTY_GUARDED) == 0 || properties->values[property] == NULL)
    return g_variant_ref (value);
  rules = cs_secret_rules_of_object (properties, TRUE);
  shown = cs_secret_mask (&rules, properties->specs[property].name, value);
  return shown != NULL ? shown : g_variant_ref (properties->defaults[property]);
}

static const char *
unmask_cb (const char *name, const char *text, gpointer user_data)
{
  Visit *visit = user_data;
  char *stored = g_str_equal (text, CS_SECRET_PLACEHOLDER) ? cs_entries_lookup (visit->stored, name) : NULL;

  if (stored != NULL)
    g_ptr_array_add (visit->texts, stored);
  return stored;
}

/* Returns: (transfer full): @value with each placeholder replaced from @stored (nullable). A placeholder without a
 * stored secret stays. */
GVariant *
cs_secret_unmask (GVariant *value, GVariant *stored)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  Visit visit = { .stored = stored, .texts = texts };

  return cs_entries_map (value, unmask_cb, &visit);
}

static const char *
find_emptied_cb (const char *name, const char *text, gpointer user_data)
{
  Visit *visit = user_data;
  g_autofree char *stored =
    *text == '\0' && is_secret_entry (visit, name) ? cs_entries_lookup (visit->stored, name) : NULL;

  visit->is_found |= stored != NULL && *stored != '\0';
  return NULL;
}

/* Whether @value has an empty string where @stored has a secret. @name is %NULL if the whole property is declared
 * secret. */
gboolean
cs_secret_is_emptied (const CsSecretRules *rules, const char *name, GVariant *value, GVariant *stored)
{
  Visit visit = { .rules = rules, .is_all_secret = name == NULL || is_marked (rules, name), .stored = stored };

  cs_entries_foreach (value, find_emptied_cb, &visit);
  return visit.is_found;
}

/* Messages name a URL with another host, or without its query. */
static void
collect_url_parts (const char *text, GPtrArray *texts)
{
  g_autofree char *path = NULL, *query = NULL;

  if (!cs_health_is_url (text)
      || !g_uri_split (text, G_URI_FLAGS_ENCODED, NULL, NULL, NULL, NULL, &path, &query, NULL, NULL))
    return;
  g_ptr_array_add (texts, g_steal_pointer (&path));
  if (query != NULL)
    g_ptr_array_add (texts, g_steal_pointer (&query));
}

static const char *
collect_cb (const char *name, const char *text, gpointer user_data)
{
  Visit *visit = user_data;

  if (!is_worth_hiding (text) || g_str_equal (text, CS_SECRET_PLACEHOLDER))
    return NULL;
  if (is_secret_text (visit, name, text))
    g_ptr_array_add (visit->texts, g_strdup (text));
  cs_viewable_check (visit->property, name, text, visit->texts);
  find_passwords (visit, name, text, visit->texts);
  return NULL;
}

/* Adds the secrets in a property of a resource of @type (nullable) to @texts, for cs_secret_scrub(). */
void
cs_secret_collect (const CsSecretRules *rules,
                   CsResourceType *type,
                   const char *name,
                   GVariant *value,
                   GPtrArray *texts)
{
  const ClusterPropertySpec *spec = type != NULL ? cs_resource_type_find_spec (type, name) : NULL;
  Visit visit = { .rules = rules,
                  .property = name,
                  .is_all_secret =
                    (spec != NULL && (spec->flags & CLUSTER_PROPERTY_SECRET) != 0) || is_marked (rules, name),
                  .texts = texts };

  cs_entries_foreach (value, collect_cb, &visit);
  if (visit.is_all_secret && rules->common == cs_common_specs[CS_OBJECT_RESOURCE]
      && has_flag (rules->common, name, CS_PROPERTY_GUARDED) && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    collect_url_parts (g_variant_get_string (value, NULL), texts);
}

/* Returns: (transfer full): the secrets that the database has for @resource, for cs_secret_scrub() */
GPtrArray *
cs_secret_list (CsResource *resource)
{
  const CsProperties *common = &resource->properties;
  CsSecretRules rules = cs_secret_rules_of_object (common, TRUE);
  GPtrArray *texts = g_ptr_array_new_with_free_func (g_free);
  GHashTableIter iter;
  gpointer name, value;

  for (g_hash_table_iter_init (&iter, resource->private_properties); g_hash_table_iter_next (&iter, &name, &value);)
    cs_secret_collect (&rules, resource->type, name, value, texts);
  for (guint i = 0; i < common->count; i++)
    if (common->values[i] != NULL && (common->specs[i].flags & CS_PROPERTY_GUARDED) != 0)
      cs_secret_collect (&rules, NULL, common->specs[i].name, common->values[i], texts);
  return texts;
}

static const char *
find_placeholder_cb (const char *name, const char *text, gpointer user_data)
{
  *(gboolean *) user_data |= g_str_equal (text, CS_SECRET_PLACEHOLDER);
  return NULL;
}

gboolean
cs_secret_has_placeholder (GVariant *value)
{
  gboolean is_found = FALSE;

  cs_entries_foreach (value, find_placeholder_cb, &is_found);
  return is_found;
}

static const char *
find_file_cb (const char *name, const char *text, gpointer user_data)
{
  *(gboolean *) user_data |= g_str_has_prefix (text, CS_SECRET_FILE_PREFIX);
  return NULL;
}

/* Whether @value has an entry of the form `secret:NAME`. */
gboolean
cs_secret_has_file (GVariant *value)
{
  gboolean is_found = FALSE;

  cs_entries_foreach (value, find_file_cb, &is_found);
  return is_found;
}

static void
cover (const char *message, const char *secret, char *covered)
{
  gboolean is_word = g_str_has_prefix (secret, CS_VIEWABLE_WORD);
  const char *text = is_word ? secret + strlen (CS_VIEWABLE_WORD) : secret;
  gsize length = strlen (text);

  for (const char *at = message; length >= SCRUBBED_LENGTH_MIN && (at = strstr (at, text)) != NULL; at++)
    if (!is_word || !((at > message && g_ascii_isalnum (at[-1])) || g_ascii_isalnum (at[length])))
      memset (covered + (at - message), TRUE, length);
}

/* A program may print a password as it is in a URL or in JSON, or decode one that it got in a URL. */
static void
cover_spellings (const char *message, const char *secret, char *covered)
{
  g_autofree char *escaped = g_uri_escape_string (secret, NULL, FALSE);
  g_autofree char *unescaped = g_uri_unescape_string (secret, NULL);
  g_autoptr (GString) quoted = g_string_new (secret);

  g_string_replace (quoted, "\\", "\\\\", 0);
  g_string_replace (quoted, "\"", "\\\"", 0);
  cover (message, secret, covered);
  if (strlen (secret) >= SCRUBBED_LENGTH_MIN)
    {
      cover (message, escaped, covered);
      cover (message, quoted->str, covered);
    }
  if (unescaped != NULL && g_utf8_validate (unescaped, -1, NULL))
    cover (message, unescaped, covered);
}

/**
 * cs_secret_scrub:
 * @message: (nullable): the output of a program, or a text that quotes it
 * @texts: (nullable): the known secrets; each line of a secret counts by itself
 *
 * All output passes this function before it is cut, stored or shown.
 *
 * Returns: (transfer full) (nullable): @message with `***` for each of @texts and for each recognizable password
 */
char *
cs_secret_scrub (const char *message, GPtrArray *texts)
{
  g_autofree char *covered = NULL;
  GString *scrubbed;

  if (message == NULL)
    return NULL;
  covered = g_malloc0 (strlen (message) + 1);
  cs_password_cover (message, covered);
  for (guint i = 0; texts != NULL && i < texts->len; i++)
    {
      g_auto (GStrv) lines = g_strsplit (texts->pdata[i], "\n", -1);

      for (guint j = 0; lines[j] != NULL; j++)
        cover_spellings (message, lines[j], covered);
    }
  scrubbed = g_string_new (NULL);
  for (gsize i = 0; message[i] != '\0'; i++)
    if (!covered[i])
      g_string_append_c (scrubbed, message[i]);
    else if (i == 0 || !covered[i - 1])
      g_string_append (scrubbed, "***");
  return g_string_free (scrubbed, FALSE);
}
