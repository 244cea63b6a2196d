/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>

#include "cs-attributes.h"
#include "cs-demo-content.h"
#include "cs-demo-guests.h"
#include "cs-event.h"
#include "cs-path.h"

#define POWER_ID "00000000000000f0"
#define RESOURCES_PER_GROUP 10

typedef struct
{
  const char *name;
  const char *type;
  const char *needs;    /* (nullable): names of resources of the group, in brackets */
  const char *values;   /* private properties, text of an a{sv} */
  const char *more;     /* (nullable): common ones */
} Resource;

typedef struct
{
  const char *name;
  const char *description;
  guint node;           /* where it is; 0: offline, at the first */
  const char *more;     /* (nullable): common properties, text of an a{sv} */
  Resource resources[8];
} Group;

static const Group groups[] = {
  { "web-shop", N_("Public website"), 1, "{'PreferredOwners': <['1', '2']>, 'Priority': <uint32 3000>}",
    { { "shop-address", "ip-address", NULL, "{'Address': <'192.0.2.80'>, 'PrefixLength': <uint32 24>}" },
      { "shop-name", "network-name", "[shop-address]", "{'HostName': <'shop.example.org'>, 'Addresses': <['192.0.2.80']>}" },
      { "shop-files", "file-system", NULL, "{'Device': <'files.example.org:/shop'>, 'MountPoint': <'/srv/shop'>, 'FileSystemType': <'nfs'>}" },
      { "shop-server", "generic-service", "[shop-address] & [shop-files]", "{'ServiceName': <'nginx.service'>}",
        "{'HealthCheck': <'http://:80/'>, 'ConfigurationPaths': <['/etc/nginx']>, 'ConfigurationTest': <'nginx -t'>, 'Packages': <['nginx']>}" } } },
  { "database", N_("Orders and inventory"), 2, "{'PreferredOwners': <['2', '3']>, 'Priority': <uint32 4000>}",
    { { "database-disk", "physical-disk", NULL, "{'Path': <'/dev/disk/by-id/wwn-0x5000c500a1b2c3d4'>}" },
      { "database-files", "file-system", "[database-disk]", "{'Device': <'UUID=6a1e4f0c-52b7-4c39-9d0e-7f3a1b2c4d5e'>, 'MountPoint': <'/var/lib/postgresql'>, 'FileSystemType': <'ext4'>}" },
      { "database-address", "ip-address", NULL, "{'Address': <'192.0.2.90'>, 'PrefixLength': <uint32 24>}" },
      { "database-inner-address", "ip-address", NULL, "{'Address': <'192.0.2.91'>, 'PrefixLength': <uint32 24>}" },
      { "database-name", "network-name", "[database-address] | [database-inner-address]", "{'HostName': <'db.example.org'>, 'Addresses': <['192.0.2.90', '192.0.2.91']>}" },
      { "database-server", "generic-service", "[database-files] & ([database-address] | [database-inner-address])", "{'ServiceName': <'postgresql.service'>}",
        "{'HealthCheck': <'postgresql://:5432'>}" } } },
  { "file-share", N_("Shared documents"), 3, "{'PreferredOwners': <['3']>}",
    { { "share-disk", "physical-disk", NULL, "{'Path': <'/dev/disk/by-id/wwn-0x5000c500a1b2c3e8'>}" },
      { "share-files", "file-system", "[share-disk]", "{'Device': <'UUID=0d9b7c11-8e3f-4f62-a7c5-2b1d0e9f8a76'>, 'MountPoint': <'/srv/share'>, 'FileSystemType': <'xfs'>}" },
      { "share-address", "ip-address", NULL, "{'Address': <'192.0.2.91'>, 'PrefixLength': <uint32 24>}" },
      { "share-server", "generic-service", "[share-files] & [share-address]", "{'ServiceName': <'smbd.service'>}",
        "{'HealthCheck': <'smb://:445'>}" } } },
  { "mail", N_("Mail for example.org"), 3, NULL,
    { { "mail-address", "ip-address", NULL, "{'Address': <'192.0.2.25'>, 'PrefixLength': <uint32 24>}" },
      { "mail-files", "file-system", NULL, "{'Device': <'UUID=b8f2a6d4-1c5e-4a90-8d7b-3e6f5a4c2b10'>, 'MountPoint': <'/var/mail'>}" },
      { "mail-transport", "generic-service", "[mail-address] & [mail-files]", "{'ServiceName': <'postfix.service'>}",
        "{'HealthCheck': <'socket://:25'>}" },
      { "mail-boxes", "generic-service", "[mail-address] & [mail-files]", "{'ServiceName': <'dovecot.service'>}",
        "{'HealthCheck': <'socket://:143'>}" } } },
  { "dns-1", N_("Kept on a different node than dns-2"), 1, "{'AntiAffinity': <['dns']>, 'Priority': <uint32 4500>}",
    { { "dns-1-address", "ip-address", NULL, "{'Address': <'192.0.2.53'>, 'PrefixLength': <uint32 24>}" },
      { "dns-1-server", "generic-service", "[dns-1-address]", "{'ServiceName': <'bind9@one.service'>}",
        "{'HealthCheck': <'socket://:53'>}" } } },
  { "dns-2", N_("Kept on a different node than dns-1"), 2, "{'AntiAffinity': <['dns']>, 'Priority': <uint32 4500>}",
    { { "dns-2-address", "ip-address", NULL, "{'Address': <'192.0.2.54'>, 'PrefixLength': <uint32 24>}" },
      { "dns-2-server", "generic-service", "[dns-2-address]", "{'ServiceName': <'bind9@two.service'>}",
        "{'HealthCheck': <'socket://:53'>}" } } },
  { "wiki", N_("Internal knowledge base"), 2, NULL,
    { { "wiki-address", "ip-address", NULL, "{'Address': <'192.0.2.82'>, 'PrefixLength': <uint32 24>}" },
      { "wiki-server", "generic-application", "[wiki-address]", "{'CommandLine': <'/usr/bin/wiki --port 80'>, 'User': <'www-data'>}",
        "{'HealthCheck': <'http://:80/'>}" } } },
  { "printing", N_("Print server"), 1, NULL,
    { { "printing-address", "ip-address", NULL, "{'Address': <'192.0.2.63'>, 'PrefixLength': <uint32 24>}" },
      { "printing-server", "generic-service", "[printing-address]", "{'ServiceName': <'cups.service'>}",
        "{'HealthCheck': <'http://:631/'>}" } } },
  { "builds", N_("Fails because its program was moved. Correct CommandLine, then bring it online"), 3, NULL,
    { { "builds-address", "ip-address", NULL, "{'Address': <'192.0.2.70'>, 'PrefixLength': <uint32 24>}" },
      { "builds-runner", "generic-application", "[builds-address]", "{'CommandLine': <'/missing/runner --all'>}", "{'RestartAction': <'none'>, 'HealthCheck': <'http://:8080/'>}" } } },
  { "reports", N_("Brought online for month-end reporting"), 0, NULL,
    { { "reports-writer", "generic-script", NULL, "{'ScriptPath': <'/usr/local/lib/reports'>}" } } },
};

static const struct
{
  guint hours_ago;
  const char *severity;
  const char *kind;
  guint node;
  const char *message;
} past[] = {
  { 73, CS_EVENT_NOTICE, "node-up", 1, N_("Node “%s” is up") },
  { 72, CS_EVENT_NOTICE, "node-up", 2, N_("Node “%s” is up") },
  { 72, CS_EVENT_NOTICE, "node-up", 3, N_("Node “%s” is up") },
  { 26, CS_EVENT_WARNING, "node-down", 3, N_("Node “%s” is down; it owned no groups") },
  { 25, CS_EVENT_NOTICE, "node-up", 3, N_("Node “%s” is up") },
};

/**
 * cs_demo_content_dup_node_name:
 * @node: number of a node
 *
 * Returns: (transfer full): its name
 */
char *
cs_demo_content_dup_node_name (guint32 node)
{
  static const char *const names[] = { "oak", "elm", "ash", "fir", "yew", "bay" };

  return node <= G_N_ELEMENTS (names) ? g_strdup (names[node - 1]) : g_strdup_printf ("tree%u", node);
}

/**
 * cs_demo_content_dup_addresses:
 * @node: number of a node
 *
 * Returns: (transfer full): its address on each network
 */
char **
cs_demo_content_dup_addresses (guint32 node)
{
  char **addresses = g_new0 (char *, 3);

  addresses[0] = g_strdup_printf ("192.0.2.%u", 100 + node);
  addresses[1] = g_strdup_printf ("198.51.100.%u", 100 + node);
  return addresses;
}

/* Clients do not translate descriptions, so these are stored in the language of the user who starts the demo. */
static GVariant *
new_description (const char *text)
{
  locale_t users = newlocale (LC_ALL_MASK, "", (locale_t) 0), before = uselocale (users);
  GVariant *description = g_variant_new_string (_(text));

  uselocale (before);
  if (users != (locale_t) 0)
    freelocale (users);
  return description;
}

static void
set (CsTransaction *change,
     const char    *folder,
     const char    *id,
     const char    *name,
     GVariant      *value)
{
  g_autofree char *key = g_strdup_printf ("/%s/%s/%s", folder, id, name);

  cs_transaction_set (change, key, value);
}

static void
set_name (CsTransaction *change,
          const char    *folder,
          CsObjectKind   kind,
          const char    *id,
          const char    *name)
{
  g_autofree char *key = g_strdup_printf ("/names/%s/%s", cs_path_kind_to_string (kind), name);

  set (change, folder, id, "Name", g_variant_new_string (name));
  cs_transaction_set (change, key, g_variant_new_string (id));
}

/* @values: (nullable): text of an a{sv}; @below: `private/` or nothing */
static void
set_all (CsTransaction *change,
         const char    *folder,
         const char    *id,
         const char    *below,
         const char    *values)
{
  g_autoptr(GVariant) all = values != NULL ? g_variant_parse (G_VARIANT_TYPE_VARDICT, values, NULL, NULL, NULL) : NULL;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (all == NULL)
    return;
  g_variant_iter_init (&iter, all);
  while (g_variant_iter_next (&iter, "{&sv}", &name, &value))
    {
      g_autofree char *whole = g_strconcat (below, name, NULL);

      set (change, folder, id, whole, value);
      g_variant_unref (value);
    }
}

static void
add_node (CsTransaction *change,
          guint32        node)
{
  g_autofree char *id = g_strdup_printf ("%u", node), *name = cs_demo_content_dup_node_name (node);
  g_auto(GStrv) addresses = cs_demo_content_dup_addresses (node);
  const char *const levels[] = { POWER_ID, NULL };
  GVariant *level = g_variant_new_strv (levels, -1);

  set_name (change, "nodes", CS_OBJECT_NODE, id, name);
  set (change, "nodes", id, "Addresses", g_variant_new_strv ((const char *const *) addresses, -1));
  set (change, "nodes", id, "FenceLevels", g_variant_new_array (NULL, &level, 1));
  set (change, "nodes", id, "Attributes", g_variant_new_parsed ("{'site': %s}", node % 3 != 0 ? "east" : "west"));
  set (change, "nodes", id, "Capacity", g_variant_new_parsed ("{'cpu': '16', 'memory': '64G'}"));
}

static void
add_surroundings (CsTransaction *change)
{
  set_name (change, "networks", CS_OBJECT_NETWORK, "0", "office");
  set_name (change, "networks", CS_OBJECT_NETWORK, "1", "storage");
  set (change, "networks", "1", "Role", g_variant_new_string ("internal"));
  set_name (change, "fence-devices", CS_OBJECT_FENCE_DEVICE, POWER_ID, "power-strip");
  set (change, "fence-devices", POWER_ID, "Agent", g_variant_new_string ("fence_apc"));
  set (change, "fence-devices", POWER_ID, "Description", new_description (N_("Switched power distribution unit for the nodes")));
  set_all (change, "fence-devices", POWER_ID, "private/", "{'ip': <'198.51.100.9'>}");
}

static void
add_group (CsTransaction *change,
           const char    *id,
           const char    *name,
           guint          node)
{
  g_autofree char *owner = g_strdup_printf ("%u", MAX (node, 1));

  set_name (change, "groups", CS_OBJECT_GROUP, id, name);
  set (change, "groups", id, "Owner", g_variant_new_string (owner));
  set (change, "groups", id, "PersistentState", g_variant_new_boolean (node != 0));
}

static void
add_resource (CsTransaction *change,
              const char    *id,
              const char    *name,
              const char    *type,
              const char    *group)
{
  set_name (change, "resources", CS_OBJECT_RESOURCE, id, name);
  set (change, "resources", id, "Type", g_variant_new_string (type));
  set (change, "resources", id, "Group", g_variant_new_string (group));
}

static char *
make_id (guint group,
         guint resource)
{
  return g_strdup_printf ("%013x%03x", group + 1, resource);
}

/* The names in @needs become ids. */
static char *
resolve (const Group *group,
         guint        number,
         const char  *needs)
{
  GString *text = g_string_new (needs);

  for (guint i = 0; i < G_N_ELEMENTS (group->resources) && group->resources[i].name != NULL; i++)
    {
      g_autofree char *id = make_id (number, i + 1), *name = g_strdup_printf ("[%s]", group->resources[i].name);

      g_string_replace (text, name, id, 0);
    }
  return g_string_free (text, FALSE);
}

static guint
add_example (CsTransaction *change,
             guint          number,
             guint          n_nodes)
{
  const Group *group = &groups[number];
  g_autofree char *group_id = make_id (number, 0);
  guint n = 0;

  add_group (change, group_id, group->name, MIN (group->node, n_nodes));
  set (change, "groups", group_id, "Description", new_description (group->description));
  if (n_nodes >= 3)
    set_all (change, "groups", group_id, "", group->more);
  for (; n < G_N_ELEMENTS (group->resources) && group->resources[n].name != NULL; n++)
    {
      const Resource *resource = &group->resources[n];
      g_autofree char *id = make_id (number, n + 1), *needs = resource->needs != NULL ? resolve (group, number, resource->needs) : NULL;

      add_resource (change, id, resource->name, resource->type, group_id);
      if (needs != NULL)
        set (change, "resources", id, "DependencyExpression", g_variant_new_string (needs));
      set_all (change, "resources", id, "private/", resource->values);
      set_all (change, "resources", id, "", resource->more);
    }
  return n;
}

/* A promotable clone. The simulated agent sets no scores, so they are permanent. */
static guint
add_clone (CsTransaction *change,
           guint          number,
           guint          n_nodes)
{
  g_autofree char *id = make_id (number, 0), *server = make_id (number, 1), *address = make_id (number, 2);

  set_name (change, "groups", CS_OBJECT_GROUP, id, "sessions");
  set (change, "groups", id, "Description", new_description (N_("Replicated to every node, with one primary")));
  set_all (change, "groups", id, "", "{'Clone': <true>, 'PrimaryCount': <uint32 1>, 'PersistentState': <true>}");
  add_resource (change, server, "sessions-server", "ocf-agent", id);
  set (change, "resources", server, "private/Agent", g_variant_new_string ("ocf:heartbeat:redis"));
  set (change, "resources", server, "HealthCheck", g_variant_new_string ("redis://:6379"));
  add_resource (change, address, "sessions-address", "ip-address", id);
  set (change, "resources", address, "PrimaryOnly", g_variant_new_boolean (TRUE));
  set_all (change, "resources", address, "private/", "{'Address': <'192.0.2.79'>, 'PrefixLength': <uint32 24>}");
  for (guint node = 1; node <= n_nodes; node++)
    {
      g_autofree char *node_id = g_strdup_printf ("%u", node);

      cs_attributes_put (change, node_id, CS_ATTRIBUTE_SCORE_PREFIX "sessions-server", node == 1 ? "1000" : "1",
                         CS_ATTRIBUTE_PERMANENT);
    }
  return 2;
}

static guint
add_guest (CsTransaction     *change,
           guint              number,
           guint              n_nodes,
           const CsDemoGuest *guest)
{
  g_autofree char *group_id = make_id (number, 0), *id = make_id (number, 1);
  g_autofree char *group_name = g_strconcat ("vm-", guest->name, NULL), *name = g_strconcat (group_name, "-machine", NULL);
  g_autofree char *demands = g_strdup_printf ("{'ReportedDemands': <{'cpu': '%u', 'memory': '%u'}>}", guest->n_cpus, guest->memory_gib * 1024);

  add_group (change, group_id, group_name, MIN (guest->node, n_nodes));
  set (change, "groups", group_id, "Description", new_description (N_("Virtual machine that migrates live")));
  add_resource (change, id, name, "virtual-machine", group_id);
  set (change, "resources", id, "private/Domain", g_variant_new_string (guest->name));
  set_all (change, "resources", id, "", demands);
  return 1;
}

/* What such a resource needs to come online: private properties, text of an a{sv}. */
static char *
describe_another (const char *name,
                  guint       number,
                  guint       type)
{
  if (type == 0)
    return g_strdup_printf ("{'Address': <'10.%u.%u.%u'>, 'PrefixLength': <uint32 8>}", number / 62500, number / 250 % 250, number % 250 + 1);
  if (type == 1)
    return g_strdup_printf ("{'Device': <'LABEL=%s'>, 'MountPoint': <'/srv/%s'>}", name, name);
  return g_strdup_printf ("{'ServiceName': <'%s.service'>}", name);
}

/* One of many that are alike. */
static guint
add_another (CsTransaction *change,
             guint          number,
             guint          n_nodes,
             guint          n_resources)
{
  static const char *const types[] = { "ip-address", "file-system", "generic-service" };
  g_autofree char *group_id = make_id (number, 0), *group_name = g_strdup_printf ("application-%u", number);

  add_group (change, group_id, group_name, number % n_nodes + 1);
  for (guint i = 0; i < n_resources; i++)
    {
      g_autofree char *id = make_id (number, i + 1), *before = make_id (number, i), *name = g_strdup_printf ("%s-%u", group_name, i + 1);
      g_autofree char *values = describe_another (name, number * RESOURCES_PER_GROUP + i, i % G_N_ELEMENTS (types));

      add_resource (change, id, name, types[i % G_N_ELEMENTS (types)], group_id);
      set_all (change, "resources", id, "private/", values);
      if (i % G_N_ELEMENTS (types) != 0)
        set (change, "resources", id, "DependencyExpression", g_variant_new_string (before));
    }
  return n_resources;
}

static void
add_past (CsTransaction *change,
          guint          n_nodes)
{
  for (guint i = 0; i < G_N_ELEMENTS (past); i++)
    {
      g_autofree char *id = g_strdup_printf ("%u", past[i].node), *name = cs_demo_content_dup_node_name (past[i].node), *path = cs_path_build (CS_OBJECT_NODE, id);
      g_autofree char *message = g_strdup_printf (_(past[i].message), name);

      if (past[i].node <= n_nodes)
        cs_transaction_add_event (change, cs_event_new (g_get_real_time () - past[i].hours_ago * G_TIME_SPAN_HOUR, past[i].severity, past[i].kind, path, name, NULL, NULL, message));
    }
}

/* Adds small groups to a cluster that has @first groups, until it has @end. */
void
cs_demo_content_add_groups (CsTransaction *change,
                            guint          n_nodes,
                            guint          first,
                            guint          end)
{
  for (guint number = first; number < end; number++)
    add_another (change, number, n_nodes, CS_DEMO_SMALL_GROUP);
}

/**
 * cs_demo_content_add:
 * @first: the transaction that makes the cluster
 * @content: a #CsDemoContent
 *
 * A #CsServiceFound: adds nodes, networks, groups and resources, and some events of the last days.
 */
void
cs_demo_content_add (CsTransaction *first,
                     gpointer       content)
{
  const CsDemoContent *self = content;
  guint n_resources = 0, number = 0;

  for (guint32 node = 1; node <= self->n_nodes; node++)
    add_node (first, node);
  cs_transaction_set (first, "/cluster/LastNodeId", g_variant_new_uint32 (self->n_nodes));
  add_surroundings (first);
  for (; number < G_N_ELEMENTS (groups); number++)
    n_resources += add_example (first, number, self->n_nodes);
  n_resources += add_clone (first, number++, self->n_nodes);
  for (const CsDemoGuest *guest = cs_demo_guests; guest->name != NULL; guest++)
    if (guest->node != 0)
      n_resources += add_guest (first, number++, self->n_nodes, guest);
  for (; n_resources < self->n_resources; number++)
    n_resources += add_another (first, number, self->n_nodes, MIN (RESOURCES_PER_GROUP, self->n_resources - n_resources));
  add_past (first, self->n_nodes);
}
