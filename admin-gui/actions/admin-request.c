/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-aim.h"
#include "admin-application-groups.h"
#include "admin-clone.h"
#include "admin-request-private.h"
#include "admin-standing.h"
#include "admin-value.h"

/* More names than this are counted. */
#define MAX_NAMES 3

/**
 * AdminRequest:
 *
 * An action that is meant for one or several objects, with what was chosen for it: asked for its plan as often as one likes, then carried out. It outlives
 * the connection: when there is another one, admin_request_find_again() goes on with it.
 */
G_DEFINE_FINAL_TYPE (AdminRequest, admin_request, G_TYPE_OBJECT)

static void
admin_request_finalize (GObject *object)
{
  AdminRequest *self = ADMIN_REQUEST (object);

  g_clear_pointer (&self->objects, g_ptr_array_unref);
  admin_choices_clear (&self->choices);
  g_array_unref (self->made);
  g_clear_pointer (&self->taken_back, g_ptr_array_unref);
  g_clear_pointer (&self->reverts, g_variant_unref);
  g_free (self->change);
  g_free (self->origin);
  g_free (self->answer);
  g_free (self->command);
  g_free (self->stopped);
  g_free (self->created);
  g_free (self->id);
  G_OBJECT_CLASS (admin_request_parent_class)->finalize (object);
}

static void
admin_request_class_init (AdminRequestClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_request_finalize;
}

static void
admin_request_init (AdminRequest *self)
{
  self->id = g_uuid_string_random ();
  self->made = g_array_new (FALSE, FALSE, sizeof (guint64));
}

/**
 * admin_request_renew:
 * @self: a request
 *
 * A request that was refused stays refused: what is changed, and what is tried again, is another one.
 */
void
admin_request_renew (AdminRequest *self)
{
  g_free (self->id);
  self->id = g_uuid_string_random ();
}

/**
 * admin_request_new:
 * @action: an action
 * @objects: (element-type ClusterObject): what it is to be done to, as admin_action_find_targets() gives them
 *
 * Returns: (transfer full): a request
 */
AdminRequest *
admin_request_new (const AdminAction *action,
                   GPtrArray         *objects)
{
  AdminRequest *self = g_object_new (ADMIN_TYPE_REQUEST, NULL);

  self->action = action;
  self->fuss = action->fuss;
  self->objects = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < objects->len; i++)
    g_ptr_array_add (self->objects, g_object_ref (objects->pdata[i]));
  if (action->argument == ADMIN_ARGUMENT_TARGETS)
    admin_choices_set_objects (&self->choices, objects);
  if (g_strcmp0 (action->option, "destroy") == 0)
    admin_request_stop_before (self, cluster_object_get_path (self->objects->pdata[0]));
  return self;
}

/**
 * admin_request_new_move:
 * @client: (nullable): a client
 * @group: path of a group
 * @node: path of a node
 *
 * Returns: (transfer full) (nullable): a request to move the group, or the primary role or the addresses of a clone, there; %NULL when it is gone
 */
AdminRequest *
admin_request_new_move (ClusterClient *client,
                        const char    *group,
                        const char    *node)
{
  ClusterObject *object = client != NULL ? cluster_client_get_object (client, group) : NULL;
  ClusterObject *destination = client != NULL ? cluster_client_get_object (client, node) : NULL;
  g_autoptr(GPtrArray) objects = NULL;
  AdminRequest *self;

  if (!CLUSTER_IS_GROUP (object))
    return NULL;
  objects = admin_application_groups_list_moving (CLUSTER_GROUP (object), (ClusterNode *) destination);
  if (objects->len == 0) /* the service says why not */
    g_ptr_array_add (objects, object);
  self = admin_request_new (admin_action_find (admin_clone_is_promotable (object) ? "promote" : "move"), objects);
  admin_request_set (self, ADMIN_CHOICE_NODE, node);
  return self;
}

/**
 * admin_request_stop_before:
 * @self: a request to delete something, or to take back that it was made
 * @path: of the group or resource
 *
 * Lets it take that offline first: what runs cannot be taken out of the configuration.
 */
void
admin_request_stop_before (AdminRequest *self,
                           const char   *path)
{
  g_free (self->stopped);
  self->stopped = g_strdup (path);
}

/**
 * admin_request_get_stopped:
 * @self: a request
 *
 * Returns: (transfer none) (nullable): the group or resource that it would stop first; %NULL when there is none, or it is offline
 */
ClusterObject *
admin_request_get_stopped (AdminRequest *self)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));
  ClusterObject *object = client != NULL && self->stopped != NULL ? cluster_client_get_object (client, self->stopped) : NULL;
  g_autoptr(GVariant) state = object != NULL ? cluster_object_get_value (object, "State") : NULL;

  return state != NULL && !g_str_equal (g_variant_get_string (state, NULL), "offline") ? object : NULL;
}

/**
 * admin_request_choose:
 * @self: a request
 * @index: number of an object
 *
 * Returns: (transfer none): what is chosen for that object
 */
AdminChoices *
admin_request_choose (AdminRequest *self,
                      guint         index)
{
  if (self->taken_back != NULL)
    admin_choices_set (&self->choices, ADMIN_CHOICE_TEXT, self->taken_back->pdata[index]);
  if (self->action->argument == ADMIN_ARGUMENT_VOTE || self->action->argument == ADMIN_ARGUMENT_NO_VOTE || self->action->argument == ADMIN_ARGUMENT_VOTES)
    admin_choices_set (&self->choices, ADMIN_CHOICE_NODE, cluster_object_get_path (self->objects->pdata[index]));
  return &self->choices;
}

const AdminAction *
admin_request_get_action (AdminRequest *self)
{
  return self->action;
}

/* The confirmation that the request needs. An undo may need more than its action, as its change and its last plan say. */
AdminFuss
admin_request_get_fuss (AdminRequest *self)
{
  return self->needs_name ? ADMIN_FUSS_GUARD : self->fuss;
}

/**
 * admin_request_get_object:
 * @self: a request
 *
 * Returns: (transfer none): the first object that it is done to; after the connection was lost, as it was last seen
 */
ClusterObject *
admin_request_get_object (AdminRequest *self)
{
  return self->objects->pdata[0];
}

/**
 * admin_request_get_subject:
 * @self: a request
 *
 * Returns: (transfer full): what it is about, for people: the names of the objects, or of what it makes
 */
char *
admin_request_get_subject (AdminRequest *self)
{
  GString *text = g_string_new (NULL);
  guint n_objects = self->objects->len;
  guint n_names = MIN (n_objects, MAX_NAMES), n_more = n_objects - n_names;
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));
  const char *path = self->choices.values[ADMIN_CHOICE_NODE];
  ClusterObject *chosen = client != NULL && path != NULL ? cluster_client_get_object (client, path) : NULL;

  if (self->answer != NULL)
    {
      g_autofree char *node = admin_value_of (admin_request_get_object (self), "LocalNode");

      g_string_printf (text, _("%s on %s"), self->answer, node);
      return g_string_free (text, FALSE);
    }
  if (self->action->argument == ADMIN_ARGUMENT_CONTROL && self->choices.values[ADMIN_CHOICE_TEXT] != NULL)
    {
      g_string_printf (text, _("%s on %s"), cluster_object_get_name (admin_request_get_object (self)), self->choices.values[ADMIN_CHOICE_TEXT]);
      return g_string_free (text, FALSE);
    }
  if (self->action->argument == ADMIN_ARGUMENT_VERSION && chosen != NULL)
    {
      g_string_printf (text, _("%s on %s"), self->choices.values[ADMIN_CHOICE_TEXT], cluster_object_get_name (chosen));
      return g_string_free (text, FALSE);
    }
  if (self->change != NULL)
    return g_string_free (g_string_append (text, self->change), FALSE);
  if (admin_request_is_undo (self) && self->choices.values[ADMIN_CHOICE_TEXT] != NULL)
    {
      g_string_append_printf (text, _("Revision %s"), self->choices.values[ADMIN_CHOICE_TEXT]);
      return g_string_free (text, FALSE);
    }
  if (self->choices.values[ADMIN_CHOICE_TEXT] != NULL)
    return g_string_free (g_string_append (text, self->choices.values[ADMIN_CHOICE_TEXT]), FALSE);
  for (guint i = 0; i < n_names; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", cluster_object_get_name (self->objects->pdata[i]));
  if (n_more > 0)
    g_string_append_printf (text, g_dngettext (GETTEXT_PACKAGE, " and %u more", " and %u more", n_more), n_more);
  return g_string_free (text, FALSE);
}

/**
 * admin_request_find_again:
 * @self: a request
 * @client: another connection to the same cluster
 *
 * Returns: whether all its objects are still there; the request goes on with them
 */
gboolean
admin_request_find_again (AdminRequest  *self,
                          ClusterClient *client)
{
  for (guint i = 0; i < self->objects->len; i++)
    {
      ClusterObject *object = cluster_client_get_object (client, cluster_object_get_path (self->objects->pdata[i]));

      if (object == NULL)
        return FALSE;
      g_set_object ((ClusterObject **) &self->objects->pdata[i], object);
    }
  return TRUE;
}

/**
 * admin_request_get:
 * @self: a request
 * @choice: what is chosen
 *
 * Returns: (transfer none) (nullable): the choice; %NULL while there is none
 */
const char *
admin_request_get (AdminRequest *self,
                   AdminChoice   choice)
{
  return self->choices.values[choice];
}

/**
 * admin_request_set:
 * @self: a request
 * @choice: what is chosen
 * @value: (nullable): the choice
 *
 * Goes on with another choice.
 */
void
admin_request_set (AdminRequest *self,
                   AdminChoice   choice,
                   const char   *value)
{
  if (!admin_choices_set (&self->choices, choice, value))
    return;
  admin_request_renew (self);
  if (choice == ADMIN_CHOICE_TEXT)
    {
      g_clear_pointer (&self->change, g_free);
      g_clear_pointer (&self->reverts, g_variant_unref);
    }
  if (choice != ADMIN_CHOICE_REASON && choice != ADMIN_CHOICE_CONFIRM && !(choice == ADMIN_CHOICE_CONTENT && self->action->argument == ADMIN_ARGUMENT_UPDATE))
    self->plan_serial++;
}

gint64
admin_request_get_until (AdminRequest *self)
{
  return self->choices.until_us;
}

/**
 * admin_request_set_until:
 * @self: a request whose action takes it, see admin_action_takes_until()
 * @until_us: when it takes itself back, microseconds UTC; 0: never
 */
void
admin_request_set_until (AdminRequest *self,
                         gint64        until_us)
{
  if (self->choices.until_us == until_us)
    return;
  self->choices.until_us = until_us;
  self->plan_serial++;
  admin_request_renew (self);
}

/**
 * admin_request_get_plan_serial:
 * @self: a request
 *
 * Returns: a number that changes whenever a choice makes the last plan obsolete
 */
guint
admin_request_get_plan_serial (AdminRequest *self)
{
  return self->plan_serial;
}

/**
 * admin_request_covers:
 * @self: a request
 * @other: another one
 *
 * Returns: whether both have the same action and objects, and @self has every choice that @other has
 */
gboolean
admin_request_covers (AdminRequest *self,
                      AdminRequest *other)
{
  if (self->action != other->action || self->objects->len != other->objects->len
      || memcmp (self->objects->pdata, other->objects->pdata, self->objects->len * sizeof (gpointer)) != 0)
    return FALSE;
  for (guint i = 0; i < ADMIN_N_CHOICES; i++)
    if (other->choices.values[i] != NULL && g_strcmp0 (self->choices.values[i], other->choices.values[i]) != 0)
      return FALSE;
  return TRUE;
}

/**
 * admin_request_can_plan:
 * @self: a request
 *
 * Returns: whether all was chosen that the service needs to tell what would happen
 */
gboolean
admin_request_can_plan (AdminRequest *self)
{
  return admin_choices_are_enough (&self->choices, self->action)
         && (self->action->argument != ADMIN_ARGUMENT_NEW_NAME
             || g_strcmp0 (self->choices.values[ADMIN_CHOICE_TEXT], cluster_object_get_name (admin_request_get_object (self))) != 0);
}

/**
 * admin_request_can_send:
 * @self: a request
 *
 * Returns: whether it can be carried out: besides, the name of the cluster was typed where it is asked for
 */
gboolean
admin_request_can_send (AdminRequest *self)
{
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));

  if (client == NULL || !admin_request_can_plan (self))
    return FALSE;
  /* The majority may have been found while the dialog was open. */
  if (admin_standing_has (client, ADMIN_STANDING_MINORITY) && (self->action->argument == ADMIN_ARGUMENT_SURVIVORS || g_str_equal (self->action->method, "ConfirmDown")))
    return FALSE;
  return admin_request_get_fuss (self) != ADMIN_FUSS_GUARD
         || g_strcmp0 (self->choices.values[ADMIN_CHOICE_CONFIRM], cluster_object_get_name (CLUSTER_OBJECT (cluster_client_get_cluster (client)))) == 0;
}

/**
 * admin_request_get_command:
 * @self: a request
 *
 * Returns: (transfer full): the command line that does the same; one a line for several objects
 */
char *
admin_request_get_command (AdminRequest *self)
{
  GString *lines = g_string_new (self->command);
  ClusterObject *stopped = admin_request_get_stopped (self);

  if (self->command != NULL)
    return g_string_free (lines, FALSE);
  if (stopped != NULL)
    {
      const char *plain = cluster_object_get_name (stopped);
      g_autofree char *name = g_shell_quote (*plain != '-' ? plain : cluster_object_get_id (stopped));

      g_string_append_printf (lines, "cluster %s offline %s\n", CLUSTER_IS_GROUP (stopped) ? "group" : "resource", name);
    }
  for (guint i = 0; i < (self->is_joint ? self->objects->len : admin_request_count_calls (self)); i++)
    {
      g_autofree char *line = admin_choices_get_command (admin_request_choose (self, i), self->action, self->objects->pdata[i]);

      g_string_append_printf (lines, "%s%s", i > 0 ? "\n" : "", line);
    }
  return admin_aim_commands (stopped != NULL ? cluster_object_get_client (stopped) : NULL, g_string_free (lines, FALSE));
}

/**
 * admin_request_settle:
 * @self: a request to make something
 * @object: the new object
 * @revisions: (element-type guint64): what was changed for it, in order
 * @command: the commands that do the same
 *
 * It was carried out already, by a wizard: it can be told, repeated in a terminal and taken back like any other.
 */
void
admin_request_settle (AdminRequest  *self,
                      ClusterObject *object,
                      GArray        *revisions,
                      const char    *command)
{
  admin_choices_set (&self->choices, ADMIN_CHOICE_TEXT, cluster_object_get_name (object));
  g_free (self->created);
  self->created = CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_OBJECT (object) ? g_strdup (cluster_object_get_path (object)) : NULL;
  g_array_set_size (self->made, 0);
  g_array_append_vals (self->made, revisions->data, revisions->len);
  g_free (self->command);
  self->command = g_strdup (command);
}
