/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-request-draft.h"
#include "admin-request-private.h"

/* Requests that come as one value: from another run of the program, or from a part of a page. */

/**
 * admin_request_save:
 * @self: a request
 *
 * Omits the confirmation text, which the user must type each time. Also omits a witness server's token and an update's
 * command, which may be secret.
 *
 * Returns: (transfer floating): what is meant and chosen: %ADMIN_REQUEST_DRAFT
 */
GVariant *
admin_request_save (AdminRequest *self)
{
  guint secret = self->action->argument == ADMIN_ARGUMENT_WITNESS || self->action->argument == ADMIN_ARGUMENT_UPDATE ? ADMIN_CHOICE_CONTENT : ADMIN_CHOICE_CONFIRM;
  GVariantBuilder paths, chosen;

  g_variant_builder_init (&paths, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&chosen, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < self->objects->len; i++)
    g_variant_builder_add (&paths, "s", cluster_object_get_path (self->objects->pdata[i]));
  for (guint i = 0; i < ADMIN_N_CHOICES; i++)
    g_variant_builder_add (&chosen, "s", self->choices.values[i] != NULL && i != secret ? self->choices.values[i] : "");
  return g_variant_new (ADMIN_REQUEST_DRAFT, self->action->name, &paths, &chosen, self->choices.until_us);
}

static GPtrArray *
find_objects (ClusterClient *client,
              GVariantIter  *paths)
{
  g_autoptr(GPtrArray) objects = g_ptr_array_new ();
  const char *path;

  while (g_variant_iter_next (paths, "&s", &path))
    {
      ClusterObject *object = cluster_client_get_object (client, path);

      if (object == NULL)
        return NULL;
      g_ptr_array_add (objects, object);
    }
  return objects->len > 0 ? g_steal_pointer (&objects) : NULL;
}

/**
 * admin_request_new_saved:
 * @client: a client
 * @draft: what admin_request_save() gave
 *
 * Returns: (transfer full) (nullable): the same request; %NULL when what it is about is gone
 */
AdminRequest *
admin_request_new_saved (ClusterClient *client,
                         GVariant      *draft)
{
  g_autoptr(GVariantIter) paths = NULL, chosen = NULL;
  g_autoptr(GPtrArray) objects = NULL;
  const char *name, *value;
  const AdminAction *action;
  AdminRequest *self;
  gint64 until_us;

  g_variant_get (draft, "(&sasasx)", &name, &paths, &chosen, &until_us);
  action = admin_action_find (name);
  objects = find_objects (client, paths);
  /* Undo and Redo belong to the stack of the run that made the change. */
  if (action == NULL || objects == NULL || action->argument == ADMIN_ARGUMENT_REVISION)
    return NULL;
  self = admin_request_new (action, objects);
  /* Another version may have other choices. */
  for (guint i = 0; g_variant_iter_n_children (chosen) == ADMIN_N_CHOICES && g_variant_iter_next (chosen, "&s", &value); i++)
    if (*value != '\0')
      admin_request_set (self, i, value);
  admin_request_set_until (self, until_us);
  return self;
}

/* A change that was chosen in the history. */
static AdminRequest *
new_undo_change (ClusterClient *client,
                 guint64        number)
{
  g_autofree char *revision = g_strdup_printf ("%" G_GUINT64_FORMAT, number);
  g_autoptr(GListStore) nothing = g_list_store_new (CLUSTER_TYPE_OBJECT);
  const AdminAction *action = admin_action_find ("undo-change");
  g_autoptr(GPtrArray) targets = admin_action_find_targets (action, G_LIST_MODEL (nothing), client);
  AdminRequest *self = targets != NULL ? admin_request_new (action, targets) : NULL;

  if (self != NULL)
    admin_request_set (self, ADMIN_CHOICE_TEXT, revision);
  return self;
}

/**
 * admin_request_new_asked:
 * @client: a client
 * @how: `move-to` with the paths of a group and a node, `undo-revision` with its number, `ask-again` or `request` with what admin_request_save() gave
 * @parameter: the same
 *
 * Returns: (transfer full) (nullable): a request; %NULL when what it is about is gone
 */
AdminRequest *
admin_request_new_asked (ClusterClient *client,
                         const char    *how,
                         GVariant      *parameter)
{
  const char *group, *node;

  if (g_str_equal (how, "ask-again") || g_str_equal (how, "request"))
    return admin_request_new_saved (client, parameter);
  if (g_str_equal (how, "undo-revision"))
    return new_undo_change (client, g_variant_get_uint64 (parameter));
  g_variant_get (parameter, "(&s&s)", &group, &node);
  return admin_request_new_move (client, group, node);
}
