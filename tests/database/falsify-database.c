/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "nodes.h"

/* falsify-database DIRECTORY: makes the database of a service that is stopped differ from the others'. */

int
main (int    argc,
      char **argv)
{
  if (argc != 2)
    return EXIT_FAILURE;
  g_setenv ("XDG_DATA_HOME", argv[1], TRUE); /* libgda keeps a list of data sources below it */
  nodes_falsify (argv[1]);
  return EXIT_SUCCESS;
}
