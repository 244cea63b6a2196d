/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

/**
 * CliCall:
 * @path: the object
 * @kind: its kind
 * @reference: it for people, `group/SQL`
 * @method: the method
 * @arguments: its arguments without the options, a tuple
 * @state: the object's state before, empty where it has none
 * @owner: (nullable): the path of the object's node before
 * @is_needless: the call is skipped because of --if-exists or --if-not-exists
 * @options: (nullable): `a{sv}`, options of its own beside those of the command line
 *
 * A changing call that is not yet made.
 */
typedef struct
{
  char *path;
  const CliKind *kind;
  char *reference;
  char *method;
  GVariant *arguments;
  char *state;
  char *owner;
  gboolean is_needless;
  GVariant *options;
} CliCall;

CliCall         *cli_call_new            (const CliKind    *kind,
                                          const char       *path,
                                          const char       *reference,
                                          const char       *method,
                                          GVariant         *arguments);
CliCall         *cli_call_new_for_object (const CliObject  *object,
                                          const char       *method,
                                          GVariant         *arguments);
void             cli_call_free           (CliCall          *self);
GPtrArray       *cli_call_build          (CliCommand       *command,
                                          GError          **error);
GVariant        *cli_call_make_options   (CliCommand       *command,
                                          GError          **error);
GVariant        *cli_call_get_parameters (const CliCall    *self,
                                          GVariant         *options);
GVariant        *cli_call_join           (GVariant         *arguments,
                                          GVariant         *options);
const CliObject *cli_call_find_object    (CliCommand       *command,
                                          const CliArgument *argument,
                                          const char       *word,
                                          GError          **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliCall, cli_call_free)

G_END_DECLS
