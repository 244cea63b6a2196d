/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixinputstream.h>
#include <glib/gi18n.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>

#include "pcmk-convert.h"

/* Reads a CIB from standard input, and writes a serialized PCMK_RESULT_TYPE. If that fails, standard error has the
 * reason. */
int
main (int argc, char **argv)
{
  g_autoptr (GInputStream) input = g_unix_input_stream_new (0, FALSE);
  g_autoptr (GOutputStream) memory = g_memory_output_stream_new_resizable ();
  g_autoptr (GVariant) result = NULL;
  g_autoptr (GBytes) cib = NULL;
  g_autoptr (GError) error = NULL;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  if (g_output_stream_splice (memory, input, G_OUTPUT_STREAM_SPLICE_CLOSE_TARGET, NULL, &error) >= 0)
    {
      cib = g_memory_output_stream_steal_as_bytes (G_MEMORY_OUTPUT_STREAM (memory));
      result = pcmk_convert (
        cib, PCMK_CONVERT_ASK_MACHINE | (argc > 1 && g_str_equal (argv[1], "--native") ? PCMK_CONVERT_NATIVE : 0),
        &error);
    }
  if (result == NULL)
    {
      fputs (error->message, stderr);
      return EXIT_FAILURE;
    }
  return fwrite (g_variant_get_data (result), g_variant_get_size (result), 1, stdout) == 1 && fflush (stdout) == 0
           ? EXIT_SUCCESS
           : EXIT_FAILURE;
}
