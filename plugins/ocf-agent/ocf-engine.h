/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <json-glib/json-glib.h>

#include "ocf-identity.h"

G_BEGIN_DECLS

const char *ocf_engine_find (const OcfIdentity *identity);
const char *ocf_engine_get_container_name (GVariant *parameters, const char *instance);
JsonNode *ocf_engine_inspect (const char *engine, const char *kind, const char *name, GError **error);
JsonNode *ocf_engine_get (JsonNode *object, const char *path);
const char *ocf_engine_get_text (JsonNode *object, const char *path);
gint64 ocf_engine_get_number (JsonNode *object, const char *path);
GList *ocf_engine_list (JsonNode *object, const char *path);
gboolean ocf_engine_is_running (JsonNode *container);
gboolean ocf_engine_is_anonymous (JsonNode *mount);

G_END_DECLS
