/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "service-bus.h"
#include "service-member.h"
#include "service-unit.h"

/**
 * service_member_read:
 * @unit: a unit's name
 * @error: as service_bus_call()
 *
 * Returns: (transfer full): the unit as it is now
 */
ServiceMember *
service_member_read (const char *unit, GError **error)
{
  g_autofree char *path = service_unit_load (unit, error);
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GVariant) invocation = NULL;
  ServiceMember *member;

  if (path != NULL)
    reply = service_bus_call (path, "org.freedesktop.DBus.Properties", "GetAll",
                              g_variant_new ("(s)", "org.freedesktop.systemd1.Unit"), "(a{sv})", error);
  if (reply == NULL)
    return NULL;
  member = g_rc_box_new0 (ServiceMember);
  member->path = g_steal_pointer (&path);
  member->properties = g_variant_get_child_value (reply, 0);
  if (!g_variant_lookup (member->properties, "Id", "s", &member->name))
    member->name = g_strdup (unit);
  invocation = g_variant_lookup_value (member->properties, "InvocationID", NULL);
  member->invocation = service_unit_format_invocation (invocation);
  return member;
}

ServiceMember *
service_member_ref (ServiceMember *member)
{
  return g_rc_box_acquire (member);
}

static void
member_clear (gpointer data)
{
  ServiceMember *member = data;

  g_free (member->name);
  g_free (member->path);
  g_free (member->invocation);
  g_variant_unref (member->properties);
}

void
service_member_unref (gpointer member)
{
  g_rc_box_release_full (member, member_clear);
}

/* Returns an empty string for a property that this version of systemd does not have. */
const char *
service_member_get_string (const ServiceMember *member, const char *property)
{
  const char *value = "";

  g_variant_lookup (member->properties, property, "&s", &value);
  return value;
}

/* Returns (transfer container) an empty list for a property that this version of systemd does not have. */
const char **
service_member_get_list (const ServiceMember *member, const char *property)
{
  const char **values = NULL;

  return g_variant_lookup (member->properties, property, "^a&s", &values) ? values : g_new0 (const char *, 1);
}

gboolean
service_member_lists (const ServiceMember *member, const char *property, const char *value)
{
  g_autofree const char **values = service_member_get_list (member, property);

  return g_strv_contains (values, value);
}

gboolean
service_member_get_flag (const ServiceMember *member, const char *property, gboolean fallback)
{
  g_variant_lookup (member->properties, property, "b", &fallback);
  return fallback;
}

guint64
service_member_get_time (const ServiceMember *member, const char *property)
{
  guint64 time = 0;

  g_variant_lookup (member->properties, property, "t", &time);
  return time;
}

/* Returns TimeoutStopSec= in microseconds, or G_MAXUINT64 if there is none. */
guint64
service_member_get_stop_timeout (const ServiceMember *member)
{
  g_autoptr (GVariant) timeout = service_unit_get_own (member->name, member->path, "TimeoutStopUSec", "t", NULL);

  return timeout != NULL ? g_variant_get_uint64 (timeout) : G_MAXUINT64;
}

/* Returns the object of its queued or running job, or NULL. */
const char *
service_member_get_job (const ServiceMember *member)
{
  const char *job = NULL;
  guint32 id = 0;

  g_variant_lookup (member->properties, "Job", "(u&o)", &id, &job);
  return id != 0 ? job : NULL;
}

/* @type is a JobType, such as "stop". */
gboolean
service_member_has_job (const ServiceMember *member, const char *type)
{
  const char *job = service_member_get_job (member);
  g_autofree char *found =
    job != NULL ? service_unit_get_property (job, "org.freedesktop.systemd1.Job", "JobType", NULL) : NULL;

  return g_strcmp0 (found, type) == 0;
}

gboolean
service_member_is_active (const ServiceMember *member)
{
  return service_bus_is_active_state (service_member_get_string (member, "ActiveState"));
}

/* Whether it is active, starting or stopping, or has a job queued. */
gboolean
service_member_is_running (const ServiceMember *member)
{
  const char *state = service_member_get_string (member, "ActiveState");

  return (!g_str_equal (state, "inactive") && !g_str_equal (state, "failed"))
         || service_member_get_job (member) != NULL;
}

/* Whether it is one of systemd's own targets, such as multi-user.target or network-online.target. */
gboolean
service_member_is_system_target (const ServiceMember *member)
{
  return g_str_has_suffix (member->name, ".target")
         && service_member_lists (member, "Documentation", "man:systemd.special(7)");
}

/**
 * service_member_stands_for_others:
 * @member: a unit
 * @error: as service_bus_call()
 *
 * Returns: whether it does nothing but pull in other units: a target, or a service that runs only true(1)
 */
gboolean
service_member_stands_for_others (const ServiceMember *member, GError **error)
{
  g_autoptr (GVariant) commands = NULL;

  if (!g_str_has_suffix (member->name, ".service"))
    return g_str_has_suffix (member->name, ".target");
  commands = service_unit_get_own (member->name, member->path, "ExecStart", "a(sasbttttuii)", error);
  for (gsize i = 0; commands != NULL && i < g_variant_n_children (commands); i++)
    {
      g_autoptr (GVariant) command = g_variant_get_child_value (commands, i);
      const char *program;

      g_variant_get_child (command, 0, "&s", &program);
      if (!g_str_equal (program, "true") && !g_str_has_suffix (program, "/bin/true"))
        return FALSE;
    }
  return commands != NULL;
}

/**
 * service_member_has_lost_daemon:
 * @member: a unit as it was when it came online
 * @error: as service_bus_call()
 *
 * A forking service with RemainAfterExit=yes, as every unit made from an init script is, stays active when its daemon
 * dies.
 *
 * Returns: whether it is such a service, and its daemon ran then and has ended since
 */
gboolean
service_member_has_lost_daemon (const ServiceMember *member, GError **error)
{
  g_autofree char *state = NULL;
  g_autoptr (GVariant) type = NULL;

  if (g_str_equal (service_member_get_string (member, "SubState"), "running"))
    state = service_unit_get_property (member->path, NULL, "SubState", error);
  if (g_strcmp0 (state, "exited") == 0)
    type = service_unit_get_own (member->name, member->path, "Type", "s", error);
  return type != NULL && g_str_equal (g_variant_get_string (type, NULL), "forking");
}

/**
 * service_member_list_processes:
 * @member: a unit
 * @error: set if systemd does not answer
 *
 * With KillMode=process or none, processes outlive the stop of their unit.
 *
 * Returns: (element-type guint): the processes in the unit's control group
 */
GArray *
service_member_list_processes (const ServiceMember *member, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autoptr (GVariant) reply =
    service_bus_call (NULL, NULL, "GetUnitProcesses", g_variant_new ("(s)", member->name), "(a(sus))", &problem);
  g_autoptr (GVariant) processes = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (guint));

  /* A refusal means that the unit was unloaded, which systemd does only when its control group is empty. */
  if (service_bus_is_unanswered (problem))
    g_propagate_error (error, g_steal_pointer (&problem));
  for (gsize i = 0; processes != NULL && i < g_variant_n_children (processes); i++)
    {
      guint pid;

      g_variant_get_child (processes, i, "(&su&s)", NULL, &pid, NULL);
      if (pid > 1)
        g_array_append_val (pids, pid);
    }
  return pids;
}

/* Returns the number after @label in /proc/@pid/@file, or 0. */
guint64
service_member_read_process (guint pid, const char *file, const char *label)
{
  g_autofree char *path = g_strdup_printf ("/proc/%u/%s", pid, file), *text = NULL;
  const char *found = g_file_get_contents (path, &text, NULL, NULL) ? strstr (text, label) : NULL;

  return found != NULL ? g_ascii_strtoull (found + strlen (label), NULL, 10) : 0;
}

gboolean
service_member_has_processes (const ServiceMember *member, GError **error)
{
  g_autoptr (GArray) pids = service_member_list_processes (member, error);

  return pids->len > 0;
}

/* Whether its last run was that short, and exited with an error. Blocks.
 * A unit with Type=simple is active before it has read its configuration. */
gboolean
service_member_has_failed_within (const ServiceMember *unit, gint64 limit_us)
{
  static const char *const results[] = { "exit-code", "start-limit-hit", NULL };
  gint64 run_us = (gint64) service_member_get_time (unit, "ActiveExitTimestampMonotonic")
                  - (gint64) service_member_get_time (unit, "ActiveEnterTimestampMonotonic");
  g_autofree char *result = run_us >= 0 && run_us < limit_us ? service_unit_dup_result (unit->name, unit->path) : NULL;

  return result != NULL && g_strv_contains (results, result);
}
