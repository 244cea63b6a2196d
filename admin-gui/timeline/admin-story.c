/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-story-private.h"

/**
 * AdminStory:
 *
 * What happened in a cluster, in the order of time, live, and as far back as somebody wants to see: events, and changes of the configuration. Each is kept
 * as a few numbers only; the text of an event is in the list of events.
 */

G_DEFINE_FINAL_TYPE (AdminStory, admin_story, G_TYPE_OBJECT)

static void
stop_asking (AdminStory *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

/* The service was away, and things may have happened meanwhile. */
static void
start_again (AdminStory *self)
{
  ClusterDatabase *database = cluster_client_get_database (self->client);

  stop_asking (self);
  g_array_set_size (self->moments, 0);
  self->first_id = self->last_id = self->last_revision = 0;
  self->is_complete = FALSE;
  if (database != NULL)
    {
      g_signal_handlers_disconnect_by_func (database, admin_story_ask_for_revisions_soon, self);
      g_signal_connect_object (database, "keys-changed", G_CALLBACK (admin_story_ask_for_revisions_soon), self, G_CONNECT_SWAPPED);
    }
  admin_story_ask_for_older (self);
  admin_story_ask_for_revisions (self);
}

static void
admin_story_dispose (GObject *object)
{
  AdminStory *self = ADMIN_STORY (object);

  stop_asking (self);
  g_cancellable_cancel (self->cancellable);
  g_clear_handle_id (&self->revisions_id, g_source_remove);
  g_clear_object (&self->client);
  G_OBJECT_CLASS (admin_story_parent_class)->dispose (object);
}

static void
admin_story_finalize (GObject *object)
{
  AdminStory *self = ADMIN_STORY (object);

  g_object_unref (self->cancellable);
  g_hash_table_unref (self->numbers);
  g_ptr_array_unref (self->texts);
  g_array_unref (self->moments);
  g_hash_table_unref (self->creations);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_story_parent_class)->finalize (object);
}

static void
admin_story_class_init (AdminStoryClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_story_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_story_finalize;

  /**
   * AdminStory::changed:
   *
   * Something happened, or more is known.
   */
  g_signal_new ("changed", ADMIN_TYPE_STORY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  /**
   * AdminStory::extended:
   *
   * It goes further back than before: what is known of the past may be more.
   */
  g_signal_new ("extended", ADMIN_TYPE_STORY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_story_init (AdminStory *self)
{
  self->creations = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->moments = g_array_new (FALSE, FALSE, sizeof (AdminMoment));
  self->texts = g_ptr_array_new_with_free_func (g_free);
  self->numbers = g_hash_table_new (g_str_hash, g_str_equal);
  self->cancellable = g_cancellable_new ();
  self->wanted_us = G_MAXINT64;
  g_ptr_array_add (self->texts, g_strdup (""));
}

/**
 * admin_story_new:
 * @client: a client
 *
 * Returns: (transfer full): the story of its cluster; the newest events are on their way
 */
AdminStory *
admin_story_new (ClusterClient *client)
{
  AdminStory *self = g_object_new (ADMIN_TYPE_STORY, NULL);

  self->client = g_object_ref (client);
  g_signal_connect_object (client, "event", G_CALLBACK (admin_story_take_event), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (client, "ready", G_CALLBACK (start_again), self, G_CONNECT_SWAPPED);
  start_again (self);
  return self;
}

/**
 * admin_story_reach:
 * @self: a story
 * @time_us: microseconds UTC
 *
 * Makes it go back as far as that, when the log does.
 */
void
admin_story_reach (AdminStory *self,
                   gint64      time_us)
{
  self->wanted_us = MIN (self->wanted_us, time_us);
  admin_story_ask_for_older (self);
}

ClusterClient *
admin_story_get_client (AdminStory *self)
{
  return self->client;
}

/**
 * admin_story_get_end:
 * @self: a story
 *
 * Returns: until when it goes, in microseconds UTC: now, or the time of a snapshot
 */
gint64
admin_story_get_end (AdminStory *self)
{
  guint64 time_us = cluster_client_get_record_time (self->client);

  return time_us != 0 ? (gint64) time_us : g_get_real_time ();
}

guint
admin_story_get_length (AdminStory *self)
{
  return self->moments->len;
}

/**
 * admin_story_get:
 * @self: a story
 * @index: which, from the oldest
 *
 * Returns: (transfer none) (nullable): valid until the story changes
 */
const AdminMoment *
admin_story_get (AdminStory *self,
                 guint       index)
{
  return index < self->moments->len ? &g_array_index (self->moments, AdminMoment, index) : NULL;
}

/**
 * admin_story_find_after:
 * @self: a story
 * @time_us: microseconds UTC
 *
 * Returns: index of the first moment later than that; the length of the story when there is none
 */
guint
admin_story_find_after (AdminStory *self,
                        gint64      time_us)
{
  guint low = 0, high = self->moments->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (g_array_index (self->moments, AdminMoment, middle).time_us <= time_us)
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/**
 * admin_story_take_text:
 * @self: a story
 * @text: (nullable): a path or a name
 *
 * Returns: its number, now if it had none; 0 for no text
 */
guint
admin_story_take_text (AdminStory *self,
                       const char *text)
{
  gpointer number;
  char *copy;

  if (text == NULL || *text == '\0')
    return 0;
  if (g_hash_table_lookup_extended (self->numbers, text, NULL, &number))
    return GPOINTER_TO_UINT (number);
  copy = g_strdup (text);
  g_ptr_array_add (self->texts, copy);
  g_hash_table_insert (self->numbers, copy, GUINT_TO_POINTER (self->texts->len - 1));
  return self->texts->len - 1;
}

guint
admin_story_get_n_texts (AdminStory *self)
{
  return self->texts->len;
}

/**
 * admin_story_get_text:
 * @self: a story
 * @number: as a moment has it
 *
 * Returns: (transfer none): a path or a name; empty for 0
 */
const char *
admin_story_get_text (AdminStory *self,
                      guint       number)
{
  return self->texts->pdata[number];
}

/**
 * admin_story_is_complete:
 * @self: a story
 *
 * Returns: whether the log has nothing older than what is in it
 */
gboolean
admin_story_is_complete (AdminStory *self)
{
  return self->is_complete;
}

/**
 * admin_story_get_problem:
 * @self: a story
 *
 * Returns: (transfer none) (nullable): why more cannot be read
 */
const char *
admin_story_get_problem (AdminStory *self)
{
  return self->problem;
}

/**
 * admin_story_get_creation:
 * @self: a story
 * @path: of a node, a group or a resource
 *
 * Returns: when it was created, in microseconds UTC; %G_MININT64 if that was before the events and revisions that are loaded
 */
gint64
admin_story_get_creation (AdminStory *self,
                          const char *path)
{
  const gint64 *time_us = g_hash_table_lookup (self->creations, path);

  return time_us != NULL && (self->is_complete || *time_us >= self->first_us) ? *time_us : G_MININT64;
}
