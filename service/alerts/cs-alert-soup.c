/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <dlfcn.h>
#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-alert-soup.h"

/* The library stays loaded, because it registers types. */
gboolean
cs_alert_soup_load (CsAlertSoup *self, GError **error)
{
  void *library = dlopen ("libsoup-3.0.so.0", RTLD_NOW);
  const struct
  {
    const char *name;
    void **place;
  } functions[] = {
#define ROW(name) { "soup_" #name, (void **) &self->name },
    CS_ALERT_SOUP_FUNCTIONS (ROW)
#undef ROW
  };
  gboolean ok = library != NULL;

  for (guint i = 0; ok && i < G_N_ELEMENTS (functions); i++)
    {
      *functions[i].place = dlsym (library, functions[i].name);
      ok = *functions[i].place != NULL;
    }
  if (!ok)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                 _ ("webhooks need libsoup (%s); install the package libsoup-3.0-0 on every node"), dlerror ());
  return ok;
}
