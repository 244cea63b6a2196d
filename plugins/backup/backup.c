/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <poll.h>
#include <sys/inotify.h>

#include "backup-job.h"
#include "backup-machine.h"
#include "backup-schedule.h"
#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-lookup.h"
#include "cluster-resource-health.h"
#include "cluster-review.h"
#include "cluster-run.h"

/* The resource type "backup". It never fails and is never an obstacle, so it moves no group. */

#define FOLLOW_MS 1000

static gpointer
open_resource (ClusterResource *resource, GError **error)
{
  return backup_schedule_new (resource);
}

static void
close_resource (ClusterResource *resource)
{
  backup_schedule_free (cluster_resource_get_instance (resource));
}

static ClusterResourceResult
online (ClusterResource *resource, GError **error)
{
  /* Each instance of such a clone would make a backup of its own files. */
  gboolean is_single = cluster_resource_get_max_instances (resource) == 0;

  backup_schedule_set_online (cluster_resource_get_instance (resource), is_single);
  cluster_resource_set_degraded (
    resource, "backup-schedule",
    is_single ? NULL : _ ("No backups are made, because this resource needs PrimaryOnly=yes in a clone"), NULL);
  return CLUSTER_RESOURCE_DONE;
}

static void
terminate (ClusterResource *resource)
{
  backup_schedule_set_online (cluster_resource_get_instance (resource), FALSE);
}

static ClusterResourceResult
offline (ClusterResource *resource, GError **error)
{
  terminate (resource);
  return CLUSTER_RESOURCE_DONE;
}

static gboolean
is_alive (ClusterResource *resource, GError **error)
{
  return TRUE;
}

static void
review_resource (ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *repository = cluster_resource_dup_string (resource, "Repository");

  if (*repository != '\0' && !backup_machine_has_program ("restic"))
    cluster_review_add_warning (review, "%s", _ ("this node cannot make backups; run: apt install restic"));
}

static ClusterResourceResult
reply_with_job (const char *job, gboolean is_busy, GVariant **output)
{
  if (job == NULL)
    return CLUSTER_RESOURCE_FAILED;
  *output = g_variant_new_parsed ("{'job': <%s>, 'busy': <%b>}", job, is_busy);
  return CLUSTER_RESOURCE_DONE;
}

/* @resource may be NULL. */
static ClusterResourceResult
start_job (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static const char *const verbs[] = { "set", "confirm", "list", "files", "restore", "exec", NULL };
  g_autofree char *job = backup_job_new_id ();
  /* Only the schedule starts a real run, because it records it. */
  gboolean plans_run = cluster_lookup_flag (input, "plan") && g_strv_contains (CLUSTER_ARGV ("run", "test"), verb);

  if (!g_strv_contains (verbs, verb) && !plans_run)
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  return reply_with_job (
    backup_job_start (job, backup_schedule_build_order (resource, verb, input), error) ? job : NULL, FALSE, output);
}

static ClusterResourceResult
control_resource (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return cluster_hand_back_add (output, "warnings", "%s",
                                  _ ("No further backups are made. The repository stays as it is"));
  if (g_str_equal (verb, "update"))
    {
      backup_schedule_update (cluster_resource_get_instance (resource));
      *output = g_variant_new ("a{sv}", NULL);
      return CLUSTER_RESOURCE_DONE;
    }
  for (guint kind = 0; kind < BACKUP_N_KINDS; kind++)
    if (g_str_equal (verb, backup_kind_get_verb (kind)) && !cluster_lookup_flag (input, "plan"))
      {
        gboolean is_busy = FALSE;
        g_autofree char *job = backup_schedule_run (cluster_resource_get_instance (resource), kind, &is_busy, error);

        return reply_with_job (job, is_busy, output);
      }
  return start_job (resource, verb, input, output, error);
}

static void
add_problem (GVariantBuilder *problems, const char *property, const char *message)
{
  g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

static GVariant *
validate (GVariant *input)
{
  static const struct
  {
    const char *property, *pattern, *advice;
  } forms[] = {
    { "Keep", "^(all|(?<rule>(last|hourly|daily|weekly|monthly|yearly)=[1-9][0-9]{0,5})(,(?&rule))*)\\z",
      N_ ("use “all”, or a list such as last=3,daily=7,weekly=4,monthly=12,yearly=2") },
    { "SnapshotSize", "(?i)^([0-9]+(\\.[0-9]+)? ?[MGT](i?B)?)?\\z", N_ ("use a size such as 5G") },
    { "Environment", "^[A-Za-z_][A-Za-z0-9_]*=", N_ ("use NAME=VALUE") },
    { "Paths", "^/[^/]", N_ ("use an absolute path other than /") },
  };
  static const char *const schedules[] = { "Schedule", "TestSchedule" };
  GVariantBuilder problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *text;
  gint64 next;

  for (guint i = 0; i < G_N_ELEMENTS (forms); i++)
    {
      g_autofree const char **list = NULL;
      gboolean is_valid = !g_variant_lookup (input, forms[i].property, "&s", &text)
                          || g_regex_match_simple (forms[i].pattern, text, 0, 0);

      g_variant_lookup (input, forms[i].property, "^a&s", &list);
      for (guint j = 0; list != NULL && list[j] != NULL; j++)
        is_valid &= g_regex_match_simple (forms[i].pattern, list[j], 0, 0);
      if (!is_valid)
        add_problem (&problems, forms[i].property, _ (forms[i].advice));
    }
  for (guint i = 0; i < G_N_ELEMENTS (schedules); i++)
    if (g_variant_lookup (input, schedules[i], "&s", &text)
        && !backup_machine_find_next (text, time (NULL), &next, NULL))
      add_problem (&problems, schedules[i],
                   _ ("use “never”, or a calendar event such as 00:30, hourly or “Sun 04:00”"));
  return g_variant_new_parsed ("{'problems': %v}", g_variant_builder_end (&problems));
}

static GVariant *
examine (GVariant *input)
{
  g_autofree const char **packages = NULL;

  if (!g_variant_lookup (input, "packages", "^a&s", &packages))
    packages = g_new0 (const char *, 1);
  return g_variant_new_parsed ("{'packages': %v, 'accounts': %v, 'has-restic': <%b>}",
                               backup_machine_list_packages (packages), backup_machine_list_accounts (),
                               backup_machine_has_program ("restic"));
}

/* Returns when the job is done or has a new status, or after a second. */
static GVariant *
follow (const char *job, GError **error)
{
  g_autofree char *directory = g_build_filename (BACKUP_JOBS, job, NULL);
  struct pollfd change = { inotify_init1 (IN_CLOEXEC), POLLIN };
  g_autoptr (GVariant) status = NULL;

  inotify_add_watch (change.fd, directory, IN_MOVED_TO);
  status = backup_job_read_status (job, NULL);
  if (status != NULL && !cluster_lookup_flag (status, "done"))
    poll (&change, 1, FOLLOW_MS);
  close (change.fd);
  return backup_job_read_status (job, error);
}

static ClusterResourceResult
control_type (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (g_str_equal (verb, "validate") || g_str_equal (verb, "check"))
    *output = validate (input);
  else if (g_str_equal (verb, "examine"))
    *output = examine (input);
  else if (g_str_equal (verb, "follow"))
    *output = follow (cluster_lookup_text (input, "job"), error);
  else if (g_str_equal (verb, "cancel"))
    {
      *output = backup_job_read_status (cluster_lookup_text (input, "job"), error);
      if (*output != NULL)
        backup_job_stop (cluster_lookup_text (input, "job"));
    }
  else
    return start_job (NULL, verb, input, output, error);
  return *output != NULL ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

/* clang-format off */
static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = BACKUP_TYPE,
  .display_name = N_("Backup"),
  .description = N_("Regular backups of its group with restic, and rehearsals of the restore"),
  .version = PACKAGE_VERSION,
  .properties = backup_properties,
  .open = open_resource,
  .close = close_resource,
  .online = online,
  .offline = offline,
  .terminate = terminate,
  .is_alive = is_alive,
  .resource_control = control_resource,
  .resource_type_control = control_type,
  .review = review_resource,
};
/* clang-format on */

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  if (g_str_equal (type_name, BACKUP_TYPE) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  backup_fail (error, CLUSTER_ERROR_INCOMPATIBLE, _ ("this module provides type '%s' only for Resource API version %d"),
               type_name, CLUSTER_RESOURCE_ABI);
  return NULL;
}
