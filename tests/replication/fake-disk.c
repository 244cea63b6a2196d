/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "fake-disk.h"

static void
item_free (gpointer data)
{
  CsDedupItem *item = data;

  g_free (item->request_id);
  g_free (item);
}

FakeDisk *
fake_disk_new (void)
{
  FakeDisk *self = g_new0 (FakeDisk, 1);

  self->log = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  self->tree = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->written = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->requests = g_ptr_array_new_with_free_func (item_free);
  self->voters = g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE ("(us)"), NULL, 0));
  self->next_event = 1;
  self->level = 1;
  self->node = 1;
  self->database = g_strdup ("fake");
  self->lineage = g_strdup ("");
  return self;
}

void
fake_disk_free (FakeDisk *self)
{
  g_ptr_array_unref (self->log);
  g_hash_table_unref (self->tree);
  g_hash_table_unref (self->written);
  g_ptr_array_unref (self->requests);
  g_variant_unref (self->voters);
  g_free (self->database);
  g_free (self->lineage);
  g_free (self);
}

guint64
fake_disk_get_last (FakeDisk *self)
{
  return self->base_index + self->log->len;
}

CsEntry *
fake_disk_get (FakeDisk *self,
               guint64   index)
{
  return index > self->base_index && index <= fake_disk_get_last (self) ? self->log->pdata[index - self->base_index - 1] : NULL;
}

static void
write_effect (FakeDisk       *self,
              const CsEffect *effect)
{
  g_assert_cmpuint (effect->applied->index, ==, self->applied + 1);
  self->applied = effect->applied->index;
  for (guint i = 0; i < effect->applied->changes->len; i++)
    {
      CsAppliedChange *change = effect->applied->changes->pdata[i];
      GVariant *present = g_hash_table_lookup (self->tree, change->key);

      g_assert_true ((present != NULL) == (change->before != NULL));
      g_assert_true (present == NULL || g_variant_equal (present, change->before));
      if (change->after != NULL)
        g_hash_table_insert (self->tree, g_strdup (change->key), g_variant_ref (change->after));
      else
        g_hash_table_remove (self->tree, change->key);
      g_hash_table_insert (self->written, g_strdup (change->key), g_memdup2 (&effect->applied->index, sizeof (guint64)));
    }
  if (effect->request_id != NULL)
    {
      CsDedupItem item = { g_strdup (effect->request_id), effect->applied->index, effect->status, effect->applied->time_us };

      g_ptr_array_add (self->requests, g_memdup2 (&item, sizeof item));
    }
  while (self->requests->len > 0 && ((CsDedupItem *) self->requests->pdata[0])->index <= effect->forget_requests_to)
    g_ptr_array_remove_index (self->requests, 0);
  if (effect->voters != NULL)
    {
      g_variant_unref (self->voters);
      self->voters = g_variant_ref (effect->voters);
    }
  if (effect->level != 0)
    self->level = effect->level;
}

void
fake_disk_write (FakeDisk          *self,
                 const CsOperation *operation)
{
  self->promised = MAX (self->promised, operation->promised);
  if (operation->lineage != NULL)
    {
      self->generation = operation->generation;
      g_free (self->lineage);
      self->lineage = g_strdup (operation->lineage);
    }
  if (operation->truncate_from != 0)
    {
      g_assert_cmpuint (operation->truncate_from, >, self->applied);
      g_assert_cmpuint (operation->truncate_from, >, self->base_index);
      if (operation->truncate_from <= fake_disk_get_last (self))
        g_ptr_array_set_size (self->log, operation->truncate_from - self->base_index - 1);
    }
  for (guint i = 0; i < operation->entries->len; i++)
    {
      CsEntry *entry = operation->entries->pdata[i];

      g_assert_cmpuint (entry->index, ==, fake_disk_get_last (self) + 1);
      g_assert_cmpuint (entry->epoch, <=, self->promised);
      g_ptr_array_add (self->log, cs_entry_ref (entry));
    }
  for (guint i = 0; i < operation->effects->len; i++)
    write_effect (self, operation->effects->pdata[i]);
  /* State tables hold committed entries only, and only what the log holds. */
  g_assert_cmpuint (self->applied, <=, fake_disk_get_last (self));
  if (!operation->is_probe)
    {
      g_assert_cmpuint (operation->applied, ==, self->applied);
      self->digest = operation->digest;
      self->commit = operation->commit;
      self->next_event = operation->next_event;
    }
}

static void
read_log (FakeDisk    *self,
          CsOperation *operation)
{
  CsEntry *entry;

  for (guint64 index = operation->read_from; index <= operation->read_to && (entry = fake_disk_get (self, index)) != NULL; index++)
    g_ptr_array_add (operation->entries, cs_entry_ref (entry));
}

static void
add_tree (FakeDisk         *self,
          CsSnapshotWriter *writer)
{
  g_autoptr(GList) keys = g_list_sort (g_hash_table_get_keys (self->tree), (GCompareFunc) strcmp);
  GVariantBuilder rows;

  g_variant_builder_init (&rows, G_VARIANT_TYPE ("a(svt)"));
  for (GList *l = keys; l != NULL; l = l->next)
    g_variant_builder_add (&rows, "(svt)", l->data, g_hash_table_lookup (self->tree, l->data),
                           *(guint64 *) g_hash_table_lookup (self->written, l->data));
  cs_snapshot_writer_add (writer, CS_SNAPSHOT_TREE, g_variant_builder_end (&rows));
}

static void
add_requests (FakeDisk         *self,
              CsSnapshotWriter *writer)
{
  GVariantBuilder rows;

  g_variant_builder_init (&rows, G_VARIANT_TYPE ("a(tsux)"));
  for (guint i = 0; i < self->requests->len; i++)
    {
      CsDedupItem *item = self->requests->pdata[i];

      g_variant_builder_add (&rows, "(tsux)", item->index, item->request_id, item->status, item->time_us);
    }
  cs_snapshot_writer_add (writer, CS_SNAPSHOT_DEDUP, g_variant_builder_end (&rows));
}

static void
make_snapshot (FakeDisk    *self,
               CsOperation *operation)
{
  CsSnapshotHead *head = cs_snapshot_head_new ();
  CsEntry *last = fake_disk_get (self, self->applied);
  CsSnapshotWriter *writer;

  head->index = self->applied;
  head->epoch = last != NULL ? last->epoch : self->base_epoch;
  memcpy (head->hash, last != NULL ? last->hash : self->base_hash, sizeof head->hash);
  head->time_us = last != NULL ? last->time_us : self->base_time_us;
  head->generation = self->generation;
  g_free (head->lineage);
  head->lineage = g_strdup (self->lineage);
  head->feature_level = self->level;
  head->digest = self->digest;
  head->next_event = self->next_event;
  g_clear_pointer (&head->voters, g_variant_unref);
  head->voters = g_variant_ref (self->voters);
  writer = cs_snapshot_writer_new (head);
  add_tree (self, writer);
  add_requests (self, writer);
  operation->head = head;
  operation->snapshot = cs_snapshot_writer_end (writer);
  cs_snapshot_writer_free (writer);
}

static void
install_rows (FakeDisk          *self,
              CsSnapshotSection  section,
              GVariant          *rows)
{
  for (gsize i = 0; i < g_variant_n_children (rows); i++)
    {
      if (section == CS_SNAPSHOT_TREE)
        {
          GVariant *value;
          char *key;
          guint64 revision;

          g_variant_get_child (rows, i, "(svt)", &key, &value, &revision);
          g_hash_table_insert (self->written, g_strdup (key), g_memdup2 (&revision, sizeof revision));
          g_hash_table_insert (self->tree, key, value);
        }
      else if (section == CS_SNAPSHOT_DEDUP)
        {
          CsDedupItem item = { NULL };

          g_variant_get_child (rows, i, "(tsux)", &item.index, &item.request_id, &item.status, &item.time_us);
          g_ptr_array_add (self->requests, g_memdup2 (&item, sizeof item));
        }
    }
}

static void
install_snapshot (FakeDisk    *self,
                  CsOperation *operation)
{
  CsSnapshotReader reader;
  g_autoptr(CsSnapshotHead) head = cs_snapshot_reader_init (&reader, operation->snapshot, NULL);
  GVariant *rows;

  g_assert_nonnull (head);
  g_hash_table_remove_all (self->tree);
  g_hash_table_remove_all (self->written);
  g_ptr_array_set_size (self->requests, 0);
  g_ptr_array_set_size (self->log, 0);
  while ((rows = cs_snapshot_reader_next (&reader, NULL)) != NULL)
    {
      install_rows (self, reader.section, rows);
      g_variant_unref (rows);
    }
  g_assert_cmpint (reader.section, ==, CS_SNAPSHOT_END);
  cs_snapshot_reader_clear (&reader);
  self->promised = MAX (self->promised, operation->promised);
  self->base_index = self->applied = self->commit = head->index;
  self->base_epoch = head->epoch;
  memcpy (self->base_hash, head->hash, sizeof head->hash);
  self->base_time_us = head->time_us;
  self->generation = head->generation;
  g_free (self->lineage);
  self->lineage = g_strdup (head->lineage);
  self->digest = head->digest;
  self->next_event = head->next_event;
  self->level = head->feature_level;
  g_variant_unref (self->voters);
  self->voters = g_variant_ref (head->voters);
  operation->start = fake_disk_read (self);
}

/* Does an operation of any kind. */
CsOutcome
fake_disk_do (FakeDisk    *self,
              CsOperation *operation)
{
  switch (operation->kind)
    {
    case CS_OPERATION_READ:
      read_log (self, operation);
      break;
    case CS_OPERATION_SNAPSHOT:
      make_snapshot (self, operation);
      break;
    case CS_OPERATION_INSTALL:
      install_snapshot (self, operation);
      break;
    case CS_OPERATION_WRITE:
    case CS_OPERATION_PROBE:
    default:
      fake_disk_write (self, operation);
      break;
    }
  return CS_OUTCOME_STORED;
}

/* Forgets the log up to @index, which is applied. */
void
fake_disk_compact (FakeDisk *self,
                   guint64   index)
{
  CsEntry *last = fake_disk_get (self, index);

  g_assert_cmpuint (index, <=, self->applied);
  g_assert_nonnull (last);
  self->base_epoch = last->epoch;
  memcpy (self->base_hash, last->hash, sizeof last->hash);
  self->base_time_us = last->time_us;
  g_ptr_array_remove_range (self->log, 0, index - self->base_index);
  self->base_index = index;
}

/* The chain of hashes, rising epochs and times, and the digest. */
void
fake_disk_check (FakeDisk *self)
{
  guint8 hash[CS_ENTRY_HASH_SIZE];
  CsDigest digest = { { 0 } };
  guint64 epoch = 0;
  gint64 time_us = 0;
  GHashTableIter iter;
  gpointer key, value;

  memcpy (hash, self->base_hash, sizeof hash);
  for (guint i = 0; i < self->log->len; i++)
    {
      CsEntry *entry = self->log->pdata[i];
      guint8 expected[CS_ENTRY_HASH_SIZE];

      cs_entry_compute_hash (entry, hash, expected);
      g_assert_cmpmem (entry->hash, sizeof hash, expected, sizeof expected);
      memcpy (hash, entry->hash, sizeof hash);
      g_assert_cmpuint (entry->epoch, >=, epoch);
      g_assert_cmpint (entry->time_us, >=, time_us);
      epoch = entry->epoch;
      time_us = entry->time_us;
    }
  g_hash_table_iter_init (&iter, self->tree);
  while (g_hash_table_iter_next (&iter, &key, &value))
    cs_digest_add (&digest, "tree", key, value);
  g_assert_true (cs_digest_equal (&digest, &self->digest));
}

/* What a replica begins with. */
CsReplicaStart *
fake_disk_read (FakeDisk *self)
{
  CsReplicaStart *start = g_new0 (CsReplicaStart, 1);
  CsEntry *last = fake_disk_get (self, self->applied);

  start->node = self->node;
  start->incarnation = self->incarnation;
  start->database = g_strdup (self->database);
  start->generation = self->generation;
  start->lineage = g_strdup (self->lineage);
  start->promised = self->promised;
  start->commit = self->commit;
  start->applied = self->applied;
  start->applied_epoch = last != NULL ? last->epoch : self->base_epoch;
  start->applied_time_us = last != NULL ? last->time_us : self->base_time_us;
  memcpy (start->applied_hash, last != NULL ? last->hash : self->base_hash, sizeof start->applied_hash);
  start->digest = self->digest;
  start->next_event = self->next_event;
  start->level = self->level;
  start->understood = self->understood;
  start->voters = cs_voters_from_variant (self->voters);
  start->tail = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  for (guint64 index = self->applied + 1; index <= fake_disk_get_last (self); index++)
    g_ptr_array_add (start->tail, cs_entry_ref (fake_disk_get (self, index)));
  start->dedup = cs_dedup_new ();
  for (guint i = 0; i < self->requests->len; i++)
    {
      CsDedupItem *item = self->requests->pdata[i];

      cs_dedup_add (start->dedup, item->request_id, item->index, item->status, item->time_us);
    }
  return start;
}

/* Puts what the disk holds into an empty tree. */
void
fake_disk_fill (FakeDisk *self,
                CsTree   *tree)
{
  GHashTableIter iter;
  gpointer key, value;

  g_hash_table_iter_init (&iter, self->tree);
  while (g_hash_table_iter_next (&iter, &key, &value))
    cs_tree_set (tree, key, value, *(guint64 *) g_hash_table_lookup (self->written, key));
}

CsReplica *
fake_disk_start (FakeDisk *self,
                 CsTree   *tree)
{
  g_autoptr(CsReplicaStart) start = fake_disk_read (self);

  fake_disk_fill (self, tree);
  return cs_replica_new (start);
}

/* Returns a backup of the disk. */
FakeDisk *
fake_disk_copy (FakeDisk *self)
{
  g_autoptr(CsOperation) operation = cs_operation_new (0);
  FakeDisk *copy = fake_disk_new ();

  make_snapshot (self, operation);
  operation->promised = self->promised;
  install_snapshot (copy, operation);
  g_free (copy->database);
  copy->database = g_strdup (self->database);
  copy->node = self->node;
  copy->incarnation = self->incarnation;
  copy->commit = self->commit;
  copy->base_index = self->base_index;
  copy->base_epoch = self->base_epoch;
  copy->base_time_us = self->base_time_us;
  memcpy (copy->base_hash, self->base_hash, sizeof copy->base_hash);
  for (guint i = 0; i < self->log->len; i++)
    g_ptr_array_add (copy->log, cs_entry_ref (self->log->pdata[i]));
  return copy;
}
