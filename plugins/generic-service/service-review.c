/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-review-private.h"
#include "service-application.h"
#include "service-choices.h"
#include "service-cron.h"
#include "service-family.h"
#include "service-guard.h"
#include "service-job-review.h"
#include "service-reload.h"
#include "service-review.h"
#include "service-survey.h"
#include "service-unit.h"

/* systemd keeps a link there for each unit that has processes, so its creation announces a start. */
#define INVOCATION_LINK "/run/systemd/units/invocation:"
#define UNIT_DIRECTORY "/etc/systemd/system/"
/* systemd caches what it has read of a unit's files until the next daemon-reload, which recreates this directory. */
#define GENERATOR_DIRECTORY "/run/systemd/generator"

static void
watch (ClusterReview *review, const char *prefix, const char *unit)
{
  g_autofree char *path = g_strconcat (prefix, unit, NULL);

  cluster_review_watch_path (review, path);
}

static gboolean
has_own_root (const ServiceMember *unit)
{
  static const char *const properties[] = { "RootDirectory", "RootImage" };

  for (guint i = 0; i < G_N_ELEMENTS (properties); i++)
    {
      g_autoptr (GVariant) root = service_unit_get_own (unit->name, unit->path, properties[i], "s", NULL);

      if (root == NULL || *g_variant_get_string (root, NULL) != '\0')
        return TRUE;
    }
  return FALSE;
}

static void
check_program (ClusterReview *review, const ServiceMember *unit)
{
  g_autoptr (GVariant) commands = service_unit_get_own (unit->name, unit->path, "ExecStart", "a(sasbttttuii)", NULL);
  g_autoptr (GVariant) first = NULL;
  const char *program;
  gboolean may_fail;

  if (commands == NULL || g_variant_n_children (commands) == 0)
    return;
  first = g_variant_get_child_value (commands, 0);
  g_variant_get_child (first, 0, "&s", &program);
  g_variant_get_child (first, 2, "b", &may_fail);
  if (may_fail || !g_path_is_absolute (program) || cluster_review_may_lack_path (review, program))
    return;
  if (!g_file_test (program, G_FILE_TEST_EXISTS) && !has_own_root (unit))
    cluster_review_add_obstacle (review, _ ("program '%.256s' is not installed"), program);
}

static void
check_replaced (ClusterReview *review, const ServiceMember *unit)
{
  g_autoptr (GVariant) pid = service_unit_get_own (unit->name, unit->path, "MainPID", "u", NULL);
  g_autofree char *link = g_strdup_printf ("/proc/%u/exe", pid != NULL ? g_variant_get_uint32 (pid) : 0);
  g_autofree char *program = g_file_read_link (link, NULL);

  if (program == NULL || !g_str_has_suffix (program, " (deleted)"))
    return;
  program[strlen (program) - strlen (" (deleted)")] = '\0';
  if (g_file_test (program, G_FILE_TEST_EXISTS))
    cluster_review_add_pending (review, _ ("the program '%.256s' has been replaced"), program);
}

static void
check_unit (ClusterReview *review, const char *unit, GPtrArray *family)
{
  const ServiceMember *own = family->pdata[0];
  gboolean is_missing = FALSE;
  g_autofree char *problem = service_choices_find_problem (unit, &is_missing);

  if (problem != NULL && is_missing)
    cluster_review_add_obstacle (review, "%s", problem);
  else if (problem != NULL)
    cluster_review_add_warning (review, "%s", problem);
  if (is_missing || !g_str_has_suffix (own->name, ".service"))
    return;
  check_program (review, own);
  if (cluster_review_is_running (review))
    check_replaced (review, own);
}

/* The inspection lets a directory that the service only reads move to a node that has other files there. */
static void
add_local_data (ClusterResource *resource, ClusterReview *review)
{
  g_auto (GStrv) directories = cluster_resource_dup_strv (resource, "LocalData");
  g_autoptr (GPtrArray) shared = g_ptr_array_new ();
  g_autofree const char **mount_points = NULL;

  g_variant_lookup (review->config, "MountPoints", "^a&s", &mount_points);
  for (guint i = 0; mount_points != NULL && mount_points[i] != NULL; i++)
    g_ptr_array_add (shared, (gpointer) mount_points[i]);
  for (guint i = 0; directories[i] != NULL; i++)
    {
      g_autofree char *fact = g_strconcat ("data:", directories[i], NULL);

      if (!service_set_covers (shared, directories[i]))
        cluster_review_add_fact (review, fact, "written");
    }
}

void
service_review (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, NULL);
  g_autoptr (GPtrArray) family = NULL;
  g_autoptr (GError) error = NULL;

  if (unit == NULL)
    return;
  family = service_family_read (NULL, unit, &error);
  if (family == NULL)
    {
      cluster_review_set_unknown (review, error->message);
      return;
    }
  service_application_review (resource, family, review);
  service_cron_review (resource, review);
  service_job_review (family->pdata[0], review);
  if (cluster_review_is_running (review))
    {
      service_reload_review (family->pdata[0], review);
      add_local_data (resource, review);
    }
  for (guint i = 0; i < family->len && !cluster_review_is_running (review); i++)
    watch (review, INVOCATION_LINK, ((ServiceMember *) family->pdata[i])->name);
  watch (review, UNIT_DIRECTORY, unit);
  cluster_review_watch_path (review, GENERATOR_DIRECTORY);
  check_unit (review, unit, family);
  service_guard_review (review);
}
