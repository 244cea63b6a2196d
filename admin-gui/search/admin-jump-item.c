/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-jump-item.h"
#include "admin-match.h"
#include "admin-place.h"

/**
 * AdminJumpItem:
 *
 * Something that one can go to, or do, by typing a part of its name: an action and, for a place, what is there.
 */
struct _AdminJumpItem
{
  GObject parent_instance;

  char *action;                  /* (owned) */
  char *title;                   /* (owned) */
  char *detail;                  /* (owned) (nullable): of an act */
  char *key;                     /* (owned) (nullable): of an act */
  AdminConnection *connection;   /* (owned) (nullable): of a place */
  GObject *item;                 /* (owned) (nullable): an object or a section */
  GVariant *target;              /* (owned) (nullable) */
  char *folded_title;            /* (owned) */
  char *folded_around;           /* (owned) */
};

G_DEFINE_FINAL_TYPE (AdminJumpItem, admin_jump_item, G_TYPE_OBJECT)

static void
admin_jump_item_finalize (GObject *object)
{
  AdminJumpItem *self = ADMIN_JUMP_ITEM (object);

  g_clear_object (&self->connection);
  g_clear_object (&self->item);
  g_clear_pointer (&self->target, g_variant_unref);
  g_free (self->action);
  g_free (self->title);
  g_free (self->detail);
  g_free (self->key);
  g_free (self->folded_title);
  g_free (self->folded_around);
  G_OBJECT_CLASS (admin_jump_item_parent_class)->finalize (object);
}

static void
admin_jump_item_class_init (AdminJumpItemClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_jump_item_finalize;
}

static void
admin_jump_item_init (AdminJumpItem *self)
{
}

/**
 * admin_jump_item_new_act:
 * @action: what it does, as `win.move`
 * @title: what it is called
 * @detail: (nullable): what is said about it
 * @key: (nullable): its accelerator
 *
 * Returns: (transfer full): something to do
 */
AdminJumpItem *
admin_jump_item_new_act (const char *action,
                         const char *title,
                         const char *detail,
                         const char *key)
{
  AdminJumpItem *self = g_object_new (ADMIN_TYPE_JUMP_ITEM, NULL);

  self->action = g_strdup (action);
  self->title = g_strdup (title);
  self->detail = g_strdup (detail);
  self->key = g_strdup (key);
  self->folded_title = admin_match_fold (title);
  self->folded_around = admin_match_fold (detail != NULL ? detail : "");
  return self;
}

/**
 * admin_jump_item_new_act_on:
 * @action: an action
 * @object: an object of the cluster that the window shows, selected or not
 *
 * Returns: (transfer full): to do the one to the other
 */
AdminJumpItem *
admin_jump_item_new_act_on (const AdminAction *action,
                            ClusterObject     *object)
{
  g_autofree char *verb = admin_action_dup_title (action);
  /* Translators: what is done, and to what: “Move: SQL” */
  g_autofree char *title = g_strdup_printf (_("%s: %s"), verb, cluster_object_get_name (object));
  AdminJumpItem *self = admin_jump_item_new_act ("win.act-on", title, _(action->description), NULL);

  self->target = g_variant_ref_sink (g_variant_new ("(ss)", action->name, cluster_object_get_path (object)));
  return self;
}

/* There may be thousands: the names only, and not the sentence that is shown. */
static char *
fold_around (AdminConnection *connection,
             GObject         *item)
{
  ClusterGroup *group = CLUSTER_IS_RESOURCE_OBJECT (item) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (item)) : NULL;
  g_autofree char *text = NULL;

  if (group == NULL)
    return admin_match_fold (admin_connection_get_title (connection));
  text = g_strconcat (cluster_object_get_name (CLUSTER_OBJECT (group)), " ", admin_connection_get_title (connection), NULL);
  return admin_match_fold (text);
}

/**
 * admin_jump_item_new_place:
 * @connection: a cluster
 * @item: an #AdminSection or a #ClusterObject of it
 *
 * Returns: (transfer full): a place to go to
 */
AdminJumpItem *
admin_jump_item_new_place (AdminConnection *connection,
                           GObject         *item)
{
  AdminJumpItem *self = g_object_new (ADMIN_TYPE_JUMP_ITEM, NULL);

  self->action = g_strdup ("app.show-object");
  self->title = admin_place_dup_title (item);
  self->connection = g_object_ref (connection);
  self->item = g_object_ref (item);
  self->folded_title = admin_match_fold (self->title);
  self->folded_around = fold_around (connection, item);
  return self;
}

/**
 * admin_jump_item_get_item:
 * @self: an item
 *
 * Returns: (transfer none) (nullable): the #AdminSection or #ClusterObject that is there; %NULL for something to do
 */
GObject *
admin_jump_item_get_item (AdminJumpItem *self)
{
  return self->item;
}

/**
 * admin_jump_item_get_title:
 * @self: an item
 *
 * Returns: (transfer none): what it is called
 */
const char *
admin_jump_item_get_title (AdminJumpItem *self)
{
  return self->title;
}

/**
 * admin_jump_item_dup_detail:
 * @self: an item
 *
 * Returns: (transfer full) (nullable): where it is, or what it does
 */
char *
admin_jump_item_dup_detail (AdminJumpItem *self)
{
  return self->item != NULL ? admin_place_dup_way (self->item, admin_connection_get_title (self->connection)) : g_strdup (self->detail);
}

/**
 * admin_jump_item_get_key:
 * @self: an item
 *
 * Returns: (transfer none) (nullable): its accelerator
 */
const char *
admin_jump_item_get_key (AdminJumpItem *self)
{
  return self->key;
}

/**
 * admin_jump_item_get_action:
 * @self: an item
 *
 * Returns: (transfer none): the action that goes there, or does it
 */
const char *
admin_jump_item_get_action (AdminJumpItem *self)
{
  return self->action;
}

/**
 * admin_jump_item_get_target:
 * @self: an item
 *
 * Returns: (transfer none) (nullable): what the action is given
 */
GVariant *
admin_jump_item_get_target (AdminJumpItem *self)
{
  if (self->item != NULL && self->target == NULL)
    {
      g_autofree char *visit = admin_place_dup_visit (self->connection, admin_place_of (self->item));

      self->target = g_variant_ref_sink (g_variant_new_string (visit));
    }
  return self->target;
}

/**
 * admin_jump_item_rate:
 * @self: an item
 * @words: of admin_match_split()
 *
 * Returns: how well it fits; 0: not at all
 */
guint
admin_jump_item_rate (AdminJumpItem  *self,
                      char          **words)
{
  return admin_match_rate (self->folded_title, self->folded_around, words);
}
