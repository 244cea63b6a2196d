/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-guard.h"
#include "cluster-lookup.h"
#include "service-bus.h"
#include "service-cron.h"
#include "service-enable.h"
#include "service-family.h"
#include "service-guard-files.h"
#include "service-guard.h"
#include "service-inspect-parts.h"
#include "service-unit.h"

/* The type verb `guard`: decides which units get a guard. service/engine/state/copies/cs-unit-guards.c builds its
 * input. */

/* Each move repeats the call, and a family seldom changes. */
#define FAMILY_US (30 * G_TIME_SPAN_SECOND)

/* One call. */
typedef struct
{
  const char *permits;
  GHashTable *guards;
  gboolean is_starting;   /* systemd has yet to start one of the units, as during a boot */
  gboolean is_incomplete; /* a unit runs here without the cluster, and gets its guard when it has stopped */
} Pass;

/* Held during a call. A review waits for it, so that a validation sees the guards that are being written. */
static GMutex lock;
static GHashTable *families; /* (nullable): unit -> its members, for those that needed nothing more */
static gint64 families_until_us;
static char *failure; /* (nullable): of the last call */

static void
add_all (GPtrArray *set, GVariant *dictionary, const char *key)
{
  g_autofree const char **texts = NULL;

  g_variant_lookup (dictionary, key, "^a&s", &texts);
  for (guint i = 0; texts != NULL && texts[i] != NULL; i++)
    service_set_add (set, texts[i]);
}

static gboolean
has_permit (const Pass *pass, GVariant *entry)
{
  g_autoptr (GPtrArray) parts = service_set_new ();
  gboolean is_found = FALSE;

  add_all (parts, entry, "parts");
  for (guint i = 0; i < parts->len && !is_found; i++)
    {
      g_autofree char *path = g_build_filename (pass->permits, parts->pdata[i], NULL);

      is_found = g_file_test (path, G_FILE_TEST_EXISTS);
    }
  return is_found;
}

/* A node must stay reachable, whatever the cluster was told to run. */
static gboolean
is_essential (GPtrArray *family)
{
  g_auto (ServiceSurvey) survey = { 0 };

  service_survey_init (&survey);
  survey.family = g_ptr_array_ref (family);
  service_inspect_package (&survey, service_member_get_string (family->pdata[0], "FragmentPath"), TRUE);
  return service_inspect_why_essential (&survey) != NULL;
}

/* A guard stays on a node that may no longer own the resource, because nothing would notice a second copy there. */
static gboolean
may_guard (Pass *pass, GVariant *entry, GPtrArray *family)
{
  const ServiceMember *root = family->pdata[0];

  if (service_guard_files_exist (root->name))
    return TRUE;
  if (!cluster_lookup_flag (entry, "may-own") || (cluster_lookup_flag (entry, "exclusive") && is_essential (family)))
    return FALSE;
  if (!cluster_lookup_flag (entry, "exclusive") || !service_member_is_active (root) || has_permit (pass, entry))
    return TRUE;
  pass->is_incomplete = TRUE;
  return FALSE;
}

/* A release before 0.6 has disabled the units in BootUnits. */
static void
add_restored (Pass *pass, GVariant *entry)
{
  g_autoptr (GVariant) properties = g_variant_lookup_value (entry, "properties", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GPtrArray) names = service_set_new ();

  if (properties != NULL && cluster_lookup_flag (entry, "ran-here"))
    add_all (names, properties, "BootUnits");
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *unit = service_unit_parse_name (names->pdata[i], NULL);

      if (unit != NULL)
        service_guard_table_add (pass->guards, unit)->is_restored = TRUE;
    }
}

static void
add_guard (Pass *pass, GVariant *entry, const ServiceMember *member)
{
  ServiceGuard *guard = service_guard_table_add (pass->guards, member->name);
  g_autofree char *opening = NULL, *exception = NULL;
  const char *id = "";

  guard->is_listed |= !cluster_lookup_flag (entry, "free") && member->is_started && service_enable_is_possible (member);
  if (!cluster_lookup_flag (entry, "exclusive"))
    return;
  g_variant_lookup (entry, "id", "&s", &id);
  opening = g_strconcat (id, CLUSTER_GUARD_OPEN, NULL);
  exception = g_strconcat (id, CLUSTER_GUARD_UNLESS, NULL);
  add_all (guard->permits, entry, "parts");
  service_set_add (guard->permits, opening);
  service_set_add (guard->exceptions, exception);
  add_all (guard->storage, entry, "storage");
}

static gboolean
add_resource (Pass *pass, GVariant *entry, GError **error)
{
  g_autoptr (GPtrArray) family = NULL;
  g_autofree char *unit = NULL;
  gboolean is_starting = FALSE;
  const char *name = NULL;

  g_variant_lookup (entry, "unit", "&s", &name);
  unit = service_unit_parse_name (name, NULL);
  if (unit == NULL)
    return TRUE;
  if (!g_hash_table_steal_extended (families, unit, NULL, (gpointer *) &family))
    family = service_family_read (NULL, unit, error);
  if (family == NULL)
    return FALSE;
  if (!may_guard (pass, entry, family))
    return TRUE;
  for (guint i = 0; i < family->len; i++)
    {
      add_guard (pass, entry, family->pdata[i]);
      is_starting |= service_member_has_job (family->pdata[i], "start") && !has_permit (pass, entry);
    }
  add_restored (pass, entry);
  pass->is_starting |= is_starting;
  if (!is_starting)
    g_hash_table_insert (families, (gpointer) g_intern_string (unit), g_ptr_array_ref (family));
  return TRUE;
}

static gboolean
run_pass (Pass *pass, GVariant *input, GError **error)
{
  g_autoptr (GVariant) entries = g_variant_lookup_value (input, "resources", G_VARIANT_TYPE ("aa{sv}"));

  if (entries == NULL || !g_variant_lookup (input, "permits", "&s", &pass->permits))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _ ("Only the cluster service sends this verb"));
      return FALSE;
    }
  if (g_get_monotonic_time () >= families_until_us)
    {
      g_clear_pointer (&families, g_hash_table_unref);
      families = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) g_ptr_array_unref);
      families_until_us = g_get_monotonic_time () + FAMILY_US;
    }
  /* Without systemd's answer, a member would lose its guard. */
  for (gsize i = 0; i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);

      if (!add_resource (pass, entry, error))
        return FALSE;
    }
  return service_guard_files_write (pass->guards, pass->permits, error);
}

ClusterResourceResult
service_guard_run (GVariant *input, GVariant **output, GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  g_autoptr (GHashTable) guards = service_guard_table_new ();
  Pass pass = { .guards = guards };
  g_autoptr (GError) problem = NULL;
  gboolean is_done = run_pass (&pass, input, &problem);

  g_free (failure);
  failure = is_done || service_bus_is_unanswered (problem) ? NULL : g_strdup (problem->message);
  if (!is_done)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, problem->message);
      return CLUSTER_RESOURCE_FAILED;
    }
  pass.is_incomplete |= !service_cron_guard (input);
  *output = g_variant_ref_sink (
    g_variant_new_parsed ("{'starting': <%b>, 'incomplete': <%b>}", pass.is_starting, pass.is_incomplete));
  return CLUSTER_RESOURCE_DONE;
}

void
service_guard_review (ClusterReview *review)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (failure != NULL)
    cluster_review_add_warning (review, _ ("a boot or a package may start a second copy here: %s"), failure);
}
