/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-probe-twin.h"
#include "team-check.h"
#include "team-single.h"

/* File systems that are mounted inside one another start and stop in the order of their paths. */

static void
make_mount (const char *name, const char *device, const char *path)
{
  if (team_group (team, 1, "g") == NULL)
    team_add_type (team, "{'Name': <'file-system'>, 'Module': <'/f.so'>, 'Traits': <{'Mounts': 'true',"
                         "'MountPointProperty': 'MountPoint', 'MountSourceProperty': 'Device'}>, 'Properties': <["
                         "('Device', 's', <''>, int64 0, int64 0, '', '', uint32 0, ''),"
                         "('MountPoint', 's', <''>, int64 0, int64 0, '', '', uint32 0, '')]>}");
  team_single_make (team, "g", NULL, NULL);
  ck_assert_fine (team_do (
    team, 1, "group:g", "CreateResource",
    g_variant_new_parsed ("(%s, 'file-system', @a{sv} {}, {'Device': <%s>, 'MountPoint': <%s>})", name, device, path),
    NULL));
}

static void
call (const char *object, const char *method)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
}

/* Runs until nothing happens any more; the outer one may change its state only while the inner one is offline. */
static void
run_nested (const char *outer, const char *inner)
{
  gint64 end_us = team->now.steady_us + 10 * G_USEC_PER_SEC;

  do
    if (g_str_has_suffix (team_state (team, 1, outer), "pending"))
      ck_assert_state (inner, "offline");
  while (team_step (team, end_us));
}

START_TEST (the_outer_one_is_mounted_first_and_unmounted_last)
{
  make_mount ("log", "/dev/b", "/srv//db/log/");
  make_mount ("data", "/dev/a", "/srv/db");
  call ("group:g", "Online");
  run_nested ("data", "log");
  ck_assert_state ("log", "online");
  call ("resource:data", "Offline");
  run_nested ("data", "log");
  ck_assert_state ("data", "offline");
  call ("resource:log", "Online");
  run_nested ("data", "log");
  ck_assert_state ("data", "online");
  ck_assert_state ("log", "online");
}
END_TEST

START_TEST (a_bind_mount_waits_for_its_source_and_a_longer_name_does_not)
{
  make_mount ("data", "/dev/a", "/srv/db");
  make_mount ("other", "/dev/b", "/srv/db2");
  make_mount ("bound", "/srv/db/export", "/export");
  call ("resource:other", "Online");
  team_run (team, 1000);
  ck_assert_state ("data", "offline");
  call ("resource:bound", "Online");
  run_nested ("data", "bound");
  ck_assert_state ("data", "online");
  ck_assert_state ("bound", "online");
}
END_TEST

START_TEST (a_new_outer_one_stops_nothing_until_it_is_asked_for)
{
  make_mount ("log", "/dev/b", "/srv/db/log");
  call ("group:g", "Online");
  team_run (team, 1000);
  make_mount ("data", "/dev/a", "/srv/db");
  team_run (team, 1000);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_OFFLINE], 0);
  call ("resource:data", "Online");
  run_nested ("data", "log");
  ck_assert_state ("data", "online");
  ck_assert_state ("log", "online");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_OFFLINE], 1);
}
END_TEST

START_TEST (the_order_is_not_stored)
{
  CsResource *log;

  make_mount ("data", "/dev/a", "/srv/db");
  make_mount ("log", "/dev/b", "/srv/db/log");
  team_single_make (team, "g", "disk", NULL);
  log = team_resource (team, 1, "log");
  ck_assert_fine (team_do (team, 1, "resource:log", "AddDependency",
                           g_variant_new ("(o)", team_resource (team, 1, "disk")->path), NULL));
  ck_assert_ptr_null (strstr (cs_properties_get_string (&log->properties, CS_RESOURCE_DEPENDENCY_EXPRESSION),
                              team_resource (team, 1, "data")->id));
  ck_assert_refused (team_do (team, 1, "resource:data", "AddDependency", g_variant_new ("(o)", log->path), NULL),
                     CLUSTER_ERROR_DEPENDENCY_CYCLE);
  call ("resource:data", "Delete");
  call ("group:g", "Online");
  team_run (team, 1000);
  ck_assert_state ("log", "online");
}
END_TEST

static gboolean
is_warned_about (void)
{
  g_autofree char *text = NULL;

  call ("cluster", "Validate");
  text = g_variant_print (team->result, FALSE);
  return strstr (text, "“log” is mounted below “data” of another group") != NULL;
}

START_TEST (nesting_across_groups_is_reported)
{
  make_mount ("data", "/dev/a", "/srv/db");
  make_mount ("log", "/dev/b", "/var/log/db");
  team_single_make (team, "h", NULL, NULL);
  ck_assert_fine (
    team_do (team, 1, "resource:log", "MoveToGroup", g_variant_new ("(o)", team_group (team, 1, "h")->path), NULL));
  ck_assert (!is_warned_about ());
  ck_assert_fine (team_do (team, 1, "resource:log", "SetPrivateProperties",
                           g_variant_new_parsed ("({'MountPoint': <'/srv/db/a/log'>},)"), NULL));
  ck_assert (is_warned_about ());
  ck_assert_fine (
    team_do (team, 1, "resource:log", "MoveToGroup", g_variant_new ("(o)", team_group (team, 1, "g")->path), NULL));
  ck_assert (!is_warned_about ());
}
END_TEST

START_TEST (a_disk_in_two_groups_is_reported_and_not_adopted)
{
  g_autofree char *text = NULL;

  static_assert (CLUSTER_PROPERTY_RESTART == 4);
  team_add_type (team, "{'Name': <'physical-disk'>, 'Module': <'/f.so'>, 'Traits': <{'DiskProperty': 'Path'}>,"
                       "'Properties': <["
                       "('Path', 's', <''>, int64 0, int64 0, '', '', uint32 4, ''),"
                       "('Reservation', 's', <''>, int64 0, int64 0, '', '', uint32 4, '')]>}");
  team_single_make (team, "g", NULL, NULL);
  team_single_make (team, "h", NULL, NULL);
  ck_assert_fine (team_do (
    team, 1, "group:g", "CreateResource",
    g_variant_new_parsed ("('a', 'physical-disk', @a{sv} {}, {'Path': <'/dev/a'>, 'Reservation': <'require'>})"),
    NULL));
  call ("group:g", "Online");
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "group:h", "CreateResource",
                           g_variant_new_parsed ("('b', 'physical-disk', @a{sv} {}, {'Path': <'/dev/a'>})"), NULL));
  ck_assert (cs_probe_find_twin (team->nodes->engine, team_resource (team, 1, "b")));
  call ("cluster", "Validate");
  text = g_variant_print (team->result, FALSE);
  ck_assert (g_regex_match_simple ("(“a” and “b”|“b” and “a”) use the same disk, /dev/a", text, 0, 0));
}
END_TEST

static int
make_agent (const char *name, const char *agent, const char *directory, const char *fsid)
{
  if (team_group (team, 1, "g") == NULL)
    team_add_type (team, "{'Name': <'agent'>, 'Module': <'/f.so'>, 'Traits': <{'Mounts': 'Agent=*:Filesystem',"
                         "'MountPointProperty': 'Parameters.directory'}>, 'Properties': <["
                         "('Agent', 's', <''>, int64 0, int64 0, '', '', uint32 0, ''),"
                         "('Parameters', 'a{ss}', <@a{ss} {}>, int64 0, int64 0, '', '', uint32 0, '')]>}");
  team_single_make (team, "g", NULL, NULL);
  return team_do (team, 1, "group:g", "CreateResource",
                  g_variant_new_parsed ("(%s, 'agent', @a{sv} {}, {'Agent': <%s>, "
                                        "'Parameters': <{'directory': %s, 'fsid': %s}>})",
                                        name, agent, directory, fsid),
                  NULL);
}

START_TEST (traits_order_the_mounts_of_any_type_also_after_a_restart)
{
  ck_assert_fine (make_agent ("inner", "ocf:x:Filesystem", "/a/b", ""));
  ck_assert_fine (make_agent ("other", "ocf:x:Dummy", "/a/c", ""));
  ck_assert_fine (make_agent ("outer", "ocf:x:Filesystem", "/a", ""));
  /* A service that starts loads its resources before it knows their types. */
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 1000);
  ck_assert_ptr_null (team_resource (team, 1, "other")->expression);
  ck_assert_uint_eq (team_resource (team, 1, "outer")->dependents->len, 1);
  ck_assert_ptr_eq (team_resource (team, 1, "outer")->dependents->pdata[0], team_resource (team, 1, "inner"));
}
END_TEST

START_TEST (two_directories_with_one_fsid_are_refused_or_reported)
{
  const char *agent = "ocf:heartbeat:exportfs";
  g_autofree char *text = NULL;

  ck_assert_fine (make_agent ("a", agent, "/a", "1"));
  ck_assert_fine (make_agent ("a-again", agent, "/a", "1"));
  ck_assert_fine (make_agent ("b", agent, "/b", "2"));
  ck_assert_refused (make_agent ("c", agent, "/c", "1"), CLUSTER_ERROR_INVALID_ARGUMENT);
  /* As an earlier release may have stored it */
  g_hash_table_insert (team_resource (team, 1, "b")->private_properties, g_strdup ("Parameters"),
                       g_variant_ref_sink (g_variant_new_parsed ("{'directory': '/b', 'fsid': '1'}")));
  call ("cluster", "Validate");
  text = g_variant_print (team->result, FALSE);
  ck_assert_ptr_nonnull (strstr (text, "has the same fsid"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_outer_one_is_mounted_first_and_unmounted_last,
    a_bind_mount_waits_for_its_source_and_a_longer_name_does_not,
    a_new_outer_one_stops_nothing_until_it_is_asked_for,
    the_order_is_not_stored,
    nesting_across_groups_is_reported,
    traits_order_the_mounts_of_any_type_also_after_a_restart,
    two_directories_with_one_fsid_are_refused_or_reported,
    a_disk_in_two_groups_is_reported_and_not_adopted,
  };

  return team_check_run_single ("engine-mounts", tests, G_N_ELEMENTS (tests));
}
