/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <string.h>

#include "acting-fixture.h"
#include "admin-votes.h"

/* Votes and the witness, in the real window, on a cluster of the demo. */

static gboolean
reads (GtkWidget  *widget,
       const char *text)
{
  if (GTK_IS_LABEL (widget) && gtk_widget_get_mapped (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (reads (child, text))
      return TRUE;
  return FALSE;
}

/* The button of a node in the picture. */
static GtkWidget *
find_node (GtkWidget  *widget,
           const char *path)
{
  GtkWidget *found = GTK_IS_TOGGLE_BUTTON (widget) && g_str_equal (gtk_widget_get_name (widget), path) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_node (child, path);
  return found;
}

static void
set_down (const char *name,
          gboolean    is_down)
{
  GtkWidget *button = find_node (GTK_WIDGET (window), cluster_object_get_path (find (CLUSTER_TYPE_NODE, name)));

  ck_assert_ptr_nonnull (button);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (button), is_down);
}

START_TEST (losses_are_thought_through)
{
  act ("quorum");
  wait_for (reads (GTK_WIDGET (window), "3 of 3 votes, 2 required"));
  set_down ("elm", TRUE);
  wait_for (reads (GTK_WIDGET (window), "The cluster keeps quorum (votes: 2 of 3"));
  set_down ("ash", TRUE);
  wait_for (reads (GTK_WIDGET (window), "The cluster loses quorum (votes: 1 of 3"));
  take_picture (GTK_WIDGET (window), "quorum");
  set_down ("elm", FALSE);
  set_down ("ash", FALSE);
  wait_for (reads (GTK_WIDGET (window), "Select nodes to see what would happen"));
  ck_assert (!is_enabled ("force-quorum"));
}
END_TEST

static gboolean
votes (ClusterObject *node)
{
  g_autoptr(GVariant) value = cluster_object_get_value (node, "Votes");

  return g_variant_get_uint32 (value) > 0;
}

START_TEST (votes_are_taken_and_given)
{
  ClusterObject *node = find (CLUSTER_TYPE_NODE, "ash");

  select_object (node);
  act ("take-vote");
  agree ("take-vote", "Remove Vote");
  wait_for (!votes (node));
  act ("quorum");
  wait_for (reads (GTK_WIDGET (window), "Two nodes have votes"));
  select_object (node);
  act ("give-vote");
  agree ("give-vote", "Add Vote");
  wait_for (votes (node));
}
END_TEST

START_TEST (a_weight_is_set_and_taken_back)
{
  ClusterObject *node = find (CLUSTER_TYPE_NODE, "ash");

  select_object (node);
  act ("set-votes");
  type ("Number of votes", "3");
  wait_for (reads (get_question (), "has a majority of the votes by itself"));
  agree ("set-votes", "Set Votes");
  act ("quorum");
  wait_for (reads (GTK_WIDGET (window), "5 of 5 votes, 3 required") && reads (GTK_WIDGET (window), "“ash” has a majority of the votes by itself"));
  act ("undo");
  agree ("votes-undo", "Undo");
  wait_for (reads (GTK_WIDGET (window), "3 of 3 votes, 2 required"));
}
END_TEST

/* @path: (nullable): none */
static gboolean
has_witness (const char *path)
{
  g_autofree char *there = admin_votes_dup_witness_path (get_client ());

  return g_strcmp0 (there, path) == 0;
}

START_TEST (a_witness_comes_and_goes)
{
  act ("quorum");
  act ("set-witness");
  wait_for (get_question () != NULL);
  adw_combo_row_set_selected (ADW_COMBO_ROW (find_widget (get_question (), "AdwComboRow", "Type")), 1);
  type ("Shared disk, partition or file", "relative");
  wait_for (reads (get_question (), "takes only Path"));
  type ("Shared disk, partition or file", "/mnt/share/witness");
  agree ("set-witness", "Set Witness");
  wait_for (reads (GTK_WIDGET (window), "/mnt/share/witness"));
  act ("remove-witness");
  agree ("remove-witness", "Remove Witness");
  hold_toast ();
  wait_for (!is_enabled ("remove-witness"));
  press_toast ("Undo");
  agree ("witness-back", "Set Witness");
  wait_for (has_witness ("/mnt/share/witness"));
}
END_TEST

/* What takes the place of a witness gives it back. */
START_TEST (another_witness_is_taken_back)
{
  act ("set-witness");
  type ("Shared disk, partition or file", "/mnt/share/other");
  agree ("set-witness", "Set Witness");
  hold_toast ();
  wait_for (has_witness ("/mnt/share/other"));
  press_toast ("Undo");
  agree ("witness-back", "Set Witness");
  wait_for (has_witness ("/mnt/share/witness"));
  act ("remove-witness");
  agree ("remove-witness", "Remove Witness");
  wait_for (has_witness (NULL));
}
END_TEST

/* Asks the power switch that the demo plays, past the service: nobody is told. */
static GSocket *
cut_power (const char *node)
{
  const char *bus = g_getenv ("CLUSTER_BUS_ADDRESS") + strlen ("unix:path=");
  g_autofree char *path = g_strdup_printf ("%.*s/fence", (int) (strstr (bus, "/bus") - bus), bus);
  g_autoptr(GSocketAddress) address = g_unix_socket_address_new (path);
  g_autoptr(GVariant) request = g_variant_ref_sink (g_variant_new ("(ssssua{ss})", "off", "", node, "", 0, NULL));
  GSocket *socket = g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_SEQPACKET, G_SOCKET_PROTOCOL_DEFAULT, NULL);

  ck_assert (g_socket_connect (socket, address, NULL, NULL));
  ck_assert_int_gt (g_socket_send (socket, g_variant_get_data (request), g_variant_get_size (request), NULL, NULL), 0);
  return socket;
}

static gboolean
is_quorate (void)
{
  g_autoptr(GVariant) value = cluster_object_get_value (CLUSTER_OBJECT (cluster_client_get_quorum (get_client ())), "Quorate");

  return g_variant_get_boolean (value);
}

/* Last: two of three nodes are gone after it. */
START_TEST (one_node_goes_on_by_force)
{
  G_GNUC_UNUSED g_autoptr(GSocket) elm = cut_power ("elm"), ash = cut_power ("ash");

  act ("quorum");
  wait_for (!is_quorate ());
  act ("force-quorum");
  wait_for (get_question () != NULL);
  wait_for (reads (get_question (), "split brain will corrupt the data"));
  ck_assert (!gtk_widget_get_sensitive (find_widget (get_question (), "GtkButton", "Force Quorum")));
  type ("To confirm, type the cluster name", "Demo");
  agree ("force-quorum", "Force Quorum");
  wait_for (is_quorate ());
  wait_for (!is_enabled ("force-quorum"));
}
END_TEST

static Suite *
quorum_suite (void)
{
  Suite *suite = suite_create ("quorum");
  TCase *tcase = tcase_create ("demo");

  tcase_add_test (tcase, losses_are_thought_through);
  tcase_add_test (tcase, votes_are_taken_and_given);
  tcase_add_test (tcase, a_weight_is_set_and_taken_back);
  tcase_add_test (tcase, a_witness_comes_and_goes);
  tcase_add_test (tcase, another_witness_is_taken_back);
  tcase_add_test (tcase, one_node_goes_on_by_force);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (int    argc,
      char **argv)
{
  return acting_run_demo (quorum_suite (), argv[1]);
}
