/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-opening.h"
#include "nodes.h"
#include "sanitized.h"

#define WAIT_US ((IS_SANITIZED ? 120 : 30) * G_TIME_SPAN_SECOND)

/* Quicker than in life, so that a test takes a second. */
static const CsReplicaTiming timing = {
  .heartbeat_us = 50 * G_TIME_SPAN_MILLISECOND,
  .state_us = 50 * G_TIME_SPAN_MILLISECOND,
  .elect_us = 150 * G_TIME_SPAN_MILLISECOND,
  .propose_us = 300 * G_TIME_SPAN_MILLISECOND,
  .lease_us = 1500 * G_TIME_SPAN_MILLISECOND,
};

static void
deliver (Nodes     *self,
         CsMessage *message)
{
  Node *from = &self->all[message->from];

  if (from->fixture.database == NULL || from->is_mute)
    return;
  if (g_getenv ("NODES_TRACE") != NULL)
    {
      g_autofree char *payload = g_variant_print (message->payload, FALSE);

      g_printerr ("%u to %u: %s %" G_GINT64_MODIFIER "x %.300s\n", message->from, message->to, cs_message_type_to_string (message->type),
                  message->epoch, payload);
    }
  for (guint i = 1; i <= self->count; i++)
    {
      Node *to = &self->all[i];

      if (to->fixture.database != NULL && !to->is_mute && to->side == from->side && (message->to == 0 || message->to == i))
        cs_database_message (to->fixture.database, message);
    }
}

static gboolean
deliver_cb (gpointer user_data)
{
  Nodes *self = user_data;
  guint count = self->messages.length;

  for (; count > 0 && self->messages.length > 0; count--)
    {
      g_autoptr(CsMessage) message = g_queue_pop_head (&self->messages);

      deliver (self, message);
    }
  if (self->messages.length > 0)
    return G_SOURCE_CONTINUE;
  self->source = 0;
  return G_SOURCE_REMOVE;
}

static void
send_cb (CsDatabase *database,
         GPtrArray  *messages,
         Node       *node)
{
  for (guint i = 0; i < messages->len; i++)
    {
      CsMessage *message = messages->pdata[i];

      g_assert_cmpuint (message->from, ==, node->id);
      g_queue_push_tail (&node->nodes->messages, cs_message_ref (message));
    }
  if (node->nodes->source == 0)
    node->nodes->source = g_idle_add_full (G_PRIORITY_DEFAULT, deliver_cb, node->nodes, NULL);
}

static void
replaced_cb (CsDatabase *database,
             Node       *node)
{
  node->replaced++;
  node->fixture.last_applied = cs_database_get_revision (database);
}

static void
voters_cb (CsDatabase *database,
           Node       *node)
{
  node->voters_changed++;
}

static void
notice_cb (CsDatabase *database,
           const char *severity,
           const char *kind,
           const char *message,
           Node       *node)
{
  g_ptr_array_add (node->notices, g_strdup_printf ("%s: %s", kind, message));
}

void
nodes_init (Nodes *self,
            guint  count)
{
  memset (self, 0, sizeof *self);
  g_queue_init (&self->messages);
  self->count = count;
  for (guint i = 1; i <= count; i++)
    {
      Node *node = &self->all[i];

      fixture_init (&node->fixture, NULL);
      node->nodes = self;
      node->id = i;
      node->notices = g_ptr_array_new_with_free_func (g_free);
    }
}

void
nodes_clear (Nodes *self)
{
  for (guint i = 1; i <= self->count; i++)
    {
      fixture_clear (&self->all[i].fixture);
      g_ptr_array_unref (self->all[i].notices);
    }
  g_clear_handle_id (&self->source, g_source_remove);
  g_queue_clear_full (&self->messages, (GDestroyNotify) cs_message_unref);
}

/* What the network tells after each change: who hears whom. */
void
nodes_tell_view (Nodes *self)
{
  self->ring += 4;
  for (guint i = 1; i <= self->count; i++)
    {
      Node *node = &self->all[i];
      g_autoptr(CsView) view = cs_view_new ();
      guint present = 0;

      if (node->fixture.database == NULL)
        continue;
      for (guint k = 1; k <= self->count; k++)
        if (self->all[k].fixture.database != NULL && self->all[k].side == node->side)
          {
            if (view->nodes->len == 0)
              view->ring_node = k;
            cs_view_add (view, k);
            present++;
          }
      view->ring_sequence = self->ring;
      view->is_quorate = present > self->count / 2;
      cs_database_view (node->fixture.database, view);
    }
}

gboolean
nodes_open (Nodes    *self,
            guint32   id,
            GError  **error)
{
  Node *node = &self->all[id];

  fixture_prepare (&node->fixture);
  cs_database_set_identity (node->fixture.database, id, NODES_CLUSTER, id == 1);
  cs_database_set_timing (node->fixture.database, &timing);
  g_signal_connect (node->fixture.database, "send", G_CALLBACK (send_cb), node);
  g_signal_connect (node->fixture.database, "replaced", G_CALLBACK (replaced_cb), node);
  g_signal_connect (node->fixture.database, "voters-changed", G_CALLBACK (voters_cb), node);
  g_signal_connect (node->fixture.database, "notice", G_CALLBACK (notice_cb), node);
  if (!cs_database_open (node->fixture.database, node->fixture.tree, error))
    {
      fixture_close (&node->fixture);
      return FALSE;
    }
  nodes_tell_view (self);
  return TRUE;
}

void
nodes_must_open (Nodes   *self,
                 guint32  id)
{
  g_autoptr(GError) error = NULL;

  if (!nodes_open (self, id, &error))
    g_error ("node %u: %s", id, error->message);
}

void
nodes_close (Nodes   *self,
             guint32  id)
{
  fixture_close (&self->all[id].fixture);
  nodes_tell_view (self);
}

static gboolean
tick_cb (gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

static gboolean
run_until (gboolean (*condition) (gpointer data),
           gpointer   data)
{
  gint64 deadline = g_get_monotonic_time () + WAIT_US;
  guint timer = g_timeout_add (20, tick_cb, NULL);

  while (!condition (data) && g_get_monotonic_time () < deadline)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (timer);
  return condition (data);
}

void
nodes_run_until (gboolean   (*condition) (gpointer data),
                 gpointer     data,
                 const char  *what)
{
  if (!run_until (condition, data))
    g_error ("in vain waited for: %s", what);
}

static gboolean
is_led (gpointer data)
{
  Nodes *self = data;
  guint32 leader = 0;

  for (guint i = 1; i <= self->count; i++)
    if (self->all[i].fixture.database != NULL && cs_database_leads (self->all[i].fixture.database))
      leader = i;
  if (leader == 0)
    return FALSE;
  for (guint i = 1; i <= self->count; i++)
    {
      Node *node = &self->all[i];

      if (node->fixture.database != NULL && node->side == self->all[leader].side
          && cs_database_get_leader (node->fixture.database) != leader)
        return FALSE;
    }
  return TRUE;
}

/* Returns the node that leads, when all that hear it know that. */
guint32
nodes_wait_leader (Nodes *self)
{
  nodes_run_until (is_led, self, "a leader");
  for (guint i = 1; i <= self->count; i++)
    if (self->all[i].fixture.database != NULL && cs_database_leads (self->all[i].fixture.database))
      return i;
  return 0;
}

static void
print_all (Nodes *self)
{
  for (guint i = 1; i <= self->count; i++)
    {
      CsDatabase *database = self->all[i].fixture.database;
      g_autofree char *digest = database != NULL ? cs_database_get_digest (database) : NULL;
      const CsVoters *voters = database != NULL ? cs_database_get_voters (database) : NULL;

      if (database == NULL)
        continue;
      g_printerr ("node %u: revision %" G_GUINT64_FORMAT " digest %.8s leader %u%s%s%s epoch %" G_GINT64_MODIFIER "x %s voters", i,
                  cs_database_get_revision (database), digest, cs_database_get_leader (database), cs_database_leads (database) ? " leads" : "",
                  cs_database_is_synced (database) ? " synced" : "", cs_database_has_contact (database) ? " contact" : "",
                  cs_database_get_epoch (database), self->all[i].fixture.failure != NULL ? self->all[i].fixture.failure : "");
      for (guint k = 0; voters != NULL && k < voters->voters->len; k++)
        g_printerr (" %u:%.8s", ((CsVoter *) voters->voters->pdata[k])->node, ((CsVoter *) voters->voters->pdata[k])->database);
      g_printerr ("\n");
    }
}

static gboolean
is_equal (gpointer data)
{
  Nodes *self = data;
  g_autofree char *digest = NULL;
  guint64 revision = 0;

  for (guint i = 1; i <= self->count; i++)
    {
      CsDatabase *database = self->all[i].fixture.database;
      g_autofree char *other = database != NULL ? cs_database_get_digest (database) : NULL;
      const CsVoters *voters = database != NULL ? cs_database_get_voters (database) : NULL;

      if (database == NULL)
        continue;
      if (voters == NULL || voters->voters->len != self->count)
        return FALSE;
      if (digest != NULL && (!g_str_equal (digest, other) || cs_database_get_revision (database) != revision))
        return FALSE;
      g_free (digest);
      digest = g_steal_pointer (&other);
      revision = cs_database_get_revision (database);
    }
  return TRUE;
}

/* Until all that are open are voters and have the same. */
void
nodes_wait_equal (Nodes *self)
{
  nodes_wait_leader (self);
  if (!run_until (is_equal, self))
    {
      print_all (self);
      g_error ("in vain waited for all nodes to be equal");
    }
}

/* The first one makes the cluster, with all the others; they learn it. */
void
nodes_form (Nodes *self)
{
  CsTransaction *transaction = cs_transaction_new ();

  nodes_must_open (self, 1);
  for (guint i = 1; i <= self->count; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", i);

      cs_transaction_set (transaction, key, g_variant_new_string (key));
    }
  g_assert_cmpuint (fixture_commit (&self->all[1].fixture, transaction, NULL), >, 0);
  for (guint i = 2; i <= self->count; i++)
    nodes_must_open (self, i);
  nodes_wait_equal (self);
}

guint64
nodes_set (Nodes      *self,
           guint32     id,
           const char *key,
           guint       number)
{
  return fixture_set (&self->all[id].fixture, key, g_variant_new_uint32 (number));
}

guint
nodes_get (Nodes      *self,
           guint32     id,
           const char *key)
{
  GVariant *value = cs_tree_lookup (self->all[id].fixture.tree, key, NULL);

  return value != NULL ? g_variant_get_uint32 (value) : 0;
}

gboolean
nodes_was_noticed (Nodes      *self,
                   guint32     id,
                   const char *kind)
{
  GPtrArray *notices = self->all[id].notices;

  for (guint i = 0; i < notices->len; i++)
    if (g_str_has_prefix (notices->pdata[i], kind))
      return TRUE;
  return FALSE;
}

/* Puts something else into the tree on the disk, so that all the file's own checks hold. */
void
nodes_falsify (const char *directory)
{
  g_autoptr(CsDatabaseFile) file = cs_database_file_open (directory, CS_DATABASE_NAME, NULL);
  g_autoptr(GVariant) value = g_variant_ref_sink (g_variant_new_uint32 (666));
  g_autoptr(GBytes) box = cs_sql_box (value);
  g_autoptr(CsTree) tree = cs_tree_new ();
  CsReplicaStart start;

  g_assert_true (cs_tables_load (file->sql, &file->tables, &start, tree, NULL));
  cs_replica_start_clear (&start);
  cs_digest_add (&file->tables.meta.digest, "tree", "/applications/false", value);
  g_assert_true (cs_sql_execute (file->sql, CS_SQL_BEGIN, NULL));
  g_assert_true (cs_sql_execute (file->sql, CS_SQL_TREE_SET, NULL, "/applications/false", box, (gint64) 2));
  g_assert_true (cs_meta_write (&file->tables.meta, file->sql, NULL));
  g_assert_true (cs_sql_execute (file->sql, CS_SQL_COMMIT, NULL));
}
