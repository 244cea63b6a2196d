/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-revision-list.h"

/* So many are asked for at once. */
#define PAGE_LENGTH 100

/**
 * AdminRevisionList:
 *
 * The changes of the configuration, or of one object, live and newest first. Older ones are there when they are asked for.
 *
 * The signal `changed` tells of another answer of a getter.
 */
struct _AdminRevisionList
{
  GObject parent_instance;

  ClusterClient *client;      /* (owned) */
  AdminLexicon *lexicon;      /* (owned) */
  char *path;                 /* (owned) (nullable): only of this object */
  GPtrArray *revisions;       /* (owned) (element-type AdminRevision): newest first */
  GCancellable *asking;       /* (owned) (nullable): while the service is asked */
  gboolean is_asking_newer;   /* for what; else for older ones */
  gboolean is_behind;         /* whether something changed since it was asked */
  gboolean is_complete;
  char *problem;              /* (owned) (nullable): why they could not be read */
};

static guint changed_signal;

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminRevisionList, admin_revision_list, G_TYPE_OBJECT, G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static GType
get_item_type (GListModel *model)
{
  return ADMIN_TYPE_REVISION;
}

static guint
get_n_items (GListModel *model)
{
  return ADMIN_REVISION_LIST (model)->revisions->len;
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  GPtrArray *revisions = ADMIN_REVISION_LIST (model)->revisions;

  return position < revisions->len ? g_object_ref (revisions->pdata[position]) : NULL;
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

/* ---- asking ---- */

static void ask (AdminRevisionList *self,
                 gboolean           is_newer);

static guint64
get_number (AdminRevisionList *self,
            guint              index)
{
  return admin_revision_get_number (self->revisions->pdata[index]);
}

static void
forget (AdminRevisionList *self)
{
  guint n = self->revisions->len;

  g_ptr_array_set_size (self->revisions, 0);
  if (n > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, n, 0);
}

static void
put (AdminRevisionList *self,
     GVariant          *revisions,
     guint              position)
{
  gsize n = g_variant_n_children (revisions);

  for (gsize i = 0; i < n; i++)
    {
      g_autoptr(GVariant) fields = g_variant_get_child_value (revisions, i);

      g_ptr_array_insert (self->revisions, (int) (position + i), admin_revision_new (fields, self->lexicon));
    }
  if (n > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), position, 0, (guint) n);
}

static void
take_answer (AdminRevisionList *self,
             GVariant          *revisions)
{
  gsize n = g_variant_n_children (revisions);

  /* There are more between these and the known ones: those are out of reach. */
  if (self->is_asking_newer && n >= PAGE_LENGTH)
    forget (self);
  if (!self->is_asking_newer || n >= PAGE_LENGTH)
    self->is_complete = n == 0;
  put (self, revisions, self->is_asking_newer ? 0 : self->revisions->len);
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminRevisionList) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) answer = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) revisions = answer != NULL ? g_variant_get_child_value (answer, 0) : NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  g_free (self->problem);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
  if (revisions != NULL)
    take_answer (self, revisions);
  g_signal_emit (self, changed_signal, 0);
  if (revisions == NULL || self->asking != NULL)
    return;
  /* A short answer may be the last, or as much as fits in one: the next one tells. */
  if (!self->is_complete && !self->is_asking_newer && g_variant_n_children (revisions) < PAGE_LENGTH)
    ask (self, FALSE);
  else if (self->is_behind)
    ask (self, TRUE);
}

static void
ask (AdminRevisionList *self,
     gboolean           is_newer)
{
  ClusterCluster *cluster = cluster_client_get_cluster (self->client);
  g_auto(GVariantDict) filter = G_VARIANT_DICT_INIT (NULL);

  if (cluster == NULL)
    return;
  g_variant_dict_insert (&filter, "limit", "u", (guint32) PAGE_LENGTH);
  if (self->path != NULL)
    g_variant_dict_insert (&filter, "object", "o", self->path);
  if (self->revisions->len > 0 && is_newer)
    g_variant_dict_insert (&filter, "after", "t", get_number (self, 0));
  else if (self->revisions->len > 0)
    g_variant_dict_insert (&filter, "before", "t", get_number (self, self->revisions->len - 1));
  self->is_asking_newer = is_newer && self->revisions->len > 0;
  self->is_behind = is_newer || self->revisions->len == 0 ? FALSE : self->is_behind;
  self->asking = g_cancellable_new ();
  cluster_object_query_async (CLUSTER_OBJECT (cluster), "History", g_variant_new ("(@a{sv})", g_variant_dict_end (&filter)), NULL, self->asking, answered_cb,
                              g_object_ref (self));
}

static void
stop_asking (AdminRevisionList *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
start_again (AdminRevisionList *self)
{
  stop_asking (self);
  forget (self);
  self->is_complete = FALSE;
  g_signal_emit (self, changed_signal, 0);
  ask (self, FALSE);
}

/* Many changes may come while one question is on its way. */
static void
keys_changed_cb (AdminRevisionList *self)
{
  self->is_behind = TRUE;
  if (self->asking == NULL)
    ask (self, TRUE);
}

/* ---- the list ---- */

static void
admin_revision_list_dispose (GObject *object)
{
  AdminRevisionList *self = ADMIN_REVISION_LIST (object);

  stop_asking (self);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_revision_list_parent_class)->dispose (object);
}

static void
admin_revision_list_finalize (GObject *object)
{
  AdminRevisionList *self = ADMIN_REVISION_LIST (object);

  g_clear_object (&self->lexicon);
  g_ptr_array_unref (self->revisions);
  g_free (self->path);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_revision_list_parent_class)->finalize (object);
}

static void
admin_revision_list_class_init (AdminRevisionListClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_revision_list_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_revision_list_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_REVISION_LIST, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_revision_list_init (AdminRevisionList *self)
{
  self->revisions = g_ptr_array_new_with_free_func (g_object_unref);
}

/**
 * admin_revision_list_new:
 * @client: a client
 * @object: (nullable): only what changed it; %NULL for all
 *
 * Returns: (transfer full): the list; the newest revisions are on their way to it
 */
AdminRevisionList *
admin_revision_list_new (ClusterClient *client,
                         ClusterObject *object)
{
  AdminRevisionList *self = g_object_new (ADMIN_TYPE_REVISION_LIST, NULL);
  ClusterDatabase *database = cluster_client_get_database (client);

  self->client = g_object_ref (client);
  self->lexicon = admin_lexicon_new (client);
  self->path = object != NULL ? g_strdup (cluster_object_get_path (object)) : NULL;
  if (database != NULL)
    g_signal_connect_object (database, "keys-changed", G_CALLBACK (keys_changed_cb), self, G_CONNECT_SWAPPED);
  /* The service was away, and things may have changed meanwhile. */
  g_signal_connect_object (client, "ready", G_CALLBACK (start_again), self, G_CONNECT_SWAPPED);
  ask (self, FALSE);
  return self;
}

/**
 * admin_revision_list_set_object:
 * @self: a list
 * @object: (nullable): only what changed it; %NULL for all
 */
void
admin_revision_list_set_object (AdminRevisionList *self,
                                ClusterObject     *object)
{
  const char *path = object != NULL ? cluster_object_get_path (object) : NULL;
  char *copy = g_strdup (path);

  if (g_strcmp0 (path, self->path) == 0)
    {
      g_free (copy);
      return;
    }
  g_free (self->path);
  self->path = copy;
  start_again (self);
}

/**
 * admin_revision_list_load_older:
 * @self: a list
 *
 * Asks for what was before the oldest of its revisions, unless there is nothing or a question is on its way.
 */
void
admin_revision_list_load_older (AdminRevisionList *self)
{
  if (!self->is_complete && self->asking == NULL)
    ask (self, FALSE);
}

/**
 * admin_revision_list_is_complete:
 * @self: a list
 *
 * Returns: whether there is nothing older than what is in it
 */
gboolean
admin_revision_list_is_complete (AdminRevisionList *self)
{
  return self->is_complete;
}

/**
 * admin_revision_list_get_problem:
 * @self: a list
 *
 * Returns: (transfer none) (nullable): why the service did not answer; %NULL when it did
 */
const char *
admin_revision_list_get_problem (AdminRevisionList *self)
{
  return self->problem;
}
