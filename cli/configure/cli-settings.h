/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-call.h"

G_BEGIN_DECLS

/**
 * CliSettings:
 * @common: (element-type char* GVariant): common properties to set
 * @private: (element-type char* GVariant): private properties to set
 * @reset: (element-type char*): names to give their defaults back
 *
 * What a list of NAME=VALUE words asks for.
 */
typedef struct
{
  GHashTable *common;
  GHashTable *private;
  GPtrArray *reset;
} CliSettings;

CliSettings *cli_settings_parse      (CliContext       *context,
                                      const CliKind    *kind,
                                      const CliObject  *object,
                                      const CliObject  *type,
                                      char            **words,
                                      GError          **error);
void         cli_settings_free       (CliSettings      *self);
GVariant    *cli_settings_to_variant (GHashTable       *values);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliSettings, cli_settings_free)

/* the verbs that take properties */
CliExit      cli_settings_run_set    (CliCommand       *command,
                                      GError          **error);
CliExit      cli_settings_run_check  (CliCommand       *command,
                                      GError          **error);

G_END_DECLS
