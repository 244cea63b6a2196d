/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-plan-window.h"
#include "admin-value.h"
#include "window-fixture.h"

/* What a cluster should not say, or says once in a year: the window lives, shows what there is to show, and stays as narrow as it can be. */

#define MIN_WIDTH 360
/* Longer than the longest name, and wider than any window. The time to wrap a text grows with the square of its length. */
#define NAME_LENGTH 256
#define N_TABS 1000

#define CLUSTER "/org/cluster/Cluster"
#define NODE "/org/cluster/node/1"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"
#define TYPE "/org/cluster/resource_type/generic_2dapplication"

static const char *const places[] = { CLUSTER, "nodes", NODE, "groups", GROUP, "resources", RESOURCE, "events", "quorum" };

/* Repeated up to the length of a name: of the cluster, a node, a group and a resource. */
static const char *const pieces[][4] = {
  { "x", "two words ", "line\n", "W" },
  { "\u202egnp.", "a\u0301\u0301\u0301", "م", "שלום עולם " }, /* accents upon accents, and from right to left */
  { "<b>&amp;", "नमस्ते", "👩‍👩‍👧‍👦", "漢字" },
};

static int
get_min_width (GtkWidget *widget)
{
  int min_width;

  gtk_widget_measure (widget, GTK_ORIENTATION_HORIZONTAL, -1, &min_width, NULL, NULL, NULL);
  return min_width;
}

/* What needs so much room. */
static char *
describe_wide (GtkWidget *widget)
{
  GString *text = g_string_new (G_OBJECT_TYPE_NAME (widget));
  GtkWidget *child = gtk_widget_get_first_child (widget);

  while (child != NULL)
    if (gtk_widget_get_mapped (child) && get_min_width (child) > MIN_WIDTH)
      {
        g_string_append_printf (text, " %s", G_OBJECT_TYPE_NAME (child));
        child = gtk_widget_get_first_child (child);
      }
    else
      child = gtk_widget_get_next_sibling (child);
  return g_string_free (text, FALSE);
}

static void
check_width (GtkWidget  *widget,
             const char *place)
{
  g_autofree char *wide = NULL;

  gtk_test_widget_wait_for_draw (widget);
  wide = describe_wide (widget);
  ck_assert_msg (get_min_width (widget) <= MIN_WIDTH, "%s: at least %d pixels wide: %s", place, get_min_width (widget), wide);
}

static void
look_everywhere (AdminWindow *window)
{
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      window_fixture_show (window, places[i]);
      check_width (GTK_WIDGET (window), places[i]);
    }
}

/* ---- questions ---- */

static GtkWidget *
get_question (AdminWindow *window)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) one = g_list_model_get_item (windows, i);

      if (gtk_window_get_transient_for (GTK_WINDOW (one)) == GTK_WINDOW (window) && gtk_widget_get_mapped (one))
        return one;
    }
  return NULL;
}

static gboolean
is_asked (gpointer window)
{
  return get_question (window) != NULL;
}

static GtkWidget *
find_entry (GtkWidget *widget)
{
  GtkWidget *found = ADW_IS_ENTRY_ROW (widget) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_entry (child);
  return found;
}

static gboolean
can_press (gpointer button)
{
  return gtk_widget_get_sensitive (button);
}

static gboolean
has_plan (gpointer question)
{
  return !admin_plan_window_is_planning (question);
}

static gboolean
cannot_press (gpointer button)
{
  return !gtk_widget_get_sensitive (button);
}

typedef struct
{
  GtkWidget *root;
  const char *text;
} Sentence;

static gboolean
is_said (gpointer data)
{
  Sentence *sentence = data;

  return window_fixture_find (sentence->root, sentence->text) != NULL;
}

/* Returns the question, in which “shop” was typed as a new name. */
static GtkWidget *
ask_for_name (AdminWindow  *window,
              GtkWidget   **button)
{
  GtkWidget *question;

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.rename", NULL));
  fixture_wait (is_asked, window);
  question = get_question (window);
  gtk_editable_set_text (GTK_EDITABLE (find_entry (question)), "shop");
  *button = gtk_window_get_default_widget (GTK_WINDOW (question));
  fixture_wait (has_plan, question);
  ck_assert (can_press (*button));
  return question;
}

static void
answer_rename (const char *error)
{
  fixture_tell ("Answer", g_variant_new ("(sv)", "org.cluster.Group.Rename", g_variant_new_string (error)));
}

/* ---- tests ---- */

START_TEST (test_permission_is_denied)
{
  AdminWindow *window = window_fixture_open ();
  GtkWidget *button, *question = ask_for_name (window, &button);

  answer_rename ("org.cluster.Error.NotAuthorized");
  g_signal_emit_by_name (button, "clicked");
  fixture_wait (is_said, &(Sentence) { question, "the test refuses it" });
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (find_entry (question))), "shop");
  check_width (question, "denied");
  fixture_wait (can_press, button);
}
END_TEST

/* Meanwhile the window goes on; when the service is gone for good it is said, and what was typed is still there. */
START_TEST (test_no_answer)
{
  AdminWindow *window = window_fixture_open ();
  GtkWidget *button, *question = ask_for_name (window, &button);

  answer_rename ("");
  g_signal_emit_by_name (button, "clicked");
  fixture_wait (cannot_press, button);
  window_fixture_set (GROUP, "org.cluster.Group", "{'Reason': <'goes on'>}");
  window_fixture_wait_for (window, "Goes on");
  fixture_stop_service ();
  window_fixture_wait_for (window, "has been unreachable since");
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (find_entry (question))), "shop");
  fixture_start_service (0);
  window_fixture_wait_until_gone (window, "has been unreachable since");
  fixture_wait (can_press, button);
}
END_TEST

/* States, properties and a protocol level that this program has never heard of. */
START_TEST (test_newer_service)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_set (CLUSTER, "org.cluster.Cluster", "{'ProtocolLevel': <uint32 4000000000>, 'Version': <'99.0'>, 'FencingState': <'by magic'>}");
  window_fixture_set (NODE, "org.cluster.Node", "{'ProtocolLevel': <uint32 4000000000>, 'State': <'hibernating'>, 'Drain': <'sideways'>, 'Mood': <(1, 'x')>}");
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'teleporting'>, 'Reason': <'because it can'>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource", "{'State': <'teleporting'>, 'RestartAction': <'pray'>}");
  look_everywhere (window);
  window_fixture_show (window, GROUP);
  window_fixture_wait_for (window, "Because it can");
}
END_TEST

/* The service has types of its own for what it says, and there is less of it. */
START_TEST (test_unknown_types)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'State': <uint32 7>, 'Failures': <'many'>, 'PrivateProperties': <{'Pair': <(1, 'x')>, 'Bytes': <[byte 0xff, 0x00]>, 'Deep': <<<{1: <'x'>}>>>,"
                      " 'CommandLine': <uint32 5>, 'Endless': <@ad [nan, inf]>}>}");
  window_fixture_add ("/org/cluster/group/00000000000000a2", "org.cluster.Group",
                      "{'Name': <5>, 'Id': <true>, 'State': <uint32 7>, 'Resources': <'none'>, 'Hold': <'no'>, 'OwnerNode': <'a'>, 'Failures': <1>}");
  window_fixture_add ("/org/cluster/node/3", "org.cluster.Node", "{'Name': <'nameable'>, 'State': <1>, 'Votes': <'two'>, 'FenceLevels': <3>, 'Groups': <@as []>}");
  window_fixture_wait_for (window, "nameable");
  look_everywhere (window);
  window_fixture_show (window, "/org/cluster/group/00000000000000a2");
  check_width (GTK_WIDGET (window), "a group without anything");
  window_fixture_show (window, "/org/cluster/node/3");
  check_width (GTK_WIDGET (window), "a node without anything");
  window_fixture_show (window, RESOURCE);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.properties", NULL));
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
}
END_TEST

/* Returns what the name begins with. */
static char *
set_name (const char *path,
          const char *interface,
          const char *piece)
{
  g_autoptr(GString) name = g_string_new (NULL);
  g_autoptr(GVariant) values = NULL;

  while (g_utf8_strlen (name->str, -1) < NAME_LENGTH)
    g_string_append (name, piece);
  values = g_variant_ref_sink (g_variant_new_parsed ("{'Name': <%s>, 'Description': <%s>, 'Reason': <%s>}", name->str, name->str, name->str));
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, values));
  return g_utf8_substring (name->str, 0, 4);
}

START_TEST (test_endless_names)
{
  AdminWindow *window = window_fixture_open ();
  g_autofree char *cluster = NULL, *node = NULL, *group = NULL, *resource = NULL;

  window_fixture_wait_for (window, "web");
  cluster = set_name (CLUSTER, "org.cluster.Cluster", pieces[_i][0]);
  node = set_name (NODE, "org.cluster.Node", pieces[_i][1]);
  group = set_name (GROUP, "org.cluster.Group", pieces[_i][2]);
  resource = set_name (RESOURCE, "org.cluster.Resource", pieces[_i][3]);
  window_fixture_wait_for (window, cluster);
  window_fixture_wait_for (window, group);
  look_everywhere (window);
  window_fixture_show (window, GROUP);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.rename", NULL));
  fixture_wait (is_asked, window);
  check_width (get_question (window), "a question");
}
END_TEST

static GLogWriterOutput
write_log_cb (GLogLevelFlags level, const GLogField *fields, gsize n_fields, gpointer user_data)
{
  for (gsize i = 0; i < n_fields; i++)
    if (g_str_equal (fields[i].key, "MESSAGE"))
      ck_assert_msg (strstr (fields[i].value, "markup") == NULL, "%s", (const char *) fields[i].value);
  return g_log_writer_default (level, fields, n_fields, user_data);
}

/* Waits until a new window says @text. */
static void
open_and_read (AdminWindow *window, const char *action, const char *text)
{
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr(GtkWidget) opened = NULL;

  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), action, NULL));
  opened = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);
  ck_assert_ptr_ne (opened, window);
  fixture_wait (is_said, &(Sentence) { opened, text });
  gtk_window_destroy (GTK_WINDOW (opened));
}

/* The texts are not valid as markup, so GTK warns wherever it parses one. */
START_TEST (test_vendors_texts_are_no_markup)
{
  AdminWindow *window = window_fixture_open ();

  g_log_set_writer_func (write_log_cb, NULL, NULL);
  window_fixture_set (TYPE, "org.cluster.ResourceType",
                      "{'DisplayName': <'R&D <Ledger>'>, 'Description': <'<b>by R&D'>, 'Properties': <["
                      "{'name': <'ServiceName'>, 'type': <'s'>, 'description': <'<unit> & more'>},"
                      "{'name': <'Q&a'>, 'type': <'s'>, 'flags': <['advanced']>}]>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'Name': <'<site> & co'>, 'PrivateProperties': <{'ServiceName': <'<a&b>'>}>}");
  window_fixture_set (GROUP, "org.cluster.Group", "{'Hold': <{'by': <'uid 1001 (anna)'>, 'reason': <'<why> & how'>}>}");
  window_fixture_wait_for (window, "web");
  window_fixture_show (window, TYPE);
  window_fixture_wait_for (window, "R&D <Ledger>");
  window_fixture_show (window, RESOURCE);
  window_fixture_wait_for (window, "<a&b>");
  window_fixture_wait_for (window, "Service name");
  open_and_read (window, "win.properties", "Q&a");
  open_and_read (window, "win.delete", "<site> & co");
  window_fixture_show (window, GROUP);
  open_and_read (window, "win.new-resource", "R&D <Ledger>");
}
END_TEST

START_TEST (test_users_have_names)
{
  g_autoptr(GVariant) hold = g_variant_ref_sink (g_variant_new_parsed ("{'by': <'uid 1001 (anna)'>}"));
  g_autoptr(GVariant) inputs = g_variant_ref_sink (g_variant_new_parsed ("{'author': <'uid 0 (root)'>}"));
  g_autofree char *holder = admin_value_format (NULL, "Hold", hold), *author = admin_value_format (NULL, "inputs", inputs);

  ck_assert_str_eq (holder, "By anna");
  ck_assert_str_eq (author, "author: root");
}
END_TEST

/* No line is broken between tabs. */
START_TEST (test_endless_tabs)
{
  static const struct { const char *path, *interface; } objects[] = {
    { CLUSTER, "org.cluster.Cluster" }, { NODE, "org.cluster.Node" }, { GROUP, "org.cluster.Group" }, { RESOURCE, "org.cluster.Resource" },
  };
  AdminWindow *window = window_fixture_open ();
  g_autofree char *tabs = g_strnfill (N_TABS, '\t'), *text = g_strconcat ("Ledger", tabs, "of the shop", NULL);
  g_autofree char *values = g_strdup_printf ("{'State': <'partial'>, 'Description': <'%s'>, 'Reason': <'%s'>, 'StatusInformation': <['%s']>,"
                                             " 'PrivateProperties': <{'CommandLine': <'%s'>}>, 'Hold': <{'by': <'anna'>, 'reason': <'%s'>}>}", text, text, text, text, text);

  window_fixture_wait_for (window, "web");
  for (guint i = 0; i < G_N_ELEMENTS (objects); i++)
    window_fixture_set (objects[i].path, objects[i].interface, values);
  window_fixture_show (window, RESOURCE);
  window_fixture_wait_for (window, "Ledger");
  look_everywhere (window);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-mishaps");
  TCase *tcase = fixture_add_case (suite, "mishaps");

  /* GLib and GTK complain so of a program that takes no care. */
  g_log_set_always_fatal (G_LOG_FATAL_MASK | G_LOG_LEVEL_CRITICAL);
  tcase_add_test (tcase, test_permission_is_denied);
  tcase_add_test (tcase, test_no_answer);
  tcase_add_test (tcase, test_newer_service);
  tcase_add_test (tcase, test_unknown_types);
  tcase_add_loop_test (tcase, test_endless_names, 0, G_N_ELEMENTS (pieces));
  tcase_add_test (tcase, test_endless_tabs);
  tcase_set_timeout (tcase, 2 * FIXTURE_LIMIT_S);
  tcase = fixture_add_case (suite, "texts");
  tcase_add_test (tcase, test_vendors_texts_are_no_markup);
  tcase_add_test (tcase, test_users_have_names);
  tcase_set_timeout (tcase, 2 * FIXTURE_LIMIT_S);
  return window_fixture_run (suite);
}
