/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-review-private.h"
#include "cs-configuration-facts.h"
#include "cs-configuration-files.h"
#include "cs-configuration-review.h"
#include "cs-drift.h"
#include "cs-unit-inspection.h"

/* A monitor is not told when a resource that it has only reviewed is deleted. */
#define FORGET_US G_TIME_SPAN_DAY

struct _CsConfigurationReview
{
  char *key_file;
  GMutex lock;
  GHashTable *recent; /* resource id -> CsConfigurationFacts that no review is using */
  GHashTable *older;  /* the same, from before @turned_us */
  gint64 turned_us;
};

static GHashTable *
new_table (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) cs_configuration_facts_free);
}

CsConfigurationReview *
cs_configuration_review_new (const char *key_file)
{
  CsConfigurationReview *self = g_new0 (CsConfigurationReview, 1);

  self->key_file = g_strdup (key_file);
  g_mutex_init (&self->lock);
  self->recent = new_table ();
  self->older = new_table ();
  self->turned_us = g_get_monotonic_time ();
  return self;
}

void
cs_configuration_review_free (CsConfigurationReview *self)
{
  g_free (self->key_file);
  g_mutex_clear (&self->lock);
  g_hash_table_unref (self->recent);
  g_hash_table_unref (self->older);
  g_free (self);
}

static CsConfigurationFacts *
borrow (CsConfigurationReview *self, const char *id)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&self->lock);
  g_autofree char *key = NULL;
  gpointer facts;

  if (g_hash_table_steal_extended (self->recent, id, (gpointer *) &key, &facts)
      || g_hash_table_steal_extended (self->older, id, (gpointer *) &key, &facts))
    return facts;
  return cs_configuration_facts_new (self->key_file);
}

static void
give_back (CsConfigurationReview *self, const char *id, CsConfigurationFacts *facts)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (g_get_monotonic_time () - self->turned_us > FORGET_US)
    {
      g_hash_table_unref (self->older);
      self->older = self->recent;
      self->recent = new_table ();
      self->turned_us = g_get_monotonic_time ();
    }
  g_hash_table_insert (self->recent, g_strdup (id), facts);
}

/* A change of an existing file is reviewed at once, so a rollout to all nodes shows no lasting difference. */
static void
add_facts (ClusterReview *review, GVariant *config, GVariant *facts)
{
  g_autoptr(GVariant) files = g_variant_lookup_value (config, "ModuleFiles", G_VARIANT_TYPE_VARDICT);
  gboolean is_provisional = FALSE;
  const char *name, *value;
  GVariantIter iter;

  if (files != NULL && g_variant_lookup (files, "provisional", "b", &is_provisional) && is_provisional)
    cluster_review_add_fact (review, CS_FACT_FILE, CS_FACT_UNKNOWN);
  for (g_variant_iter_init (&iter, facts); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    {
      gboolean is_file = g_str_has_prefix (name, CS_FACT_FILE "/") || g_str_has_prefix (name, CS_FACT_MENTION);

      if (!is_file || !is_provisional)
        cluster_review_add_fact (review, name, value);
      if (is_file)
        cluster_review_watch_path (review, cs_drift_get_subject (name));
    }
  if (g_variant_lookup (review->config, "Users", "as", NULL))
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
    cluster_review_add_obstacle (review, _("the configuration test fails: %s"), message);
  else if (result == CS_CONFIGURATION_UNKNOWN)
    cluster_review_add_warning (review, _("the configuration test cannot be run: %s"), message);
}

/* Blocks. Any worker thread may call it. */
void
cs_configuration_review_run (CsConfigurationReview *self,
                             const ClusterResourceTable *table,
                             ClusterResource *resource,
                             ClusterReview *review)
{
  g_autoptr(GVariant) config = cs_configuration_files_ask_module (table, resource, review->config);
  g_autoptr(GVariant) found = NULL;
  g_autofree char *warning = NULL;
  CsConfigurationFacts *facts;

  if (!cs_configuration_is_declared (config))
    return;
  facts = borrow (self, cluster_resource_get_id (resource));
  found = cs_configuration_facts_collect (facts, resource, config, &warning);
  add_facts (review, config, found);
  if (warning != NULL)
    cluster_review_add_warning (review, "%s", warning);
  cs_unit_inspection_review (config, review);
  add_test (facts, resource, review);
  give_back (self, cluster_resource_get_id (resource), facts);
}
