/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cs-attributes.h"
#include "cs-key.h"

/* By lifetime. None is called "private", which in a key means the private properties of an object. */
static const char *const folders[] = { "permanent", "reboot", "unplaced" };

const char *
cs_attribute_lifetime_to_string (CsAttributeLifetime lifetime)
{
  static const char *const words[] = { "permanent", "reboot", "private" };

  return words[lifetime];
}

/* Returns: (transfer full): the key of a state value, or of its parent if @name or @folder is %NULL */
char *
cs_attributes_build_key (const char *node, const char *folder, const char *name)
{
  return g_strconcat (CS_ATTRIBUTES_FOLDER, *node != '\0' ? node : "cluster", folder != NULL ? "/" : NULL, folder,
                      name != NULL ? "/" : NULL, name, NULL);
}

static GVariant *
lookup_state (CsModel *model, const char *node, const char *folder, const char *name, const char *type)
{
  g_autofree char *key = cs_attributes_build_key (node, folder, name);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, NULL);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

/* Returns: (transfer none) (nullable): the configured attributes, a serialized `a{ss}` */
GVariant *
cs_attributes_get_configured (CsModel *model, const char *node)
{
  g_autofree char *key = g_strconcat (*node != '\0' ? "/nodes/" : "/cluster", node, "/Attributes", NULL);
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, NULL);

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}")))
    return NULL;
  g_variant_get_data (value); /* so that borrowed strings stay valid */
  return value;
}

static CsAttribute
lookup_from (CsModel *model, const char *node, const char *name, CsAttributeLifetime first)
{
  CsAttribute attribute = { NULL, CS_ATTRIBUTE_PERMANENT, FALSE };
  GVariant *configured;

  for (int lifetime = (int) first; lifetime >= 0; lifetime--)
    {
      GVariant *value = lookup_state (model, node, folders[lifetime], name, "s");

      if (value != NULL)
        return (CsAttribute){ g_variant_get_string (value, NULL), lifetime, FALSE };
    }
  configured = cs_attributes_get_configured (model, node);
  attribute.is_configured = configured != NULL && g_variant_lookup (configured, name, "&s", &attribute.value);
  return attribute;
}

/* Returns: the value that was written last, whether it is damped or private */
CsAttribute
cs_attributes_lookup (CsModel *model, const char *node, const char *name)
{
  return lookup_from (model, node, name, CS_ATTRIBUTE_PRIVATE);
}

/* Returns: (transfer none) (nullable): the old value of an attribute whose change is damped; empty if it had none */
const char *
cs_attributes_get_held (CsModel *model, const char *node, const char *name)
{
  GVariant *held = lookup_state (model, node, CS_ATTRIBUTES_HELD, name, "(su)");
  const char *value = NULL;

  if (held != NULL)
    g_variant_get_child (held, 0, "&s", &value);
  return value;
}

/**
 * cs_attributes_get:
 * @model: the model
 * @node: the id of a node, or "" for the cluster
 * @name: an attribute
 *
 * Returns: (transfer none) (nullable): the value that decisions use. It is never private, and it follows a damped
 *   change only after the delay
 */
const char *
cs_attributes_get (CsModel *model, const char *node, const char *name)
{
  const char *value = cs_attributes_get_held (model, node, name);

  if (value == NULL)
    value = lookup_from (model, node, name, CS_ATTRIBUTE_REBOOT).value;
  return value != NULL && *value != '\0' ? value : NULL;
}

/* Accepts a decimal number or INFINITY, with an optional sign. */
gboolean
cs_attribute_parse_number (const char *text, double *number)
{
  const char *digits = text + (*text == '+' || *text == '-' ? 1 : 0);
  char *end;

  if (g_str_equal (digits, "INFINITY"))
    {
      *number = *text == '-' ? -CS_SCORE_INFINITY : CS_SCORE_INFINITY;
      return TRUE;
    }
  if (!g_ascii_isdigit (*digits) || digits[strspn (digits, "0123456789.")] != '\0')
    return FALSE;
  *number = g_ascii_strtod (text, &end);
  return *end == '\0';
}

/**
 * cs_attributes_get_score:
 * @model: the model
 * @node: the id of a node
 * @resource_name: the name that the user gave a promotable resource
 * @score: (out): its promotion score on the node, from -%CS_SCORE_INFINITY to %CS_SCORE_INFINITY
 *
 * Returns: whether the attribute `master-NAME` is set to a number
 */
gboolean
cs_attributes_get_score (CsModel *model, const char *node, const char *resource_name, int *score)
{
  g_autofree char *name = g_strconcat (CS_ATTRIBUTE_SCORE_PREFIX, resource_name, NULL);
  const char *value = cs_attributes_get (model, node, name);
  double number;

  if (value == NULL || !cs_attribute_parse_number (value, &number))
    return FALSE;
  *score = (int) CLAMP (number, -CS_SCORE_INFINITY, CS_SCORE_INFINITY);
  return TRUE;
}

/* Whether a change of @key can change what cs_attributes_get() returns. */
gboolean
cs_attributes_key_matters (const char *key)
{
  const char *folder;

  if (!g_str_has_prefix (key, CS_ATTRIBUTES_FOLDER))
    return g_str_has_suffix (key, "/Attributes")
           && (g_str_has_prefix (key, "/nodes/") || g_str_has_prefix (key, "/cluster/"));
  folder = strchr (key + strlen (CS_ATTRIBUTES_FOLDER), '/');
  return folder != NULL && !g_str_has_prefix (folder, "/unplaced/");
}

static gboolean
add_name_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  g_hash_table_add (user_data, strrchr (key, '/') + 1);
  return TRUE;
}

/* Returns: (transfer full) (element-type utf8): the sorted names of the attributes that are set or damped */
GPtrArray *
cs_attributes_list_names (CsModel *model, const char *node)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree char *prefix = cs_attributes_build_key (node, "", NULL);
  GVariant *configured = cs_attributes_get_configured (model, node);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);
  GHashTableIter iter;
  gpointer name;

  cs_tree_visit (cs_model_get_tree (model), prefix, add_name_cb, seen);
  for (gsize i = 0; configured != NULL && i < g_variant_n_children (configured); i++)
    {
      g_variant_get_child (configured, i, "{&s&s}", &name, NULL);
      g_hash_table_add (seen, name);
    }
  g_hash_table_iter_init (&iter, seen);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, cluster_compare_strings);
  return names;
}

/* Makes @value the only state value of the attribute. %NULL or "" deletes its state. */
void
cs_attributes_put (CsTransaction *change,
                   const char *node,
                   const char *name,
                   const char *value,
                   CsAttributeLifetime lifetime)
{
  for (CsAttributeLifetime each = 0; each < CS_N_ATTRIBUTE_LIFETIMES; each++)
    {
      g_autofree char *key = cs_attributes_build_key (node, folders[each], name);

      if (each == lifetime && value != NULL && *value != '\0')
        cs_transaction_set (change, key, g_variant_new_string (value));
      else
        cs_transaction_delete (change, key);
    }
}

/* Makes @change fail if the state of the attribute is written before it, so a delayed write cannot replace a later one.
 */
void
cs_attributes_require_same (CsModel *model, CsTransaction *change, const char *node, const char *name)
{
  for (CsAttributeLifetime each = 0; each < CS_N_ATTRIBUTE_LIFETIMES; each++)
    {
      g_autofree char *key = cs_attributes_build_key (node, folders[each], name);
      guint64 revision = 0;

      cs_tree_lookup (cs_model_get_tree (model), key, &revision);
      cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
    }
}

static gboolean
found_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return FALSE;
}

static void
drop_folder (CsModel *model, CsTransaction *change, const char *node, const char *folder)
{
  g_autofree char *key = cs_attributes_build_key (node, folder, NULL), *prefix = g_strconcat (key, "/", NULL);
  gboolean is_used = FALSE;

  cs_tree_visit (cs_model_get_tree (model), prefix, found_cb, &is_used);
  if (is_used)
    cs_transaction_delete_tree (change, key);
}

/* Deletes the attributes of @node that are not permanent. Adds nothing if it has none. */
void
cs_attributes_drop_transient (CsModel *model, CsTransaction *change, const char *node)
{
  drop_folder (model, change, node, folders[CS_ATTRIBUTE_REBOOT]);
  drop_folder (model, change, node, folders[CS_ATTRIBUTE_PRIVATE]);
  drop_folder (model, change, node, CS_ATTRIBUTES_HELD);
}

/* A node that is only unclean keeps its attributes, because it may come back with its resources still running. */
static gboolean
ends_session (CsModel *model, const CsChange *one, const CsKey *parts)
{
  GVariant *before = cs_tree_lookup (cs_model_get_tree (model), one->key, NULL);
  const char *text;

  if (one->kind != CS_CHANGE_SET || !g_variant_is_of_type (one->value, G_VARIANT_TYPE_STRING) || before == NULL
      || g_variant_equal (before, one->value))
    return FALSE;
  text = g_variant_get_string (one->value, NULL);
  return cs_key_is (parts, CS_OBJECT_NODE, "BootId")
         || (cs_key_is (parts, CS_OBJECT_NODE, "Membership")
             && (g_str_equal (text, CS_MEMBERSHIP_DOWN) || g_str_equal (text, CS_MEMBERSHIP_FENCED)));
}

/* Extends @change so that attributes end in the transaction that says that their node is down, rebooted or evicted. */
void
cs_attributes_follow_nodes (CsModel *model, CsTransaction *change)
{
  guint count = change->changes->len;

  for (guint i = 0; i < count; i++)
    {
      const CsChange *one = change->changes->pdata[i];
      CsKey parts;

      if (!g_str_has_prefix (one->key, "/nodes/"))
        continue;
      if (!cs_key_parse (one->key, &parts))
        drop_folder (model, change, one->key + strlen ("/nodes/"), NULL);
      else if (ends_session (model, one, &parts))
        cs_attributes_drop_transient (model, change, parts.id);
    }
}

static gboolean
has_control_character (const char *text)
{
  while (*text != '\0' && !g_ascii_iscntrl (*text))
    text++;
  return *text != '\0';
}

/* Names with “#” belong to the cluster, like #uname. The exception is the attributes that health agents write. */
static gboolean
is_reserved (const char *name)
{
  return *name == '#' && !g_str_has_prefix (name, "#health");
}

/* Checks the name and the value of an attribute. */
gboolean
cs_attribute_check (const char *name, const char *value, GError **error)
{
  if (*name == '\0' || is_reserved (name) || strlen (name) > CS_ATTRIBUTE_NAME_MAX || strchr (name, '/') != NULL
      || has_control_character (name))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                 _ ("An attribute name must be 1 to %d bytes long, and must not contain “/” or control characters. "
                    "Only “#health” attributes may begin with “#”"),
                 CS_ATTRIBUTE_NAME_MAX);
  else if (strlen (value) > CS_ATTRIBUTE_VALUE_MAX || has_control_character (value))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("The value of attribute “%s” must be one line of at most %d bytes, without control characters"),
                 name, CS_ATTRIBUTE_VALUE_MAX);
  else
    return TRUE;
  return FALSE;
}

/* Checks the value of the property Attributes, an `a{ss}`. */
gboolean
cs_attribute_check_list (GVariant *attributes, GError **error)
{
  const char *name, *value;
  GVariantIter iter;

  if (g_variant_iter_init (&iter, attributes) > CS_ATTRIBUTES_PER_NODE_MAX)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("A node, or the cluster, can have at most %d attributes"), CS_ATTRIBUTES_PER_NODE_MAX);
      return FALSE;
    }
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &value))
    if (!cs_attribute_check (name, value, error))
      return FALSE;
  return TRUE;
}
