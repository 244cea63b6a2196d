/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>

#include "cluster-lookup.h"
#include "cluster-review-private.h"
#include "service-bus.h"
#include "service-job-review.h"
#include "service-timer.h"

#define ENTRY_SIZE 65536

/* A number needs no entry, and a directory service that does not answer proves nothing. */
static gboolean
lacks_account (const char *name, gboolean is_group)
{
  g_autofree char *buffer = g_malloc (ENTRY_SIZE);
  struct passwd user, *found_user = NULL;
  struct group group, *found_group = NULL;

  if (name[strspn (name, G_CSET_DIGITS)] == '\0')
    return FALSE;
  if (is_group)
    return getgrnam_r (name, &group, buffer, ENTRY_SIZE, &found_group) == 0 && found_group == NULL;
  return getpwnam_r (name, &user, buffer, ENTRY_SIZE, &found_user) == 0 && found_user == NULL;
}

/* Whether systemd creates or mounts directories for the job, which may include its working directory. */
static gboolean
has_own_directories (GVariant *settings)
{
  static const char *const lists[] = { "RuntimeDirectory",      "StateDirectory", "CacheDirectory",
                                       "LogsDirectory",         "BindPaths",      "BindReadOnlyPaths",
                                       "ConfigurationDirectory" };

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_autoptr (GVariant) list = g_variant_lookup_value (settings, lists[i], G_VARIANT_TYPE_ARRAY);

      if (list != NULL && g_variant_n_children (list) > 0)
        return TRUE;
    }
  return *cluster_lookup_text (settings, "RootDirectory") != '\0'
         || *cluster_lookup_text (settings, "RootImage") != '\0';
}

static void
check_settings (const char *job, GVariant *settings, ClusterReview *review)
{
  const char *user = cluster_lookup_text (settings, "User"), *group = cluster_lookup_text (settings, "Group");
  const char *directory = cluster_lookup_text (settings, "WorkingDirectory");
  gboolean is_dynamic = FALSE;

  g_variant_lookup (settings, "DynamicUser", "b", &is_dynamic);
  if (!is_dynamic && lacks_account (user, FALSE))
    cluster_review_add_obstacle (review, _ ("the job '%s' cannot start, because the user '%s' does not exist"), job,
                                 user);
  if (!is_dynamic && lacks_account (group, TRUE))
    cluster_review_add_obstacle (review, _ ("the job '%s' cannot start, because the group '%s' does not exist"), job,
                                 group);
  if (g_path_is_absolute (directory) && !has_own_directories (settings)
      && !cluster_review_may_lack_path (review, directory) && !g_file_test (directory, G_FILE_TEST_IS_DIR))
    cluster_review_add_obstacle (review, _ ("the job '%s' cannot start, because the directory '%.256s' does not exist"),
                                 job, directory);
}

/* If @unit is a timer, reports what would keep its job from starting. The timer itself starts regardless. */
void
service_job_review (const ServiceMember *unit, ClusterReview *review)
{
  g_autofree char *name = g_str_has_suffix (unit->name, ".timer") ? service_timer_dup_job (unit, NULL) : NULL;
  g_autoptr (ServiceMember) job = name != NULL ? service_member_read (name, NULL) : NULL;
  g_autoptr (GVariant) reply = NULL, settings = NULL;

  if (job != NULL)
    reply = service_bus_call (job->path, "org.freedesktop.DBus.Properties", "GetAll",
                              g_variant_new ("(s)", "org.freedesktop.systemd1.Service"), "(a{sv})", NULL);
  if (reply == NULL)
    return;
  g_variant_get_data (reply); /* its strings are borrowed */
  settings = g_variant_get_child_value (reply, 0);
  check_settings (name, settings, review);
}
