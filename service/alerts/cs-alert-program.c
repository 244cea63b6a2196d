/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-excerpt.h"
#include "cs-alert-delivery.h"

/* cluster-alert: delivers one event. systemd connects its standard input and output to clusterd. */

#define REQUEST_MAX (4 * 1024 * 1024)
#define MESSAGE_MAX 1000

static GVariant *
read_request (void)
{
  char *data = g_malloc (REQUEST_MAX);
  g_autoptr (GBytes) bytes = g_bytes_new_take (data, fread (data, 1, REQUEST_MAX, stdin));
  g_autoptr (GVariant) request = g_variant_ref_sink (g_variant_new_from_bytes (CS_ALERT_REQUEST_TYPE, bytes, FALSE));

  return g_variant_is_normal_form (request) && g_variant_n_children (request) > 0 ? g_steal_pointer (&request) : NULL;
}

static gboolean
serve (const char *sendmail)
{
  g_autoptr (GVariant) request = read_request (), reply = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *start = NULL;
  CsAlertResult result;

  if (request == NULL)
    {
      g_printerr ("cluster-alert: invalid request\n");
      return FALSE;
    }
  result = cs_alert_deliver (request, sendmail, &error);
  start = cluster_excerpt_bytes (error != NULL ? error->message : "", MESSAGE_MAX);
  if (error != NULL)
    g_printerr ("cluster-alert: %s\n", error->message);
  reply = g_variant_ref_sink (g_variant_new ("(us)", result, start));
  return fwrite (g_variant_get_data (reply), g_variant_get_size (reply), 1, stdout) == 1 && fflush (stdout) == 0;
}

int
main (int argc, char **argv)
{
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *sendmail = NULL;
  gboolean show_version = FALSE;
  const GOptionEntry entries[] = {
    { "version", 0, 0, G_OPTION_ARG_NONE, &show_version, N_ ("Show the version"), NULL },
#if CLUSTER_TEST_BUILD
    { "sendmail", 0, 0, G_OPTION_ARG_FILENAME, &sendmail, "Program that sends mail", "PATH" },
#endif
    { NULL },
  };

  /* The URL of a webhook is in its memory, and programs of other alerts run as the same user. */
  prctl (PR_SET_DUMPABLE, 0);
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  g_option_context_set_summary (
    context, _ ("Delivers an alert for the cluster service. systemd starts this program on demand."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  if (!g_option_context_parse (context, &argc, &argv, &error))
    {
      g_printerr ("cluster-alert: %s\n", error->message);
      return 2;
    }
  if (show_version)
    {
      g_print ("cluster-alert %s\n", PACKAGE_VERSION);
      return EXIT_SUCCESS;
    }
  /* Messages leave this process in English, and each client translates them. */
  setlocale (LC_MESSAGES, "C");
  return serve (sendmail != NULL ? sendmail : "/usr/sbin/sendmail") ? EXIT_SUCCESS : EXIT_FAILURE;
}
