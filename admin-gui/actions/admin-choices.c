/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-choices.h"

void
admin_choices_clear (AdminChoices *self)
{
  for (guint i = 0; i < ADMIN_N_CHOICES; i++)
    g_clear_pointer (&self->values[i], g_free);
  self->until_us = 0;
}

/**
 * admin_choices_set:
 * @self: what was chosen
 * @choice: one of them
 * @value: (nullable): what it is now; empty is none
 *
 * Returns: whether it is another one than before
 */
gboolean
admin_choices_set (AdminChoices *self,
                   AdminChoice   choice,
                   const char   *value)
{
  char *old = self->values[choice];

  if (value != NULL && *value == '\0')
    value = NULL;
  if (g_strcmp0 (old, value) == 0)
    return FALSE;
  self->values[choice] = g_strdup (value);
  g_free (old);
  return TRUE;
}

/* Sets ADMIN_CHOICE_NODES to the paths of @objects. */
void
admin_choices_set_objects (AdminChoices *self,
                           GPtrArray    *objects)
{
  g_autoptr(GString) paths = g_string_new (NULL);

  for (guint i = 0; i < objects->len; i++)
    g_string_append_printf (paths, "%s%s", i > 0 ? " " : "", cluster_object_get_path (objects->pdata[i]));
  admin_choices_set (self, ADMIN_CHOICE_NODES, paths->str);
}

/**
 * admin_choices_are_enough:
 * @self: what was chosen
 * @action: an action
 *
 * Returns: whether its method has all arguments that it needs
 */
gboolean
admin_choices_are_enough (const AdminChoices *self,
                          const AdminAction  *action)
{
  switch (action->argument)
    {
    case ADMIN_ARGUMENT_NEW_NAME:
    case ADMIN_ARGUMENT_GROUP:
    case ADMIN_ARGUMENT_REVISION:
    case ADMIN_ARGUMENT_CHANGE:
    case ADMIN_ARGUMENT_BACKUP:
    case ADMIN_ARGUMENT_FILE:
    case ADMIN_ARGUMENT_CHECKPOINT:
    case ADMIN_ARGUMENT_ADDRESSES:
      return self->values[ADMIN_CHOICE_TEXT] != NULL;
    case ADMIN_ARGUMENT_WITNESS:
      return self->values[ADMIN_CHOICE_TEXT] != NULL && (!admin_choices_name_server (self) || self->values[ADMIN_CHOICE_CONTENT] != NULL);
    case ADMIN_ARGUMENT_VOTES:
      return self->values[ADMIN_CHOICE_TEXT] != NULL && g_ascii_string_to_unsigned (self->values[ADMIN_CHOICE_TEXT], 10, 0, G_MAXUINT32, NULL, NULL);
    case ADMIN_ARGUMENT_OTHER_GROUP:
    case ADMIN_ARGUMENT_ASKED_NODE:
    case ADMIN_ARGUMENT_NEW_PROVIDER:
    case ADMIN_ARGUMENT_PROVIDER:
      return self->values[ADMIN_CHOICE_NODE] != NULL;
    case ADMIN_ARGUMENT_CONFIGURATION:
      return self->values[ADMIN_CHOICE_CONTENT] != NULL;
    case ADMIN_ARGUMENT_SURVIVORS:
      return self->values[ADMIN_CHOICE_NODES] != NULL;
    case ADMIN_ARGUMENT_RESOURCE:
    case ADMIN_ARGUMENT_RESOURCE_TYPE:
    case ADMIN_ARGUMENT_FENCE_DEVICE:
    case ADMIN_ARGUMENT_ALERT:
      return self->values[ADMIN_CHOICE_TEXT] != NULL && self->values[ADMIN_CHOICE_TYPE] != NULL;
    case ADMIN_ARGUMENT_ACKNOWLEDGMENT:
      return self->values[ADMIN_CHOICE_REASON] != NULL;
    default:
      return TRUE;
    }
}

static GVariant *
build_witness (const char *path)
{
  g_auto(GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);

  if (path != NULL)
    g_variant_dict_insert (&properties, "Path", "s", path);
  return g_variant_new ("(s@a{sv})", path != NULL ? "disk" : "none", g_variant_dict_end (&properties));
}

static GVariant *
build_nodes (const char *nodes)
{
  g_auto(GStrv) paths = g_strsplit (nodes != NULL ? nodes : "", " ", -1);

  return g_variant_new ("(@ao)", g_variant_new_objv ((const char *const *) paths, -1));
}

/**
 * admin_choices_parse_levels:
 * @text: (nullable): %ADMIN_CHOICE_LEVELS
 *
 * Returns: (transfer full): the same as an `aas`
 */
GVariant *
admin_choices_parse_levels (const char *text)
{
  GVariant *levels = text != NULL ? g_variant_parse (G_VARIANT_TYPE ("aas"), text, NULL, NULL, NULL) : NULL;

  return levels != NULL ? levels : g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_STRING_ARRAY, NULL, 0));
}

static GVariant *
build_levels (const char *text)
{
  g_autoptr(GVariant) levels = admin_choices_parse_levels (text);

  return g_variant_new ("(@aas)", levels);
}

/* @text (nullable) is the new value of AcceptedDifferences, an `as` as text. */
static GVariant *
build_accepted (const char *text)
{
  g_autoptr(GVariant) names = text != NULL ? g_variant_parse (G_VARIANT_TYPE_STRING_ARRAY, text, NULL, NULL, NULL) : NULL;

  return names != NULL ? g_variant_new_parsed ("({'AcceptedDifferences': %v},)", names) : g_variant_new ("(a{sv})", NULL);
}

/* Returns: an empty tuple for any other @argument */
static GVariant *
build_other (const AdminChoices *self,
             AdminArgument       argument)
{
  const char *what = self->values[ADMIN_CHOICE_TYPE], *node = self->values[ADMIN_CHOICE_TEXT];

  if (argument == ADMIN_ARGUMENT_ADDRESSES)
    return g_variant_new_parsed ("([%s],)", self->values[ADMIN_CHOICE_TEXT]);
  if (argument == ADMIN_ARGUMENT_VERSION)
    return g_variant_new ("(ss)", self->values[ADMIN_CHOICE_TEXT], what);
  if (argument == ADMIN_ARGUMENT_CONTROL)
    return node != NULL ? g_variant_new_parsed ("(%s, {'node': <%s>})", what, node) : g_variant_new ("(sa{sv})", what, NULL);
  return argument == ADMIN_ARGUMENT_PROBLEM || argument == ADMIN_ARGUMENT_ACKNOWLEDGMENT ? g_variant_new ("(s)", what) : g_variant_new ("()");
}

/**
 * admin_choices_get_arguments:
 * @self: what was chosen; it is enough
 * @action: an action
 *
 * Returns: (transfer floating): a tuple of the arguments of its method, without the options
 */
GVariant *
admin_choices_get_arguments (const AdminChoices *self,
                             const AdminAction  *action)
{
  const char *node = self->values[ADMIN_CHOICE_NODE], *text = self->values[ADMIN_CHOICE_TEXT], *content = self->values[ADMIN_CHOICE_CONTENT];

  switch (action->argument)
    {
    case ADMIN_ARGUMENT_NODE:
    case ADMIN_ARGUMENT_BEST:
    case ADMIN_ARGUMENT_OTHER_GROUP:
    case ADMIN_ARGUMENT_ASKED_NODE:
    case ADMIN_ARGUMENT_NEW_PROVIDER:
    case ADMIN_ARGUMENT_PROVIDER:
      return g_variant_new ("(o)", node != NULL ? node : "/");
    case ADMIN_ARGUMENT_ON:
    case ADMIN_ARGUMENT_OFF:
      return g_variant_new ("(b)", action->argument == ADMIN_ARGUMENT_ON);
    case ADMIN_ARGUMENT_NEW_NAME:
    case ADMIN_ARGUMENT_BACKUP:
    case ADMIN_ARGUMENT_FILE:
    case ADMIN_ARGUMENT_CHECKPOINT:
      return g_variant_new ("(s)", text);
    case ADMIN_ARGUMENT_REVISION:
    case ADMIN_ARGUMENT_CHANGE:
      return g_variant_new ("(t)", g_ascii_strtoull (text, NULL, 10));
    case ADMIN_ARGUMENT_GROUP:
      return g_variant_new ("(sa{sv})", text, NULL);
    case ADMIN_ARGUMENT_RESOURCE:
      return g_variant_new ("(ssa{sv}a{sv})", text, self->values[ADMIN_CHOICE_TYPE], NULL, NULL);
    case ADMIN_ARGUMENT_FENCE_DEVICE:
      return g_variant_new ("(ssa{sv})", text, self->values[ADMIN_CHOICE_TYPE], NULL);
    case ADMIN_ARGUMENT_RESOURCE_TYPE:
      return g_variant_new ("(sssa{sv})", text, text, self->values[ADMIN_CHOICE_TYPE], NULL);
    case ADMIN_ARGUMENT_ALERT:
      return g_variant_new_parsed ("(%s, {'Mail': <%s>})", text, self->values[ADMIN_CHOICE_TYPE]);
    case ADMIN_ARGUMENT_FENCE_LEVELS:
      return build_levels (self->values[ADMIN_CHOICE_LEVELS]);
    case ADMIN_ARGUMENT_FOLDER:
      return g_variant_new ("(s)", text != NULL ? text : "");
    case ADMIN_ARGUMENT_CONFIGURATION:
      return g_variant_new ("(s)", content != NULL ? content : "");
    case ADMIN_ARGUMENT_WITNESS:
      return admin_choices_name_server (self) ? g_variant_new_parsed ("('server', {'Host': <%s>, 'Token': <%s>})", text, content) : build_witness (text);
    case ADMIN_ARGUMENT_NO_WITNESS:
      return build_witness (NULL);
    case ADMIN_ARGUMENT_VOTE:
    case ADMIN_ARGUMENT_NO_VOTE:
      return g_variant_new ("(ou)", node != NULL ? node : "/", action->argument == ADMIN_ARGUMENT_VOTE ? 1 : 0);
    case ADMIN_ARGUMENT_VOTES:
      return g_variant_new ("(ou)", node != NULL ? node : "/", (guint32) g_ascii_strtoull (text, NULL, 10));
    case ADMIN_ARGUMENT_TARGETS:
    case ADMIN_ARGUMENT_SURVIVORS:
      return build_nodes (self->values[ADMIN_CHOICE_NODES]);
    default:
      return g_str_equal (action->name, "accept") ? build_accepted (content) : build_other (self, action->argument);
    }
}

/**
 * admin_choices_get_options:
 * @self: what was chosen
 * @action: an action
 * @request_id: (nullable): with which it is done at most once; %NULL: it is only planned
 *
 * Returns: (transfer floating): the options of its method, an `a{sv}`
 */
GVariant *
admin_choices_get_options (const AdminChoices *self,
                           const AdminAction  *action,
                           const char         *request_id)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_auto(GStrv) flags = g_strsplit (self->values[ADMIN_CHOICE_FLAGS] != NULL ? self->values[ADMIN_CHOICE_FLAGS] : "", " ", -1);

  for (guint i = 0; flags[i] != NULL; i++)
    g_variant_dict_insert (&options, flags[i], "b", TRUE);
  if (action->option != NULL)
    g_variant_dict_insert (&options, action->option, "b", TRUE);
  if (self->values[ADMIN_CHOICE_REASON] != NULL)
    g_variant_dict_insert (&options, "reason", "s", self->values[ADMIN_CHOICE_REASON]);
  if (self->until_us != 0)
    g_variant_dict_insert (&options, "until", "t", (guint64) self->until_us);
  if (self->values[ADMIN_CHOICE_CONFIRM] != NULL)
    g_variant_dict_insert (&options, "confirm", "s", self->values[ADMIN_CHOICE_CONFIRM]);
  if (self->values[ADMIN_CHOICE_FAILBACK] != NULL)
    g_variant_dict_insert (&options, "failback", "s", self->values[ADMIN_CHOICE_FAILBACK]);
  if (self->values[ADMIN_CHOICE_NODE] != NULL && admin_action_get_node_option (action) != NULL)
    g_variant_dict_insert (&options, admin_action_get_node_option (action), "o", self->values[ADMIN_CHOICE_NODE]);
  if (self->values[ADMIN_CHOICE_MERGE] != NULL)
    g_variant_dict_insert (&options, "merge", "b", TRUE);
  if (action->argument == ADMIN_ARGUMENT_UPDATE && self->values[ADMIN_CHOICE_CONTENT] != NULL)
    g_variant_dict_insert (&options, "command", "s", self->values[ADMIN_CHOICE_CONTENT]);
  if (action->argument == ADMIN_ARGUMENT_UPDATE && self->values[ADMIN_CHOICE_TYPE] != NULL)
    g_variant_dict_insert (&options, "reboot", "s", self->values[ADMIN_CHOICE_TYPE]);
  if (request_id != NULL)
    g_variant_dict_insert (&options, "request-id", "s", request_id);
  else
    g_variant_dict_insert (&options, "plan", "b", TRUE);
  return g_variant_dict_end (&options);
}

/* Whether the chosen witness is a server. */
gboolean
admin_choices_name_server (const AdminChoices *self)
{
  return g_strcmp0 (self->values[ADMIN_CHOICE_TYPE], "server") == 0;
}
