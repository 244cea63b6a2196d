/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Entries of the lists (aa{sv}) with which the project's modules answer type controls. Not installed. */

G_GNUC_PRINTF (3, 4)
static inline void
cluster_reply_add_problem (GVariantBuilder *problems, const char *property, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

static inline void
cluster_reply_add_choice (GVariantBuilder *choices, const char *value, const char *description)
{
  g_variant_builder_add_parsed (choices, "{'value': <%s>, 'description': <%s>}", value, description);
}

G_END_DECLS
