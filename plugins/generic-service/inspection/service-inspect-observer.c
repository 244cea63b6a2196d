/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

#include "service-bus.h"
#include "service-inspect-parts.h"
#include "service-member.h"
#include "service-observer-files.h"

/* An inspection's end of cluster-observer. */

/* An unchanged request is only touched, so that the observer need not read it. */
static void
write_request (const char *name, GVariant *request)
{
  static const char folder[] = SERVICE_OBSERVER_FOLDER "/" SERVICE_OBSERVER_REQUESTS;
  g_autofree char *path = g_build_filename (folder, name, NULL), *before = NULL;
  gsize size;

  if (g_file_get_contents (path, &before, &size, NULL) && size == g_variant_get_size (request)
      && memcmp (before, g_variant_get_data (request), size) == 0)
    utimensat (AT_FDCWD, path, NULL, 0);
  else if (g_mkdir_with_parents (folder, 0700) == 0)
    g_file_set_contents_full (path, g_variant_get_data (request), (gssize) g_variant_get_size (request),
                              G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL);
}

/* Has the units of the resource @id observed from now on, also on a standby, so that their next start is seen. Sets
 * @path to the file of their record. Returns: (nullable): that record */
GVariant *
service_inspect_ask_observer (ServiceSurvey *survey, const char *id, char **path)
{
  g_autoptr (GPtrArray) units = service_set_new ();
  g_autofree char *key = g_strconcat (id, " ", ((ServiceMember *) survey->family->pdata[0])->name, NULL);
  g_autofree char *name = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key, -1);
  g_autoptr (GVariant) request = NULL, job = NULL;
  char *data;
  gsize size;

  /* This fails if an administrator has masked the unit. */
  job = service_bus_call (NULL, NULL, "StartUnit", g_variant_new ("(ss)", SERVICE_OBSERVER_UNIT, "fail"), "(o)", NULL);
  for (guint i = 0; i < survey->family->len; i++)
    service_set_add (units, ((ServiceMember *) survey->family->pdata[i])->name);
  request = g_variant_ref_sink (
    g_variant_new ("(@as@as)", service_set_to_variant (units), service_set_to_variant (survey->skipped)));
  if (job != NULL)
    write_request (name, request);
  *path = g_build_filename (SERVICE_OBSERVER_FOLDER, SERVICE_OBSERVER_RECORDS, name, NULL);
  if (!g_file_get_contents (*path, &data, &size, NULL))
    return NULL;
  return g_variant_ref_sink (
    g_variant_new_from_data (G_VARIANT_TYPE (SERVICE_OBSERVER_RECORD_TYPE), data, size, FALSE, g_free, data));
}
