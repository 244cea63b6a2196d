/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Reads @FILE, - and ? in the secrets that no resource type declares: marked properties, and entries. */

#include "cli-context.h"

G_BEGIN_DECLS

typedef struct _CliSecrets CliSecrets;

CliSecrets *cli_secrets_new (CliContext *context, const CliKind *kind, const CliObject *object, char **words);
void cli_secrets_free (CliSecrets *self);
char *cli_secrets_read_word (CliSecrets *self, const CliObject *type, const char *word, GError **error);
gboolean cli_secrets_read_entries (CliSecrets *self, GHashTable *values, GError **error);
GVariant *cli_secrets_read_entries_of (CliSecrets *self, const char *property, GVariant *value, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliSecrets, cli_secrets_free)

G_END_DECLS
