/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "admin-next-step.h"
#include "admin-plan-window.h"
#include "admin-request-draft.h"
#include "seeking-fixture.h"

/* Set Witness with a witness server, on the demo. A script stands in for ssh, and the demo simulates the server. */

#define main_window GTK_WIDGET (window)

static const char ssh[] = "#!/bin/bash\n"
                          "[ \"${*: -2:1}\" = root@127.0.0.1 ] || { echo 'Permission denied' >&2; exit 255; }\n"
                          "exec /bin/sh -c \"${*: -1}\"\n";

static void
click (GtkWidget *root, const char *label)
{
  GtkWidget *button;

  wait_for ((button = seek (root, GTK_TYPE_BUTTON, label)) != NULL && gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

static AdminRequest *
get_request (void)
{
  return admin_plan_window_get_request (ADMIN_PLAN_WINDOW (get_question ()));
}

START_TEST (two_nodes_are_led_to_a_server)
{
  g_autoptr (GVariant) draft = NULL;
  g_autofree char *saved = NULL;
  GtkWidget *dialog;

  act ("quorum");
  admin_next_step_offer (GTK_WINDOW (window), "Demo", 2, FALSE);
  wait_for (says (dialog = get_window (ADW_TYPE_MESSAGE_DIALOG), "Set Up Fencing…"));
  take_picture (dialog, "two-nodes");
  click (dialog, "Set Witness…");
  wait_for (get_window (ADMIN_TYPE_PLAN_WINDOW) != NULL && get_window (ADW_TYPE_MESSAGE_DIALOG) == NULL);
  type ("Host name or address", "127.0.0.2");
  click (get_question (), "Enroll");
  wait_for (says (get_question (), "Permission denied"));
  ck_assert (!admin_request_can_send (get_request ()));
  type ("Host name or address", "127.0.0.1:7000");
  inspect (get_question (), "witness-server");
  click (get_question (), "Enroll");
  wait_for (says (get_question (), "Received a token"));
  ck_assert_pstr_eq (admin_request_get (get_request (), ADMIN_CHOICE_CONTENT), "hush");
  draft = g_variant_ref_sink (admin_request_save (get_request ()));
  saved = g_variant_print (draft, FALSE);
  ck_assert (strstr (saved, "hush") == NULL && !says (get_question (), "hush"));
  ck_assert (says (get_question (), "quorum witness server Host=127.0.0.1:7000"));
  agree ("enrolled", "Set Witness");
  wait_for (says (seek (main_window, ADW_TYPE_ACTION_ROW, "Witness Server"), "127.0.0.1:7000"));
  scroll_to (seek (main_window, ADW_TYPE_ACTION_ROW, "Witness Server"));
  dismiss_toasts ();
  take_picture (main_window, "quorum-server");
}
END_TEST

START_TEST (a_token_is_pasted)
{
  g_autoptr (AdminRequest) request = NULL;

  act ("set-witness");
  type ("Host name or address", "127.0.0.3");
  gtk_editable_set_text (GTK_EDITABLE (find_widget (get_question (), "AdwPasswordEntryRow", "Token")), " pasted\n");
  request = g_object_ref (get_request ());
  ck_assert_pstr_eq (admin_request_get (request, ADMIN_CHOICE_CONTENT), "pasted");
  agree ("pasted", "Set Witness");
  wait_for (says (seek (main_window, ADW_TYPE_ACTION_ROW, "Witness Server"), "127.0.0.3"));
  /* The token of the first server is gone. */
  ck_assert_ptr_null (admin_request_make_inverse (request));
}
END_TEST

/* with-display.sh removes this folder. */
static gboolean
install (const char *name, const char *script)
{
  g_autofree char *path = g_build_filename (g_get_user_runtime_dir (), name, NULL);

  return g_file_set_contents (path, script, -1, NULL) && g_chmod (path, 0700) == 0;
}

int
main (int argc, char **argv)
{
  g_autofree char *path = g_strconcat (g_get_user_runtime_dir (), ":", g_getenv ("PATH"), NULL);
  Suite *suite = suite_create ("administrator-witness");
  TCase *tcase = tcase_create ("demo");

  if (!install ("ssh", ssh) || !install ("cluster-witness-server", "#!/bin/sh\necho hush\n"))
    return EXIT_FAILURE;
  g_setenv ("PATH", path, TRUE);
  tcase_set_timeout (tcase, 120);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, two_nodes_are_led_to_a_server);
  tcase_add_test (tcase, a_token_is_pasted);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, argv[1]);
}
