/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "module-host.h"

/*
 * Starts and reviews of a guest, with libvirt's test driver. The test process plays the QEMU of a guest that the
 * cluster does not manage: it opens files, and has a status file. "@" stands for the test's directory.
 */

#define URI "test:///default"
#define DISK(name, more) "<disk type='file'><source file='@/" name "'/><target dev='vda'/>" more "</disk>"
#define OVERLAY(name) DISK (name, "<driver type='qcow2'/>")
#define BASED_ON(name) "<backingStore type='file'><source file='@/" name "'/></backingStore>"
#define CDROM "<disk type='file' device='cdrom'><source file='@/gone.iso'/><target dev='hdc'/></disk>"

static GMutex lock;
static GVariant *state;
static char *directory;
static ModuleHost *host;
static virConnect *connection;
/* The other nodes of each answer. The last one stays. */
static const char *const *other_nodes;
static guint rounds;
static gboolean was_announced;

static char *
expand (const char *text)
{
  g_auto (GStrv) parts = g_strsplit (text, "@", -1);

  return g_strjoinv (directory, parts);
}

static GVariant *
list_nodes (void)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed ("{'Hypervisor': <'" URI "'>}"));
  g_autoptr (GVariant) output = NULL, guests = NULL;
  g_autofree char *text = NULL;
  GVariantBuilder nodes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  module_host_get_table (host)->resource_type_control ("virtual-machine", "open-disks", input, &output, NULL);
  guests = g_variant_lookup_value (g_variant_take_ref (output), "guests", NULL);
  text = g_variant_print (guests, FALSE);
  was_announced = strstr (text, "'name': <'guest'>") != NULL;
  g_variant_builder_add_parsed (&nodes, "{'name': <'n1'>, 'state': <'answered'>, 'guests': %v}", guests);
  if (other_nodes != NULL)
    {
      g_autoptr (GVariant) other = g_variant_parse (NULL, *other_nodes, NULL, NULL, NULL);

      g_variant_builder_add_value (&nodes, other);
      other_nodes += other_nodes[1] != NULL ? 1 : 0;
    }
  rounds++;
  return g_variant_ref_sink (g_variant_new ("(aa{sv})", &nodes));
}

static GVariant *
ask (gpointer unused,
     const char *method,
     GVariant *arguments,
     GVariant *options,
     GCancellable *cancellable,
     GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (g_str_equal (method, "ListOpenDisks"))
    return list_nodes ();
  if (g_str_equal (method, "SaveState"))
    {
      g_variant_unref (state);
      state = g_variant_lookup_value (options, "value", NULL);
    }
  return g_variant_ref_sink (g_variant_new ("(@a{sv}tb)", state, (guint64) 1, TRUE));
}

/* The header of a qcow2 image of version 2, whose backing file is a qcow2 image too. */
static void
write_overlay (const char *name, const char *backing)
{
  char header[256] = "QFI\xfb\0\0\0\2\0\0\0\0\0\0\0\x80";

  header[19] = (char) strlen (backing);
  memcpy (header + 72, "\xe2\x79\x2a\xca\0\0\0\5qcow2", 14);
  g_strlcpy (header + 128, backing, 128);
  ck_assert (g_file_set_contents (name, header, sizeof header, NULL));
}

static void
define (const char *devices)
{
  g_autofree char *expanded = expand (devices);
  g_autofree char *text = g_strdup_printf ("<domain type='test'><name>guest</name><memory unit='MiB'>32</memory>"
                                           "<uuid>7c1f0a52-3b1e-4c57-9d0e-5a6f2b8c4d11</uuid>"
                                           "<os><type>hvm</type></os><devices>%s</devices></domain>",
                                           expanded);
  virDomain *domain = virDomainDefineXML (connection, text);

  ck_assert_ptr_nonnull (domain);
  virDomainFree (domain);
}

static void
run_other_guest (const char *devices, const char *written, const char *read)
{
  g_autofree char *expanded = expand (devices);
  g_autofree char *text = g_strdup_printf ("<domstatus pid='%d'><domain><name>other</name><uuid>1</uuid>"
                                           "<devices>%s</devices></domain></domstatus>",
                                           getpid (), expanded);

  ck_assert (g_file_set_contents ("other.xml", text, -1, NULL));
  ck_assert (written == NULL || open (written, O_RDWR) >= 0);
  ck_assert (read == NULL || open (read, O_RDONLY) >= 0);
}

static char *
dup_xml (guint flags)
{
  virDomain *domain = virDomainLookupByName (connection, "guest");
  char *text = virDomainGetXMLDesc (domain, flags);

  virDomainFree (domain);
  return text;
}

/* @refusal is NULL if the start must succeed. */
static void
expect_start (const char *refusal)
{
  g_autoptr (GError) error = NULL;
  virDomain *domain;

  module_host_online (host, &error);
  if (refusal == NULL)
    ck_assert_pstr_eq (error != NULL ? error->message : NULL, NULL);
  else
    ck_assert_msg (error != NULL && strstr (error->message, refusal) != NULL, "%s",
                   error != NULL ? error->message : "started");
  domain = virDomainLookupByName (connection, "guest");
  ck_assert_int_eq (virDomainIsActive (domain), refusal == NULL);
  virDomainFree (domain);
}

/* Returns: whether a review has an item of @kind with @text */
static gboolean
finds (ClusterReviewKind kind, const char *text)
{
  g_autoptr (ClusterReview) review =
    cluster_review_new (g_variant_new_parsed ("{'Running': <true>, 'CanMigrate': <true>, "
                                              "'Private': <{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}>}"));

  module_host_get_table (host)->review (module_host_get_resource (host), review);
  for (guint i = 0; i < review->items->len; i++)
    if (g_array_index (review->items, ClusterReviewItem, i).kind == kind
        && strstr (g_array_index (review->items, ClusterReviewItem, i).text, text) != NULL)
      return TRUE;
  return FALSE;
}

static void
setup (void)
{
  g_autofree char *made = g_dir_make_tmp ("cluster-disks-XXXXXX", NULL);

  directory = realpath (made, NULL);
  ck_assert_int_eq (chdir (directory), 0);
  g_setenv ("CLUSTER_GUEST_DIR", directory, TRUE);
  write_overlay ("base", "");
  write_overlay ("middle", "base");
  write_overlay ("top", "middle");
  write_overlay ("twin", "base");
  ck_assert_int_eq (symlink ("base", "link"), 0);
  state = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  host =
    module_host_new ("virtual-machine", "virtual-machine", "guest", "{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}");
  module_host_get_resource (host)->ask = ask;
  /* libvirt's event loop must exist before the first connection, and the module starts it. */
  g_variant_unref (list_nodes ());
  rounds = 0;
  connection = virConnectOpen (URI);
}

static void
teardown (void)
{
  const char *argv[] = { "rm", "-r", directory, NULL };

  module_host_terminate (host);
  module_host_free (host);
  virConnectClose (connection);
  ck_assert (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  g_variant_unref (state);
  g_free (directory);
}

static const struct
{
  const char *own, *other, *written, *read, *refusal;
} pairs[] = {
  { DISK ("base", ""), DISK ("base", ""), "base", NULL, "is in use by the guest “other” on node “n1”" },
  { DISK ("link", ""), DISK ("base", ""), "base", NULL, "is in use" },
  { DISK ("base", ""), DISK ("link", ""), "base", NULL, "is in use" },
  { DISK ("base", ""), "", "base", NULL, "is in use" }, /* libvirt does not know that disk */
  { DISK ("base", ""), DISK ("twin", ""), "twin", NULL, NULL },
  { DISK ("base", "<shareable/>"), DISK ("base", "<shareable/>"), "base", NULL, NULL },
  { DISK ("base", "<shareable/>"), DISK ("link", "<shareable/>"), "base", NULL, NULL },
  { DISK ("base", "<shareable/>"), DISK ("base", ""), "base", NULL, "is in use" },
  { DISK ("base", ""), DISK ("base", "<shareable/>"), "base", NULL, "is in use" },
  { DISK ("base", "<readonly/>"), DISK ("base", "<readonly/>"), NULL, "base", NULL },
  { DISK ("base", ""), DISK ("twin", BASED_ON ("base")), "twin", "base", "as a backing file" },
  { DISK ("base", ""), DISK ("twin", BASED_ON ("link")), "twin", "base", "as a backing file" },
  { OVERLAY ("top"), DISK ("base", ""), "base", NULL, "which writes to it" },
  { DISK ("top", "<driver type='raw'/>"), DISK ("base", ""), "base", NULL, NULL },
  { OVERLAY ("top"), DISK ("twin", BASED_ON ("base")), "twin", "base", NULL },
  { "<disk type='network'><source protocol='rbd' name='pool/one'/><target dev='vda'/></disk>",
    "<disk><source protocol='rbd' name='pool/one'><host name='monitor'/></source></disk>", NULL, NULL, "is in use" },
};

START_TEST (a_start_needs_its_disks_alone)
{
  define (pairs[_i].own);
  run_other_guest (pairs[_i].other, pairs[_i].written, pairs[_i].read);
  expect_start (pairs[_i].refusal);
}
END_TEST

#define RBD "<disk type='network'><source protocol='rbd' name='pool/one'/><target dev='vda'/></disk>"
#define USER(state, more)                                                                                              \
  "{'name': <'n2'>, 'state': <'" state "'>, "                                                                          \
  "'guests': <[{'name': <'far'>, 'disks': <[('one', byte 0, ['rbd:pool/one'])]>" more "}]>}"
#define IDLE "{'name': <'n2'>, 'state': <'answered'>}"

static const struct
{
  const char *answers[3];
  const char *refusal;
  guint rounds;
} histories[] = {
  { { IDLE }, NULL, 1 },
  { { "{'state': <'unknown'>, 'message': <'silent'>}", IDLE }, NULL, 2 },
  { { "{'state': <'unknown'>, 'message': <'silent'>}", USER ("answered", "") }, "“far” on node “n2”", 2 },
  { { USER ("answered", ", 'starter': <'x'>"), IDLE }, NULL, 2 },
  { { USER ("answered", ", 'starter': <'x'>"), USER ("answered", "") }, "“far” on node “n2”", 2 },
  { { USER ("answered", ", 'uuid': <'7c1f0a52-3b1e-4c57-9d0e-5a6f2b8c4d11'>") }, "is in use", 1 },
  { { USER ("remembered", ", 'uuid': <'7c1f0a52-3b1e-4c57-9d0e-5a6f2b8c4d11'>") }, NULL, 1 },
  { { USER ("remembered", "") }, "cluster node confirm-down n2", 1 },
  { { USER ("silent", ", 'uuid': <'7c1f0a52-3b1e-4c57-9d0e-5a6f2b8c4d11'>") }, NULL, 1 },
  { { USER ("silent", "") }, "cluster node confirm-down n2", 1 },
};

START_TEST (a_start_waits_until_every_node_has_answered)
{
  define (RBD);
  other_nodes = histories[_i].answers;
  expect_start (histories[_i].refusal);
  ck_assert_uint_eq (rounds, histories[_i].rounds);
  ck_assert (was_announced);
  g_variant_unref (list_nodes ());
  ck_assert_int_eq (was_announced, histories[_i].refusal == NULL);
}
END_TEST

START_TEST (a_standby_excuses_only_the_images_on_the_storage_of_the_group)
{
  g_autoptr (ClusterReview) review = cluster_review_new (
    g_variant_new_parsed ("{'MayLackProviders': <true>, 'MayLackStorage': <true>, 'MayLackPaths': <[%s]>, "
                          "'Private': <{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}>}",
                          _i == 0 ? directory : "/srv/images"));
  int n_obstacles = 0;

  define (DISK ("gone", ""));
  module_host_get_table (host)->review (module_host_get_resource (host), review);
  for (guint i = 0; i < review->items->len; i++)
    n_obstacles += g_array_index (review->items, ClusterReviewItem, i).kind == CLUSTER_REVIEW_OBSTACLE
                   && strstr (g_array_index (review->items, ClusterReviewItem, i).text, "/gone") != NULL;
  ck_assert_int_eq (n_obstacles, _i);
}
END_TEST

START_TEST (a_missing_image_is_left_out_of_the_start_only)
{
  g_autofree char *live = NULL, *definition = NULL, *saved = NULL;

  define (CDROM);
  expect_start (NULL);
  live = dup_xml (0);
  definition = dup_xml (VIR_DOMAIN_XML_INACTIVE);
  ck_assert (strstr (live, "cdrom") != NULL && strstr (live, "gone.iso") == NULL);
  ck_assert (strstr (definition, "gone.iso") != NULL);
  ck_assert (finds (CLUSTER_REVIEW_WARNING, "gone.iso"));
  ck_assert (!finds (CLUSTER_REVIEW_OBSTACLE, "gone.iso") && !finds (CLUSTER_REVIEW_PENDING, ""));
  module_host_offline (host, NULL);
  ck_assert (g_variant_lookup (state, "definition", "s", &saved) && strstr (saved, "gone.iso") != NULL);
}
END_TEST

START_TEST (a_review_follows_the_backing_chain)
{
  define (OVERLAY ("top"));
  ck_assert (!finds (CLUSTER_REVIEW_OBSTACLE, directory));
  g_unlink ("base");
  ck_assert (finds (CLUSTER_REVIEW_OBSTACLE, "/base”, which does not exist"));
  write_overlay ("base", "top");
  ck_assert (!finds (CLUSTER_REVIEW_OBSTACLE, directory));
}
END_TEST

START_TEST (a_review_finds_what_a_restart_would_change)
{
  define (DISK ("base", ""));
  expect_start (NULL);
  ck_assert (!finds (CLUSTER_REVIEW_PENDING, "") && !finds (CLUSTER_REVIEW_OBSTACLE, "in use"));
  define (DISK ("twin", ""));
  ck_assert (finds (CLUSTER_REVIEW_PENDING, "/base vda”, so a restart or a failover removes it"));
  ck_assert (finds (CLUSTER_REVIEW_PENDING, "/twin vda”, so a restart or a failover adds it"));
}
END_TEST

START_TEST (a_review_finds_another_user_of_a_disk)
{
  define (DISK ("base", ""));
  run_other_guest (DISK ("link", ""), "base", NULL);
  ck_assert (finds (CLUSTER_REVIEW_OBSTACLE, "is in use by the guest “other”"));
}
END_TEST

START_TEST (a_review_finds_a_missing_secret)
{
  define ("<disk type='network'><source protocol='rbd' name='pool/one'><auth username='guest'>"
          "<secret type='ceph' usage='client.guest'/></auth></source><target dev='vda'/></disk>");
  ck_assert (finds (CLUSTER_REVIEW_OBSTACLE, "secret “client.guest”"));
}
END_TEST

/* The device has a number for local use, and is never opened. */
START_TEST (a_review_finds_a_disk_without_a_wwid)
{
  g_setenv ("CLUSTER_GUEST_ROOT", directory, TRUE);
  ck_assert_int_eq (g_mkdir_with_parents ("sys/dev/block/60:0", 0700), 0);
  ck_assert (g_file_set_contents ("sys/dev/block/60:0/dev", "60:0", -1, NULL));
  ck_assert_int_eq (mknod ("lun", S_IFBLK | 0600, makedev (60, 0)), 0);
  define ("<disk type='block'><driver type='raw'/><source dev='@/lun'/><target dev='vda'/></disk>");
  ck_assert (finds (CLUSTER_REVIEW_WARNING, "/lun” has no WWID"));
  ck_assert (g_file_set_contents ("sys/dev/block/60:0/wwid", "naa.61", -1, NULL));
  ck_assert (!finds (CLUSTER_REVIEW_WARNING, "has no WWID"));
}
END_TEST

/* The guest last ran on another node, where its disk had no ID either. The first row brings no storage. */
static const struct
{
  const char *brought;
  gboolean starts;
} providers[] = { { NULL, FALSE }, { "/srv/images", FALSE }, { "@/lu", FALSE }, { "@", TRUE }, { "/", TRUE } };

START_TEST (a_disk_without_an_id_must_come_with_the_group)
{
  g_autofree char *path = expand ("@/lun");
  g_autofree char *brought = providers[_i].brought != NULL ? expand (providers[_i].brought) : NULL;
  g_autoptr (ClusterReview) review =
    cluster_review_new (g_variant_new_parsed ("{'Private': <{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}>}"));
  GVariantDict moved;
  int n_obstacles = 0;

  g_setenv ("CLUSTER_GUEST_ROOT", directory, TRUE);
  ck_assert_int_eq (mknod ("lun", S_IFBLK | 0600, makedev (60, 0)), 0);
  define ("<disk type='block'><driver type='raw'/><source dev='@/lun'/><target dev='vda'/></disk>");
  expect_start (NULL);
  module_host_offline (host, NULL);
  g_variant_dict_init (&moved, state);
  g_variant_dict_insert_value (&moved, "places", g_variant_new_parsed ("{%s: ('far', ['local:far:60:0'])}", path));
  g_variant_unref (state);
  state = g_variant_ref_sink (g_variant_dict_end (&moved));
  module_host_get_resource (host)->brought_paths = g_strdupv ((char *[]){ brought, NULL });
  module_host_get_table (host)->review (module_host_get_resource (host), review);
  for (guint i = 0; i < review->items->len; i++)
    n_obstacles += g_array_index (review->items, ClusterReviewItem, i).kind == CLUSTER_REVIEW_OBSTACLE
                   && strstr (g_array_index (review->items, ClusterReviewItem, i).text, "no ID shows") != NULL;
  ck_assert_int_eq (n_obstacles, !providers[_i].starts);
  expect_start (providers[_i].starts ? NULL : "CompareDisks=no");
}
END_TEST

static const char *const consoles[] = {
  "<graphics type='vnc' port='%u' autoport='no'/>",
  "<serial type='tcp'><source mode='bind' host='127.0.0.1' service='%u'/></serial>",
};

START_TEST (a_review_finds_a_console_whose_port_is_taken)
{
  g_autoptr (GSocketListener) listener = g_socket_listener_new ();
  g_autoptr (GSocketAddress) any = g_inet_socket_address_new_from_string ("127.0.0.1", 0), bound = NULL;
  g_autofree char *console = NULL, *other = NULL;
  virDomain *domain;

  ck_assert (
    g_socket_listener_add_address (listener, any, G_SOCKET_TYPE_STREAM, G_SOCKET_PROTOCOL_TCP, NULL, &bound, NULL));
  console = g_strdup_printf (consoles[_i], g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound)));
  other = g_strdup_printf ("<domain type='test'><name>other</name><memory>1024</memory><os><type>hvm</type></os>"
                           "<devices>%s</devices></domain>",
                           console);
  define (console);
  ck_assert (finds (CLUSTER_REVIEW_OBSTACLE, "which another program uses"));
  domain = virDomainCreateXML (connection, other, 0);
  ck_assert (finds (CLUSTER_REVIEW_OBSTACLE, "which the guest “other” uses"));
  virDomainDestroy (domain);
  virDomainFree (domain);
  expect_start (NULL);
  ck_assert (!finds (CLUSTER_REVIEW_OBSTACLE, "needs port"));
  module_host_offline (host, NULL);
  g_socket_listener_close (listener);
  ck_assert (!finds (CLUSTER_REVIEW_OBSTACLE, "needs port"));
}
END_TEST

static const struct
{
  const char *devices, *reason; /* without devices, the guest has a snapshot */
} bonds[] = {
  { RBD, NULL },
  { "", "has snapshots" },
  { "<hostdev mode='subsystem' type='pci'><source><address bus='6' slot='2' function='0'/></source></hostdev>",
    "a device of its node" },
  { "<hostdev mode='subsystem' type='usb'><source><address bus='1' device='2'/></source></hostdev>", NULL },
  { "<disk type='network'><source protocol='rbd' name='pool/one'/><target dev='vda'/><transient/></disk>",
    "a transient disk" },
  { "<shmem name='ring'/>", "a shared memory device" },
};

START_TEST (a_review_finds_why_a_shutdown_would_reboot_the_guest)
{
  static const char *const with_target[] = { "{'name': <'n2'>, 'target': <true>}", NULL };
  virDomain *domain;

  define (bonds[_i].devices);
  domain = virDomainLookupByName (connection, "guest");
  ck_assert_int_eq (virDomainCreate (domain), 0);
  if (*bonds[_i].devices == '\0')
    ck_assert_int_eq (virDomainSnapshotFree (virDomainSnapshotCreateXML (domain, "<domainsnapshot/>", 0)), 0);
  virDomainFree (domain);
  ck_assert (!finds (CLUSTER_REVIEW_WARNING, "reboots the guest"));
  other_nodes = with_target;
  ck_assert_int_eq (finds (CLUSTER_REVIEW_WARNING, "reboots the guest"), bonds[_i].reason != NULL);
  ck_assert (bonds[_i].reason == NULL || finds (CLUSTER_REVIEW_WARNING, bonds[_i].reason));
}
END_TEST

START_TEST (a_review_says_that_only_qemu_has_the_hook)
{
  define (RBD);
  ck_assert (finds (CLUSTER_REVIEW_WARNING, "protected from a second start"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("guest-disks");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, a_start_needs_its_disks_alone, 0, G_N_ELEMENTS (pairs));
  tcase_add_loop_test (tests, a_start_waits_until_every_node_has_answered, 0, G_N_ELEMENTS (histories));
  tcase_add_loop_test (tests, a_standby_excuses_only_the_images_on_the_storage_of_the_group, 0, 2);
  tcase_add_test (tests, a_missing_image_is_left_out_of_the_start_only);
  tcase_add_loop_test (tests, a_disk_without_an_id_must_come_with_the_group, 0, G_N_ELEMENTS (providers));
  tcase_add_loop_test (tests, a_review_finds_a_console_whose_port_is_taken, 0, G_N_ELEMENTS (consoles));
  tcase_add_test (tests, a_review_follows_the_backing_chain);
  tcase_add_test (tests, a_review_finds_what_a_restart_would_change);
  tcase_add_test (tests, a_review_finds_another_user_of_a_disk);
  tcase_add_test (tests, a_review_finds_a_missing_secret);
  tcase_add_loop_test (tests, a_review_finds_why_a_shutdown_would_reboot_the_guest, 0, G_N_ELEMENTS (bonds));
  tcase_add_test (tests, a_review_says_that_only_qemu_has_the_hook);
  if (geteuid () == 0) /* for mknod() */
    tcase_add_test (tests, a_review_finds_a_disk_without_a_wwid);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
