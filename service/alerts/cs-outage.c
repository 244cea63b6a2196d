/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>

#include "cs-event.h"
#include "cs-outage.h"

/* The file has one GVariant in text form: the ID of the cluster, the time of the loss and its message. */
#define FILE_NAME "quorum-lost"
#define FILE_TYPE "(sxs)"

struct CsOutage
{
  CsModel *model;
  CsDatabase *database;
  char *path;
  GThreadPool *writer; /* one thread, so the writes stay in order; NULL after the close */
  GVariant *loss;      /* FILE_TYPE, or NULL */
  gboolean is_committing;
};

static void
clear (gpointer data)
{
  CsOutage *self = data;

  g_clear_pointer (&self->loss, g_variant_unref);
  g_free (self->path);
}

/* An empty text removes the file. If the disk fails, the event is still kept in memory. */
static void
write_cb (gpointer data, gpointer path)
{
  g_autofree char *text = data;

  if (*text == '\0')
    g_unlink (path);
  else
    g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, NULL);
}

static void
forget (CsOutage *self)
{
  g_clear_pointer (&self->loss, g_variant_unref);
  g_thread_pool_push (self->writer, g_strdup (""), NULL);
}

static const char *
get_cluster_id (CsOutage *self)
{
  return cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ID);
}

static GVariant *
new_event (CsOutage *self, gint64 time_us, gboolean is_loss, GVariant *inputs, const char *message)
{
  const char *id = cs_model_get_local_node_id (self->model),
             *name = cs_model_get_name (self->model, CS_OBJECT_NODE, id);
  g_autofree char *path = cs_path_build (CS_OBJECT_NODE, id);

  return cs_event_new (time_us, is_loss ? CS_EVENT_CRITICAL : CS_EVENT_WARNING,
                       is_loss ? "quorum-lost" : "quorum-regained", path, name != NULL ? name : id, NULL, inputs,
                       message);
}

#define NAMES_MAX 10

/* Appends the names of the groups in @state. */
static void
append_groups (CsOutage *self, GString *text, CsGroupState state, const char *label)
{
  g_autoptr (GPtrArray) groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  guint count = 0;

  for (guint i = 0; i < groups->len && count <= NAMES_MAX; i++)
    if (((CsGroup *) groups->pdata[i])->state == state)
      {
        if (count++ == 0)
          g_string_append_printf (text, ". %s", label);
        g_string_append_printf (text, count > 1 ? ", %s" : " %s",
                                count > NAMES_MAX ? "…" : cs_group_get_name (groups->pdata[i]));
      }
}

static char *
describe_loss (CsOutage *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autoptr (GString) absent = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!node->is_up && !node->is_local)
        g_string_append_printf (absent, "%s%s", absent->len > 0 ? ", " : "", cs_node_get_name (node));
    }
  if (absent->len == 0)
    return g_strdup (_ ("The node has lost quorum and cannot start resources"));
  append_groups (self, absent, CS_GROUP_BLOCKED, _ ("Blocked:"));
  append_groups (self, absent, CS_GROUP_ONLINE, _ ("Still online:"));
  return g_strdup_printf (_ ("The node has lost quorum. Unreachable: %s"), absent->str);
}

static void
committed_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsOutage *self = user_data;

  self->is_committing = FALSE;
  if (error == NULL && self->writer != NULL)
    forget (self);
  g_rc_box_release_full (self, clear);
}

CsOutage *
cs_outage_new (CsModel *model, CsDatabase *database)
{
  CsOutage *self = g_rc_box_new0 (CsOutage);
  g_autofree char *directory = g_path_get_dirname (cs_database_get_path (database)), *text = NULL;

  self->model = model;
  self->database = database;
  self->path = g_build_filename (directory, FILE_NAME, NULL);
  self->writer = g_thread_pool_new (write_cb, self->path, 1, FALSE, NULL);
  if (g_file_get_contents (self->path, &text, NULL, NULL) && g_utf8_validate (text, -1, NULL))
    self->loss = g_variant_parse (G_VARIANT_TYPE (FILE_TYPE), text, NULL, NULL, NULL);
  return self;
}

void
cs_outage_close (CsOutage *self)
{
  g_thread_pool_free (g_steal_pointer (&self->writer), FALSE, TRUE);
  g_rc_box_release_full (self, clear);
}

GVariant *
cs_outage_begin (CsOutage *self)
{
  g_autofree char *message = describe_loss (self);
  gint64 now_us = g_get_real_time ();

  if (self->loss == NULL)
    {
      self->loss = g_variant_ref_sink (g_variant_new (FILE_TYPE, get_cluster_id (self), now_us, message));
      g_thread_pool_push (self->writer, g_variant_print (self->loss, FALSE), NULL);
    }
  return g_variant_ref_sink (new_event (self, now_us, TRUE, NULL, message));
}

void
cs_outage_end (CsOutage *self)
{
  const char *cluster, *message;
  CsTransaction *change;
  gint64 time_us;

  if (self->loss == NULL || self->is_committing)
    return;
  g_variant_get (self->loss, "(&sx&s)", &cluster, &time_us, &message);
  if (!g_str_equal (cluster, get_cluster_id (self)))
    {
      forget (self);
      return;
    }
  change = cs_transaction_new ();
  /* This node has sent the alert already. */
  cs_transaction_add_event (change,
                            new_event (self, time_us, TRUE, g_variant_new_parsed ("{'late': <'yes'>}"), message));
  cs_transaction_add_event (
    change, new_event (self, g_get_real_time (), FALSE, NULL, _ ("The node had lost quorum and has regained it")));
  self->is_committing = TRUE;
  cs_database_submit (self->database, change, 0, committed_cb, g_rc_box_acquire (self));
}
