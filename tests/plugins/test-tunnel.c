/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "tunnel-rules.h"

/* The decisions of the tunnel, which need no kernel. */

#define KEY "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="

START_TEST (each_node_has_its_own_address)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint id = 1; id <= 1022; id++)
    {
      char *address = tunnel_rules_format_address (id);

      ck_assert (tunnel_rules_is_address (address));
      ck_assert (g_hash_table_add (seen, address));
    }
  ck_assert (g_hash_table_contains (seen, "169.254.212.1") && g_hash_table_contains (seen, "169.254.215.254"));
  ck_assert (!tunnel_rules_is_address ("169.254.216.1") && !tunnel_rules_is_address ("fe80::1"));
  ck_assert (!tunnel_rules_is_address ("") && !tunnel_rules_is_address (NULL));
}
END_TEST

static const struct
{
  const char *text;
  guint n_words;
} announcements[] = {
  { KEY, 1 },
  { KEY " 192.0.2.1", 2 },
  { KEY " 2001:db8::1", 2 },
  { NULL, 0 },
  { "", 0 },
  { "remove", 0 },
  { KEY "\n", 0 },
  { KEY " ", 0 },
  { KEY " host.example", 0 },
  { KEY " 192.0.2.1 remove", 0 },
  { "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh9=", 0 },
};

START_TEST (only_a_key_and_an_address_are_accepted)
{
  g_auto (GStrv) words = tunnel_rules_parse_announcement (announcements[_i].text);

  ck_assert_uint_eq (words != NULL ? g_strv_length (words) : 0, announcements[_i].n_words);
}
END_TEST

START_TEST (a_padded_packet_fits_the_path)
{
  ck_assert_uint_eq (tunnel_rules_fit_mtu (1500), 1408);
  ck_assert_uint_eq (tunnel_rules_fit_mtu (1400), 1312);
  ck_assert_uint_eq (tunnel_rules_fit_mtu (9000), 8912);
  ck_assert_uint_eq (tunnel_rules_fit_mtu (65535), TUNNEL_MTU_MAX);
  ck_assert_uint_eq (tunnel_rules_fit_mtu (68), 576);
}
END_TEST

START_TEST (only_the_setting_leads_back_to_clear_text)
{
  TunnelChoice existing = { 0 }, new = { 0 };

  ck_assert (!tunnel_rules_choose (&existing, TRUE, FALSE));
  existing.is_open = TRUE;
  ck_assert (tunnel_rules_choose (&existing, TRUE, FALSE));
  existing.is_open = FALSE;
  ck_assert (tunnel_rules_choose (&existing, TRUE, FALSE));

  ck_assert (tunnel_rules_choose (&new, TRUE, TRUE));
  ck_assert (tunnel_rules_choose (&new, TRUE, FALSE));
  new.is_open = TRUE;
  ck_assert (!tunnel_rules_choose (&new, FALSE, TRUE));
  /* An answer from before the setting was turned off does not count. */
  ck_assert (!tunnel_rules_choose (&new, TRUE, FALSE));
}
END_TEST

START_TEST (a_new_connection_and_a_new_peer_need_the_tunnel)
{
  ck_assert (tunnel_rules_is_required ("", ""));
  ck_assert (tunnel_rules_is_required ("", "169.254.212.2"));
  ck_assert (tunnel_rules_is_required ("192.0.2.1", "169.254.212.2"));
  ck_assert (tunnel_rules_is_required ("169.254.212.1", "192.0.2.2"));
  ck_assert (!tunnel_rules_is_required ("", "192.0.2.2"));
  ck_assert (!tunnel_rules_is_required ("192.0.2.1", "192.0.2.2"));
}
END_TEST

START_TEST (evicted_nodes_and_old_keys_are_strangers)
{
  g_auto (GStrv) keys = tunnel_rules_list_strangers ("a/b=\t169.254.212.2/32\nc/d=\t(none)\ne=\t169.254.212.20/32\n",
                                                     (const char *const[]){ "169.254.212.1", "169.254.212.2", NULL });
  g_autofree char *text = g_strjoinv (" ", keys);

  ck_assert_str_eq (text, "c/d= e=");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("tunnel");
  TCase *tcase = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tcase, each_node_has_its_own_address);
  tcase_add_loop_test (tcase, only_a_key_and_an_address_are_accepted, 0, G_N_ELEMENTS (announcements));
  tcase_add_test (tcase, a_padded_packet_fits_the_path);
  tcase_add_test (tcase, only_the_setting_leads_back_to_clear_text);
  tcase_add_test (tcase, a_new_connection_and_a_new_peer_need_the_tunnel);
  tcase_add_test (tcase, evicted_nodes_and_old_keys_are_strangers);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
