/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-event-list.h"

/* So many are asked for at once, and so many are kept while nobody asks for older ones. */
#define PAGE_LENGTH 200
#define MAX_LENGTH 10000

/**
 * AdminEventList:
 *
 * The events of a cluster, or of one object, live and newest first. Older ones are there when they are asked for.
 */
struct _AdminEventList
{
  GObject parent_instance;

  ClusterClient *client;     /* (owned) */
  char *path;                /* (owned) (nullable): only of this object */
  const char *severity;      /* at least */
  GPtrArray *events;         /* (owned) (element-type ClusterEvent): oldest first, so that a new one is cheap */
  GCancellable *asking;      /* (owned) (nullable): while the service is asked for older ones */
  gboolean is_complete;
  gboolean omits_resources;  /* the service cannot list the earlier events of a group's resources */
  gboolean is_old;           /* whether the next answer takes the place of all that is there */
  char *problem;             /* (owned) (nullable): why they could not be read */
};

enum
{
  PROP_IS_COMPLETE = 1,
  PROP_PROBLEM,
  N_PROPS
};

static GParamSpec *specs[N_PROPS];

static const char *const severities[] = { "info", "notice", "warning", "error", "critical" };

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminEventList, admin_event_list, G_TYPE_OBJECT, G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static GType
get_item_type (GListModel *model)
{
  return CLUSTER_TYPE_EVENT;
}

static guint
get_n_items (GListModel *model)
{
  return ADMIN_EVENT_LIST (model)->events->len;
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  GPtrArray *events = ADMIN_EVENT_LIST (model)->events;

  return position < events->len ? g_object_ref (events->pdata[events->len - 1 - position]) : NULL;
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

/* ---- what happens now ---- */

static guint
rank (const char *severity)
{
  for (guint i = 0; i < G_N_ELEMENTS (severities); i++)
    if (g_strcmp0 (severities[i], severity) == 0)
      return i;
  return 0;
}

/* The events of a group include those of its resources. */
static gboolean
concerns (AdminEventList *self,
          const char     *path)
{
  ClusterObject *object = path != NULL ? cluster_client_get_object (self->client, path) : NULL;
  ClusterGroup *group = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;

  return g_strcmp0 (self->path, path) == 0 || (group != NULL && g_str_equal (self->path, cluster_object_get_path (CLUSTER_OBJECT (group))));
}

static gboolean
is_wanted (AdminEventList *self,
           ClusterEvent   *event)
{
  return rank (cluster_event_get_severity (event)) >= rank (self->severity)
         && (self->path == NULL || concerns (self, cluster_event_get_object_path (event)));
}

static void
set_complete (AdminEventList *self,
              gboolean        is_complete)
{
  if (self->is_complete == is_complete)
    return;
  self->is_complete = is_complete;
  g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_IS_COMPLETE]);
}

static void
event_cb (AdminEventList *self,
          ClusterEvent   *event)
{
  GPtrArray *events = self->events;

  /* It may have been in an answer already. */
  if (!is_wanted (self, event) || (events->len > 0 && cluster_event_get_id (event) <= cluster_event_get_id (events->pdata[events->len - 1])))
    return;
  g_ptr_array_add (events, g_object_ref (event));
  g_list_model_items_changed (G_LIST_MODEL (self), 0, 0, 1);
  if (events->len <= MAX_LENGTH)
    return;
  g_ptr_array_remove_range (events, 0, PAGE_LENGTH);
  g_list_model_items_changed (G_LIST_MODEL (self), events->len, PAGE_LENGTH, 0);
  set_complete (self, FALSE);
}

/* ---- what happened before ---- */

static void
add_older (AdminEventList *self,
           GPtrArray      *older)
{
  guint n_before = self->events->len, n = 0;
  guint64 first = n_before > 0 ? cluster_event_get_id (self->events->pdata[0]) : G_MAXUINT64;

  while (n < older->len && cluster_event_get_id (older->pdata[n]) < first)
    n++;
  for (guint i = 0; i < n; i++)
    g_ptr_array_insert (self->events, (int) i, g_object_ref (older->pdata[i]));
  if (n > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), n_before, 0, n);
  set_complete (self, older->len < PAGE_LENGTH || n == 0);
}

/* @events: (nullable): NULL: they could not be read, and what was there is no answer to the new question */
static void
replace (AdminEventList *self,
         GPtrArray      *events)
{
  guint n_before = self->events->len;

  self->is_old = FALSE;
  g_ptr_array_set_size (self->events, 0);
  for (guint i = 0; events != NULL && i < events->len; i++)
    g_ptr_array_add (self->events, g_object_ref (events->pdata[i]));
  if (n_before + self->events->len > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, n_before, self->events->len);
  set_complete (self, events != NULL && events->len < PAGE_LENGTH);
}

static void
got_events_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(AdminEventList) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) events = cluster_client_get_events_finish (CLUSTER_CLIENT (source), result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  /* The service refuses a long list in the filter `objects`. */
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT) && !self->omits_resources && self->client != NULL)
    {
      self->omits_resources = TRUE;
      admin_event_list_load_older (self);
      return;
    }
  g_free (self->problem);
  self->problem = error != NULL ? g_strdup (error->message) : NULL;
  if (self->is_old)
    replace (self, events);
  else if (events != NULL)
    add_older (self, events);
  g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_PROBLEM]);
}

static void
stop_asking (AdminEventList *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

/* What is there stays in sight until there is something better. */
static void
start_again (AdminEventList *self)
{
  stop_asking (self);
  self->is_old = TRUE;
  set_complete (self, FALSE);
  admin_event_list_load_older (self);
}

/* ---- the list ---- */

static void
admin_event_list_get_property (GObject    *object,
                               guint       prop_id,
                               GValue     *value,
                               GParamSpec *pspec)
{
  AdminEventList *self = ADMIN_EVENT_LIST (object);

  if (prop_id == PROP_IS_COMPLETE)
    g_value_set_boolean (value, self->is_complete);
  else
    g_value_set_string (value, self->problem);
}

static void
admin_event_list_dispose (GObject *object)
{
  AdminEventList *self = ADMIN_EVENT_LIST (object);

  stop_asking (self);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_event_list_parent_class)->dispose (object);
}

static void
admin_event_list_finalize (GObject *object)
{
  AdminEventList *self = ADMIN_EVENT_LIST (object);

  g_ptr_array_unref (self->events);
  g_free (self->path);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_event_list_parent_class)->finalize (object);
}

static void
admin_event_list_class_init (AdminEventListClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->get_property = admin_event_list_get_property;
  object_class->dispose = admin_event_list_dispose;
  object_class->finalize = admin_event_list_finalize;

  /**
   * AdminEventList:is-complete:
   *
   * Whether there is nothing older than what is in it.
   */
  specs[PROP_IS_COMPLETE] = g_param_spec_boolean ("is-complete", NULL, NULL, FALSE, G_PARAM_READABLE | G_PARAM_STATIC_STRINGS);
  /**
   * AdminEventList:problem:
   *
   * Why older ones could not be read; %NULL when they could.
   */
  specs[PROP_PROBLEM] = g_param_spec_string ("problem", NULL, NULL, NULL, G_PARAM_READABLE | G_PARAM_STATIC_STRINGS);
  g_object_class_install_properties (object_class, N_PROPS, specs);
}

static void
admin_event_list_init (AdminEventList *self)
{
  self->events = g_ptr_array_new_with_free_func (g_object_unref);
  self->severity = severities[0];
}

/**
 * admin_event_list_new:
 * @client: a client
 * @object: (nullable): only what happened to it; %NULL for all
 *
 * Returns: (transfer full): the list; the newest events are on their way to it
 */
AdminEventList *
admin_event_list_new (ClusterClient *client,
                      ClusterObject *object)
{
  AdminEventList *self = g_object_new (ADMIN_TYPE_EVENT_LIST, NULL);

  self->client = g_object_ref (client);
  self->path = object != NULL ? g_strdup (cluster_object_get_path (object)) : NULL;
  g_signal_connect_object (client, "event", G_CALLBACK (event_cb), self, G_CONNECT_SWAPPED);
  /* The service was away, and things may have happened meanwhile. */
  g_signal_connect_object (client, "ready", G_CALLBACK (start_again), self, G_CONNECT_SWAPPED);
  admin_event_list_load_older (self);
  return self;
}

/**
 * admin_event_list_set_severity:
 * @self: a list
 * @severity: `info`, `notice`, `warning`, `error` or `critical`
 *
 * Leaves out what is not as bad as that.
 */
void
admin_event_list_set_severity (AdminEventList *self,
                               const char     *severity)
{
  if (rank (severity) == rank (self->severity))
    return;
  self->severity = severities[rank (severity)];
  start_again (self);
}

/**
 * admin_event_list_load_older:
 * @self: a list
 *
 * Asks for what happened before the oldest of its events, unless there is nothing or it is on its way.
 */
void
admin_event_list_load_older (AdminEventList *self)
{
  ClusterObject *object = self->path != NULL ? cluster_client_get_object (self->client, self->path) : NULL;
  g_autoptr(GVariant) resources = CLUSTER_IS_GROUP (object) ? cluster_object_get_value (object, "Resources") : NULL;
  GVariantDict filter;

  if (self->is_complete || self->asking != NULL)
    return;
  g_variant_dict_init (&filter, NULL);
  g_variant_dict_insert (&filter, "limit", "u", (guint32) PAGE_LENGTH);
  g_variant_dict_insert (&filter, "severity", "s", self->severity);
  if (self->path != NULL)
    g_variant_dict_insert (&filter, "object", "o", self->path);
  if (resources != NULL && !self->omits_resources)
    g_variant_dict_insert_value (&filter, "objects", resources);
  if (self->events->len > 0 && !self->is_old)
    g_variant_dict_insert (&filter, "before", "t", cluster_event_get_id (self->events->pdata[0]));
  self->asking = g_cancellable_new ();
  cluster_client_get_events_async (self->client, g_variant_dict_end (&filter), self->asking, got_events_cb, g_object_ref (self));
}

/**
 * admin_event_list_is_complete:
 * @self: a list
 *
 * Returns: whether there is nothing older than what is in it
 */
gboolean
admin_event_list_is_complete (AdminEventList *self)
{
  return self->is_complete;
}

gboolean
admin_event_list_is_loading (AdminEventList *self)
{
  return self->asking != NULL;
}
