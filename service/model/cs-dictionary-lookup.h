/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* g_variant_lookup_value() and g_variant_lookup() for an `a{sv}` that is read often, such as an event. They compare
 * the keys in place, where GLib allocates two values for every entry that it passes. */

GVariant *cs_dictionary_lookup_value (GVariant *dictionary, const char *key, const GVariantType *type);
gboolean cs_dictionary_lookup (GVariant *dictionary, const char *key, const char *format, ...);

G_END_DECLS
