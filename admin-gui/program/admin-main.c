/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <locale.h>

#include "admin-application.h"
#include "admin-askpass.h"
#include "admin-memory.h"

int
main (int    argc,
      char **argv)
{
  g_autoptr(AdminApplication) application = NULL;

  admin_memory_prepare (argv);
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE); /* for ngettext() */
  admin_askpass_listen ();
  application = admin_application_new ();
  return g_application_run (G_APPLICATION (application), argc, argv);
}
