/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-duration.h"

/**
 * admin_duration_format:
 * @duration_ms: milliseconds
 *
 * Returns: (transfer full): as people say it, rounded up to what matters: `less than a second`, `12 seconds`, `3 minutes`
 */
char *
admin_duration_format (guint64 duration_ms)
{
  guint64 seconds = (duration_ms + 999) / 1000, minutes = (seconds + 59) / 60, hours = (minutes + 59) / 60;

  if (duration_ms < 1000)
    return g_strdup (_("less than a second"));
  if (seconds < 120)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u second", "%u seconds", seconds), (guint) seconds);
  if (minutes < 120)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u minute", "%u minutes", minutes), (guint) minutes);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u hour", "%u hours", hours), (guint) hours);
}
