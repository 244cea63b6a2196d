/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-calls.h"
#include "cs-checkpoint.h"
#include "team-check.h"
#include "team-single.h"

static int
set (const char *object,
     const char *properties)
{
  return team_do (team, 1, object, "SetProperties", g_variant_new ("(@a{sv})", g_variant_new_parsed (properties)), NULL);
}

static int
rename_to (const char *object,
           const char *name)
{
  return team_do (team, 1, object, "Rename", g_variant_new ("(s)", name), NULL);
}

static int
create_group (const char *name,
              const char *properties)
{
  return team_do (team, 1, "cluster", "CreateGroup", g_variant_new ("(s@a{sv})", name, g_variant_new_parsed (properties)), NULL);
}

static int
create_resource (const char *group,
                 const char *name,
                 const char *type,
                 const char *properties,
                 const char *private_properties)
{
  g_autofree char *object = g_strconcat ("group:", group, NULL);

  return team_do (team, 1, object, "CreateResource",
                     g_variant_new ("(ss@a{sv}@a{sv})", name, type, g_variant_new_parsed (properties), g_variant_new_parsed (private_properties)), NULL);
}

START_TEST (a_group_is_made)
{
  CsGroup *group;
  const char *path;
  guint64 revision;
  g_autoptr(GVariant) result = NULL;

  ck_assert_fine (create_group ("Büro & Co", "{'Description': <'text'>, 'Priority': <uint32 3000>}"));
  group = team_group (team, 1, "Büro & Co");
  ck_assert_uint_eq (cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY), 3000);
  ck_assert_str_eq (cs_group_get_owner (group), "1");
  ck_assert_uint_eq (group->state, CS_GROUP_OFFLINE);
  g_variant_get (team->result, "(&o@a{sv})", NULL, &result);
  ck_assert (g_variant_lookup (result, "object", "&o", &path));
  ck_assert_str_eq (path, group->path);
  ck_assert (g_variant_lookup (result, "revision", "t", &revision));
  ck_assert_uint_eq (revision, group->revision);
}
END_TEST

START_TEST (names_are_refused)
{
  g_autofree char *longest = g_strnfill (255, 'x'), *too_long = g_strnfill (256, 'x');

  ck_assert_fine (create_group (longest, "@a{sv} {}"));
  ck_assert_refused (create_group (too_long, "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create_group ("", "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create_group ("  ", "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create_group ("a/b", "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create_group ("a\nb", "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (create_group ("a\xc2\x85" "b", "@a{sv} {}"), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_fine (create_group ("web", "@a{sv} {}"));
  ck_assert_refused (create_group ("web", "@a{sv} {}"), CLUSTER_ERROR_EXISTS);
  ck_assert_fine (create_group ("Web", "@a{sv} {}"));
}
END_TEST

START_TEST (properties_are_refused)
{
  ck_assert_refused (create_group ("web", "{'Colour': <'red'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_group ("web", "{'Name': <'x'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_group ("web", "{'Owner': <'x'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_group ("web", "{'Priority': <5000>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_group ("web", "{'Priority': <uint32 5000>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_ptr_null (team_group (team, 1, "web"));
  team_single_make (team, "web", "server", NULL);
  ck_assert_refused (set ("resource:server", "{'RestartAction': <'maybe'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (set ("resource:server", "{'Maintenance': <true>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (set ("resource:server", "{'Group': <'x'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (set ("resource:server", "{'RestartThreshold': <uint32 7>, 'Nonsense': <1>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_uint_eq (cs_properties_get_uint (&team_resource (team, 1, "server")->properties, CS_RESOURCE_RESTART_THRESHOLD), 3);
  ck_assert_refused (set ("resource:server", "{'RestartThreshold': <-1>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (set ("resource:server", "{'RestartThreshold': <5>}"));
  ck_assert_uint_eq (cs_properties_get_uint (&team_resource (team, 1, "server")->properties, CS_RESOURCE_RESTART_THRESHOLD), 5);
}
END_TEST

START_TEST (properties_are_set_and_reset)
{
  CsResource *resource;

  team_single_make (team, "web", "server", NULL);
  resource = team_resource (team, 1, "server");
  ck_assert_fine (set ("resource:server", "{'RestartThreshold': <uint32 7>, 'Description': <'d'>}"));
  ck_assert_uint_eq (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_THRESHOLD), 7);
  ck_assert_fine (team_do (team, 1, "resource:server", "ResetProperties", g_variant_new_parsed ("(['RestartThreshold'],)"), NULL));
  ck_assert_uint_eq (cs_properties_get_uint (&resource->properties, CS_RESOURCE_RESTART_THRESHOLD), 3);
  ck_assert_refused (team_do (team, 1, "resource:server", "ResetProperties", g_variant_new_parsed ("(['Name'],)"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "resource:server", "ResetProperties", g_variant_new_parsed ("(['Nonsense'],)"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (set ("cluster", "{'Description': <'all'>, 'BackupsKept': <uint32 3>}"));
  ck_assert_refused (set ("cluster", "{'BackupsKept': <uint32 0>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (set ("node:n1", "{'Description': <'left'>}"));
}
END_TEST

START_TEST (private_properties)
{
  g_autofree char *large = g_strnfill (40000, 'x');
  g_autoptr(GVariant) problems = NULL;

  team_add_type (team, "{'Name': <'web'>, 'Module': <'/w.so'>, 'Properties': <[('Port', 'u', <uint32 80>, int64 1, int64 65535, '', '', uint32 1, 'Where')]>}");
  team_single_make (team, "g", NULL, NULL);
  ck_assert_refused (create_resource ("g", "w", "web", "@a{sv} {}", "{'Port': <uint32 0>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_resource ("g", "w", "web", "@a{sv} {}", "{'Prot': <uint32 1>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (create_resource ("g", "w", "nothing", "@a{sv} {}", "@a{sv} {}"), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_fine (create_resource ("g", "w", "web", "@a{sv} {}", "@a{sv} {}"));
  ck_assert_refused (team_do (team, 1, "resource:w", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "group:g", "Online", NULL, NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "resource:w", "SetPrivateProperties", g_variant_new_parsed ("({'Port': <uint32 8080>},)"), NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'Anything': <['a']>},)"), NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "ResetProperties", g_variant_new_parsed ("(['Anything'],)"), NULL));
  ck_assert_refused (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'a/b': <1>},)"), NULL), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'a': <%s>},)", large), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  large[20000] = '\0';
  ck_assert_fine (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'a': <%s>},)", large), NULL));
  ck_assert_fine (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'a': <%s>},)", large), NULL));
  ck_assert_refused (team_do (team, 1, "group:g", "SetPrivateProperties", g_variant_new_parsed ("({'b': <%s>},)", large), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (team_do (team, 1, "resource:w", "ValidatePrivateProperties", g_variant_new_parsed ("({'Port': <'x'>, 'Prot': <1>},)"), NULL));
  problems = g_variant_get_child_value (team->result, 0);
  ck_assert_uint_eq (g_variant_n_children (problems), 2);
}
END_TEST

START_TEST (objects_are_renamed)
{
  team_single_make (team, "web", "server", NULL);
  team_single_make (team, "web", "other", NULL);
  ck_assert_fine (rename_to ("resource:server", "apache"));
  ck_assert_fine (rename_to ("resource:apache", "apache"));
  ck_assert_refused (rename_to ("resource:apache", "other"), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (rename_to ("resource:apache", ""), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_fine (rename_to ("resource:other", "server"));
  ck_assert_fine (rename_to ("group:web", "server"));
  ck_assert_fine (rename_to ("cluster", "production"));
  ck_assert_fine (rename_to ("node:n1", "left"));
  ck_assert_str_eq (cs_model_get_name (team->nodes->model, CS_OBJECT_CLUSTER, ""), "production");
  ck_assert_fine (team_do (team, 1, "cluster", "Find", g_variant_new ("(ss)", "resource", "apache"), NULL));
  ck_assert_refused (team_do (team, 1, "cluster", "Find", g_variant_new ("(ss)", "resource", "gone"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "cluster", "Find", g_variant_new ("(ss)", "host", "gone"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (objects_are_deleted)
{
  team_single_make (team, "web", "ip", NULL);
  team_single_make (team, "web", "server", "ip");
  ck_assert_refused (team_do (team, 1, "group:web", "Delete", NULL, NULL), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_refused (team_do (team, 1, "resource:ip", "Delete", NULL, NULL), CLUSTER_ERROR_DEPENDENT_EXISTS);
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 1000);
  ck_assert_refused (team_do (team, 1, "resource:server", "Delete", NULL, NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "group:web", "Delete", NULL, "{'destroy': <true>}"), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:server", "Delete", NULL, NULL));
  ck_assert_refused (team_do (team, 1, "resource:server", "Online", NULL, NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_CLOSE], 1);
  ck_assert_fine (team_do (team, 1, "group:web", "Delete", NULL, "{'destroy': <true>}"));
  ck_assert_ptr_null (team_resource (team, 1, "ip"));
  ck_assert_ptr_null (team_group (team, 1, "web"));
}
END_TEST

START_TEST (a_deleted_resource_no_longer_counts_in_its_group)
{
  g_autofree char *other = NULL;
  CsGroup *group;

  team_single_make (team, "web", "good", NULL);
  team_single_make (team, "web", "bad", NULL);
  ck_assert_fine (team_do (team, 1, "resource:bad", "SetProperties", g_variant_new_parsed ("({'RestartAction': <'none'>},)"), NULL));
  team_monitor (team, 1, "bad")->fail_online = 1;
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, NULL));
  team_run (team, 1000);
  group = team_group (team, 1, "web");
  ck_assert_uint_eq (group->state, CS_GROUP_FAILED);
  ck_assert_fine (team_do (team, 1, "resource:bad", "Delete", NULL, NULL));
  ck_assert_uint_eq (group->state, CS_GROUP_ONLINE);
  team_single_make (team, "other", NULL, NULL);
  other = team_single_path (team, CS_OBJECT_GROUP, "other");
  ck_assert_fine (team_do (team, 1, "resource:good", "MoveToGroup", g_variant_new ("(o)", other), NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "other")->state, CS_GROUP_OFFLINE);
  ck_assert_fine (team_do (team, 1, "group:web", "Offline", NULL, NULL));
  ck_assert_uint_eq (group->state, CS_GROUP_OFFLINE);
}
END_TEST

START_TEST (types_are_made_and_deleted)
{
  ck_assert_fine (team_do (team, 1, "cluster", "CreateResourceType", g_variant_new_parsed ("('legacy', 'Legacy', '/l.so', @a{sv} {})"), NULL));
  ck_assert_refused (team_do (team, 1, "cluster", "CreateResourceType", g_variant_new_parsed ("('legacy', 'L', '/l.so', @a{sv} {})"), NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (team_do (team, 1, "cluster", "CreateResourceType", g_variant_new_parsed ("('Big One', 'L', '/l.so', @a{sv} {})"), NULL), CLUSTER_ERROR_INVALID_NAME);
  ck_assert_refused (team_do (team, 1, "resource_type:app", "Delete", NULL, NULL), CLUSTER_ERROR_CORE_OBJECT);
  ck_assert_refused (create_resource ("none", "x", "app", "@a{sv} {}", "@a{sv} {}"), CLUSTER_ERROR_NOT_FOUND);
  team_single_make (team, "g", NULL, NULL);
  ck_assert_fine (create_resource ("g", "old", "legacy", "@a{sv} {}", "{'Free': <1>}"));
  ck_assert_refused (team_do (team, 1, "resource_type:legacy", "Delete", NULL, NULL), CLUSTER_ERROR_NOT_EMPTY);
  ck_assert_fine (team_do (team, 1, "resource:old", "Delete", NULL, NULL));
  ck_assert_fine (team_do (team, 1, "resource_type:legacy", "Delete", NULL, NULL));
}
END_TEST

START_TEST (dependencies_are_refused)
{
  g_autoptr(GString) many = g_string_new ("ip");
  g_autofree char *ip = NULL, *disk = NULL, *server = NULL, *foreign = NULL;

  team_single_make (team, "web", "ip", NULL);
  team_single_make (team, "web", "disk", "ip");
  team_single_make (team, "web", "server", "disk");
  team_single_make (team, "other", "foreign", NULL);
  ip = team_single_path (team, CS_OBJECT_RESOURCE, "ip");
  disk = team_single_path (team, CS_OBJECT_RESOURCE, "disk");
  server = team_single_path (team, CS_OBJECT_RESOURCE, "server");
  foreign = team_single_path (team, CS_OBJECT_RESOURCE, "foreign");
  ck_assert_refused (team_do (team, 1, "resource:ip", "AddDependency", g_variant_new ("(o)", server), NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_ptr_nonnull (strstr (team_last_error (team), "ip → server → disk → ip"));
  ck_assert_refused (team_do (team, 1, "resource:ip", "AddDependency", g_variant_new ("(o)", ip), NULL), CLUSTER_ERROR_DEPENDENCY_CYCLE);
  ck_assert_refused (team_do (team, 1, "resource:ip", "AddDependency", g_variant_new ("(o)", foreign), NULL), CLUSTER_ERROR_DIFFERENT_GROUP);
  ck_assert_refused (team_do (team, 1, "resource:ip", "AddDependency", g_variant_new ("(o)", "/org/cluster/resource/x"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "resource:ip", "RemoveDependency", g_variant_new ("(o)", server), NULL), CLUSTER_ERROR_DEPENDENCY_MISSING);
  ck_assert_refused (team_do (team, 1, "resource:ip", "SetDependencyExpression", g_variant_new ("(s)", "a |"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "resource:ip", "SetDependencyExpression", g_variant_new ("(s)", "nobody"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_fine (team_do (team, 1, "resource:server", "AddDependency", g_variant_new ("(o)", ip), NULL));
  ck_assert_refused (team_do (team, 1, "resource:server", "AddDependency", g_variant_new ("(o)", ip), NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_fine (team_do (team, 1, "resource:server", "RemoveDependency", g_variant_new ("(o)", ip), NULL));
  ck_assert_fine (team_do (team, 1, "resource:ip", "CanDependOn", g_variant_new ("(o)", server), NULL));
  for (guint i = 1; i < CS_EXPRESSION_TERMS_MAX; i++)
    g_string_append (many, " & ip");
  team_do (team, 1, "resource:server", "SetDependencyExpression", g_variant_new ("(s)", many->str), NULL);
  team_do (team, 1, "resource:server", "AddDependency", g_variant_new ("(o)", disk), NULL);
  ck_assert_ptr_nonnull (team_resource (team, 1, "server")->expression);
}
END_TEST

START_TEST (owners)
{
  const char *node = "/org/cluster/node/1";

  team_single_make (team, "web", "server", NULL);
  ck_assert_fine (team_do (team, 1, "group:web", "SetPreferredOwners", g_variant_new_parsed ("([%o],)", node), NULL));
  ck_assert_refused (team_do (team, 1, "group:web", "SetPreferredOwners", g_variant_new_parsed ("([%o, %o],)", node, node), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "group:web", "SetPreferredOwners", g_variant_new_parsed ("([objectpath '/org/cluster/node/2'],)"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "resource:server", "AddPossibleOwner", g_variant_new ("(o)", node), NULL), CLUSTER_ERROR_EXISTS);
  ck_assert_refused (team_do (team, 1, "resource:server", "RemovePossibleOwner", g_variant_new ("(o)", node), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_refused (team_do (team, 1, "group:web", "Move", g_variant_new ("(o)", "/"), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (team_do (team, 1, "group:web", "Move", g_variant_new ("(o)", node), NULL));
  ck_assert_refused (team_do (team, 1, "group:web", "Move", g_variant_new ("(o)", "/org/cluster/node/9"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_refused (team_do (team, 1, "group:web", "TestFailover", g_variant_new ("(o)", "/"), NULL), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_refused (team_do (team, 1, "group:web", "Online", g_variant_new ("(s)", "x"), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

static int
add_checkpoint (const char *resource,
                const char *path)
{
  return team_do (team, 1, resource, "AddCheckpoint", g_variant_new ("(s)", path), NULL);
}

START_TEST (checkpoints)
{
  static const char *const wrong[] = { "", "x", "/x", "/etc/", "/etc/../etc/x", "/etc//x", "/proc/self", "/run/x/y", "/tmp/x" };
  g_autoptr(GVariant) config = NULL, given = NULL;

  team_single_make (team, "web", "server", NULL);
  team_single_make (team, "web", "other", NULL);
  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    ck_assert_msg (add_checkpoint ("resource:server", wrong[i]) == CLUSTER_ERROR_INVALID_ARGUMENT, "%s", wrong[i]);
  ck_assert_int_eq (add_checkpoint ("resource:server", "/etc/app.conf"), -1);
  ck_assert_int_eq (add_checkpoint ("resource:server", "/etc/app.conf"), CLUSTER_ERROR_EXISTS);
  ck_assert_int_eq (add_checkpoint ("resource:other", "/etc/app.conf"), CLUSTER_ERROR_EXISTS);
  ck_assert_int_eq (add_checkpoint ("resource:server", "/etc/app"), -1);
  config = g_variant_ref_sink (cs_engine_get_config (team->nodes->engine, team_resource (team, 1, "server")->id));
  given = g_variant_lookup_value (config, "Checkpoints", G_VARIANT_TYPE (CS_CHECKPOINT_GIVEN_TYPE));
  ck_assert_uint_eq (g_variant_n_children (given), 2);
  ck_assert_refused (team_do (team, 1, "resource:server", "RemoveCheckpoint", g_variant_new ("(s)", "/etc/x"), NULL), CLUSTER_ERROR_NOT_FOUND);
  ck_assert_fine (team_do (team, 1, "resource:server", "RemoveCheckpoint", g_variant_new ("(s)", "/etc/app.conf"), NULL));
  ck_assert_int_eq (add_checkpoint ("resource:other", "/etc/app.conf"), -1);
}
END_TEST

START_TEST (a_disk_keeps_a_name_that_is_used)
{
  team_add_type (team, "{'Name': <'physical-disk'>, 'Module': <'/d.so'>, 'Traits': <{'DiskProperty': 'Path'}>}");
  team_add_type (team, "{'Name': <'fs'>, 'Module': <'/f.so'>, 'Properties': <[('Device', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'What')]>}");
  team_single_make (team, "g", NULL, NULL);
  ck_assert_fine (create_resource ("g", "web disk", "physical-disk", "@a{sv} {}", "@a{sv} {}"));
  ck_assert_fine (create_resource ("g", "data", "fs", "@a{sv} {}", "{'Device': <'/dev/cluster/web_disk'>}"));
  ck_assert_refused (rename_to ("resource:web disk", "web disk 2"), CLUSTER_ERROR_DEPENDENT_EXISTS);
  ck_assert_fine (team_do (team, 1, "resource:data", "SetPrivateProperties", g_variant_new_parsed ("({'Device': <'/dev/cluster/web_disk_2'>},)"), NULL));
  ck_assert_fine (rename_to ("resource:web disk", "web disk 2"));
}
END_TEST

/* Each call of a list seems to take a tenth of the limit. */
static gint64
read_slow_cpu_time (void)
{
  static gint64 time_us;

  return time_us += CS_CALLS_CPU_MAX_MS * G_TIME_SPAN_MILLISECOND / 10;
}

static void
note_code (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  *(int *) user_data = error != NULL ? error->code : -1;
}

static int
call_slowly (const char *method, guint count)
{
  g_autoptr(CsRequest) request = NULL;
  GVariantBuilder calls;
  int code = -2;

  g_variant_builder_init (&calls, G_VARIANT_TYPE ("a(osav)"));
  for (guint i = 0; i < count; i++)
    g_variant_builder_add_parsed (&calls, "(%o, 'SetProperties', [<{'Description': <'new'>}>])", team_group (team, 1, "web")->path);
  request = cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", method, g_variant_new ("(a(osav))", &calls), NULL, note_code, &code);
  request->author = g_strdup ("root");
  request->new_id = g_strdup ("00000000000000ff");
  request->read_cpu_time = read_slow_cpu_time;
  cs_engine_request (team->nodes[0].engine, request, &team->now);
  team_flush (&team->nodes[0]);
  team_run (team, 1000);
  return code;
}

START_TEST (a_list_of_calls_has_limited_processor_time)
{
  team_single_make (team, "web", NULL, NULL);
  ck_assert_fine (call_slowly ("Plan", 10));
  ck_assert_refused (call_slowly ("Plan", 11), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (call_slowly ("Apply", 11), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_str_eq (cs_properties_get_string (&team_group (team, 1, "web")->properties, CS_GROUP_DESCRIPTION), "");
  ck_assert_fine (call_slowly ("Apply", 10));
  ck_assert_str_eq (cs_properties_get_string (&team_group (team, 1, "web")->properties, CS_GROUP_DESCRIPTION), "new");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_is_made, names_are_refused, properties_are_refused, properties_are_set_and_reset, private_properties, objects_are_renamed,
    objects_are_deleted, a_deleted_resource_no_longer_counts_in_its_group, types_are_made_and_deleted, dependencies_are_refused, owners, checkpoints,
    a_disk_keeps_a_name_that_is_used, a_list_of_calls_has_limited_processor_time,
  };

  return team_check_run_single ("engine-calls", tests, G_N_ELEMENTS (tests));
}
