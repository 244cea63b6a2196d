/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-excerpt.h"
#include "cs-checkpoint.h"
#include "cs-failure-logs.h"
#include "cs-resource-journal.h"
#include "cs-secret.h"

/* The time of the failure, its message and the lines. */
#define STORED_TYPE "(tsas)"
#define LINES_BEFORE 20
/* The journal dates a line when it receives it, which can be after the failure was noticed. */
#define LINES_AFTER 5
#define LINE_BYTES_MAX 500
/* This gives the journal time, and limits the rate of writes when many resources fail. */
#define DELAY_MS 200
#define WAITING_MAX 100

struct _CsFailureLogs
{
  CsModel *model;
  CsDatabase *database;
  GQueue waiting;  /* events, at most one per resource */
  GVariant *event; /* the one whose lines are being read, or NULL */
  GCancellable *cancellable;
  guint timeout_id;
};

static void schedule (CsFailureLogs *self);

/* The lines lie among the resource's checkpoints, which every release hides from readers and deletes with it. */
static char *
build_key (const char *resource_id, const char *node_id)
{
  g_autofree char *folder = cs_checkpoint_build_key (resource_id, NULL);

  return g_strconcat (folder, "/failure-", node_id, NULL);
}

static const char *
get_resource_id (GVariant *event)
{
  g_autoptr (GVariant) path = NULL;

  /* Once the event is serialized, it owns the text. */
  g_variant_get_data (event);
  path = g_variant_lookup_value (event, "object", G_VARIANT_TYPE_OBJECT_PATH);
  return path != NULL ? strrchr (g_variant_get_string (path, NULL), '/') + 1 : "";
}

static guint64
get_time (GVariant *event)
{
  guint64 time_us = 0;

  g_variant_lookup (event, "time", "t", &time_us);
  return time_us;
}

static void
store (CsFailureLogs *self, char **lines)
{
  g_autofree char *key = build_key (get_resource_id (self->event), cs_model_get_local_node_id (self->model));
  g_autofree char *name_key = g_strdup_printf ("/resources/%s/Name", get_resource_id (self->event));
  CsTransaction *change = cs_transaction_new ();
  const char *message = "";
  GVariantBuilder kept;

  g_variant_builder_init (&kept, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; lines[i] != NULL; i++)
    g_variant_builder_add_value (&kept, g_variant_new_take_string (cluster_excerpt_bytes (lines[i], LINE_BYTES_MAX)));
  g_variant_lookup (self->event, "message", "&s", &message);
  cs_transaction_add_condition (change, CS_CONDITION_EXISTS, name_key, NULL, 0);
  cs_transaction_set (change, key, g_variant_new (STORED_TYPE, get_time (self->event), message, &kept));
  cs_database_submit (self->database, change, 0, NULL, NULL);
}

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  CsFailureLogs *self = user_data;
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) lines = cs_resource_journal_read_finish (result, NULL, NULL, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED)) /* @self has been freed */
    return;
  if (lines != NULL)
    store (self, lines);
  g_clear_pointer (&self->event, g_variant_unref);
  schedule (self);
}

static gboolean
timeout_cb (gpointer user_data)
{
  CsFailureLogs *self = user_data;
  g_autoptr (GVariant) event = g_queue_pop_head (&self->waiting);
  CsResource *resource = cs_model_get_resource (self->model, get_resource_id (event));
  g_autoptr (GVariant) options = g_variant_ref_sink (g_variant_new_parsed (
    "{'until': <%t>, 'limit': <%u>, 'after': <%u>}", get_time (event), LINES_BEFORE, LINES_AFTER));

  self->timeout_id = 0;
  if (resource != NULL)
    {
      self->event = g_steal_pointer (&event);
      cs_resource_journal_read_async (resource, cs_resource_journal_list_secrets (self->model, resource, NULL), options,
                                      self->cancellable, read_cb, self);
    }
  schedule (self);
  return G_SOURCE_REMOVE;
}

static void
schedule (CsFailureLogs *self)
{
  if (self->timeout_id == 0 && self->event == NULL && self->waiting.length > 0)
    self->timeout_id = g_timeout_add (DELAY_MS, timeout_cb, self);
}

CsFailureLogs *
cs_failure_logs_new (CsModel *model, CsDatabase *database)
{
  CsFailureLogs *self = g_new0 (CsFailureLogs, 1);

  self->model = model;
  self->database = database;
  self->cancellable = g_cancellable_new ();
  return self;
}

void
cs_failure_logs_free (CsFailureLogs *self)
{
  g_cancellable_cancel (self->cancellable);
  g_object_unref (self->cancellable);
  g_clear_handle_id (&self->timeout_id, g_source_remove);
  g_clear_pointer (&self->event, g_variant_unref);
  g_queue_clear_full (&self->waiting, (GDestroyNotify) g_variant_unref);
  g_free (self);
}

void
cs_failure_logs_add_event (CsFailureLogs *self, GVariant *event)
{
  const char *kind, *node;

  if (!g_variant_lookup (event, "kind", "&s", &kind) || !g_str_equal (kind, "resource-failed")
      || self->waiting.length >= WAITING_MAX || !g_variant_lookup (event, "node", "&s", &node)
      || g_strcmp0 (node, cs_model_get_name (self->model, CS_OBJECT_NODE, cs_model_get_local_node_id (self->model)))
           != 0)
    return;
  for (GList *item = self->waiting.head; item != NULL; item = item->next)
    if (g_str_equal (get_resource_id (item->data), get_resource_id (event)))
      {
        g_variant_unref (item->data);
        item->data = g_variant_ref (event);
        return;
      }
  g_queue_push_tail (&self->waiting, g_variant_ref (event));
  schedule (self);
}

/* A value may have been marked as a secret after the lines were stored. */
static GVariant *
scrub_lines (GVariant *lines, GPtrArray *secrets)
{
  GVariantBuilder shown = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  GVariantIter iter;
  const char *line;

  for (g_variant_iter_init (&iter, lines); g_variant_iter_next (&iter, "&s", &line);)
    g_variant_builder_add_value (&shown, g_variant_new_take_string (cs_secret_scrub (line, secrets)));
  return g_variant_builder_end (&shown);
}

GVariant *
cs_failure_logs_list (CsModel *model, CsResource *resource, GVariant *former)
{
  g_autoptr (GPtrArray) secrets = cs_resource_journal_list_secrets (model, resource, former).texts;
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  GVariantBuilder failures;

  g_variant_builder_init (&failures, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsNode *node = nodes->pdata[i];
      g_autofree char *key = build_key (resource->id, node->id);
      GVariant *stored = cs_tree_lookup (cs_model_get_tree (model), key, NULL);
      g_autoptr (GVariant) lines = NULL;
      g_autofree char *shown = NULL;
      const char *message;
      guint64 time_us;

      if (stored == NULL || !g_variant_is_of_type (stored, G_VARIANT_TYPE (STORED_TYPE)))
        continue;
      g_variant_get (stored, "(t&s@as)", &time_us, &message, &lines);
      shown = cs_secret_scrub (message, secrets);
      g_variant_builder_add_parsed (&failures, "{'node': <%o>, 'time': <%t>, 'message': <%s>, 'lines': <%@as>}",
                                    node->path, time_us, shown, scrub_lines (lines, secrets));
    }
  return g_variant_builder_end (&failures);
}
