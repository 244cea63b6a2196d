/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "mount-durability.h"
#include "mount-fixture.h"
#include "volume-directories.h"
#include "volume-disk.h"
#include "volume-files.h"
#include "volume-import.h"
#include "volume-locks.h"
#include "volume-pool.h"
#include "volume-preflight.h"
#include "volume-tool.h"
#include "volume-users.h"

/* A loop device stands in for DRBD. Its image is on a file system of its own, and freezing that suspends it. The
 * originals are on the fixture's device, at /mnt. */

#define ROOT "/run/cluster-volumes/shop"
#define SH(...) ck_assert (fixture_run (__VA_ARGS__))
#define PASSES(call) check_result (call, NULL, __LINE__)
#define FAILS(call, text) check_result (call, text, __LINE__)
#define IMPORT(is_last) volume_import_run (&site, is_last, NULL, NULL, &error)

static ModuleHost *host;
static VolumeSite site = { .id = "shop" };
static const char *directories[5];
static GVariant *state;
static GError *error;

static void
check_result (gboolean is_done, const char *text, int line)
{
  const char *message = error != NULL ? error->message : "no error";

  ck_assert_msg (text == NULL ? is_done && error == NULL : !is_done && strstr (message, text) != NULL, "line %d: %s",
                 line, message);
  g_clear_error (&error);
}

static GVariant *
answer (gpointer data, const char *method, GVariant *arguments, GVariant *options, GCancellable *stop, GError **unused)
{
  if (g_str_equal (method, "SaveState"))
    {
      g_variant_unref (state);
      state = g_variant_lookup_value (options, "value", NULL);
    }
  return g_variant_ref_sink (g_variant_new ("(@a{sv}tb)", state, (guint64) 0, TRUE));
}

static gboolean
is_degraded (const char *text)
{
  g_autofree char *all =
    site.resource->degradations != NULL ? g_variant_print (site.resource->degradations, FALSE) : NULL;

  return all != NULL && strstr (all, text) != NULL;
}

static void
set_up (void)
{
  SH (
    "fsfreeze -u /run/disk 2>/dev/null; umount -qA %s; while umount -qR /mnt 2>/dev/null; do :; done; fallocate -pl 32M /run/disk/volume && blockdev --flushbufs %s",
    site.device, site.device);
  SH ("mkfs.ext4 -qF -I 256 %s && mount %s /mnt && mkdir /mnt/a && echo old >/mnt/a/file", fixture.device,
      fixture.device);
  host = module_host_new (NULL, "replicated-volume", "shop-volume", "@a{sv} {}");
  state = g_variant_ref_sink (g_variant_new_parsed ("{'secret': <'kept'>}"));
  site.resource = module_host_get_resource (host);
  site.resource->ask = answer;
  site.directories = directories;
  directories[0] = "/mnt/a";
}

static void
tear_down (void)
{
  PASSES (volume_files_unmount (&site, FALSE, &error));
  PASSES (volume_locks_keep (NULL, &error));
  SH ("! grep -E 'cluster-(volume|standby)' /proc/self/mountinfo && [ -z \"$(ls /var/lib)\" ]");
  module_host_free (host);
}

static void
restart (void)
{
  PASSES (volume_files_unmount (&site, FALSE, &error));
  PASSES (volume_files_mount (&site, &error));
  volume_files_touch (&site);
  PASSES (volume_files_check (&site, &error));
}

static void
take_over (void)
{
  PASSES (IMPORT (TRUE));
  restart ();
}

/* Returns when @script has printed something. */
static GPid
start (const char *script)
{
  GPid pid;
  int output;

  ck_assert (g_spawn_async_with_pipes (NULL, (char **) CLUSTER_ARGV ("/bin/sh", "-c", script), NULL,
                                       G_SPAWN_DO_NOT_REAP_CHILD, NULL, NULL, &pid, NULL, &output, NULL, NULL));
  ck_assert_int_eq (read (output, &(char) { 0 }, 1), 1);
  close (output);
  return pid;
}

static void
assert_killed (GPid pid)
{
  int status;

  ck_assert_int_eq (waitpid (pid, &status, 0), pid);
  ck_assert_int_eq (status, SIGKILL);
}

/* The test program defines it. */
static void add_tests (TCase *tests);

static int
run_tests (void)
{
  Suite *suite = suite_create ("volume-storage");
  TCase *tests = tcase_create ("files");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_set_timeout (tests, 60);
  add_tests (tests);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}

int
main (int argc, char **argv)
{
  g_autofree char *device = NULL;
  int status = 77;

  /* The tests kill processes, so they get a PID namespace, with a shell as its init. */
  if (argc == 1 && fixture_run ("unshare --pid --fork --mount-proc true"))
    execlp ("unshare", "unshare", "--pid", "--kill-child", "--mount-proc", "sh", "-c", "\"$0\" inside; exit", argv[0],
            NULL);
  if (
    fixture_open () && argc > 1
    && fixture_run (
      "which rsync setfacl my_print_defaults >/dev/null && mount -t tmpfs none /var/lib && mount -t tmpfs none /run && cd /run && mkdir disk"
      " && mkfs.ext4 -q image 64M >/dev/null && mount -o loop image disk && truncate -s 32M disk/volume")
    && g_spawn_command_line_sync ("losetup --find --show /run/disk/volume", &device, NULL, NULL, NULL))
    {
      site.device = g_strstrip (device);
      status = run_tests ();
      fixture_run ("fsfreeze -u /run/disk 2>/dev/null; losetup --detach %s", device);
    }
  else
    puts ("needs root, loop devices, rsync, acl and MariaDB");
  fixture_close ();
  return status;
}
