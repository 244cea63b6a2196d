/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"
#include "cli-options.h"
#include "cli-terminal.h"
#include "cluster-snapshot.h"

G_BEGIN_DECLS

typedef struct _CliNoun CliNoun;

/**
 * CliContext:
 * @options: the options of the command line
 * @nouns: the table of verbs, for the parser and the help
 * @out: where data goes
 * @err: where talk goes
 * @connection: (nullable): made when it is first needed, see cli_context_connect()
 * @model: (nullable): read when it is first needed, see cli_context_get_model()
 * @snapshot: (nullable): the cluster is the one in this file, and there is no connection
 * @budget_ms: how long a call may take while a word is completed, and nobody is asked; 0: as long as the options say
 * @subject: (nullable): the object that is worked on, as `group/SQL`, for messages
 * @warnings: (nullable) (element-type utf8): see cli_context_warn()
 *
 * What a verb works with.
 */
typedef struct
{
  CliOptions *options;
  const CliNoun *nouns;
  CliTerminal out;
  CliTerminal err;
  CliConnection *connection;
  CliModel *model;
  ClusterSnapshot *snapshot;
  int budget_ms;
  char *subject;
  GPtrArray *warnings;
} CliContext;

void           cli_context_clear      (CliContext   *self);
CliConnection *cli_context_connect    (CliContext   *self,
                                       GError      **error);
gboolean       cli_context_connect_again (CliContext *self,
                                          GError    **error);
void           cli_context_learn_addresses (CliContext *self,
                                            CliModel   *model);
CliModel      *cli_context_get_model  (CliContext   *self,
                                       GError      **error);
CliModel      *cli_context_open_model (CliContext   *self,
                                       GError      **error);
CliModel      *cli_context_peek_model (CliContext   *self);
void           cli_context_forget     (CliContext   *self);
void           cli_context_set_subject (CliContext  *self,
                                        const char  *subject);
GVariant      *cli_context_call       (CliContext   *self,
                                       const char   *path,
                                       const char   *interface,
                                       const char   *method,
                                       GVariant     *parameters,
                                       const char   *reply_type,
                                       GError      **error);
gboolean       cli_context_is_json    (CliContext   *self);
void           cli_context_warn       (CliContext   *self,
                                       const char   *message);
gboolean       cli_context_may_ask    (CliContext   *self);
gboolean       cli_context_ask        (CliContext   *self,
                                       const char   *question,
                                       GError      **error);

G_END_DECLS
