/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-jump-list.h"
#include "admin-match.h"
#include "admin-section.h"

/* Nobody reads more: one types another letter. */
#define MAX_SHOWN 50

/**
 * AdminJumpList:
 *
 * What one can go to or do that fits what was typed, the best first: a #GListModel of #AdminJumpItem. It follows the clusters.
 */
struct _AdminJumpList
{
  GObject parent_instance;

  GListModel *connections;   /* (owned) (element-type AdminConnection) */
  ClusterClient *client;     /* (owned) (nullable): where something can be done */
  GPtrArray *acts;           /* (owned) (element-type AdminJumpItem) */
  GPtrArray *places;         /* (owned) (nullable) (element-type AdminJumpItem): %NULL: to be gathered */
  GPtrArray *followed;       /* (owned) (element-type GListModel) */
  GPtrArray *shown;          /* (owned) (element-type AdminJumpItem) */
  char **words;              /* (owned) */
  guint gather_id;
};

typedef struct
{
  AdminJumpItem *item;
  guint rate;
  guint length;
  guint order;
} Hit;

static GType
get_item_type (GListModel *model)
{
  return ADMIN_TYPE_JUMP_ITEM;
}

static guint
get_n_items (GListModel *model)
{
  return ADMIN_JUMP_LIST (model)->shown->len;
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  GPtrArray *shown = ADMIN_JUMP_LIST (model)->shown;

  return position < shown->len ? g_object_ref (shown->pdata[position]) : NULL;
}

static void
list_model_init (GListModelInterface *interface)
{
  interface->get_item_type = get_item_type;
  interface->get_n_items = get_n_items;
  interface->get_item = get_item;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminJumpList, admin_jump_list, G_TYPE_OBJECT, G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static void
admin_jump_list_dispose (GObject *object)
{
  AdminJumpList *self = ADMIN_JUMP_LIST (object);

  g_clear_handle_id (&self->gather_id, g_source_remove);
  for (guint i = 0; i < self->followed->len; i++)
    g_signal_handlers_disconnect_by_data (self->followed->pdata[i], self);
  g_ptr_array_set_size (self->followed, 0);
  G_OBJECT_CLASS (admin_jump_list_parent_class)->dispose (object);
}

static void
admin_jump_list_finalize (GObject *object)
{
  AdminJumpList *self = ADMIN_JUMP_LIST (object);

  g_object_unref (self->connections);
  g_clear_object (&self->client);
  g_ptr_array_unref (self->acts);
  g_clear_pointer (&self->places, g_ptr_array_unref);
  g_ptr_array_unref (self->followed);
  g_ptr_array_unref (self->shown);
  g_strfreev (self->words);
  G_OBJECT_CLASS (admin_jump_list_parent_class)->finalize (object);
}

static void
admin_jump_list_class_init (AdminJumpListClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_jump_list_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_jump_list_finalize;
}

static void
admin_jump_list_init (AdminJumpList *self)
{
  self->acts = g_ptr_array_new_with_free_func (g_object_unref);
  self->followed = g_ptr_array_new_with_free_func (g_object_unref);
  self->shown = g_ptr_array_new_with_free_func (g_object_unref);
  self->words = g_new0 (char *, 1);
}

/* ---- finding ---- */

/* Of what fits equally the shorter name, then what is nearer to the top. */
static int
compare (gconstpointer a,
         gconstpointer b)
{
  const Hit *one = a, *other = b;

  if (one->rate != other->rate)
    return one->rate > other->rate ? -1 : 1;
  if (one->length != other->length)
    return one->length < other->length ? -1 : 1;
  return one->order < other->order ? -1 : one->order > other->order;
}

static void
rate_all (AdminJumpList *self,
          GPtrArray     *items,
          GArray        *hits)
{
  gboolean is_asked = self->words[0] != NULL;

  for (guint i = 0; i < items->len; i++)
    {
      AdminJumpItem *item = items->pdata[i];
      Hit hit = { item, admin_jump_item_rate (item, self->words), 0, hits->len };

      /* As long as nothing is typed the order is that of the menus. */
      if (is_asked)
        hit.length = (guint) strlen (admin_jump_item_get_title (item));
      if (hit.rate > 0)
        g_array_append_val (hits, hit);
    }
}

/* Whether one of the words begins a word of the title. The others are left in @rest. */
static gboolean
take_verb (const char  *title,
           char       **words,
           GPtrArray   *rest)
{
  g_autofree char *folded = admin_match_fold (title);
  gboolean is_found = FALSE;

  for (guint i = 0; words[i] != NULL; i++)
    if (!is_found && admin_match_rate (folded, "", (char *[]) { words[i], NULL }) > ADMIN_MATCH_WITHIN)
      is_found = TRUE;
    else
      g_ptr_array_add (rest, words[i]);
  g_ptr_array_add (rest, NULL);
  return is_found;
}

static gboolean
is_possible (const AdminAction *action,
             ClusterObject     *object)
{
  return admin_action_is_for (action, object) && (action->is_possible == NULL || action->is_possible (object));
}

/* “move web”: what can be done to an object that is not selected. */
static void
add_acts_on (AdminJumpList     *self,
             const AdminAction *action,
             char             **words)
{
  g_autoptr(GArray) hits = g_array_new (FALSE, FALSE, sizeof (Hit));

  for (guint i = 0; i < self->places->len; i++)
    {
      AdminJumpItem *place = self->places->pdata[i];
      GObject *there = admin_jump_item_get_item (place);
      Hit hit = { place, admin_jump_item_rate (place, words), (guint) strlen (admin_jump_item_get_title (place)), i };

      if (hit.rate > 0 && CLUSTER_IS_OBJECT (there) && cluster_object_get_client (CLUSTER_OBJECT (there)) == self->client
          && is_possible (action, CLUSTER_OBJECT (there)))
        g_array_append_val (hits, hit);
    }
  g_array_sort (hits, compare);
  for (guint i = 0; i < hits->len && self->shown->len < MAX_SHOWN; i++)
    {
      GObject *object = admin_jump_item_get_item (g_array_index (hits, Hit, i).item);

      g_ptr_array_add (self->shown, admin_jump_item_new_act_on (action, CLUSTER_OBJECT (object)));
    }
}

static void
search_acts_on (AdminJumpList *self)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      g_autofree char *title = admin_action_dup_title (&actions[i]);
      g_autoptr(GPtrArray) rest = g_ptr_array_new ();

      if (take_verb (title, self->words, rest) && rest->len > 1)
        add_acts_on (self, &actions[i], (char **) rest->pdata);
    }
}

static void
search (AdminJumpList *self)
{
  g_autoptr(GArray) hits = g_array_new (FALSE, FALSE, sizeof (Hit));
  guint n_before = self->shown->len;

  rate_all (self, self->acts, hits);
  rate_all (self, self->places, hits);
  g_array_sort (hits, compare);
  g_ptr_array_set_size (self->shown, 0);
  if (self->client != NULL && self->words[0] != NULL && self->words[1] != NULL)
    search_acts_on (self);
  for (guint i = 0; i < hits->len && self->shown->len < MAX_SHOWN; i++)
    g_ptr_array_add (self->shown, g_object_ref (g_array_index (hits, Hit, i).item));
  g_list_model_items_changed (G_LIST_MODEL (self), 0, n_before, self->shown->len);
}

/* ---- gathering ---- */

static gboolean
gather_cb (gpointer user_data);

static void
changed_cb (AdminJumpList *self)
{
  if (self->gather_id == 0)
    self->gather_id = g_idle_add (gather_cb, self);
}

static void
follow (AdminJumpList *self,
        GListModel    *model)
{
  if (g_ptr_array_find (self->followed, model, NULL))
    return;
  g_signal_connect_swapped (model, "items-changed", G_CALLBACK (changed_cb), self);
  g_ptr_array_add (self->followed, g_object_ref (model));
}

static void
gather_objects (AdminJumpList   *self,
                AdminConnection *connection,
                GListModel      *objects)
{
  follow (self, objects);
  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(GObject) object = g_list_model_get_item (objects, i);

      g_ptr_array_add (self->places, admin_jump_item_new_place (connection, object));
    }
}

static void
gather_connection (AdminJumpList   *self,
                   AdminConnection *connection)
{
  ClusterClient *client = admin_connection_get_client (connection);
  GListModel *sections = admin_connection_get_sections (connection);

  follow (self, sections);
  if (client != NULL && cluster_client_get_cluster (client) != NULL)
    g_ptr_array_add (self->places, admin_jump_item_new_place (connection, G_OBJECT (cluster_client_get_cluster (client))));
  for (guint i = 0; i < g_list_model_get_n_items (sections); i++)
    {
      g_autoptr(AdminSection) section = g_list_model_get_item (sections, i);

      g_ptr_array_add (self->places, admin_jump_item_new_place (connection, G_OBJECT (section)));
    }
  for (guint i = 0; i < g_list_model_get_n_items (sections); i++)
    {
      g_autoptr(AdminSection) section = g_list_model_get_item (sections, i);

      if (admin_section_get_objects (section) != NULL)
        gather_objects (self, connection, admin_section_get_objects (section));
    }
}

static void
gather (AdminJumpList *self)
{
  g_clear_handle_id (&self->gather_id, g_source_remove);
  g_clear_pointer (&self->places, g_ptr_array_unref);
  self->places = g_ptr_array_new_with_free_func (g_object_unref);
  follow (self, self->connections);
  for (guint i = 0; i < g_list_model_get_n_items (self->connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (self->connections, i);

      gather_connection (self, connection);
    }
}

static gboolean
gather_cb (gpointer user_data)
{
  AdminJumpList *self = user_data;

  self->gather_id = 0;
  gather (self);
  search (self);
  return G_SOURCE_REMOVE;
}

/**
 * admin_jump_list_new:
 * @connections: (element-type AdminConnection): the clusters
 *
 * Returns: (transfer full): a list of their places, and of what is added to it; empty until admin_jump_list_set_text()
 */
AdminJumpList *
admin_jump_list_new (GListModel *connections)
{
  AdminJumpList *self = g_object_new (ADMIN_TYPE_JUMP_LIST, NULL);

  self->connections = g_object_ref (connections);
  return self;
}

/**
 * admin_jump_list_add:
 * @self: a list
 * @item: (transfer full): something that can be done
 */
void
admin_jump_list_add (AdminJumpList *self,
                     AdminJumpItem *item)
{
  g_ptr_array_add (self->acts, item);
}

/**
 * admin_jump_list_set_client:
 * @self: a list
 * @client: (nullable): the cluster that the window shows, to whose objects something can be done
 */
void
admin_jump_list_set_client (AdminJumpList *self,
                            ClusterClient *client)
{
  g_set_object (&self->client, client);
}

/**
 * admin_jump_list_set_text:
 * @self: a list
 * @text: what was typed; empty: everything, as far as there is room
 */
void
admin_jump_list_set_text (AdminJumpList *self,
                          const char    *text)
{
  g_strfreev (self->words);
  self->words = admin_match_split (text);
  if (self->places == NULL)
    gather (self);
  search (self);
}
