/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cs-demo-control.h"
#include "cs-demo-guests.h"
#include "cs-observation.h"

/* What the modules of plugins/ would answer on machines that are only played: enough to see how a resource is made and changed. */

#define N_MACHINES 3

/* @states: how it is on each machine, the fourth as the first; NULL: it is not there; after a “!”: why it cannot be used */
static const struct
{
  const char *type;
  const char *property;
  const char *value;
  const char *description;
  const char *states[N_MACHINES];
} choices[] = {
  { "physical-disk", "Path", "/dev/disk/by-id/wwn-0x5000c500a1b2c3d4", "4.0 TB, ST4000NM0035, ext4, database", { "/dev/sdb", "!/dev/sdb is in use", "/dev/sdb" } },
  { "physical-disk", "Path", "/dev/disk/by-id/wwn-0x5000c500a1b2c3e8", "8.0 TB, ST8000NM0055, xfs, share", { "/dev/sdc", "/dev/sdc", "!/dev/sdc is in use" } },
  { "physical-disk", "Path", "/dev/disk/by-id/wwn-0x5000c500a1b2c3f0", "2.0 TB, MZ7LH1T9", { "/dev/sdd", "/dev/sdd", NULL } },
  { "physical-disk", "Path", "/dev/disk/by-id/wwn-0x5000c500a1b2c3f8", "4.0 TB, ST4000NM0035", { "/dev/sde", "/dev/sde", "/dev/sde" } },
  { "physical-disk", "Path", "/dev/disk/by-id/nvme-eui.0025385b71b0a1c2", "512.1 GB, MZVLB512", { "!/dev/nvme0n1 is in use", "!/dev/nvme0n1 is in use", "!/dev/nvme0n1 is in use" } },
  { "file-system", "Device", "UUID=6a1e4f0c-52b7-4c39-9d0e-7f3a1b2c4d5e", "ext4, database", { "/dev/sdb", "/dev/sdb on /var/lib/postgresql", "/dev/sdb" } },
  { "file-system", "Device", "UUID=0d9b7c11-8e3f-4f62-a7c5-2b1d0e9f8a76", "xfs, share", { "/dev/sdc", "/dev/sdc", "/dev/sdc on /srv/share" } },
  { "file-system", "Device", "UUID=0b5b2c1e-6d0f-4c53-9a55-0f3ad8e7c101", "ext4, pages", { "/dev/sdd1", "/dev/sdd1", NULL } },
  { "file-system", "FileSystemType", "ext4", "", { "", "", "" } },
  { "file-system", "FileSystemType", "xfs", "", { "", "", "" } },
  { "file-system", "FileSystemType", "btrfs", "", { "", "", NULL } },
  { "generic-service", "ServiceName", "apache2.service", "The Apache HTTP Server", { "stopped", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "bind9.service", "BIND Domain Name Server", { "stopped", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "cups.service", "CUPS Scheduler", { "running", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "dovecot.service", "Dovecot IMAP/POP3 email server", { "stopped", "stopped", "running" } },
  { "generic-service", "ServiceName", "mariadb.service", "MariaDB database server", { "stopped", NULL, "stopped" } },
  { "generic-service", "ServiceName", "nginx.service", "A high performance web server and a reverse proxy server", { "running", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "postfix.service", "Postfix Mail Transport Agent", { "stopped", "stopped", "running" } },
  { "generic-service", "ServiceName", "postgresql@15-main.service", "PostgreSQL Cluster 15-main", { "stopped", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "postgresql.service", "PostgreSQL RDBMS", { "stopped", "running", "stopped" } },
  { "generic-service", "ServiceName", "redis-server.service", "Advanced key-value store", { "stopped", "stopped", "stopped" } },
  { "generic-service", "ServiceName", "smbd.service", "Samba SMB Daemon", { "stopped", "stopped", "running" } },
  { "generic-service", "ServiceName", "ssh.service", "OpenBSD Secure Shell server", { "running, starts at boot", "running, starts at boot", "running, starts at boot" } },
  { "network-name", "Server", "192.0.2.53", "DNS server used by this node", { "", "", "" } },
  { "network-name", "Server", "192.0.2.54", "DNS server used by this node", { "", "", "" } },
  { "network-name", "Zone", "example.org", "domain of this node", { "", "", "" } },
  { "ip-address", "Address", "192.0.2.0/24", "eth0", { "", "", "" } },
  { "ip-address", "Address", "198.51.100.0/24", "eth1", { "", "", "" } },
  { "ip-address", "Interface", "eth0", "up, 192.0.2.0/24", { "", "", "" } },
  { "ip-address", "Interface", "eth1", "up, 198.51.100.0/24", { "", "", "" } },
  { "ocf-agent", "Agent", "ocf:heartbeat:podman", "", { "", "", "" } },
  { "ocf-agent", "Agent", "ocf:heartbeat:pgsql", "", { "", "", "" } },
  { "ocf-agent", "Agent", "ocf:heartbeat:redis", "", { "", "", "" } },
};

static const struct
{
  const char *directory;
  const char *name;
  guint mode; /* 0: a directory */
  guint64 size;
} files[] = {
  { "/", "etc", 0, 0 }, { "/", "srv", 0, 0 }, { "/", "usr", 0, 0 }, { "/etc", "bind", 0, 0 }, { "/etc", "hosts", 0644, 221 }, { "/etc/bind", "named.conf", 0644, 463 },
  { "/etc/bind", "shop.key", 0600, 118 }, { "/srv", "share", 0, 0 }, { "/srv", "shop", 0, 0 }, { "/usr", "bin", 0, 0 }, { "/usr", "local", 0, 0 },
  { "/usr/bin", "busybox", 0755, 768000 }, { "/usr/bin", "python3", 0755, 6831736 }, { "/usr/bin", "runner", 0755, 412160 }, { "/usr/bin", "runner.conf", 0644, 812 },
  { "/usr/bin", "wiki", 0755, 91424 }, { "/usr/local", "lib", 0, 0 }, { "/usr/local/lib", "reports", 0755, 5120 },
};

static GVariant *
list_choices (const char *type,
              GVariant   *input,
              guint32     node)
{
  g_auto(GVariantBuilder) list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *property = cluster_lookup_text (input, "property");

  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    {
      const char *state = choices[i].states[(node - 1) % N_MACHINES];

      if (state == NULL || !g_str_equal (choices[i].type, type) || !g_str_equal (choices[i].property, property))
        continue;
      g_variant_builder_open (&list, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&list, "{sv}", "value", g_variant_new_string (choices[i].value));
      g_variant_builder_add (&list, "{sv}", "description", g_variant_new_string (choices[i].description));
      if (*state == '!')
        g_variant_builder_add (&list, "{sv}", "problem", g_variant_new_string (state + 1));
      else
        g_variant_builder_add (&list, "{sv}", "state", g_variant_new_string (state));
      g_variant_builder_close (&list);
    }
  return g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&list));
}

/* Others are at the begin of the subnet, the played machines in its middle. Where the addresses of resources are, nobody knows here. */
static gboolean
is_strange (GInetAddress *address)
{
  guint8 last = g_inet_address_to_bytes (address)[3];

  return g_inet_address_get_family (address) == G_SOCKET_FAMILY_IPV4 && (last < 20 || (last > 100 && last < 104));
}

static GVariant *
check_address (GVariant *input)
{
  const char *text = cluster_lookup_text (input, "Address"), *interface = g_str_has_prefix (text, "198.") ? "eth1" : "eth0";
  g_autoptr(GInetAddress) address = g_inet_address_new_from_string (text);
  gboolean is_free = address != NULL && !is_strange (address);
  g_autofree char *message = NULL;

  if (address == NULL)
    message = g_strdup_printf (_("'%.64s' is not a valid IPv4 or IPv6 address; use a form such as 192.0.2.7 or 2001:db8::7, and set the prefix length in PrefixLength"), text);
  else if (is_free)
    message = g_strdup_printf (_("%s is free on '%s' (prefix length %u)"), text, interface, 24);
  else
    message = g_strdup_printf (_("%s is in use on '%s' by the machine with MAC address %s"), text, interface, "52:54:00:3a:9c:1e");
  if (address == NULL)
    return g_variant_new_parsed ("{'problems': <[{'property': <'Address'>, 'message': <%s>}]>}", message);
  return g_variant_new_parsed ("{'problems': <@aa{sv} []>, 'free': <%b>, 'message': <%s>}", is_free, message);
}

static GVariant *
check_command (GVariant *input)
{
  const char *command = cluster_lookup_text (input, "CommandLine");
  g_autofree char *program = g_strndup (command, strcspn (command, " "));
  g_autofree char *problem = g_strdup_printf (_("program '%.256s' was not found on this node; install it or use its absolute path"), program);

  if (!g_str_has_prefix (command, "/missing/"))
    return g_variant_new_parsed ("{'problems': <@aa{sv} []>}");
  return g_variant_new_parsed ("{'problems': <[{'property': <'CommandLine'>, 'message': <%s>}]>}", problem);
}

static GVariant *
list_files (GVariant  *input,
            GError   **error)
{
  g_auto(GVariantBuilder) list = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *directory = cluster_lookup_text (input, "directory");
  guint n_files = 0;

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      gboolean is_directory = files[i].mode == 0;

      if (!g_str_equal (files[i].directory, directory))
        continue;
      n_files++;
      g_variant_builder_add_parsed (&list, "{'name': <%s>, 'kind': <%s>, 'mode': <%u>, 'owner': <'root'>, 'size': <%t>}", files[i].name,
                                    is_directory ? "directory" : "file", is_directory ? 0755 : files[i].mode, files[i].size);
    }
  if (n_files > 0)
    return g_variant_new_parsed ("{'files': <%*>, 'cut': <false>}", g_variant_builder_end (&list));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot read directory '%.256s' on this node: %s"), directory, g_strerror (ENOENT));
  return NULL;
}

/**
 * cs_demo_control:
 * @type: a resource type
 * @verb: what it is asked
 * @input: what the verb needs
 * @node: which machine
 * @error: why it cannot be done; not set: nobody plays that
 *
 * Returns: (transfer floating) (nullable): the answer, `a{sv}`
 */
GVariant *
cs_demo_control (const char  *type,
                      const char  *verb,
                      GVariant    *input,
                      guint32      node,
                      GError     **error)
{
  if (g_str_equal (verb, "reload"))
    return g_variant_new ("a{sv}", NULL);
  if (g_str_equal (verb, CS_OBSERVE_REQUEST))
    return g_variant_new_parsed ("{'result': <%u>, 'message': <''>}", CS_REQUEST_PASSED);
  if (g_str_equal (verb, "choices") && g_str_equal (cluster_lookup_text (input, "property"), "Domain"))
    return cs_demo_guests_list_choices ();
  if (g_str_equal (verb, "choices"))
    return list_choices (type, input, node);
  if (g_str_equal (verb, "browse") && (g_str_equal (type, "generic-application") || g_str_equal (type, "network-name")))
    return list_files (input, error);
  if (g_str_equal (verb, "check") && g_str_equal (type, "ip-address"))
    return check_address (input);
  if (g_str_equal (verb, "check") && g_str_equal (type, "generic-application"))
    return check_command (input);
  if (g_str_equal (verb, "check") || g_str_equal (verb, "check-departure") || g_str_equal (verb, "check-migration")
      || g_str_equal (verb, "validate"))
    return g_variant_new_parsed ("{'problems': <@aa{sv} []>}");
  return NULL;
}
