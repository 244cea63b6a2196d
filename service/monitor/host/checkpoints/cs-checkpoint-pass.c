/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-copies.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-pass.h"
#include "cs-checkpoint-previous.h"
#include "cs-configuration-test.h"

#define ATTEMPTS 3

typedef struct
{
  CsCheckpointPass *pass;
  GVariant *state;             /* the reply to LoadCheckpoint */
  CsCheckpointVersion current; /* the cluster's */
  GVariant *local;             /* this node's; empty if the path does not exist */
  GVariant *base;              /* (nullable): the index of the version that this node last agreed with */
  gboolean has_merged;
  gboolean has_new_base; /* @base or its serial number is not that of the record */
  gboolean has_saved;
  CsCheckpointCopies copies;
  GPtrArray *edits; /* the names of the entries in which @local differs from @current */
  char *unsaved;    /* (nullable): why they are not saved */
  char *packages;   /* (nullable): the text of dpkg's status file, once it was needed */
  gboolean is_fallback;
  gboolean is_rejected; /* @unsaved comes from the test */
} Run;

static void
run_clear (Run *self)
{
  g_clear_pointer (&self->state, g_variant_unref);
  cs_checkpoint_version_clear (&self->current);
  g_clear_pointer (&self->local, g_variant_unref);
  g_clear_pointer (&self->base, g_variant_unref);
  cs_checkpoint_copies_clear (&self->copies);
  g_ptr_array_unref (self->edits);
  g_free (self->unsaved);
  g_free (self->packages);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Run, run_clear)

static gboolean
is_set (Run *self, const char *key)
{
  gboolean value = FALSE;

  g_variant_lookup (self->state, key, "b", &value);
  return value;
}

static GVariant *
ask (Run *self, const char *method, GVariantDict *options, GCancellable *cancellable, GError **error)
{
  ClusterResource *resource = self->pass->resource;
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(ss)", resource->id, self->pass->path));
  g_autoptr (GVariant) all = NULL;

  g_variant_dict_insert (options, "type", "s", resource->type_name);
  all = g_variant_ref_sink (g_variant_dict_end (options));
  return resource->ask (resource->ask_data, method, arguments, all, cancellable, error);
}

static gboolean
load (Run *self, GError **error)
{
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) record = NULL;
  guint64 seen = 0, serial = 0;

  g_variant_dict_insert (&options, "start", "b", self->pass->mode == CS_CHECKPOINT_START);
  if (self->pass->mode == CS_CHECKPOINT_START || (self->pass->mode == CS_CHECKPOINT_POLL && self->pass->has_saved))
    g_variant_dict_insert (&options, "known", "t", self->pass->serial);
  self->state = ask (self, "LoadCheckpoint", &options, self->pass->cancellable, error);
  if (self->state == NULL)
    return FALSE;
  record = g_variant_lookup_value (self->state, "record", G_VARIANT_TYPE_VARDICT);
  self->base = g_variant_lookup_value (record, "base", G_VARIANT_TYPE (CS_CHECKPOINT_INDEX_TYPE));
  g_variant_lookup (record, "serial", "t", &seen);
  self->has_new_base = !g_variant_lookup (self->state, "serial", "t", &serial) || serial != seen;
  cs_checkpoint_copies_init (&self->copies, record);
  return TRUE;
}

/* @files is nullable. */
static void
set_base (Run *self, GVariant *files)
{
  g_autoptr (GVariant) old = self->base;

  self->base = files != NULL ? cs_checkpoint_version_index (&self->current, files, self->pass->memo) : NULL;
  self->has_new_base |= old == NULL || files == NULL || !cs_checkpoint_files_equal (old, self->base);
}

/* Tells clusterd this node's record. @failure is nullable. */
static gboolean
note (Run *self, const char *failure, gboolean is_final, GError **error)
{
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) reply = NULL;
  gboolean is_done = is_final && failure == NULL;
  guint64 serial = 0;

  cs_checkpoint_copies_store (&self->copies, &options);
  g_variant_dict_insert (&options, "failed", "s", failure != NULL ? failure : "");
  if (is_done)
    {
      g_variant_dict_insert (&options, "unsaved", "s", self->unsaved != NULL ? self->unsaved : "");
      g_variant_dict_insert (&options, "is-rejected", "b", self->is_rejected);
    }
  if (self->has_merged && (self->has_new_base || self->pass->mode == CS_CHECKPOINT_START)
      && g_variant_lookup (self->state, "serial", "t", &serial))
    {
      g_variant_dict_insert_value (&options, "base", self->base);
      g_variant_dict_insert (&options, "serial", "t", serial);
    }
  g_variant_dict_insert (&options, "is-clean", "b", is_done && self->has_merged && self->edits->len == 0);
  if (is_final && self->pass->mode == CS_CHECKPOINT_START)
    {
      g_autoptr (GVariant) chunks =
        is_done && self->edits->len > 0 ? cs_checkpoint_chunks_split (self->local, self->current.chunks) : NULL;

      g_variant_dict_insert (&options, "started", "s",
                             !is_done            ? "failed"
                             : chunks != NULL    ? "local"
                             : self->is_fallback ? "good"
                                                 : "current");
      if (chunks != NULL)
        g_variant_dict_insert_value (&options, "digests", cs_checkpoint_list_digests (chunks));
    }
  reply = ask (self, "NoteCheckpoint", &options,
               self->pass->mode == CS_CHECKPOINT_STOP ? self->pass->cancellable : NULL, error);
  return reply != NULL;
}

static gboolean
read_local (Run *self, GError **error)
{
  const char *path = self->pass->path;
  g_autoptr (GError) problem = NULL;

  g_clear_pointer (&self->pass->look, g_free);
  g_clear_pointer (&self->local, g_variant_unref);
  if (g_file_test (path, G_FILE_TEST_IS_SYMLINK))
    return cs_checkpoint_fail (error, path, _ ("this is a symbolic link; make its target the checkpoint"));
  self->local = cs_checkpoint_files_read_and_look (path, &self->pass->look, &problem);
  if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    self->local = cs_checkpoint_files_new_empty ();
  else if (problem != NULL)
    g_propagate_error (error, g_steal_pointer (&problem));
  return self->local != NULL;
}

/* Fails with a conflict if the files are no longer those that were read. */
static gboolean
check_unchanged (Run *self, GError **error)
{
  g_autofree char *look = cs_checkpoint_files_look (self->pass->path, NULL);

  if (g_strcmp0 (look, self->pass->look) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("%s is being changed; try again"), self->pass->path);
  return FALSE;
}

static gboolean
write_local (Run *self, GVariant *files, GError **error)
{
  CsCheckpointPass *pass = self->pass;
  gboolean is_start = pass->mode == CS_CHECKPOINT_START;

  pass->has_written = TRUE;
  /* A full disk must not prevent a failover. Edits have a copy of their own by now. */
  if (!check_unchanged (self, error)
      || (!cs_checkpoint_previous_keep (pass->path, self->local, files, is_start ? NULL : error) && !is_start)
      || !cs_checkpoint_files_update (pass->path, self->local, files, error))
    return FALSE;
  pass->has_replaced = TRUE;
  return read_local (self, error);
}

static gboolean
keep_all (GVariant *entry, gpointer user_data)
{
  return TRUE;
}

static gboolean
is_packaged (GVariant *entry, gpointer user_data)
{
  Run *self = user_data;

  if (self->packages == NULL && !g_file_get_contents (self->pass->packages, &self->packages, NULL, NULL))
    self->packages = g_strdup ("");
  return entry != NULL && cs_checkpoint_is_packaged (self->packages, self->pass->path, entry);
}

/* Writes the version @wanted, with the local edits that @keep allows. If other edits are lost, a copy is kept first.
 * That is a problem with the @cause, unless this is %NULL. */
static gboolean
apply (Run *self, GVariant *wanted, CsCheckpointFilter keep, const char *cause, GError **error)
{
  g_autoptr (CsCheckpointMerge) merge =
    cs_checkpoint_merge_new (self->local, self->base, wanted, self->base != NULL ? keep : is_packaged, self);
  gboolean has_loss = g_variant_n_children (merge->displaced) > 0;

  /* The packages' default files are nobody's work, so they are kept without a problem. */
  if (has_loss || (self->base == NULL && !merge->is_local && g_variant_n_children (self->local) > 0))
    {
      if (!cs_checkpoint_copies_make (&self->copies, self->pass->path, self->local, error))
        return FALSE;
      if (cause != NULL && has_loss)
        {
          cs_checkpoint_copies_open (&self->copies, cause, merge->displaced);
          if (keep != NULL)
            self->copies.edited_us = cs_checkpoint_find_last_edit (self->pass->path, self->local, merge->files);
        }
      if (!note (self, NULL, FALSE, error))
        return FALSE;
    }
  if (!merge->is_local && !write_local (self, merge->files, error))
    return FALSE;
  set_base (self, wanted);
  self->has_merged = TRUE;
  g_ptr_array_unref (self->edits);
  self->edits = g_ptr_array_ref (merge->edits);
  return TRUE;
}

/* Returns: (nullable): why the local files must not be saved */
static char *
test (Run *self, CsConfigurationResult *result)
{
  g_autofree char *message = NULL;

  *result = cs_configuration_test (self->pass->resource, self->pass->config, self->pass->cancellable, &message);
  if (*result == CS_CONFIGURATION_REJECTED)
    return g_strdup_printf (_ ("The configuration test failed: %s"), message);
  return message != NULL ? g_strdup_printf (_ ("The configuration test gave no result: %s"), message) : NULL;
}

static gboolean
save (Run *self, GError **error)
{
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) chunks = NULL, index = NULL, reply = NULL;
  CsConfigurationResult result;
  guint64 revision = 0;

  self->unsaved = test (self, &result);
  /* A standby may lack the group's address or disk. An operator has asked for this, and a reload tests again. */
  if (result == CS_CONFIGURATION_DEFERRED && !is_set (self, "may-save"))
    g_clear_pointer (&self->unsaved, g_free);
  if (g_cancellable_set_error_if_cancelled (self->pass->cancellable, error))
    return FALSE;
  self->is_rejected = self->unsaved != NULL;
  if (self->is_rejected)
    return TRUE;
  if (result == CS_CONFIGURATION_PASSED && !check_unchanged (self, error))
    return FALSE;
  chunks = cs_checkpoint_chunks_split (self->local, self->current.chunks);
  index = cs_checkpoint_version_index (&self->current, self->local, self->pass->memo);
  g_variant_lookup (self->state, "revision", "t", &revision);
  g_variant_dict_insert (&options, "revision", "t", revision);
  g_variant_dict_insert_value (&options, "chunks", chunks);
  g_variant_dict_insert_value (&options, "base", index);
  cs_checkpoint_describe_save (self->pass->path, self->local, self->current.files, &options);
  g_variant_dict_insert (&options, "is-forced", "b", !is_set (self, "may-save"));
  if (self->has_merged && !note (self, NULL, FALSE, error))
    return FALSE;
  self->has_merged = FALSE; /* clusterd sets the base, also if the reply is lost */
  reply = ask (self, "SaveCheckpoint", &options, self->pass->cancellable, error);
  if (reply == NULL)
    return FALSE;
  g_ptr_array_set_size (self->edits, 0);
  cs_checkpoint_memo_set (self->pass->memo, cs_checkpoint_list_digests (chunks), index);
  self->has_saved = TRUE;
  return TRUE;
}

/* The files of a start: the edits of the node that runs the resource if they pass the test, or else the cluster's
 * version, or the last good one. */
static gboolean
prepare_start (Run *self, GError **error)
{
  g_autofree char *rejection = NULL;
  g_auto (CsCheckpointVersion) good = { NULL };
  CsConfigurationResult result = CS_CONFIGURATION_UNTESTED;

  if (self->edits->len > 0)
    rejection = test (self, &result);
  if (result == CS_CONFIGURATION_REJECTED && !apply (self, self->current.files, NULL, rejection, error))
    return FALSE;
  if (self->edits->len > 0)
    return TRUE;
  if (!cs_checkpoint_version_init (&good, self->pass->path, self->state, "good", error))
    return FALSE;
  if (good.files == NULL)
    return TRUE;
  /* Measured against the good version, the whole change counts as a local edit, and is kept. */
  set_base (self, good.files);
  self->has_merged = FALSE;
  self->is_fallback = TRUE;
  return apply (self, good.files, NULL,
                _ ("The resource did not start with this version, so it went back to the last good one"), error);
}

/* Puts back the changes of the newest kept copy. They replace another node's edits, so these get a copy in turn. */
static gboolean
take_copy (Run *self, GError **error)
{
  g_autoptr (GVariant) files = cs_checkpoint_copies_take (&self->copies, self->local, error);

  return files != NULL && cs_checkpoint_copies_make (&self->copies, self->pass->path, self->local, error)
         && write_local (self, files, error);
}

static gboolean
merge_current (Run *self, GError **error)
{
  CsCheckpointMode mode = self->pass->mode;
  gboolean is_takeover = mode == CS_CHECKPOINT_START && !is_set (self, "may-save");
  const char *cause = is_takeover ? _ ("The resource started on this node with the cluster's version")
                                  : _ ("The same files were changed on another node");

  if (is_set (self, "is-mine") || g_variant_n_children (self->local) == 0)
    set_base (self, g_variant_n_children (self->local) > 0 ? self->current.files : NULL);
  if (self->base == NULL)
    cause = _ ("The node had files of its own when it first received the checkpoint");
  if (mode == CS_CHECKPOINT_USE_CLUSTER)
    {
      g_ptr_array_set_size (self->copies.open, 0);
      return apply (self, self->current.files, NULL, NULL, error);
    }
  /* In a rolling update, the group arrives on a node whose package has just replaced its files. */
  return apply (self, self->current.files, is_takeover ? is_packaged : keep_all, cause, error);
}

/* Files that cannot be read, for example because they are too large, are moved away when the cluster's are needed. */
static gboolean
read_or_set_aside (Run *self, GError **error)
{
  CsCheckpointMode mode = self->pass->mode;
  g_autoptr (GError) problem = NULL;
  g_autoptr (GVariant) unknown = g_variant_ref_sink (g_variant_new (CS_CHECKPOINT_INDEX_TYPE, NULL));

  if (read_local (self, &problem))
    return TRUE;
  if (self->current.files == NULL
      || !(mode == CS_CHECKPOINT_USE_CLUSTER || (mode == CS_CHECKPOINT_START && !is_set (self, "may-save"))))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (!cs_checkpoint_copies_make (&self->copies, self->pass->path, NULL, error))
    return FALSE;
  cs_checkpoint_copies_open (&self->copies, problem->message, unknown);
  return read_local (self, error);
}

static void
describe_edits (Run *self)
{
  g_autofree char *first = g_build_filename (self->pass->path, self->edits->pdata[0], NULL);
  guint more = self->edits->len - 1;

  if (more == 0)
    self->unsaved = g_strdup_printf (_ ("%s was changed on this node, which does not run the resource"), first);
  else
    self->unsaved = g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "%s and %u more file were changed on this node, which does not run the resource",
                   "%s and %u more files were changed on this node, which does not run the resource", more),
      first, more);
}

static gboolean
synchronize (Run *self, GError **error)
{
  CsCheckpointMode mode = self->pass->mode;
  gboolean is_automatic = mode == CS_CHECKPOINT_POLL || mode == CS_CHECKPOINT_STOP,
           may_save = is_set (self, "may-save");
  gboolean is_asked = mode == CS_CHECKPOINT_USE_LOCAL || (mode == CS_CHECKPOINT_PUBLISH && is_set (self, "has-head"));

  if (is_set (self, "is-known"))
    {
      self->has_merged = self->base != NULL;
      return TRUE;
    }
  if (!cs_checkpoint_version_init (&self->current, self->pass->path, self->state, "current", error))
    return FALSE;
  if (self->current.files == NULL && (mode == CS_CHECKPOINT_START || !(may_save || is_asked)))
    return TRUE;
  if (!read_or_set_aside (self, error))
    return FALSE;
  if (g_variant_n_children (self->local) == 0 && (self->current.files == NULL || (may_save && is_automatic)))
    return cs_checkpoint_fail (error, self->pass->path, _ ("it does not exist, so it cannot be saved"));
  if (self->current.files != NULL && !merge_current (self, error))
    return FALSE;
  if (mode == CS_CHECKPOINT_START)
    return prepare_start (self, error);
  if (mode == CS_CHECKPOINT_USE_LOCAL && self->copies.open->len > 0)
    return take_copy (self, error) && save (self, error);
  if ((may_save || is_asked) && (self->edits->len > 0 || !is_set (self, "has-head")))
    return save (self, error);
  if (self->edits->len > 0 && !self->pass->is_recent)
    describe_edits (self);
  return TRUE;
}

/* These pass by themselves, and say nothing about the checkpoint. */
static gboolean
is_transient (const GError *error)
{
  return error->domain != CLUSTER_ERROR
         || (error->code != CLUSTER_ERROR_FAILED && error->code != CLUSTER_ERROR_NOT_FOUND);
}

static gboolean
run_once (CsCheckpointPass *pass, GError **error)
{
  g_auto (Run) self = { .pass = pass, .edits = g_ptr_array_new_with_free_func (g_free) };
  g_autoptr (GError) problem = NULL;

  if (!load (&self, error))
    return FALSE;
  if (synchronize (&self, &problem) && self.local != NULL && self.copies.open->len > 0)
    {
      g_autoptr (GVariant) index = cs_checkpoint_version_index (&self.current, self.local, pass->memo);

      cs_checkpoint_copies_prune (&self.copies, index);
    }
  pass->serial = 0;
  if (problem == NULL && (self.has_merged || self.has_saved) && self.edits->len == 0 && !pass->has_written
      && !self.is_fallback && g_variant_lookup (self.state, "serial", "t", &pass->serial))
    pass->serial += self.has_saved;
  pass->is_unsettled = self.edits->len > 0 || self.unsaved != NULL || self.copies.open->len > 0;
  pass->has_saved = self.has_saved && !pass->is_unsettled;
  if ((problem == NULL || !is_transient (problem))
      && !note (&self, problem != NULL ? problem->message : NULL, TRUE, error))
    return FALSE;
  /* A node starts with its own files even if they cannot be saved. */
  if (problem != NULL && pass->mode == CS_CHECKPOINT_START && self.local == NULL && self.current.files != NULL
      && is_set (&self, "may-save"))
    {
      pass->is_unsettled = TRUE;
      return TRUE;
    }
  if (problem == NULL && self.unsaved != NULL
      && (pass->mode == CS_CHECKPOINT_PUBLISH || pass->mode == CS_CHECKPOINT_USE_LOCAL))
    g_set_error (&problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("%s was not saved. %s"), pass->path, self.unsaved);
  if (problem == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

/* Blocks. A lasting failure also becomes a problem. The caller frees @pass->look. */
gboolean
cs_checkpoint_pass_run (CsCheckpointPass *pass, GError **error)
{
  for (guint attempt = 1;; attempt++)
    {
      g_autoptr (GError) problem = NULL;

      if (run_once (pass, &problem))
        return TRUE;
      if (attempt == ATTEMPTS || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
    }
}
