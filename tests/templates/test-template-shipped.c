/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <gio/gio.h>
#include <gmodule.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-template-checks.h"
#include "cluster-template-list.h"
#include "cs-type-description.h"

/* Every template that comes with us, against what the modules of plugins/ declare and what the installed agents take. */

static GHashTable *types;

/* The table of a module as the contract has it: aa{sv}. */
static GVariant *
ask_module (const char *type)
{
  g_autofree char *file = g_strdup_printf ("lib%s.so", g_str_has_suffix (type, "-replicated") ? "replicated-database" : type);
  g_autofree char *path = g_build_filename (g_getenv ("CLUSTER_BUILD_DIR"), "plugins", file, NULL);
  GModule *module = g_module_open (path, G_MODULE_BIND_LOCAL);
  const ClusterResourceTable *table;
  gpointer startup = NULL;
  GVariantBuilder rows;

  ck_assert_msg (module != NULL, "%s", g_module_error ());
  g_module_make_resident (module);
  ck_assert (g_module_symbol (module, CLUSTER_RESOURCE_STARTUP_SYMBOL, &startup));
  table = ((ClusterResourceStartup) startup) (type, CLUSTER_RESOURCE_ABI, CLUSTER_RESOURCE_ABI, NULL);
  g_variant_builder_init (&rows, G_VARIANT_TYPE ("aa{sv}"));
  for (const ClusterPropertySpec *spec = table->properties; spec->name != NULL; spec++)
    {
      g_variant_builder_open (&rows, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&rows, "{sv}", "name", g_variant_new_string (spec->name));
      g_variant_builder_add (&rows, "{sv}", "type", g_variant_new_string (spec->type));
      g_variant_builder_add (&rows, "{sv}", "required", g_variant_new_boolean ((spec->flags & CLUSTER_PROPERTY_REQUIRED) != 0));
      g_variant_builder_close (&rows);
    }
  return g_variant_ref_sink (g_variant_builder_end (&rows));
}

static void
load_types (void)
{
  static const char *const names[] = { "file-system", "generic-application", "generic-script", "generic-service", "ip-address", "network-name", "ocf-agent", "physical-disk",
                                       "postgresql-replicated", "redis-replicated", "replicated-volume", "virtual-machine" };

  if (types != NULL)
    return;
  types = g_hash_table_new (g_str_hash, g_str_equal);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    g_hash_table_insert (types, (gpointer) names[i], ask_module (names[i]));
}

static char *
make_answer (const ClusterTemplateQuestion *question,
             guint                          round)
{
  if (question->form == CLUSTER_TEMPLATE_CHOICE)
    return g_strdup (((ClusterTemplateChoice *) question->choices->pdata[round % question->choices->len])->value);
  if (question->form == CLUSTER_TEMPLATE_NUMBER)
    return g_strdup ("24");
  return g_strdup (question->form == CLUSTER_TEMPLATE_SWITCH ? "yes" : question->form == CLUSTER_TEMPLATE_LINES ? "a=b" : "x");
}

static void
check_required (const ClusterTemplate          *template,
                const ClusterBlueprintResource *resource)
{
  GVariant *table = g_hash_table_lookup (types, resource->from->type);

  for (gsize i = 0; i < g_variant_n_children (table); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (table, i), value = NULL;
      const char *name = "";
      gboolean is_required = FALSE;

      g_variant_lookup (row, "name", "&s", &name);
      g_variant_lookup (row, "required", "b", &is_required);
      value = g_variant_lookup_value (resource->private_properties, name, NULL);
      ck_assert_msg (!is_required || value != NULL, "%s: %s lacks %s", template->id, resource->name, name);
    }
}

/* An agent that is not on this machine cannot be asked. */
static void
check_agent (const ClusterTemplate          *template,
             const ClusterBlueprintResource *resource)
{
  g_autoptr(GVariant) parameters = g_variant_lookup_value (resource->private_properties, "Parameters", NULL);
  g_autofree char *file = NULL, *command = NULL, *text = NULL;
  const char *agent = "", *name;
  GVariantIter iter;

  if (!g_variant_lookup (resource->private_properties, "Agent", "&s", &agent) || !g_str_has_prefix (agent, "ocf:heartbeat:") || parameters == NULL)
    return;
  file = g_build_filename ("/usr/lib/ocf/resource.d/heartbeat", agent + strlen ("ocf:heartbeat:"), NULL);
  if (!g_file_test (file, G_FILE_TEST_IS_EXECUTABLE))
    return;
  command = g_strdup_printf ("env OCF_ROOT=/usr/lib/ocf %s meta-data", file);
  ck_assert (g_spawn_command_line_sync (command, &text, NULL, NULL, NULL));
  g_variant_iter_init (&iter, parameters);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, NULL))
    {
      g_autofree char *element = g_strdup_printf ("<parameter name=\"%s\"", name);

      ck_assert_msg (strstr (text, element) != NULL, "%s: %s does not take %s", template->id, agent, name);
    }
}

/* An agent is ended by its own limit, whatever PendingTimeoutMs is. */
static void
check_database (const ClusterBlueprintResource *resource)
{
  guint timeout_ms = 0;

  g_variant_lookup (resource->private_properties, "StartTimeoutMs", "u", &timeout_ms);
  ck_assert (!g_str_equal (resource->from->type, "ocf-agent") || timeout_ms == 900000);
}

/* Root writes nothing where clients do, and a second server finds its name taken. */
static void
check_nfs (const ClusterBlueprintResource *resource)
{
  g_autofree char *text = g_variant_print (resource->private_properties, FALSE);

  if (strstr (text, ":exportfs") != NULL)
    ck_assert_msg (strstr (text, "'directory': 'x/share'") != NULL && strstr (text, "'rmtab_backup': '../") != NULL, "%s", text);
  if (strstr (text, ":nfs-server") != NULL)
    ck_assert_str_eq (resource->name, "nfs-server");
}

static void
check_template (const ClusterTemplate *template,
                gboolean               answers_all,
                guint                  round)
{
  g_autoptr(GHashTable) answers = cluster_answers_new ();
  g_autoptr(ClusterBlueprint) blueprint = NULL;
  g_autoptr(GError) error = NULL;

  g_hash_table_insert (answers, g_strdup (CLUSTER_TEMPLATE_NAME), g_strdup ("web"));
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];

      if (answers_all || question->form == CLUSTER_TEMPLATE_CHOICE || (question->is_required && *question->fallback == '\0'))
        g_hash_table_insert (answers, g_strdup (question->id), make_answer (question, round));
    }
  /* A folder needs something that is mounted there. */
  if (!answers_all && g_hash_table_contains (answers, "directory"))
    g_hash_table_insert (answers, g_strdup ("disk"), g_strdup ("/dev/disk/by-id/x"));
  blueprint = cluster_blueprint_new (template, answers, types, &error);
  ck_assert_msg (blueprint != NULL, "%s: %s", template->id, error != NULL ? error->message : "");
  ck_assert_uint_ge (blueprint->resources->len, 1);
  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      check_required (template, blueprint->resources->pdata[i]);
      check_agent (template, blueprint->resources->pdata[i]);
      check_nfs (blueprint->resources->pdata[i]);
      if (g_str_equal (template->category, "database") && g_str_has_suffix (((ClusterBlueprintResource *) blueprint->resources->pdata[i])->name, "-server"))
        check_database (blueprint->resources->pdata[i]);
    }
}

START_TEST (all_make_what_the_modules_know)
{
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_free), templates = cluster_template_list (problems);

  ck_assert_msg (problems->len == 0, "%s", problems->len > 0 ? (char *) problems->pdata[0] : "");
  ck_assert_uint_ge (templates->len, 12);
  load_types ();
  for (guint i = 0; i < templates->len; i++)
    {
      ck_assert_ptr_null (cluster_template_find_missing (templates->pdata[i], types));
      for (guint round = 0; round < 3; round++)
        {
          check_template (templates->pdata[i], FALSE, round);
          check_template (templates->pdata[i], TRUE, round);
        }
    }
}
END_TEST

static const struct
{
  const char *answers;
  const char *expected[6];
  const char *absent;
  const char *template; /* NULL: service */
} storages[] = {
  { "unit=a.service", { "'ConfigurationPaths': <['unit:a.service']>" }, "ConfigurationTest" },
  { "address=192.0.2.1 unit=nginx", { "<['/etc/nginx', 'unit:nginx']>", "<'nginx -t -q'>" }, "apache", "web-server" },
  { "address=192.0.2.1 unit=apache2.service", { "'/etc/apache2'", "'Packages': <['apache2']>" }, "nginx", "web-server" },
  { "disk=/dev/sdb directory=/srv address=192.0.2.1 unit=postgresql@15-shop.service", { "<['/etc/postgresql/15/shop', ", "-D /etc/postgresql/15/shop " }, "main", "postgresql" },
  { "disk=/dev/sdb directory=/srv address=192.0.2.1 unit=postgresql.service", { "<['/etc/postgresql/15', " }, "ConfigurationTest", "postgresql" },
  { "address=192.0.2.1 unit=nginx", { "'HealthCheck': <'http://:80/'>" }, "CheckCommand", "web-server" },
  { "address=192.0.2.1 check=https://:8443/up", { "'HealthCheck': <'https://:8443/up'>" }, "CheckCommand", "web-server" },
  { "address=192.0.2.1 check=http://:81/", { "<'http://:81/'>" }, "HealthCheckMisses", "web-server" },
  { "unit=own.service check=https://:81/", { "<'https://:81/'>" }, "HealthCheckMisses", "service" },
  { "command=/bin/true check=http://:81/", { "<'http://:81/'>" }, "HealthCheckMisses", "program" },
  { "address=192.0.2.1 check=/bin/true", { "'HealthCheck': <'/bin/true'>", "'HealthCheckMisses': <uint32 3>" }, "http:", "web-server" },
  { "unit=own.service check=curl\thttp://a/", { "<'recover'>", "'HealthCheckTimeoutMs': <uint32 10000>" }, "CheckCommand", "service" },
  { "command=/bin/true check=/bin/false", { "'HealthCheck': <'/bin/false'>", "<'recover'>" }, "CheckCommand", "program" },
  { "unit=own.service check=socket://:81", { "<'socket://:81'>" }, "HealthCheckAction", "service" },
  { "address=192.0.2.1,,2001:db8::1/64", { "'a-addresses', 'same-node'", "'a-address', 'ip-address'", "'a-address-2', 'ip-address'", "<'2001:db8::1'>", "<uint32 64>" },
    "a-address-3", "load-balancer" },
  { "image=i options=-p8000:80", { "<'http://:8000/#status" }, "socket:", "container" },
  { "image=i options=-p53:53/udp\t--publish\t127.0.0.1:2222:22", { "<'socket://127.0.0.1:2222'>" }, "//:53", "container" },
  { "address=192.0.2.1 unit=own.service", { "'OutsideCheck': <'gateway'>" }, "'HealthCheck'", "service" },
  { "image=i options=--rm", { "'a-container'" }, "'HealthCheck'", "container" },
  { "disk=/dev/sdb directory=/srv", { "'/dev/cluster/a-disk'", "'generic-service', 'a-disk & a-files'" }, "Primary" },
  { "storage-type=lvm disk=/dev/sdb lvm-group=vg lvm-volume=lv directory=/srv",
    { "'a-lvm', 'ocf-agent', 'a-disk'", "'a-files', 'file-system', 'a-lvm'", "'/dev/vg/lv'", "'generic-service', 'a-lvm & a-files'" }, "/dev/cluster" },
  { "storage-type=none disk=/dev/sdb directory=/srv", { "'generic-service'" }, "a-disk" },
  { "storage-type=lvm lvm-group=vg", { "'generic-service', 'a-lvm'" }, "a-files" },
  { "storage-type=drbd drbd-resource=r0 directory=/srv address=192.0.2.1",
    { "'forbid defined drbd-outdated-r0'", "'a-drbd', 'ocf-agent', '', {'PrimaryOnly': <false>}", "'ip-address', '', {'OutsideCheck': <'gateway'>, 'PrimaryOnly': <true>}",
      "'a-address & a-drbd & a-files', {", "'/dev/drbd/by-res/r0/0'" }, "PlacementRules" },
  { "storage-type=drbd drbd-resource=r0 drbd-node=n1 drbd-peer=n3 disk=/dev/sdb", { "require #uname = 'n1' or #uname = 'n3'" }, "a-disk" },
  { "storage-type=drbd drbd-resource=r0 drbd-node=n1", { "(drbd-peer): A value is required" }, "a-drbd" },
  { "storage-type=replicated size=1G directory=/srv directories=/a,/b second-node=n2",
    { "<['/srv', '/a', '/b']>", "'PossibleOwners': <['n2']>", "'generic-service', 'a-volume'", "'SafeWithoutFencing': <'auto'>", "'InstanceCount': <uint32 2>" }, "<'yes'>" },
  { "storage-type=replicated directory=/srv", { "'Size': <'auto'>" }, "a-files" },
  { "storage-type=replicated address=192.0.2.1", { "'Size': <'auto'>", "<['/var/lib/mysql']>" }, "a-files", "mariadb" },
  { "storage-type=replicated size=1G address=192.0.2.1", { "<['/var/lib/mysql']>", "'SafeWithoutFencing': <'auto'>", "'a-address & a-volume'" }, "Rules", "mariadb" },
  { "storage-type=replicated size=1G address=192.0.2.1 way=agent data=/db without-fencing=no", { "<['/db']>", "'SafeWithoutFencing': <'no'>" }, "'SafeWithoutFencing': <'auto'>", "mariadb" },
  { "storage-type=drbd drbd-resource=r0 directory=/srv address=192.0.2.1", { "a-drbd" }, "SafeWithoutFencing", "mariadb" },
  { "address=192.0.2.1", { "needs storage", "--set=directory=/var/lib/postgresql", "--template=postgresql-replicated" }, "a-server", "postgresql" },
  { "address=192.0.2.1 storage-type=none", { "needs storage", "--set=storage-type=replicated" }, "a-server", "mariadb" },
  { "address=192.0.2.1 disk=/dev/sdb way=agent", { "needs storage" }, "a-server", "mariadb" },
  { "address=192.0.2.1 storage-type=drbd drbd-resource=r0", { "needs storage" }, "a-server", "postgresql" },
  { "storage-type=replicated size=1G address=192.0.2.1 unit=postgresql@16-x", { "<['/var/lib/postgresql/16/x']>", "'SafeWithoutFencing': <'auto'>" }, "a-files", "postgresql" },
  /* The question was a switch in release 0.5. */
  { "storage-type=replicated size=1G address=192.0.2.1 directory=/srv without-fencing=true", { "'SafeWithoutFencing': <'yes'>" }, "'SafeWithoutFencing': <'auto'>", "samba-share" },
  { "storage-type=replicated size=1G address=192.0.2.1 directory=/srv without-fencing=1", { "'SafeWithoutFencing': <'yes'>" }, "'SafeWithoutFencing': <'auto'>", "samba-share" },
  { "storage-type=replicated size=1G address=192.0.2.1 directory=/srv without-fencing=Off", { "'SafeWithoutFencing': <'no'>" }, "'SafeWithoutFencing': <'auto'>", "samba-share" },
  { "storage-type=replicated size=1G address=192.0.2.1 directory=/srv without-fencing=yes", { "<['/srv', '/var/lib/samba']>", "'SafeWithoutFencing': <'yes'>" }, "a-files", "samba-share" },
  { "storage-type=replicated size=1G domain=g directory=/srv", { "'virtual-machine', 'a-volume'" }, "'SafeWithoutFencing': <'yes'>", "virtual-machine" },
  { "storage-type=drbd directory=/srv", { "(drbd-resource): A value is required" }, "a-drbd" },
  { "storage-type=lvm lvm-group=vg directory=/srv", { "(lvm-volume): A value is required" }, "a-lvm" },
};

START_TEST (the_application_runs_on_its_storage)
{
  g_autoptr(ClusterTemplate) template = cluster_template_list_find (storages[_i].template != NULL ? storages[_i].template : "service", NULL);
  g_autoptr(GHashTable) answers = cluster_answers_new ();
  g_autofree char *line = g_strconcat ("name=a unit=a.service ", storages[_i].answers, NULL), *text = NULL;
  g_auto(GStrv) words = g_strsplit_set (line, " =", -1);
  g_autoptr(ClusterBlueprint) blueprint = NULL;
  g_autoptr(GVariant) arguments = NULL;
  g_autoptr(GError) error = NULL;

  load_types ();
  for (guint i = 0; words[i] != NULL; i += 2)
    g_hash_table_insert (answers, g_strdup (words[i]), g_strdup (words[i + 1]));
  if (cluster_template_find_question (template, "unit") == NULL)
    g_hash_table_remove (answers, "unit");
  blueprint = cluster_blueprint_new (template, answers, types, &error);
  if (blueprint != NULL)
    arguments = g_variant_ref_sink (cluster_blueprint_to_arguments (blueprint, NULL));
  text = arguments != NULL ? g_variant_print (arguments, FALSE) : g_strdup (error->message);
  for (guint i = 0; blueprint != NULL && strstr (line, "drbd") != NULL && i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];
      gboolean is_primary_only = FALSE;

      g_variant_lookup (resource->properties, "PrimaryOnly", "b", &is_primary_only);
      ck_assert_int_eq (is_primary_only, !g_str_equal (resource->name, "a-drbd"));
    }
  for (guint i = 0; storages[_i].expected[i] != NULL; i++)
    ck_assert_msg (strstr (text, storages[_i].expected[i]) != NULL, "%s is not in %s", storages[_i].expected[i], text);
  ck_assert_msg (strstr (text, storages[_i].absent) == NULL, "%s", text);
}
END_TEST

static const struct
{
  const char *type;
  const char *properties;
  const char *expected;
  const char *absent;
} existing[] = {
  { "generic-service", "{'ServiceName': <'nginx'>}", "'HealthCheck': <'http://:80/'>", "<uint32 1000>" },
  { "generic-service", "{'ServiceName': <'nginx'>, 'CheckCommand': <'true'>}", "'HealthCheckMisses'", "'HealthCheck'" },
  { "generic-service", "{'ServiceName': <'haproxy.service'>}", "'HealthCheck': <'http://:80/'>", "nginx" },
  { "generic-service", "{'ServiceName': <'smbd.service'>}", "<'smb://:445'>", "PendingTimeoutMs" },
  { "generic-service", "{'ServiceName': <'postgresql@16-main.service'>}", "<['postgresql-16']>", "PendingTimeoutMs" },
  { "generic-service", "{'ServiceName': <'own.service'>}", "<['unit:own.service']>", "HealthCheck" },
  { "ocf-agent", "{'Agent': <'ocf:heartbeat:mysql'>}", "<'env HOME=/root mysqladmin ping'>", "postgres" },
  { "ocf-agent", "{'Agent': <'ocf:heartbeat:podman'>, 'Parameters': <{'run_opts': '-p 81:80'}>}", "<'http://:81/",
    "mysql" },
  { "ocf-agent", "{'Agent': <'ocf:heartbeat:Dummy'>}", "nothing", "Packages" },
  { "redis-replicated", "{'Replication': <'strict'>, 'Port': <uint32 7000>}", "<'tcp://:7000'>", "6379" },
  { "redis-replicated", "{'Replication': <'synchronous'>}", "<'tcp://:6379'>", "HealthCheck" },
  { "redis-replicated", "{'Replication': <'strict'>}", "<'tcp://:6379'>", "HealthCheck" },
  { "ip-address", "{'Address': <'192.0.2.1'>}", "nothing", "gateway" },
};

START_TEST (an_existing_resource_gets_the_checks_of_its_template)
{
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_free), templates = cluster_template_list (problems);
  g_autoptr(GVariant) properties = g_variant_ref_sink (g_variant_new_parsed (existing[_i].properties)), checks = NULL;
  g_autofree char *text = NULL;

  load_types ();
  checks = cluster_template_checks_find (templates, existing[_i].type, g_hash_table_lookup (types, existing[_i].type), properties);
  text = checks != NULL ? g_variant_print (checks, FALSE) : g_strdup ("nothing");
  ck_assert_msg (strstr (text, existing[_i].expected) != NULL && strstr (text, existing[_i].absent) == NULL, "%s", text);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("shipped templates");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 30);
  tcase_add_test (all, all_make_what_the_modules_know);
  tcase_add_loop_test (all, the_application_runs_on_its_storage, 0, G_N_ELEMENTS (storages));
  tcase_add_loop_test (all, an_existing_resource_gets_the_checks_of_its_template, 0, G_N_ELEMENTS (existing));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
