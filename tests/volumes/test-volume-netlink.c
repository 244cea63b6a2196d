/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <errno.h>
#include <netlink/attr.h>
#include <netlink/msg.h>

#include "cluster-error.h"
#include "volume-drbd.h"

/* This file plays the kernel, by replacing sendmsg() and recvmsg(). drbd-requests.txt has each request's
 * family, flags and payload. A change to it needs a run of the tests on virtual machines. */

#define FAMILY 40
#define NO_ERROR 101
#define MANDATORY 0x4000 /* a flag that DRBD sets in the types of attributes */

static const VolumeDrbd drbd = { (char *) "volume-1", 7 };
static GString *requests;
static struct nl_msg *reply;
static guint32 version = 1;
static int code = NO_ERROR, failure;
static gboolean is_loaded = TRUE;

gboolean __wrap_g_file_test (const char *path, GFileTest test);

gboolean
__wrap_g_file_test (const char *path, GFileTest test)
{
  return is_loaded;
}

static void
put_family (void)
{
  nlmsg_reserve (reply, GENL_HDRLEN, NLMSG_ALIGNTO);
  nla_put_string (reply, CTRL_ATTR_FAMILY_NAME, "drbd");
  nla_put_u16 (reply, CTRL_ATTR_FAMILY_ID, FAMILY);
  nla_put_u32 (reply, CTRL_ATTR_VERSION, version);
}

/* A connected primary without a disk, whose peer is up to date */
static void
put_status (void)
{
  const gint32 header[] = { 0, (gint32) drbd.minor, code };
  const guint64 uuids[] = { 0x1235, 9, 0, 0 };
  struct nlattr *section;

  nlmsg_append (reply, (void *) header, sizeof header, NLMSG_ALIGNTO);
  section = nla_nest_start (reply, 2);
  nla_put_string (reply, 2, drbd.name);
  nla_put (reply, 3, 3, "own");
  nla_put (reply, 4, 5, "other");
  nla_nest_end (reply, section);
  section = nla_nest_start (reply, 8);
  nla_put_u32 (reply, 2 | MANDATORY, 1 | 2 << 2 | 10 << 4 | 8 << 13);
  nla_put (reply, 0, 0, NULL); /* padding */
  nla_put_u64 (reply, 3, 1 << 20);
  nla_put (reply, 7, sizeof uuids, uuids);
  nla_put_u64 (reply, 10, 25);
  nla_put_u64 (reply, 11, 100);
  nla_put_u32 (reply, 21, 1);
  nla_nest_end (reply, section);
}

ssize_t
sendmsg (int fd, const struct msghdr *message, int flags)
{
  const struct nlmsghdr *request = message->msg_iov[0].iov_base;
  g_autoptr (GString) line = g_string_new (NULL);

  ck_assert_uint_eq (request->nlmsg_len, message->msg_iov[0].iov_len);
  g_string_printf (line, "%u %u ", request->nlmsg_type, request->nlmsg_flags);
  for (int i = 0; i < nlmsg_datalen (request); i++)
    g_string_append_printf (line, "%02x", ((guint8 *) nlmsg_data (request))[i]);
  if (request->nlmsg_type != GENL_ID_CTRL || requests->len == 0)
    g_string_append_printf (requests, "%s\n", line->str);
  reply = nlmsg_alloc_simple (request->nlmsg_type, 0);
  if (request->nlmsg_type == GENL_ID_CTRL)
    put_family ();
  else if (failure == 0)
    put_status ();
  else
    {
      nlmsg_hdr (reply)->nlmsg_type = NLMSG_ERROR;
      nlmsg_append (reply, &(struct nlmsgerr){ -failure, *request }, sizeof (struct nlmsgerr), NLMSG_ALIGNTO);
    }
  return request->nlmsg_len;
}

ssize_t
recvmsg (int fd, struct msghdr *message, int flags)
{
  guint32 size = nlmsg_hdr (reply)->nlmsg_len;

  memcpy (message->msg_iov[0].iov_base, nlmsg_hdr (reply), MIN (size, message->msg_iov[0].iov_len));
  if ((flags & MSG_PEEK) == 0)
    g_clear_pointer (&reply, nlmsg_free);
  return size;
}

START_TEST (requests_are_as_recorded)
{
  const VolumeConnection connection = { "192.0.2.1", "2001:db8::2", 7790, "secret", 3000 };
  g_autofree char *path = g_build_filename (g_getenv ("CLUSTER_SOURCE_DIR"), "tests/volumes/drbd-requests.txt", NULL);
  g_autofree char *recorded = NULL;

  ck_assert (volume_drbd_attach (&drbd, "/dev/vg/data", "/dev/vg/meta1", NULL));
  ck_assert (volume_drbd_connect (&drbd, &connection, NULL));
  ck_assert (volume_drbd_set_timeouts (&drbd, 9000, NULL));
  for (VolumeDrbdAction action = VOLUME_DRBD_PROMOTE; action <= VOLUME_DRBD_INVALIDATE; action++)
    ck_assert (volume_drbd_act (&drbd, action, NULL));
  ck_assert (g_file_get_contents (path, &recorded, NULL, NULL));
  ck_assert_str_eq (requests->str, recorded);
}
END_TEST

START_TEST (the_status_is_read)
{
  VolumeState state;

  ck_assert (volume_drbd_observe (&drbd, &state, NULL));
  ck_assert (state.exists && state.is_primary && !state.is_peer_primary && state.is_ahead && state.awaits_disk);
  ck_assert_int_eq (state.link, VOLUME_LINK_CONNECTED);
  ck_assert_int_eq (state.disk, VOLUME_DISK_NONE);
  ck_assert_int_eq (state.peer_disk, VOLUME_DISK_UP_TO_DATE);
  ck_assert_uint_eq (state.uuid, 0x1234);
  ck_assert_uint_eq (state.capacity, 512 << 20);
  ck_assert_uint_eq (state.disk_activity, 0);
  ck_assert_uint_eq (state.percent, 75);
}
END_TEST

START_TEST (without_the_right_module_no_device_exists)
{
  VolumeState state = { .exists = TRUE };

  is_loaded = _i == 1;
  version = 2;
  ck_assert (volume_drbd_observe (&drbd, &state, NULL) && !state.exists);
  ck_assert_int_eq (requests->len > 0, is_loaded);
}
END_TEST

START_TEST (a_failure_is_not_taken_for_a_missing_device)
{
  g_autoptr (GError) busy = NULL, refused = NULL;
  VolumeState state;

  code = -12;
  ck_assert (!volume_drbd_act (&drbd, VOLUME_DRBD_DEMOTE, &busy));
  ck_assert (g_error_matches (busy, CLUSTER_ERROR, CLUSTER_ERROR_BUSY));
  failure = ENOENT;
  ck_assert (!volume_drbd_observe (&drbd, &state, &refused));
  ck_assert (g_error_matches (refused, CLUSTER_ERROR, CLUSTER_ERROR_FAILED));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("volume-netlink");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  requests = g_string_new (NULL);
  tcase_set_timeout (tests, 30);
  if (G_BYTE_ORDER == G_LITTLE_ENDIAN)
    tcase_add_test (tests, requests_are_as_recorded);
  tcase_add_test (tests, the_status_is_read);
  tcase_add_loop_test (tests, without_the_right_module_no_device_exists, 0, 2);
  tcase_add_test (tests, a_failure_is_not_taken_for_a_missing_device);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
