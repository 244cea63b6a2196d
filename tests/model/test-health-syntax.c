/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-command-syntax.h"
#include "cs-health-url.h"

/* A command, and its first piece of shell syntax */
static const char *const commands[][2] = {
  { "systemctl is-active shop && curl -f http://127.0.0.1/", "&&" },
  { "a||b", "||" },
  { "ps ax|grep x", "|" },
  { "a; b", ";" },
  { "a\nb", "\\n" },
  { "a 2>&1", ">&" },
  { "a &>/dev/null", "&>" },
  { "a <file", "<" },
  { "server &", "&" },
  { "kill -0 $(cat /run/pid)", "$(" },
  { "kill -0 `cat /run/pid`", "`" },
  { "curl \"http://$HOST/\"", "$" },
  { "PORT=80 server", "PORT=" },
  { "! false", "!" },
  { "cat ~/file", "~" },
  { "cat ~shop/file", "~" },
  { "test ! -e \"$FLAG\"", "$" },
  { "a # comment\nb", "\\n" },
  { "sh -c \"$SCRIPT\"", NULL },
  { "/bin/bash -l -c \"$HOME/run\"", NULL },
  { "runuser -l app -c \"$HOME/run\"", NULL },
  { "sh -c 'a' && b", "&&" },
  { "sh -c 'a && b $X'", NULL },
  { "bash -ec \"a | b $X\"", NULL },
  { "curl http://h/?a=1&b=2", NULL },
  { "nginx -g daemon\\ off\\; -g \"a; b\"", NULL },
  { "grep -q ^up$ file\n", NULL },
  { "env PORT=80 server # a; b", NULL },
  { "a \\", NULL },
  { "", NULL },
};

/* A URL, how it is shown with the address 2001:db8::1, and its Host header; or else a part of the error */
static const char *const urls[][3] = {
  { "http://:80/", "http://[2001:db8::1]:80/", "[2001:db8::1]" },
  { "HTTPS://web:8443/a%20b?token=x", "https://web:8443/a%20b", "web:8443" },
  { "https://#host=shop.example&status=200,401-403", "https://[2001:db8::1]:443", "shop.example" },
  { "tcp://[::1]:22", "tcp://[::1]:22", "[::1]:22" },
  { "tcp://host", NULL, "needs a port" },
  { "tcp://:22/path", NULL, "only a host" },
  { "http://:99999/", NULL, "not valid" },
  { "http://me:secret@host/", NULL, "password" },
  { "http://host/a b", NULL, "blanks" },
  { "http://a%0d%0ab/", NULL, "not a host" },
  { "http://host/#status=300-200", NULL, "option" },
  { "http://host/#top", NULL, "option" },
  { "dns:///a..test", NULL, "not a domain name" },
  { "udp://", NULL, "needs a port" },
  { "localhost:8080", NULL, "not supported" },
};

static const struct
{
  const char *options, *reply;
  CsHealthAnswer answer;
} replies[] = {
  { "", "HTTP/1.1 204 ", CS_ANSWER_PASSED },
  { "", "HTTP/1.0 301\r\n", CS_ANSWER_PENDING },
  { "", "HTTP/1.0 301\r\n\r\n", CS_ANSWER_PASSED },
  { "", "HTTP/1.1 20", CS_ANSWER_PENDING },
  { "", "HTTP/1.1 103 Hints\r\nLink: x\r\n", CS_ANSWER_PENDING },
  { "", "HTTP/1.1 103 Hints\r\n\r\nHTTP/1.1 502 Bad", CS_ANSWER_MISSED },
  { "", "HTTP/1.1 401 No", CS_ANSWER_PASSED },
  { "", "HTTP/1.1 403 No", CS_ANSWER_MISSED },
  { "", "HTTP/1.1 429 Slow", CS_ANSWER_UNKNOWN },
  { "", "SSH-2.0-OpenSSH_9", CS_ANSWER_MISSED },
  { "#status=401", "HTTP/1.1 401 No", CS_ANSWER_PASSED },
  { "#status=401", "HTTP/1.1 200 OK", CS_ANSWER_MISSED },
};

/* A check at 192.0.2.1, the Location in its reply, and the next request with its Host header, if there is one */
static const char *const redirects[][4] = {
  { "http:///", "https://192.0.2.1/", "https://192.0.2.1:443/", "192.0.2.1" },
  { "http:///", "https://shop.example", "https://192.0.2.1:443", "shop.example" },
  { "http://:81/a/b", "login?next=b#top", "http://192.0.2.1:81/a/login", "192.0.2.1:81" },
  { "http:///#host=shop.example", "//SHOP.example/app/", "http://192.0.2.1:80/app/", "SHOP.example" },
  { "http:///", "http://192.0.2.99/", "http://192.0.2.1:80/", "192.0.2.1" },
  { "http:///", "https://sso.example/login" },
  { "http:///#status=301", "/app/" },
  { "http:///", "redis://192.0.2.1/" },
  { "http:///", "mailto:root" },
  { "http:///", "/a b", "http://192.0.2.1:80/a%20b", "192.0.2.1" },
};

START_TEST (a_redirect_never_leaves_the_address)
{
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (redirects[_i][0], "192.0.2.1", NULL), next = NULL;
  g_autoptr (GString) reply = g_string_new (NULL);

  g_string_printf (reply, "HTTP/1.1 301 Moved\r\nlocation: %s\r\n\r\n", redirects[_i][1]);
  next = cs_health_schemes_find_redirect (url, reply);
  ck_assert_pstr_eq (next != NULL ? next->shown : NULL, redirects[_i][2]);
  ck_assert_pstr_eq (next != NULL ? next->authority : NULL, redirects[_i][3]);
}
END_TEST

START_TEST (shell_syntax_is_found)
{
  g_autofree char *found = cs_command_find_shell_syntax (commands[_i][0]);

  ck_assert_pstr_eq (found, commands[_i][1]);
}
END_TEST

START_TEST (a_url_is_parsed_or_refused)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (urls[_i][0], "2001:db8::1", &error);

  ck_assert (cs_health_is_url (urls[_i][0]));
  ck_assert_pstr_eq (url != NULL ? url->shown : NULL, urls[_i][1]);
  if (url != NULL)
    ck_assert_str_eq (url->authority, urls[_i][2]);
  else
    ck_assert_msg (strstr (error->message, urls[_i][2]) != NULL, "%s", error->message);
}
END_TEST

START_TEST (an_http_status_is_judged)
{
  g_autofree char *text = g_strconcat ("http:///", replies[_i].options, NULL), *message = NULL;
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (text, NULL, NULL);
  g_autoptr (GString) reply = g_string_new (replies[_i].reply);

  ck_assert_int_eq (url->scheme->judge (url, reply, FALSE, &message), replies[_i].answer);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("health-syntax");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tests, shell_syntax_is_found, 0, G_N_ELEMENTS (commands));
  tcase_add_loop_test (tests, a_url_is_parsed_or_refused, 0, G_N_ELEMENTS (urls));
  tcase_add_loop_test (tests, an_http_status_is_judged, 0, G_N_ELEMENTS (replies));
  tcase_add_loop_test (tests, a_redirect_never_leaves_the_address, 0, G_N_ELEMENTS (redirects));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
