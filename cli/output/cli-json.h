/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <json-glib/json-glib.h>

#include "cli-context.h"

G_BEGIN_DECLS

#define CLI_JSON_SCHEMA "cluster/1"

char       *cli_json_make_key      (const char      *name);
JsonNode   *cli_json_from_variant  (CliModel        *model,
                                    const char      *name,
                                    GVariant        *value);
void        cli_json_add           (JsonObject      *object,
                                    CliModel        *model,
                                    const char      *name,
                                    GVariant        *value);
void        cli_json_add_time      (JsonObject      *object,
                                    const char      *key,
                                    gint64           time_us);
JsonObject *cli_json_from_object   (CliModel        *model,
                                    const CliObject *object);
JsonObject *cli_json_reference     (CliModel        *model,
                                    const char      *path);
JsonObject *cli_json_document      (const char      *kind);
void        cli_json_print         (CliContext      *context,
                                    JsonObject      *document);
void        cli_json_print_line    (CliContext      *context,
                                    JsonObject      *document);
void        cli_json_print_error   (CliContext      *context,
                                    const GError    *error);

G_END_DECLS
