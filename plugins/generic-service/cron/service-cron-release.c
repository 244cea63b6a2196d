/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "service-cron-merge.h"
#include "service-cron-store.h"

/* cluster-release-cron: gives this machine its own cron jobs back before the package is removed. */

#define TRIES 3

static gboolean
release (GError **error)
{
  g_autoptr (ServiceCronFiles) files = service_cron_files_read ("");
  g_auto (GStrv) ids = service_cron_store_list ();

  g_clear_error (error);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (GVariant) notes = service_cron_store_read (ids[i]);
      g_autoptr (GVariant) setup = g_variant_lookup_value (notes, "setup", G_VARIANT_TYPE_VARDICT);
      g_auto (GStrv) storage = NULL;

      if (setup != NULL && g_variant_lookup (setup, "storage", "^as", &storage))
        service_cron_merge_release (files, ids[i], FALSE, storage);
    }
  service_cron_merge_release (files, NULL, FALSE, NULL);
  return service_cron_files_save (files, error);
}

int
main (void)
{
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) ids = NULL;
  int lock = service_cron_store_lock (&error);

  for (guint i = 0; lock >= 0 && i < TRIES && !release (&error); i++)
    continue;
  if (error != NULL)
    {
      g_printerr ("cluster-release-cron: %s\n", error->message);
      return EXIT_FAILURE;
    }
  ids = service_cron_store_list ();
  for (guint i = 0; ids[i] != NULL; i++)
    service_cron_store_remove (ids[i]);
  g_rmdir (SERVICE_CRON_STORE);
  close (lock);
  return EXIT_SUCCESS;
}
