/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CliKind:
 * @noun: what the command line calls it; also the word before the slash in `group/SQL`
 * @interface: its interface on the bus after `org.cluster.`
 * @path: where its objects are: ends in `/` unless there is one object only
 * @columns: what a list shows, names of properties
 * @wide: what a list shows after that with -o wide
 *
 * A kind of objects.
 */
typedef struct
{
  const char *noun;
  const char *interface;
  const char *path;
  const char *columns;
  const char *wide;
} CliKind;

extern const CliKind cli_kinds[];

const CliKind *cli_kind_find           (const char *noun);
const CliKind *cli_kind_find_for_path  (const char *path);
gboolean       cli_kind_is_single      (const CliKind *self);
char          *cli_kind_get_interface  (const CliKind *self);

G_END_DECLS
