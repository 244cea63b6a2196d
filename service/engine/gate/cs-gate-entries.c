/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-password-name.h"
#include "cs-engine-state.h"
#include "cs-entries.h"
#include "cs-gate-private.h"
#include "cs-secret.h"

/* Finds entries of parameters, settings and environments that would not mean what their author expects. */

typedef struct
{
  CsGate *gate;
  const CsKey *parts;
  guint flags; /* the property's ClusterPropertyFlags */
  gboolean is_dictionary;
  CsSecretRules rules;
  GHashTable *stored; /* the stored entries, as NAME=VALUE */
  GHashTable *seen;   /* folded names -> whether that entry is new */
} Visit;

static const struct
{
  const char *pattern; /* for NAME=VALUE */
  const char *warning;
} environment_faults[] = {
  { "^[^=]*=(~/|.*\\$[{(A-Za-z_])",
    N_ ("Environment: the value of “%.64s” is passed as it is. Variables and “~” are not expanded") },
  { "^[^=]*=(\"[^\"]*\"|'[^']*')$", N_ ("Environment: the quotes are part of the value of “%.64s”") },
  { "^[^=]*=\\S* [A-Z][A-Z0-9_]*=",
    N_ ("Environment: the value of “%.64s” includes the text after the blank. Separate variables with commas") },
  { "^(-|[^=]*\\s)[^=]*=",
    N_ ("Environment: “%.64s” is an unlikely name for a variable. Write a comma inside a value as “\\,”") },
};

static const char *
collect_cb (const char *name, const char *text, gpointer user_data)
{
  g_hash_table_add (user_data, g_strconcat (name != NULL ? name : "", "=", text, NULL));
  return NULL;
}

static void
warn (Visit *visit, char *warning)
{
  g_autofree char *owned = warning;

  cs_request_add_warning (visit->gate->request, owned);
}

static gboolean
is_hidden (Visit *visit, const char *name, const char *entry)
{
  g_autoptr (GVariant) alone =
    g_variant_ref_sink (name != NULL ? g_variant_new_strv (&entry, 1) : g_variant_new_string (entry + strlen ("=")));
  g_autoptr (GVariant) shown = cs_secret_mask (&visit->rules, visit->parts->property, alone);

  if (visit->parts->kind == CS_OBJECT_FENCE_DEVICE && cs_fence_device_is_secret (visit->parts->property))
    return TRUE;
  return (visit->flags & CLUSTER_PROPERTY_SECRET) != 0 || shown == NULL || cs_secret_has_placeholder (shown);
}

/* Only the command line reads @FILE. Once the path is stored as the password, nobody can see the mistake. */
static void
check_not_file (Visit *visit, const char *name, const char *text, const char *entry)
{
  if (*text == '@' && cs_secret_can_be_in (visit->parts)
      && g_regex_match_simple ("^@(~|\\.{0,2})/[\\w./-]+$", text, 0, 0) && is_hidden (visit, name, entry))
    g_set_error (&visit->gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("%s: @FILE is read only on the command line, so its path would become the secret. Give the secret "
                    "itself, or secret:NAME for a file in /etc/cluster/secrets.d on each node"),
                 name != NULL ? name : visit->parts->property);
}

static char *
fold (Visit *visit, const char *name)
{
  g_autoptr (GString) folded = g_string_new (name);

  if ((visit->flags & CLUSTER_PROPERTY_SETTINGS) != 0)
    g_string_replace (g_string_ascii_down (folded), " ", "", 0);
  return g_strdup (folded->str);
}

/* Returns: whether an earlier entry has this @name, and one of the two is new */
static gboolean
is_repeated (Visit *visit, const char *name, gboolean is_new)
{
  char *folded = fold (visit, name);
  gpointer was_new = NULL;
  gboolean is_known = g_hash_table_lookup_extended (visit->seen, folded, NULL, &was_new);

  g_hash_table_replace (visit->seen, folded, GINT_TO_POINTER (is_new || was_new != NULL));
  return is_known && (is_new || was_new != NULL);
}

static const char *
check_cb (const char *name, const char *text, gpointer user_data)
{
  Visit *visit = user_data;
  g_autofree char *entry = g_strconcat (name != NULL ? name : "", "=", text, NULL);
  gboolean is_new = !g_hash_table_contains (visit->stored, entry);
  gboolean is_variable = name != NULL && g_str_equal (visit->parts->property, "Environment");

  if (is_new && visit->gate->error == NULL)
    check_not_file (visit, name, text, entry);
  if ((visit->is_dictionary || is_variable) && is_repeated (visit, name, is_new))
    warn (visit, g_strdup_printf (_ ("%s contains “%.64s” twice, and only one of the values is used"),
                                  visit->parts->property, name));
  if (!is_new || !is_variable || cluster_password_name_matches (name) || is_hidden (visit, name, entry))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (environment_faults); i++)
    if (strpbrk (entry, "~$\"' -") != NULL && g_regex_match_simple (environment_faults[i].pattern, entry, 0, 0))
      warn (visit, g_strdup_printf (_ (environment_faults[i].warning), name));
  return NULL;
}

static guint
find_flags (CsGate *gate, const char *key, const CsKey *parts)
{
  g_autofree char *object = g_strndup (key, parts->object_length);
  const char *type_name =
    parts->kind == CS_OBJECT_RESOURCE ? cs_overlay_get_string (gate->after, object, "Type") : NULL;
  CsResourceType *type = type_name != NULL ? cs_model_get_type_by_name (gate->engine->model, type_name) : NULL;
  const ClusterPropertySpec *spec = type != NULL ? cs_resource_type_find_spec (type, parts->property) : NULL;

  return spec != NULL ? spec->flags : 0;
}

/* Only new entries are examined. */
gboolean
cs_gate_check_entries (CsGate *gate, const char *key, const CsKey *parts, GVariant *value)
{
  g_autoptr (GHashTable) entries = NULL, seen = NULL;
  GVariant *stored;
  Visit visit;

  if (!cs_secret_can_be_in (parts) || gate->source == CS_GATE_RESTORE || gate->source == CS_GATE_UNDO)
    return TRUE;
  entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  stored = cs_tree_lookup (gate->after->base, key, NULL);
  if (stored != NULL)
    cs_entries_foreach (stored, collect_cb, entries);
  visit = (Visit){ gate,
                   parts,
                   find_flags (gate, key, parts),
                   g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}")),
                   cs_secret_rules_of_key (gate->after->base, key, parts, FALSE),
                   entries,
                   seen };
  visit.rules.shows_private = TRUE; /* the warnings go to the author, and quote no value */
  cs_entries_foreach (value, check_cb, &visit);
  return gate->error == NULL;
}
