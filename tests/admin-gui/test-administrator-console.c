/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <sys/stat.h>

#include "client-fixture.h"
#include "vm-console.h"

/* The arguments of virt-viewer. The client is connected to node 1, "a", of the fake cluster. */

#define GUEST "/org/cluster/resource/00000000000000b1"
#define NEAR "/org/cluster/node/1"
#define FAR "/org/cluster/node/2"
#define UUID "5f0c2a9e-7b1d-4c3a-9e46-0d8b7a6c5e41"

static const struct
{
  const char *owner;
  const char *far_name;
  const char *hypervisor;
  const char *login;
  const char *uri; /* NULL if it is refused */
} routes[] = {
  { NEAR, "b", "qemu:///system", NULL, "qemu:///system" },
  { NEAR, "b", "qemu:///system", "anna@alias", "qemu+ssh://anna@alias/system" },
  { FAR, "b", "qemu:///system", NULL, "qemu+ssh://[2001:db8::2]/system" },
  { FAR, "b", "qemu:///system", "anna@alias", "qemu+ssh://anna@[2001:db8::2]/system" },
  { FAR, "b", "xen:///system", "anna@a.example.org", "xen+ssh://anna@b.example.org/system" },
  { FAR, "b", "qemu:///system", "ssh://anna@a:2222", "qemu+ssh://anna@b:2222/system" },
  { FAR, "-not a host", "qemu:///system", "a", "qemu+ssh://[2001:db8::2]/system" },
  { NEAR, "b", "qemu+ext:///system", NULL, NULL },
  { FAR, "b", "qemu:///system?command=true", "a", NULL },
};

static void
tell (const char *verb, const char *path, const char *interface, GVariant *values)
{
  fixture_tell (verb, g_variant_new ("(ss@a{sv})", path, interface, values));
}

static void
add_network (guint number, const char *role, const char *far_address)
{
  g_autofree char *network = g_strdup_printf ("/org/cluster/network/%u", number);
  g_autofree char *interface = g_strdup_printf ("/org/cluster/network_interface/2_%u", number);

  tell ("Add", network, "org.cluster.Network", g_variant_new_parsed ("{'Role': <%s>}", role));
  tell ("Add", interface, "org.cluster.NetworkInterface",
        g_variant_new_parsed ("{'Node': <%o>, 'Network': <%o>, 'Address': <%s>}", FAR, network, far_address));
}

static ClusterClient *
connect_for_route (int i)
{
  add_network (0, "internal", "198.51.100.2");
  add_network (1, "both", "2001:db8::2");
  tell ("Set", FAR, "org.cluster.Node", g_variant_new_parsed ("{'Name': <%s>}", routes[i].far_name));
  tell ("Set", GUEST, "org.cluster.Resource",
        g_variant_new_parsed ("{'State': <'online'>, 'OwnerNode': <%o>, 'PrivateProperties': <{'Hypervisor': <%s>}>,"
                              " 'Health': <[{'node': <%o>, 'figures': <{'uuid': <%s>}>}]>}",
                              routes[i].owner, routes[i].hypervisor, routes[i].owner, UUID));
  return fixture_connect ();
}

START_TEST (the_uri_leads_to_the_owner)
{
  g_autoptr (ClusterClient) client = connect_for_route (_i);
  g_autoptr (GError) error = NULL;
  g_autofree char *uri =
    vm_console_dup_uri (CLUSTER_RESOURCE_OBJECT (cluster_client_get_object (client, GUEST)), routes[_i].login, &error);

  ck_assert_pstr_eq (uri, routes[_i].uri);
  ck_assert ((uri == NULL) == (error != NULL));
}
END_TEST

START_TEST (the_viewer_is_started)
{
  g_autoptr (ClusterClient) client = connect_for_route (0);
  ClusterResourceObject *guest = CLUSTER_RESOURCE_OBJECT (cluster_client_get_object (client, GUEST));
  g_autofree char *folder = g_dir_make_tmp ("console-XXXXXX", NULL), *path = g_strdup (g_getenv ("PATH"));
  g_autofree char *viewer = g_build_filename (folder, "virt-viewer", NULL), *fifo = g_strconcat (viewer, ".out", NULL);
  g_autofree char *arguments = NULL;
  g_autoptr (GError) error = NULL;

  g_setenv ("PATH", folder, TRUE);
  ck_assert (!vm_console_open (guest, &error));
  ck_assert (g_str_has_suffix (error->message, "apt install virt-viewer"));

  ck_assert (g_file_set_contents_full (viewer, "#!/bin/sh\necho \"$*\" >\"$0.out\"\n", -1, G_FILE_SET_CONTENTS_NONE,
                                       0700, NULL));
  ck_assert_int_eq (mkfifo (fifo, 0600), 0);
  ck_assert (vm_console_open (guest, NULL));
  ck_assert (g_file_get_contents (fifo, &arguments, NULL, NULL));
  ck_assert_str_eq (arguments, "--connect qemu:///system --uuid " UUID "\n");
  g_setenv ("PATH", path, TRUE);
  g_unlink (fifo);
  g_unlink (viewer);
  g_rmdir (folder);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-console");
  TCase *tcase = fixture_add_case (suite, "console");

  tcase_add_loop_test (tcase, the_uri_leads_to_the_owner, 0, G_N_ELEMENTS (routes));
  tcase_add_test (tcase, the_viewer_is_started);
  return fixture_run (suite);
}
