/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "service-command.h"
#include "service-unit.h"

#define COMMANDS_TYPE "a(sasbttttuii)"
/* systemd starts its timer shortly before the command, so a command that it ends has run for a little less. */
#define TIMEOUT_SHARE 0.95
#define CONTAINER_CLIENTS "\\b(docker|podman|nerdctl)\\b"

/*
 * A forking or notifying service, and one that is stopped through its main process, is itself the server. Any other may
 * only be the client of a container engine, and its end then says nothing about the containers.
 *
 * Returns: (nullable): the ExecStop= commands of such a unit
 */
static GVariant *
read_essential (const ServiceMember *member, GError **error)
{
  static const char *const types[] = { "oneshot", "simple", "exec", "idle", NULL };
  g_autoptr (GVariant) commands = service_unit_get_own (member->name, member->path, "ExecStop", COMMANDS_TYPE, error);
  g_autoptr (GVariant) type = NULL;
  g_autofree char *text = NULL;

  if (commands == NULL || g_variant_n_children (commands) == 0)
    return NULL;
  text = g_variant_print (commands, FALSE);
  type = service_unit_get_own (member->name, member->path, "Type", "s", error);
  if (type == NULL || !g_strv_contains (types, g_variant_get_string (type, NULL)) || strstr (text, "MAINPID") != NULL)
    return NULL;
  return g_steal_pointer (&commands);
}

static gboolean
descends_from (guint pid, guint ancestor)
{
  while (pid > 1 && pid != ancestor)
    pid = (guint) service_member_read_process (pid, "status", "\nPPid:");
  return pid == ancestor;
}

/* A command may catch the SIGTERM that follows TimeoutStopSec=, so its duration counts as well as its signal. */
static gboolean
was_interrupted (const ServiceMember *member, GVariant *commands)
{
  double limit_us = (double) service_member_get_stop_timeout (member) * TIMEOUT_SHARE;
  g_autofree char *result = service_unit_dup_result (member->name, member->path);

  for (gsize i = 0; i < g_variant_n_children (commands); i++)
    {
      guint64 began, ended;
      int code;

      g_variant_get_child (commands, i, "(sasbttttuii)", NULL, NULL, NULL, NULL, &began, NULL, &ended, NULL, &code,
                           NULL);
      /* It was skipped, or a daemon-reload has discarded its status. */
      if (began == 0)
        return g_strcmp0 (result, "timeout") == 0;
      if (code != CLD_EXITED || (double) (ended - began) >= limit_us)
        return TRUE;
    }
  return FALSE;
}

/* Whether the main process has ended without taking the application along. A container outlives its killed client. */
static gboolean
is_detached (const ServiceMember *member, GVariant *commands)
{
  g_autoptr (GVariant) remains = service_unit_get_own (member->name, member->path, "RemainAfterExit", "b", NULL);
  g_autoptr (GVariant) code = service_unit_get_own (member->name, member->path, "ExecMainCode", "i", NULL);
  g_autoptr (GVariant) status = service_unit_get_own (member->name, member->path, "ExecMainStatus", "i", NULL);
  g_autofree char *text = g_variant_print (commands, FALSE);

  if (remains == NULL || code == NULL || status == NULL)
    return TRUE;
  if (g_variant_get_int32 (code) == CLD_KILLED)
    return g_regex_match_simple (CONTAINER_CLIENTS, text, 0, 0);
  return g_variant_get_boolean (remains) && g_variant_get_int32 (status) == 0;
}

/* The prefix "-" says that a command's exit code does not matter. */
static gboolean
has_failed (const ServiceMember *member, GVariant *commands)
{
  g_autofree char *result = service_unit_dup_result (member->name, member->path);

  for (gsize i = 0; i < g_variant_n_children (commands); i++)
    {
      gboolean is_ignored;
      guint64 began;
      int status;

      g_variant_get_child (commands, i, "(sasbttttuii)", NULL, NULL, &is_ignored, NULL, &began, NULL, NULL, NULL, NULL,
                           &status);
      if (!is_ignored && (began != 0 ? status != 0 : g_strcmp0 (result, "exit-code") == 0))
        return TRUE;
    }
  return FALSE;
}

/* Whether the application may run outside the unit's control group, so that only ExecStop= can end it. */
gboolean
service_command_is_essential (const ServiceMember *member)
{
  g_autoptr (GVariant) commands = read_essential (member, NULL);

  return commands != NULL;
}

/* Whether a stopping unit has no command left to run, so that systemd only waits for the processes that it has killed.
 */
gboolean
service_command_are_all_over (const ServiceMember *member)
{
  const char *state = service_member_get_string (member, "SubState");
  g_autoptr (GVariant) later = NULL;
  g_autoptr (GError) error = NULL;

  if (!g_str_equal (state, "stop-sigkill"))
    return g_str_equal (state, "final-sigkill");
  later = service_unit_get_own (member->name, member->path, "ExecStopPost", COMMANDS_TYPE, &error);
  return error == NULL && (later == NULL || g_variant_n_children (later) == 0);
}

/* Returns the ID of the stop command that is running, or 0. */
guint
service_command_get_process (const ServiceMember *member)
{
  g_autofree char *state = service_unit_get_property (member->path, NULL, "SubState", NULL);
  g_autoptr (GVariant) pid = NULL;

  if (g_strcmp0 (state, "stop") == 0 || g_strcmp0 (state, "stop-post") == 0)
    pid = service_unit_get_own (member->name, member->path, "ControlPID", "u", NULL);
  return pid != NULL ? g_variant_get_uint32 (pid) : 0;
}

/* Kills the unit's processes except for its stop command. Returns FALSE, and kills nothing, if no such command runs. */
gboolean
service_command_kill_others (const ServiceMember *member)
{
  /* In this order, so that the list cannot contain a later command. */
  g_autoptr (GArray) pids = service_member_list_processes (member, NULL);
  guint command = service_command_get_process (member);

  for (guint i = 0; command != 0 && i < pids->len; i++)
    if (!descends_from (g_array_index (pids, guint, i), command))
      kill ((pid_t) g_array_index (pids, guint, i), SIGKILL);
  return command != 0;
}

/**
 * service_command_check_finished:
 * @member: a unit that has no process left
 * @error: %CLUSTER_ERROR_FAILED, or as service_bus_call()
 *
 * Returns: %FALSE if the application may still run, because an essential ExecStop= was killed or has failed
 */
gboolean
service_command_check_finished (const ServiceMember *member, GError **error)
{
  g_autoptr (GVariant) commands = NULL;
  GError *problem = NULL;

  /* systemd runs no ExecStop= after a start that has failed. */
  if (g_str_equal (service_member_get_string (member, "ActiveState"), "inactive")
      || service_member_get_time (member, "ActiveEnterTimestampMonotonic")
           < service_member_get_time (member, "InactiveExitTimestampMonotonic"))
    return TRUE;
  commands = read_essential (member, &problem);
  if (commands != NULL && was_interrupted (member, commands))
    g_set_error (&problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("the ExecStop= of '%s' was killed, so its application may still be running; "
                    "stop the application by hand, and check TimeoutStopSec="),
                 member->name);
  /* The stop command of an ordinary server also fails just because the server is gone. */
  else if (commands != NULL && has_failed (member, commands) && is_detached (member, commands))
    g_set_error (&problem, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("the ExecStop= of '%s' has failed, so its application may still be running; "
                    "stop the application by hand, or write ExecStop=-COMMAND if the exit code does not matter"),
                 member->name);
  if (problem == NULL)
    return TRUE;
  g_propagate_error (error, problem);
  return FALSE;
}
