/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

/* Which of libvirtd's connections count as stuck handshakes. The kernel's answers are simulated. */
#include "vm-sockets.c" /* NOLINT(bugprone-suspicious-include) */

#define INODE 7
#define EPHEMERAL_PORT 40000

static const struct
{
  guint16 own_port, peer_port;
  guint32 inode, silence_ms;
  guint64 bytes;
  gboolean is_aborted, is_reset;
} connections[] = {
  { EPHEMERAL_PORT, 49152, INODE, 10000, 500, FALSE, TRUE },
  { EPHEMERAL_PORT, 49215, INODE, 10000, 500, FALSE, TRUE },
  { EPHEMERAL_PORT, 49151, INODE, 60000, 500, TRUE, FALSE },
  { EPHEMERAL_PORT, 49216, INODE, 60000, 500, TRUE, FALSE },
  { EPHEMERAL_PORT, 49152, INODE, 9999, 500, TRUE, FALSE },
  { EPHEMERAL_PORT, 49152, INODE, 60000, 100000, TRUE, FALSE },  /* past its handshake */
  { EPHEMERAL_PORT, 49152, INODE + 1, 60000, 500, TRUE, FALSE }, /* of another process */
  { 16514, 49152, INODE, 60000, 500, TRUE, FALSE },              /* an idle client of libvirtd */
  { 16509, 49152, INODE, 60000, 500, TRUE, FALSE },
  { EPHEMERAL_PORT, 16514, INODE, 30000, 500, TRUE, TRUE },
  { EPHEMERAL_PORT, 16514, INODE, 29999, 500, TRUE, FALSE },
  { EPHEMERAL_PORT, 16514, INODE, 60000, 500, FALSE, FALSE },
};

START_TEST (only_a_silent_outgoing_handshake_is_reset)
{
  g_autoptr (GHashTable) sockets = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GArray) stuck = g_array_new (FALSE, FALSE, sizeof (struct inet_diag_req_v2));
  Search search = { sockets, connections[_i].is_aborted, stuck };
  struct inet_diag_msg found = { .idiag_family = AF_INET, .idiag_inode = connections[_i].inode };
  struct nl_msg *message = nlmsg_alloc_simple (SOCK_DIAG_BY_FAMILY, 0);
  Info info = { .words = { [BYTES_ACKED] = connections[_i].bytes } };

  g_hash_table_add (sockets, (gpointer) "socket:[" G_STRINGIFY (INODE) "]");
  found.id.idiag_sport = g_htons (connections[_i].own_port);
  found.id.idiag_dport = g_htons (connections[_i].peer_port);
  info.tcp.tcpi_last_data_recv = info.tcp.tcpi_last_data_sent = connections[_i].silence_ms;
  ck_assert_int_eq (nlmsg_append (message, &found, sizeof found, NLMSG_ALIGNTO), 0);
  ck_assert_int_eq (nla_put (message, INET_DIAG_INFO, sizeof info, &info), 0);
  socket_found_cb (message, &search);
  nlmsg_free (message);
  ck_assert_uint_eq (stuck->len, connections[_i].is_reset ? 1 : 0);
  if (stuck->len > 0)
    ck_assert_mem_eq (&g_array_index (stuck, struct inet_diag_req_v2, 0).id, &found.id, sizeof found.id);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("guest-sockets");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tests, only_a_silent_outgoing_handshake_is_reset, 0, G_N_ELEMENTS (connections));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
