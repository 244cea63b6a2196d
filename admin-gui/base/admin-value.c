/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clone.h"
#include "admin-moment.h"
#include "admin-sequence.h"
#include "admin-value.h"
#include "admin-word.h"
#include "cluster-duration.h"
#include "cluster-plain-value.h"

/* Values of properties, as people read them. */

#define NOTHING "—"

static char *
format_number (const char *name,
               guint64     number)
{
  char digits[24];
  const char *word;

  g_snprintf (digits, sizeof digits, "%" G_GUINT64_FORMAT, number);
  word = admin_word_find (name, digits);
  if (word != NULL)
    return g_strdup (word);
  if (number == G_MAXUINT32)
    return g_strdup (g_str_has_suffix (name, "Ms") ? _("Never") : _("Unlimited"));
  if (g_str_has_suffix (name, "Ms") && number > 1000 && number < 60000)
    return g_strdup_printf ("%g s", (double) number / 1000);
  if (g_str_has_suffix (name, "Ms"))
    return cluster_duration_format_spaced (number);
  if (g_str_has_suffix (name, "Us"))
    return number == 0 ? g_strdup (NOTHING) : number < 1000 ? g_strdup_printf ("%s µs", digits) : cluster_duration_format_spaced ((number + 500) / 1000);
  return g_strdup (digits);
}

/* Returns the user's name in an @author of the service, such as "uid 1000 (anna)". */
char *
admin_value_dup_person (const char *author)
{
  const char *name = strchr (author, '(');

  if (name == NULL || !g_str_has_suffix (name, ")") || strlen (name) <= 2)
    return g_strdup (author);
  return g_strndup (name + 1, strlen (name) - 2);
}

static char *
format_text (const char *name,
             const char *text)
{
  const char *word = admin_word_find (name, text);

  if (g_str_equal (name, "author") && *text != '\0')
    return admin_value_dup_person (text);
  return g_strdup (word != NULL ? word : *text != '\0' ? text : NOTHING);
}

static char *
format_path (ClusterClient *client,
             const char    *path)
{
  ClusterObject *object = client != NULL ? cluster_client_get_object (client, path) : NULL;

  return g_strdup (object != NULL ? cluster_object_get_name (object) : g_str_equal (path, "/") ? NOTHING : path);
}

static char *
format_list (ClusterClient *client,
             const char    *name,
             GVariant      *value)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (value, i);
      g_autofree char *item = admin_value_format (client, name, child);

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", item);
    }
  if (text->len == 0)
    g_string_append (text, NOTHING);
  return g_string_free (text, FALSE);
}

/* {'count': 2, 'last': …} */
static char *
format_entry (ClusterClient *client,
              const char    *table,
              GVariant      *entry)
{
  g_autoptr(GVariant) key = g_variant_get_child_value (entry, 0), boxed = g_variant_get_child_value (entry, 1);
  g_autoptr(GVariant) value = g_variant_is_of_type (boxed, G_VARIANT_TYPE_VARIANT) ? g_variant_get_variant (boxed) : g_variant_ref (boxed);
  const char *name = g_variant_is_of_type (key, G_VARIANT_TYPE_STRING) ? g_variant_get_string (key, NULL) : "";
  g_autofree char *text = admin_value_format (client, name, value);
  gboolean is_mib = g_str_equal (table, "EffectiveDemands") && g_str_equal (name, "memory");

  return g_strdup_printf (is_mib ? "%s: %s MiB" : "%s: %s", name, text);
}

/* `count` and `last` of a group's failovers or a resource's failures. */
static char *
format_failures (GVariant *value)
{
  g_autofree char *moment = NULL;
  guint32 count = 0;
  guint64 last = 0;

  g_variant_lookup (value, "count", "u", &count);
  g_variant_lookup (value, "last", "t", &last);
  if (last == 0)
    return g_strdup (_("None"));
  moment = admin_moment_format (last);
  /* Translators: how many failures lately, and when the last was. */
  return g_strdup_printf (_("%u recent, most recently %s"), count, moment);
}

/* `time`, `ok` and `message` of the last test of a fence device, or the last delivery of an alert. */
static char *
format_test (GVariant   *value,
             const char *success)
{
  g_autofree char *moment = NULL;
  const char *message = "";
  gboolean is_ok = FALSE;
  guint64 time = 0;

  if (!g_variant_lookup (value, "time", "t", &time))
    return g_strdup (NOTHING);
  g_variant_lookup (value, "ok", "b", &is_ok);
  g_variant_lookup (value, "message", "&s", &message);
  moment = admin_moment_format (time);
  return g_strdup_printf ("%s · %s", moment, is_ok ? success : message);
}

/* The result of the health check on each node, from a resource's Health. */
static char *
format_checks (ClusterClient *client,
               GVariant      *value)
{
  g_autoptr(GString) text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (value, i);
      g_autofree char *node = NULL, *result = NULL;
      const char *path = "/", *state, *message;

      if (!g_variant_lookup (entry, "check", "&s", &state))
        continue;
      g_variant_lookup (entry, "node", "&o", &path);
      node = format_path (client, path);
      result = format_text ("check", state);
      g_string_append (text, text->len > 0 ? "\n" : "");
      g_string_append_printf (text, _("%s: %s"), node, result);
      if (g_variant_lookup (entry, "check-message", "&s", &message) && *message != '\0')
        g_string_append_printf (text, " (%s)", message);
    }
  return g_strdup (text->len > 0 ? text->str : NOTHING);
}

/* `by`, `reason` and `until` of a hold. */
static char *
format_hold (GVariant *value)
{
  const char *by = "", *reason = "";
  g_autofree char *person = NULL;
  guint64 until = 0;
  GString *text;

  if (g_variant_n_children (value) == 0)
    return g_strdup (NOTHING);
  g_variant_lookup (value, "by", "&s", &by);
  g_variant_lookup (value, "reason", "&s", &reason);
  g_variant_lookup (value, "until", "t", &until);
  text = g_string_new (NULL);
  person = admin_value_dup_person (by);
  g_string_append_printf (text, _("By %s"), person);
  if (until != 0)
    {
      g_autofree char *moment = admin_moment_format (until);

      g_string_append_printf (text, _(" until %s"), moment);
    }
  if (*reason != '\0')
    g_string_append_printf (text, ": %s", reason);
  return g_string_free (text, FALSE);
}

static char *
format_boolean (const char *name,
                gboolean    value)
{
  const char *word = admin_word_find (name, value ? "true" : "false");

  return g_strdup (word != NULL ? word : value ? _("Yes") : _("No"));
}

static char *
format_hours (GVariant *value)
{
  int first, last;

  g_variant_get (value, "(ii)", &first, &last);
  return first < 0 && last < 0 ? g_strdup (_("Any time")) : g_strdup_printf (_("%d:00 to %d:59"), first, last);
}

static char *
format (ClusterClient *client,
        const char    *name,
        GVariant      *value)
{
  switch (g_variant_classify (value))
    {
    case G_VARIANT_CLASS_BOOLEAN:
      return format_boolean (name, g_variant_get_boolean (value));
    case G_VARIANT_CLASS_STRING:
      return format_text (name, g_variant_get_string (value, NULL));
    case G_VARIANT_CLASS_OBJECT_PATH:
      return format_path (client, g_variant_get_string (value, NULL));
    case G_VARIANT_CLASS_UINT32:
      return format_number (name, g_variant_get_uint32 (value));
    case G_VARIANT_CLASS_UINT64:
      if (g_str_equal (name, "LastFenced") && g_variant_get_uint64 (value) == 0 && admin_sequence_is_supported (client))
        return g_strdup (_("Never"));
      return cluster_plain_value_is_timestamp (name) ? admin_moment_format (g_variant_get_uint64 (value)) : format_number (name, g_variant_get_uint64 (value));
    case G_VARIANT_CLASS_VARIANT:
      {
        g_autoptr(GVariant) inner = g_variant_get_variant (value);

        return admin_value_format (client, name, inner);
      }
    case G_VARIANT_CLASS_ARRAY:
      if (g_str_equal (name, "Failures"))
        return format_failures (value);
      if (g_str_equal (name, "LastTest"))
        return format_test (value, _("Responding"));
      if (g_str_equal (name, "LastDelivery"))
        return format_test (value, _("Delivered"));
      if (g_str_equal (name, "Health"))
        return format_checks (client, value);
      if (g_str_equal (name, "Hold"))
        return format_hold (value);
      return format_list (client, name, value);
    case G_VARIANT_CLASS_DICT_ENTRY:
      return format_entry (client, name, value);
    default:
      return g_variant_is_of_type (value, G_VARIANT_TYPE ("(ii)")) ? format_hours (value) : g_variant_print (value, FALSE);
    }
}

/**
 * admin_value_flatten:
 * @text: (transfer full): what somebody wrote, who may be a program
 *
 * No line of a label is broken between tabs: its window would be as wide as they are.
 *
 * Returns: (transfer full): it with blanks for tabs
 */
char *
admin_value_flatten (char *text)
{
  return g_strdelimit (text, "\t", ' ');
}

/**
 * admin_value_format:
 * @client: (nullable): knows the objects that a value may name
 * @name: name of the property on the bus: numbers are times, durations or counts
 * @value: its value
 *
 * Returns: (transfer full): what people read; a dash for nothing
 */
char *
admin_value_format (ClusterClient *client,
                    const char    *name,
                    GVariant      *value)
{
  return admin_value_flatten (format (client, name, value));
}

/* The property lists only the groups that the node owns. */
static char *
format_hosted (ClusterNode *node,
               GVariant    *owned)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (node));
  GListModel *groups = cluster_client_get_groups (client);
  g_autofree const char **paths = g_variant_get_objv (owned, NULL);
  g_autofree char *names = format_list (client, "Groups", owned);
  g_autoptr(GString) text = g_string_new (paths[0] != NULL ? names : "");

  for (guint i = 0; i < g_list_model_get_n_items (groups); i++)
    {
      g_autoptr(ClusterGroup) group = g_list_model_get_item (groups, i);

      if (cluster_group_is_clone (group) && admin_clone_is_active_on (group, node) && !g_strv_contains (paths, cluster_object_get_path (CLUSTER_OBJECT (group))))
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", cluster_object_get_name (CLUSTER_OBJECT (group)));
    }
  return g_strdup (text->len > 0 ? text->str : NOTHING);
}

/**
 * admin_value_of:
 * @object: an object
 * @name: name of a property on the bus
 *
 * Returns: (transfer full): its value, as people read it; a dash when the object has no such property
 */
char *
admin_value_of (ClusterObject *object,
                const char    *name)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, name);
  ClusterClient *client = cluster_object_get_client (object);
  g_autofree char *nodes = g_str_equal (name, "OwnerNode") ? admin_clone_dup_nodes (object) : NULL;

  /* A clone has no single owner. */
  if (nodes != NULL)
    return g_strdup (*nodes != '\0' ? nodes : NOTHING);
  if (CLUSTER_IS_NODE (object) && g_str_equal (name, "Groups") && value != NULL && client != NULL)
    return format_hosted (CLUSTER_NODE (object), value);
  if (CLUSTER_IS_RESOURCE_OBJECT (object) && g_str_equal (name, "Type") && value != NULL && client != NULL)
    {
      ClusterResourceType *type = cluster_client_find_resource_type (client, g_variant_get_string (value, NULL));

      if (type != NULL)
        return g_strdup (cluster_resource_type_get_display_name (type));
    }
  return value != NULL ? admin_value_format (client, name, value) : g_strdup (NOTHING);
}

/**
 * admin_value_is_nothing:
 * @text: a value, as people read it
 *
 * Returns: whether it is the dash that stands for nothing
 */
gboolean
admin_value_is_nothing (const char *text)
{
  return g_str_equal (text, NOTHING);
}

/**
 * admin_value_is:
 * @object: an object
 * @name: name of a property on the bus
 * @text: a value as on the bus
 *
 * Returns: whether the property is that string
 */
gboolean
admin_value_is (ClusterObject *object,
                const char    *name,
                const char    *text)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, name);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && g_str_equal (g_variant_get_string (value, NULL), text);
}

/* Returns: (transfer container) (element-type ClusterObject): the known objects that the list of paths @name names */
GPtrArray *
admin_value_list_objects (ClusterObject *object, const char *name)
{
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr(GVariant) value = client != NULL ? cluster_object_get_value (object, name) : NULL;
  g_autofree const char **paths = value != NULL ? g_variant_get_objv (value, NULL) : NULL;
  GPtrArray *objects = g_ptr_array_new ();

  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    {
      ClusterObject *other = cluster_client_get_object (client, paths[i]);

      if (other != NULL)
        g_ptr_array_add (objects, other);
    }
  return objects;
}
