/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-terminal.h"

G_BEGIN_DECLS

typedef struct _CliTable CliTable;

/**
 * CliTable:
 *
 * Rows of text in columns that are as wide as their content.
 */
CliTable *cli_table_new      (guint              n_columns);
void      cli_table_free     (CliTable          *self);
void      cli_table_add      (CliTable          *self,
                              const char        *text,
                              CliColour          colour);
void      cli_table_add_cells (CliTable          *self,
                               const CliTerminal *terminal,
                               const char *const *cells,
                               CliColour          colour);
void      cli_table_print    (CliTable          *self,
                              const CliTerminal *terminal,
                              const char        *indent,
                              gboolean           legend);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliTable, cli_table_free)

G_END_DECLS
