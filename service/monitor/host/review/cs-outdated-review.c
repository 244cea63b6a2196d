/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fnmatch.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-review-private.h"
#include "cs-checkpoint-previous.h"
#include "cs-drift.h"
#include "cs-loaded-files.h"
#include "cs-outdated-review.h"
#include "cs-unit-files.h"

/* A reload usually follows an edit within this time. */
#define GRACE_US (10 * G_TIME_SPAN_SECOND)
/* Of the files in checkpoints. A review finds the changes of the others later. */
#define WATCHED_MAX 200

struct _CsOutdatedReview
{
  CsLoadedFiles *settings;
  CsLoadedFiles *units; /* only a start reads a unit's files */
};

/* Each of @tops may be a pattern. */
static gboolean
is_below (const GPtrArray *tops, const char *path)
{
  for (guint i = 0; i < tops->len; i++)
    if (fnmatch (tops->pdata[i], path, FNM_PATHNAME | FNM_LEADING_DIR | FNM_NOESCAPE) == 0)
      return TRUE;
  return FALSE;
}

static GPtrArray *
list_unit_paths (GVariant *config)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autofree const char **entries = NULL;

  g_variant_lookup (config, "ConfigurationPaths", "^a&s", &entries);
  for (guint i = 0; entries != NULL && entries[i] != NULL; i++)
    if (g_str_has_prefix (entries[i], CS_UNIT_PREFIX))
      cs_unit_files_add_paths (entries[i] + strlen (CS_UNIT_PREFIX), paths);
  return paths;
}

/* An application may write an accepted file itself, and servers read password files and PHP for each request. Only
 * Debian's scripts read PostgreSQL's start.conf and pg_ctl.conf. */
static gboolean
is_exempt (const CsConfigurationFiles *list, const char *path)
{
  return cs_drift_is_accepted (list->accepted, path) || strstr (path, "htpasswd") != NULL
         || g_str_has_suffix (path, ".php") || fnmatch ("/etc/postgresql/*/start.conf", path, 0) == 0
         || g_str_has_suffix (path, "/pg_ctl.conf");
}

/* A file that was only observed may be read for each request, like a script. */
static gboolean
is_only_learned (const CsConfigurationFiles *list, GVariant *config, const char *path)
{
  g_autoptr (GVariant) learned = g_variant_lookup_value (config, "Learned", G_VARIANT_TYPE ("a{ss}"));
  guint count = 0;

  if (learned == NULL || !g_variant_lookup (learned, path, "&s", NULL))
    return FALSE;
  for (guint i = 0; i < list->roots->len; i++)
    count += fnmatch (list->roots->pdata[i], path, FNM_PATHNAME | FNM_LEADING_DIR | FNM_NOESCAPE) == 0;
  return count <= 1;
}

/* A checkpoint that is neither declared nor mentioned may hold the application's state. A unit outside /etc is left to
 * its package. */
static void
sort_files (CsConfigurationFacts *facts, ClusterReview *review, GPtrArray *settings, GPtrArray *units)
{
  const CsConfigurationFiles *list = cs_configuration_facts_get_files (facts);
  g_autoptr (GPtrArray) unit_paths = list_unit_paths (review->config);
  GHashTableIter iter;
  gpointer path;

  for (guint i = 0, watched = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);
      gboolean is_unit = is_below (unit_paths, file->path);

      if (!is_below (list->roots, file->path) || is_exempt (list, file->path)
          || is_only_learned (list, review->config, file->path) || (is_unit && !g_str_has_prefix (file->path, "/etc/")))
        continue;
      g_ptr_array_add (is_unit ? units : settings, file->path);
      if (!file->is_compared && watched++ < WATCHED_MAX)
        cluster_review_watch_path (review, file->path);
    }
  g_hash_table_iter_init (&iter, cs_configuration_facts_get_mentions (facts));
  while (g_hash_table_iter_next (&iter, &path, NULL))
    if (!is_below (list->mounts, path) && !is_below (unit_paths, path) && !is_exempt (list, path))
      g_ptr_array_add (settings, path);
}

/* Whether a change at @since_us has waited long enough. Otherwise, this asks for a review at that time. */
static gboolean
is_overdue (ClusterReview *review, gint64 since_us)
{
  gint64 left_us = since_us + GRACE_US - g_get_real_time ();

  if (left_us > 0)
    review->again_ms = MAX (review->again_ms, (guint) (MIN (left_us, GRACE_US) / 1000) + 100);
  return left_us <= 0;
}

static void
add_pending (ClusterReview *review, gboolean is_reloadable, const char *text)
{
  cluster_review_add (review, CLUSTER_REVIEW_PENDING, is_reloadable ? CLUSTER_REVIEW_RELOADABLE : "", text);
}

/* Returns whether it has reported a change. */
static gboolean
check_files (CsLoadedFiles *loaded,
             const GPtrArray *paths,
             gint64 loaded_us,
             gboolean is_reloadable,
             ClusterReview *review)
{
  CsUnloaded unloaded = { 0 };
  g_autofree char *path = NULL, *text = NULL;

  cs_loaded_files_compare (loaded, paths, loaded_us, &unloaded);
  path = unloaded.path;
  if (path == NULL || !is_overdue (review, unloaded.since_us))
    return FALSE;
  if (unloaded.count == 1)
    text = g_strdup_printf (_ ("%s has changed since the resource last read it"), path);
  else
    text = g_strdup_printf (ngettext ("%s and %u more file have changed since the resource last read them",
                                      "%s and %u more files have changed since the resource last read them",
                                      unloaded.count - 1),
                            path, unloaded.count - 1);
  add_pending (review, is_reloadable, text);
  return TRUE;
}

/* Returns whether @settings can be compared with the time of the last reload in @review. */
static gboolean
learn_reload (CsOutdatedReview *self, const GPtrArray *settings, ClusterResource *resource, ClusterReview *review)
{
  CsUnloaded unloaded = { 0 };
  g_autofree char *path = NULL;
  gint64 loaded_us;

  if (review->ask_loaded == NULL)
    return !review->hides_reload;
  cs_loaded_files_compare (self->settings, settings, review->loaded_us, &unloaded);
  path = unloaded.path;
  loaded_us = path != NULL && is_overdue (review, unloaded.since_us) ? review->ask_loaded (resource) : 0;
  review->loaded_us = MAX (review->loaded_us, loaded_us);
  return loaded_us != 0;
}

static void
check_checkpoints (ClusterReview *review)
{
  g_autoptr (GVariant) given =
    g_variant_lookup_value (review->config, "Checkpoints", G_VARIANT_TYPE (CS_CHECKPOINT_GIVEN_TYPE));

  for (gsize i = 0; given != NULL && i < g_variant_n_children (given); i++)
    {
      g_autofree char *path = NULL, *text = NULL;
      gint64 replaced_us;

      g_variant_get_child (given, i, "(stb@" CS_CHECKPOINT_FILES_TYPE ")", &path, NULL, NULL, NULL);
      replaced_us = cs_checkpoint_previous_get_time (path);
      if (replaced_us <= review->loaded_us || replaced_us > g_get_real_time () || !is_overdue (review, replaced_us))
        continue;
      text = g_strdup_printf (_ ("the cluster has replaced %s since the resource last read it"), path);
      add_pending (review, review->can_reload, text);
    }
}

CsOutdatedReview *
cs_outdated_review_new (void)
{
  CsOutdatedReview *self = g_new (CsOutdatedReview, 1);

  self->settings = cs_loaded_files_new ();
  self->units = cs_loaded_files_new ();
  return self;
}

void
cs_outdated_review_free (CsOutdatedReview *self)
{
  cs_loaded_files_free (self->settings);
  cs_loaded_files_free (self->units);
  g_free (self);
}

/* @facts (nullable) has just collected the resource's files. The times in @review must be set. Blocks. */
void
cs_outdated_review_run (CsOutdatedReview *self,
                        CsConfigurationFacts *facts,
                        ClusterResource *resource,
                        ClusterReview *review)
{
  g_autoptr (GPtrArray) settings = g_ptr_array_new (), units = g_ptr_array_new ();

  if (!cluster_review_is_running (review) || review->started_us == 0)
    return;
  if (facts != NULL)
    sort_files (facts, review, settings, units);
  check_files (self->units, units, review->started_us, FALSE, review);
  if (!learn_reload (self, settings, resource, review)
      || !check_files (self->settings, settings, review->loaded_us, review->can_reload, review))
    check_checkpoints (review);
}
