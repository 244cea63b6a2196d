/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* The values of the key `times`, in the order of the schema. */
typedef enum
{
  ADMIN_TIMES_RELATIVE,
  ADMIN_TIMES_LOCAL,
  ADMIN_TIMES_UTC,
} AdminTimes;

GSettings *admin_settings_get     (void);
gboolean   admin_settings_get_on  (const char *key,
                                   gboolean    otherwise);
int        admin_settings_get_one (const char *key);

G_END_DECLS
