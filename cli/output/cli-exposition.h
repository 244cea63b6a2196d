/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

/* Builds metrics in the text format of Prometheus, and the same samples as JSON. */
typedef struct
{
  GString *text;
  JsonArray *samples;  /* (nullable) */
  const char *cluster; /* (nullable): the value of the label `cluster` of every sample */
  const char *name;    /* of the current metric */
} CliExposition;

void cli_exposition_begin (CliExposition *self, const char *name, const char *type, const char *help);
void cli_exposition_add (CliExposition *self, const char *suffix, double value, ...) G_GNUC_NULL_TERMINATED;

G_END_DECLS
