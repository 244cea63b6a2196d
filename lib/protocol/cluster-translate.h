/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-translator.h"

G_BEGIN_DECLS

GVariant *cluster_translate_with (ClusterTranslator *translator, GVariant *value);
GVariant *cluster_translate_value (GVariant *value);
char *cluster_translate_text (const char *text);
gboolean cluster_translate_is_for (const char *interface, const char *method);
void cluster_translate_error (GError *error);

G_END_DECLS
