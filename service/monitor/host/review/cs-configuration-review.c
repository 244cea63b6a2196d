/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-review-private.h"
#include "cs-configuration-facts.h"
#include "cs-configuration-files.h"
#include "cs-configuration-review.h"
#include "cs-drift.h"
#include "cs-file-notes.h"
#include "cs-outdated-review.h"
#include "cs-unit-inspection.h"

/* A monitor is not told when a resource that it has only reviewed is deleted. */
#define FORGET_US G_TIME_SPAN_DAY

/* A review is sent to all nodes, so it names only so many files, whose facts and notes have so many bytes. */
#define NAMED_MAX 1000
#define NAMED_BYTES_MAX (160 * 1024)

/* What the reviews of one resource remember. */
typedef struct
{
  CsConfigurationFacts *facts;
  CsFileNotes notes;
  CsOutdatedReview *outdated;
} Memory;

/* The wall times at which this monitor has started and last reloaded a resource. */
typedef struct
{
  gint64 started_us;
  gint64 reloaded_us; /* 0: never */
  gint64 failed_us;   /* of a reload that has failed since then, or 0 */
} Loads;

struct _CsConfigurationReview
{
  char *key_file;
  GMutex lock;
  GHashTable *recent; /* resource id -> Memory that no review is using */
  GHashTable *older;  /* the same, from before @turned_us */
  gint64 turned_us;
  GHashTable *loads; /* the id of an online resource -> Loads */
};

static void
memory_free (gpointer data)
{
  Memory *memory = data;

  cs_configuration_facts_free (memory->facts);
  cs_file_notes_clear (&memory->notes);
  cs_outdated_review_free (memory->outdated);
  g_free (memory);
}

static GHashTable *
new_table (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, memory_free);
}

CsConfigurationReview *
cs_configuration_review_new (const char *key_file)
{
  CsConfigurationReview *self = g_new0 (CsConfigurationReview, 1);

  self->key_file = g_strdup (key_file);
  g_mutex_init (&self->lock);
  self->recent = new_table ();
  self->older = new_table ();
  self->loads = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->turned_us = g_get_monotonic_time ();
  return self;
}

/* The resource @id has come online, or is no longer. */
void
cs_configuration_review_note_state (CsConfigurationReview *self, const char *id, gboolean is_online)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  Loads loads = { g_get_real_time (), 0, 0 };

  if (is_online)
    g_hash_table_insert (self->loads, g_strdup (id), g_memdup2 (&loads, sizeof loads));
  else
    g_hash_table_remove (self->loads, id);
}

/* A reload that began at the wall time @began_us has ended, with @error unless it has succeeded. */
void
cs_configuration_review_note_reload (CsConfigurationReview *self, const char *id, gint64 began_us, const GError *error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  Loads *loads = g_hash_table_lookup (self->loads, id);

  if (loads != NULL && error == NULL)
    *loads = (Loads){ loads->started_us, began_us, 0 };
  else if (loads != NULL && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED)
           && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
    loads->failed_us = began_us;
}

/* The module's start time comes first, because a monitor may have adopted an older server. Returns the time
 * of a reload that has failed, or 0. */
static gint64
add_loads (CsConfigurationReview *self, const char *id, ClusterReview *review)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  const Loads *loads = g_hash_table_lookup (self->loads, id);

  if (loads == NULL)
    return 0;
  if (review->started_us == 0)
    review->started_us = loads->started_us;
  review->loaded_us = MAX (review->loaded_us, MAX (review->started_us, loads->reloaded_us));
  review->can_reload |= loads->reloaded_us != 0;
  return loads->failed_us;
}

/* Whether the files have changed since the server read them at @loaded_us, but not since the reload at @failed_us. */
static gboolean
has_failed_files (const CsConfigurationFiles *list, gint64 loaded_us, gint64 failed_us)
{
  gint64 changed_us = 0;

  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (file->is_compared && !S_ISDIR (file->info.st_mode))
        changed_us =
          MAX (changed_us, (gint64) file->info.st_ctim.tv_sec * G_USEC_PER_SEC + file->info.st_ctim.tv_nsec / 1000);
    }
  return loaded_us < changed_us && changed_us <= failed_us;
}

static Memory *
borrow (CsConfigurationReview *self, const char *id)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autofree char *key = NULL;
  Memory *memory;

  if (g_hash_table_steal_extended (self->recent, id, (gpointer *) &key, (gpointer *) &memory)
      || g_hash_table_steal_extended (self->older, id, (gpointer *) &key, (gpointer *) &memory))
    return memory;
  memory = g_new0 (Memory, 1);
  memory->facts = cs_configuration_facts_new (self->key_file);
  memory->outdated = cs_outdated_review_new ();
  return memory;
}

static void
give_back (CsConfigurationReview *self, const char *id, Memory *memory)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (g_get_monotonic_time () - self->turned_us > FORGET_US)
    {
      g_hash_table_unref (self->older);
      self->older = self->recent;
      self->recent = new_table ();
      self->turned_us = g_get_monotonic_time ();
    }
  g_hash_table_insert (self->recent, g_strdup (id), memory);
}

/* Returns the first of @facts that a review has no room for, or NULL. Sets @summary to the value of CS_FACT_FILE that
 * stands for all files then. */
static const char *
find_first_unnamed (GVariant *facts, char **summary)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  const char *name, *value, *first = NULL;
  GVariantIter iter;
  gsize size = 0;
  guint count = 0;

  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (g_str_has_prefix (name, CS_FACT_FILE "/"))
      {
        size += 2 * strlen (name) + strlen (value) + 32;
        if (first == NULL && (++count > NAMED_MAX || size > NAMED_BYTES_MAX))
          first = name;
        g_checksum_update (checksum, (const guchar *) name, (gssize) strlen (name) + 1);
        g_checksum_update (checksum, (const guchar *) value, (gssize) strlen (value) + 1);
      }
  if (first != NULL && cs_drift_has_all_files (facts))
    *summary = g_strndup (g_checksum_get_string (checksum), 16);
  else if (first != NULL)
    *summary = g_strdup (CS_FACT_UNKNOWN);
  return first;
}

static gboolean
is_named (const char *name, const char *first_unnamed)
{
  return first_unnamed == NULL || !g_str_has_prefix (name, CS_FACT_FILE)
         || (name[strlen (CS_FACT_FILE)] != '\0' && strcmp (name, first_unnamed) < 0);
}

/* A change of an existing file is reviewed at once, so a rollout to all nodes shows no lasting difference. */
static void
add_facts (ClusterReview *review, GVariant *config, GVariant *facts, GVariant *notes)
{
  g_autoptr (GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  g_autofree char *summary = NULL;
  const char *name, *value, *first_unnamed = find_first_unnamed (facts, &summary);
  gboolean is_provisional = FALSE;
  GVariantIter iter;

  if (files != NULL)
    g_variant_lookup (files, "provisional", "b", &is_provisional);
  if (is_provisional || summary != NULL)
    cluster_review_add_fact (review, CS_FACT_FILE, is_provisional ? CS_FACT_UNKNOWN : summary);
  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    {
      gboolean is_file = g_str_has_prefix (name, CS_FACT_FILE "/") || g_str_has_prefix (name, CS_FACT_MENTION);

      if ((!is_file || !is_provisional) && is_named (name, first_unnamed))
        cluster_review_add_fact (review, name, value);
      if (is_file)
        cluster_review_watch_path (review, cs_drift_get_subject (name));
    }
  for (g_variant_iter_init (&iter, notes); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (is_named (name, first_unnamed) || g_str_equal (name, CS_FACT_FILE))
      cluster_review_add (review, CLUSTER_REVIEW_FILE, name, value);
  if (g_variant_lookup (review->config, "Users", "as", NULL)
      || g_variant_lookup (facts, CS_FACT_ACCOUNT "root", "s", NULL))
    cluster_review_watch_path (review, "/etc/passwd");
}

static void
add_test (CsConfigurationFacts *facts, ClusterResource *resource, ClusterReview *review)
{
  gboolean is_routine = FALSE;
  g_autofree char *message = NULL;
  CsConfigurationResult result;

  g_variant_lookup (review->config, "IsRoutineReview", "b", &is_routine);
  result = cs_configuration_facts_test (facts, resource, review->config, !is_routine, &message);
  if (result == CS_CONFIGURATION_REJECTED)
    {
      cluster_review_add_obstacle (review, _ ("the configuration test fails: %s"), message);
      cluster_review_add (review, CLUSTER_REVIEW_FILE, CS_NOTE_TEST_FAILED, "yes");
    }
  else if (result == CS_CONFIGURATION_UNKNOWN)
    cluster_review_add_warning (review, _ ("the configuration test cannot be run: %s"), message);
}

static void
add_declared (Memory *memory, ClusterResource *resource, GVariant *config, ClusterReview *review)
{
  g_autofree char *warning = NULL;
  g_autoptr (GVariant) found = cs_configuration_facts_collect (memory->facts, resource, config, &warning);
  g_autoptr (GVariant) notes =
    cs_file_notes_collect (&memory->notes, resource, cs_configuration_facts_get_files (memory->facts), found);
  const char *unread = cs_configuration_facts_get_unread (memory->facts);

  add_facts (review, config, found, notes);
  if (warning != NULL)
    cluster_review_add_warning (review, "%s", warning);
  if (unread != NULL && g_utf8_validate (unread, -1, NULL))
    cluster_review_add_remedy (review, g_variant_new_parsed ("{'action': <'accept'>, 'path': <%s>}", unread));
  cs_unit_inspection_review (config, review);
}

/* Blocks. Any worker thread may call it. */
void
cs_configuration_review_run (CsConfigurationReview *self,
                             const ClusterResourceTable *table,
                             ClusterResource *resource,
                             ClusterReview *review)
{
  g_autoptr (GVariant) config = cs_configuration_files_ask_module (table, resource, review->config);
  gboolean is_declared = cs_configuration_is_declared (config);
  const char *id = cluster_resource_get_id (resource);
  gint64 failed_us;
  Memory *memory;

  if (!is_declared && !g_variant_lookup (config, "CheckpointVersions", "b", NULL))
    return;
  memory = borrow (self, id);
  if (is_declared)
    add_declared (memory, resource, config, review);
  failed_us = add_loads (self, id, review);
  /* A module that lists its files also follows their changes. */
  review->hides_reload |= table->list_configuration != NULL;
  cs_outdated_review_run (memory->outdated, is_declared ? memory->facts : NULL, resource, review);
  if (is_declared && has_failed_files (cs_configuration_facts_get_files (memory->facts), review->loaded_us, failed_us))
    cluster_review_add (review, CLUSTER_REVIEW_FILE, CS_NOTE_RELOAD_FAILED, "yes");
  add_test (memory->facts, resource, review);
  give_back (self, id, memory);
}
