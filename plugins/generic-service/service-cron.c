/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-resource-state.h"
#include "cluster-review-private.h"
#include "service-cron-clues.h"
#include "service-cron-merge.h"
#include "service-cron-store.h"
#include "service-cron.h"
#include "service-inspect.h"

/*
 * The verb `guard` says which resources have cron jobs on this node: it guards the jobs of a new one, and releases
 * those of one that is gone. In between, reviews exchange the jobs with the cluster, because only they can reach the
 * saved state, and they follow each change of a file.
 */

#define STATE_KEY "cron"
#define RETRY_MS 3000
/* The owner may be about to make the same edit. */
#define RECHECK_MS 10000
/* No review looks after a resource that is offline, or that this node cannot own. */
#define UNREVIEWED_S 120

typedef struct
{
  const char *id;
  GVariant *notes;
  GVariant *setup;
  GVariant *clues;
  ClusterResource *handle; /* (nullable): for the saved state */
  GVariant *state;
  guint64 revision;
  gboolean is_owner;
  gboolean is_deferred; /* the exchange must be repeated soon */
  GPtrArray *warnings;  /* (nullable) */
} Exchange;

G_LOCK_DEFINE_STATIC (passes);
static GHashTable *passes; /* resource ID -> the monotonic second of its last pass */

static void
exchange_clear (Exchange *self)
{
  GVariant **values[] = { &self->notes, &self->setup, &self->clues, &self->state };

  for (guint i = 0; i < G_N_ELEMENTS (values); i++)
    g_clear_pointer (values[i], g_variant_unref);
  g_clear_pointer (&self->warnings, g_ptr_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Exchange, exchange_clear)

static gboolean
get_flag (GVariant *dictionary, const char *key)
{
  gboolean flag;

  return dictionary != NULL && g_variant_lookup (dictionary, key, "b", &flag) && flag;
}

static char **
dup_list (GVariant *dictionary, const char *key)
{
  char **list = NULL;

  return dictionary != NULL && g_variant_lookup (dictionary, key, "^as", &list) ? list : g_new0 (char *, 1);
}

static GVariant *
dup_dictionary (GVariant *dictionary, const char *key)
{
  return dictionary != NULL ? g_variant_lookup_value (dictionary, key, G_VARIANT_TYPE_VARDICT) : NULL;
}

/* Returns a floating copy of @dictionary in which @key has @value, at its old position. */
static GVariant *
with_entry (GVariant *dictionary, const char *key, GVariant *value)
{
  GVariantBuilder copy = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) owned = g_variant_ref_sink (value);
  gboolean is_found = FALSE;
  GVariantIter iter;
  GVariant *old;
  char *name;

  for (g_variant_iter_init (&iter, dictionary); g_variant_iter_loop (&iter, "{sv}", &name, &old);)
    {
      is_found |= g_str_equal (name, key);
      g_variant_builder_add (&copy, "{sv}", name, g_str_equal (name, key) ? owned : old);
    }
  if (!is_found)
    g_variant_builder_add (&copy, "{sv}", key, owned);
  return g_variant_builder_end (&copy);
}

/* Returns whether @id has had no pass for a while. @is_now notes one. */
static gboolean
track_pass (const char *id, gboolean is_now)
{
  guint now_s = (guint) (g_get_monotonic_time () / G_USEC_PER_SEC) + UNREVIEWED_S, last_s;

  G_LOCK (passes);
  if (passes == NULL)
    passes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  last_s = GPOINTER_TO_UINT (g_hash_table_lookup (passes, id));
  if (is_now)
    g_hash_table_insert (passes, g_strdup (id), GUINT_TO_POINTER (now_s));
  G_UNLOCK (passes);
  return now_s - last_s >= UNREVIEWED_S;
}

static GVariant *
find_clues (GVariant *setup, GError **error)
{
  g_auto (GStrv) directories = dup_list (setup, "storage");
  g_autoptr (GVariant) storage = g_variant_ref_sink (g_variant_new_strv ((const char *const *) directories, -1));
  g_autoptr (GVariant) input = NULL, inspection = NULL;
  g_autofree char *unit = NULL;

  if (!g_variant_lookup (setup, "unit", "s", &unit))
    unit = g_strdup ("");
  input =
    g_variant_ref_sink (g_variant_new_parsed ("{'ServiceName': <%s>, 'brief': <true>, 'skip': %v}", unit, storage));
  if (service_inspect_run ("inspect", input, &inspection, error) != CLUSTER_RESOURCE_DONE)
    return NULL;
  return service_cron_clues_new (unit, inspection, storage, error);
}

static GHashTable *
list_foreign (const char *own)
{
  GHashTable *keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_auto (GStrv) ids = service_cron_store_list ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GVariant) notes = g_str_equal (ids[i], own) ? NULL : service_cron_store_read (ids[i]);
      g_autoptr (GVariant) record = dup_dictionary (notes, "record");
      g_autoptr (GPtrArray) jobs = service_cron_record_list_jobs (record);
      const char *key, *other;

      for (guint j = 0; j < jobs->len; j++)
        if (g_variant_lookup (jobs->pdata[j], "key", "&s", &key)
            && ((other = g_hash_table_lookup (keys, key)) == NULL || strcmp (ids[i], other) < 0))
          g_hash_table_insert (keys, g_strdup (key), g_strdup (ids[i]));
    }
  return keys;
}

/* Saves the owner's record, and notes what this node has applied. A deleted job counts as had until the cluster knows.
 */
static gboolean
conclude (Exchange *self, ServiceCronMerge *merge, GError **error)
{
  const char *here = cluster_resource_get_node_name (self->handle);
  g_autoptr (GVariant) stored = dup_dictionary (self->state, STATE_KEY);
  g_autoptr (GVariant) record =
    merge->result != NULL ? g_variant_ref_sink (with_entry (merge->result, "node", g_variant_new_string (here))) : NULL;
  gboolean is_saved =
    record == NULL || (stored != NULL && g_variant_equal (stored, record))
    || cluster_resource_save_state (self->handle, with_entry (self->state, STATE_KEY, record), self->revision, NULL);
  GVariant *applied = is_saved && record != NULL ? record : merge->record;

  self->is_deferred = !is_saved;
  if (applied == NULL)
    return TRUE;
  for (guint i = 0; !is_saved && merge->had[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (merge->keys, merge->had[i], g_str_equal, NULL))
      g_ptr_array_add (merge->keys, g_strdup (merge->had[i]));
  return service_cron_store_write (
    self->id,
    g_variant_new_parsed ("{'setup': %v, 'record': %v, 'had': %v}", self->setup, applied,
                          g_variant_new_strv ((const char *const *) merge->keys->pdata, merge->keys->len)),
    error);
}

/* Call it with the lock. Without a saved state, it only guards what this node has. */
static gboolean
merge_files (Exchange *self, GError **error)
{
  g_auto (GStrv) added = dup_list (self->setup, "CronJobs"), excluded = dup_list (self->setup, "LocalCronJobs"),
                 had = dup_list (self->notes, "had");
  g_autoptr (ServiceCronFiles) files = service_cron_files_read ("");
  /* Halfway through an upgrade, a package's new file looks like a person's edit. */
  gboolean may_exchange = self->state != NULL && !service_cron_packages_are_busy (files->packages);
  g_autoptr (GVariant) record = may_exchange ? dup_dictionary (self->state, STATE_KEY) : NULL;
  g_autoptr (GVariant) previous = may_exchange ? dup_dictionary (self->notes, "record") : NULL;
  g_autoptr (ServiceCronChoice) choice = service_cron_choice_new (files, self->clues);
  g_autoptr (GHashTable) foreign = list_foreign (self->id);
  g_auto (ServiceCronMerge) merge = {
    .files = files,
    .choice = choice,
    .resource = self->id,
    .group = "",
    .added = (const char *const *) added,
    .excluded = (const char *const *) excluded,
    .record = record != NULL ? record : previous,
    .previous = previous,
    .had = (const char *const *) had,
    .foreign = foreign,
    .is_owner = may_exchange && self->is_owner,
    .only_guards = !may_exchange,
  };

  g_variant_lookup (self->setup, "group", "&s", &merge.group);
  service_cron_merge_run (&merge);
  self->warnings = g_ptr_array_ref (merge.warnings);
  self->is_deferred = self->state != NULL && !may_exchange;
  return service_cron_files_save (files, error) && (!may_exchange || conclude (self, &merge, error));
}

static void
read_notes (Exchange *self)
{
  g_clear_pointer (&self->notes, g_variant_unref);
  g_clear_pointer (&self->setup, g_variant_unref);
  self->notes = service_cron_store_read (self->id);
  self->setup = dup_dictionary (self->notes, "setup");
}

static gboolean
run_pass (Exchange *self, GError **error)
{
  gboolean is_done;
  int lock;

  self->clues = find_clues (self->setup, error);
  lock = self->clues != NULL ? service_cron_store_lock (error) : -1;
  if (lock < 0)
    return FALSE;
  read_notes (self); /* the resource may have been released meanwhile */
  is_done = self->setup == NULL || merge_files (self, error);
  close (lock);
  track_pass (self->id, is_done);
  return is_done;
}

static GVariant *
build_setup (GVariant *entry)
{
  g_autoptr (GVariant) properties = dup_dictionary (entry, "properties");
  g_auto (GStrv) added = dup_list (properties, "CronJobs"), excluded = dup_list (properties, "LocalCronJobs");
  g_auto (GStrv) storage = dup_list (entry, "storage"), parts = dup_list (entry, "parts");
  g_autofree char *id = NULL, *unit = NULL, *group = NULL;

  if (get_flag (entry, "on-every-node") || !g_variant_lookup (entry, "id", "s", &id)
      || !g_variant_lookup (entry, "unit", "s", &unit) || !g_variant_lookup (entry, "group", "s", &group))
    return NULL;
  return g_variant_ref_sink (g_variant_new_parsed (
    "{'id': <%s>, 'unit': <%s>, 'group': <%s>, 'storage': <%^as>, 'CronJobs': <%^as>, 'LocalCronJobs': <%^as>, 'parts': <%^as>, 'ran-here': <%b>}",
    id, unit, group, storage, added, excluded, parts, get_flag (entry, "ran-here")));
}

/* Also finds the guards of resources that this node has no notes about, as in a crontab from a backup. */
static gboolean
release_others (GHashTable *setups)
{
  g_autoptr (ServiceCronFiles) files = service_cron_files_read ("");
  g_autoptr (GPtrArray) jobs = service_cron_files_list_jobs (files);
  g_autoptr (GHashTable) gone = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (GStrv) known = service_cron_store_list ();
  GHashTableIter iter;
  const char *id;

  for (guint i = 0; known[i] != NULL; i++)
    g_hash_table_add (gone, g_strdup (known[i]));
  for (guint i = 0; i < jobs->len; i++)
    g_hash_table_add (gone, g_strdup (((ServiceCronLine *) jobs->pdata[i])->resource));
  for (g_hash_table_iter_init (&iter, gone); g_hash_table_iter_next (&iter, (gpointer *) &id, NULL);)
    if (*id != '\0' && !g_hash_table_contains (setups, id))
      {
        g_autoptr (GVariant) notes = service_cron_store_read (id), setup = dup_dictionary (notes, "setup");
        g_auto (GStrv) storage = dup_list (setup, "storage");

        service_cron_merge_release (files, id, get_flag (setup, "ran-here"), storage);
      }
  if (!service_cron_files_save (files, NULL))
    return FALSE;
  for (guint i = 0; known[i] != NULL; i++)
    if (!g_hash_table_contains (setups, known[i]))
      service_cron_store_remove (known[i]);
  return TRUE;
}

/* Adds the IDs of the resources that need a pass to @due. */
static gboolean
store_setups (GHashTable *setups, GPtrArray *due)
{
  int lock = service_cron_store_lock (NULL);
  gboolean is_done = lock >= 0 && release_others (setups);
  GHashTableIter iter;
  gpointer id, setup;

  if (lock < 0)
    return FALSE;
  for (g_hash_table_iter_init (&iter, setups); g_hash_table_iter_next (&iter, &id, &setup);)
    {
      g_autoptr (GVariant) notes = service_cron_store_read (id), old = dup_dictionary (notes, "setup");

      if (old == NULL || track_pass (id, FALSE))
        g_ptr_array_add (due, id);
      is_done &= service_cron_store_write (id, with_entry (notes, "setup", setup), NULL);
    }
  close (lock);
  return is_done;
}

/* Takes the valid @input of the verb `guard`. Returns FALSE if it should be repeated soon; reviews report the cause. */
gboolean
service_cron_guard (GVariant *input)
{
  g_autoptr (GVariant) entries = g_variant_lookup_value (input, "resources", G_VARIANT_TYPE_ARRAY);
  g_autoptr (GHashTable) setups =
    g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_autoptr (GPtrArray) due = g_ptr_array_new ();
  gboolean is_done;

  for (gsize i = 0; i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);
      GVariant *setup = build_setup (entry);
      char *id;

      if (setup != NULL && g_variant_lookup (setup, "id", "s", &id))
        g_hash_table_insert (setups, id, setup);
    }
  if ((g_hash_table_size (setups) == 0 || !service_cron_is_installed ())
      && !g_file_test (SERVICE_CRON_STORE, G_FILE_TEST_EXISTS))
    return TRUE;
  is_done = store_setups (setups, due);
  for (guint i = 0; i < due->len; i++)
    {
      g_auto (Exchange) exchange = { .id = due->pdata[i] };

      read_notes (&exchange);
      is_done &= exchange.setup != NULL && run_pass (&exchange, NULL);
    }
  return is_done;
}

static void
watch_files (ClusterReview *review, const char *id)
{
  g_autofree char *notes = g_build_filename (SERVICE_CRON_STORE, id, NULL);

  cluster_review_watch_path (review, notes);
  cluster_review_watch_path (review, "/etc/crontab");
  for (guint i = 0; service_cron_directories[i] != NULL; i++)
    {
      g_autofree char *all = g_strconcat (service_cron_directories[i], "/*", NULL);
      g_autofree char *originals = g_strconcat (service_cron_directories[i], ".cluster/*", NULL);

      cluster_review_watch_path (review, all);
      cluster_review_watch_path (review, originals);
    }
}

static void
check_programs (GVariant *job, ClusterReview *review)
{
  g_auto (GStrv) programs = dup_list (job, "programs");
  g_autofree char *text = service_cron_record_describe_job (job);

  for (guint i = 0; programs[i] != NULL; i++)
    if (!cluster_review_may_lack_path (review, programs[i]) && !g_file_test (programs[i], G_FILE_TEST_EXISTS))
      cluster_review_add_warning (
        review, _ ("the cron job %s would fail, because %.256s is missing; install it as on the other nodes"), text,
        programs[i]);
}

static void
check_record (Exchange *self, ClusterReview *review)
{
  g_autoptr (GVariant) record = dup_dictionary (self->state, STATE_KEY);
  g_autoptr (GPtrArray) jobs = service_cron_record_list_jobs (record);

  if (jobs->len > 0 && !service_cron_is_installed ())
    cluster_review_add_warning (review, "%s", _ ("its cron jobs would not run; run: apt install cron"));
  else
    for (guint i = 0; i < jobs->len; i++)
      check_programs (jobs->pdata[i], review);
}

static void
repeat (ClusterReview *review, guint delay_ms)
{
  review->again_ms = review->again_ms != 0 ? MIN (review->again_ms, delay_ms) : delay_ms;
}

static void
review_files (Exchange *self, ClusterReview *review)
{
  g_autoptr (GError) error = NULL;

  if (!run_pass (self, &error) && error != NULL && error->domain != CLUSTER_ERROR
      && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_BUSY))
    cluster_review_add_warning (review, _ ("its cron jobs may run on the wrong node: %s"), error->message);
  for (guint i = 0; self->warnings != NULL && i < self->warnings->len; i++)
    cluster_review_add_warning (review, "%s", (const char *) self->warnings->pdata[i]);
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_BUSY) || self->is_deferred)
    repeat (review, RETRY_MS);
  else if (self->warnings != NULL && self->warnings->len > 0)
    repeat (review, RECHECK_MS);
}

/* Returns the ID under which the verb `guard` has listed the resource that this node knows as @part. */
static char *
find_id (const char *part)
{
  g_auto (GStrv) ids = service_cron_store_list ();

  for (guint i = 0; ids[i] != NULL && !g_strv_contains ((const char *const *) ids, part); i++)
    {
      g_autoptr (GVariant) notes = service_cron_store_read (ids[i]), setup = dup_dictionary (notes, "setup");
      g_auto (GStrv) parts = dup_list (setup, "parts");

      if (g_strv_contains ((const char *const *) parts, part))
        return g_strdup (ids[i]);
    }
  return g_strdup (part);
}

void
service_cron_review (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *id = find_id (cluster_resource_get_id (resource));
  g_auto (Exchange) exchange = { .id = id, .handle = resource };

  if (cluster_resource_get_max_instances (resource) > 0)
    return;
  exchange.state = cluster_resource_load_state (resource, &exchange.revision, &exchange.is_owner, NULL);
  check_record (&exchange, review);
  if (!service_cron_is_installed ())
    return;
  read_notes (&exchange);
  watch_files (review, id);
  if (exchange.setup != NULL)
    review_files (&exchange, review);
  else if (cluster_review_is_running (review))
    repeat (review, RECHECK_MS);
}

ClusterResourceResult
service_cron_list (ClusterResource *resource, GVariant **output, GError **error)
{
  g_autoptr (GVariant) state = cluster_resource_load_state (resource, NULL, NULL, error);

  *output = dup_dictionary (state, STATE_KEY);
  return state != NULL ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}
