/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-settings.h"
#include "name-watch.h"
#include "window-fixture.h"

typedef struct
{
  AdminWindow *window;
  const char *text;
  gboolean is_there;
} Sight;

/* GTestDBus takes the display out of the environment, lest a bus is started for it. */
static char *display;

int
window_fixture_run (Suite *suite)
{
  display = g_strdup (g_getenv ("DISPLAY"));
  return fixture_run (suite);
}

/* Opens the program's window; the cluster may still be on its way. */
AdminWindow *
window_fixture_open (void)
{
  AdminApplication *application = admin_application_new ();
  g_autoptr(GError) error = NULL;

  g_setenv ("DISPLAY", display, TRUE);
  /* GTestDBus waits half a minute for the end of a program's connection to its session bus. */
  g_setenv ("DBUS_SESSION_BUS_ADDRESS", "disabled:", TRUE);
  ck_assert_msg (g_application_register (G_APPLICATION (application), NULL, &error), "%s", error != NULL ? error->message : "");
  name_watch_begin ();
  /* Many tests read the inspector, which is closed by default. */
  if (admin_settings_get () != NULL)
    g_settings_set_boolean (admin_settings_get (), "show-inspector", TRUE);
  g_application_activate (G_APPLICATION (application));
  return ADMIN_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
}

/* The first label below @root that shows @text and can be seen. */
GtkWidget *
window_fixture_find (GtkWidget  *root,
                     const char *text)
{
  if (GTK_IS_LABEL (root) && gtk_widget_get_mapped (root) && strstr (gtk_label_get_text (GTK_LABEL (root)), text) != NULL)
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = window_fixture_find (child, text);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static gboolean
is_as_expected (gpointer data)
{
  Sight *sight = data;

  return (window_fixture_find (GTK_WIDGET (sight->window), sight->text) != NULL) == sight->is_there;
}

/* Waits until @text can be read somewhere in the window. */
void
window_fixture_wait_for (AdminWindow *window,
                         const char  *text)
{
  fixture_wait (is_as_expected, &(Sight) { window, text, TRUE });
}

void
window_fixture_wait_until_gone (AdminWindow *window,
                                const char  *text)
{
  fixture_wait (is_as_expected, &(Sight) { window, text, FALSE });
}

void
window_fixture_show (AdminWindow *window,
                     const char  *place)
{
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.show", "s", place));
}

/* @values: text of an a{sv}; what it leaves out is zero */
void
window_fixture_add (const char *path,
                    const char *interface,
                    const char *values)
{
  fixture_tell ("Add", g_variant_new ("(ss@a{sv})", path, interface, g_variant_new_parsed (values)));
}

void
window_fixture_set (const char *path,
                    const char *interface,
                    const char *values)
{
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", path, interface, g_variant_new_parsed (values)));
}
