/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-run.h"
#include "share-options.h"

/* Has Samba check Options in a file of their own, because one bad value makes it reject all of smb.conf. */

#define TIMEOUT_MS 10000

static char *
find_match (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

/* testparm does not load modules, and smbd refuses every client of a share whose module is missing. */
static char *
find_missing_module (const char *list)
{
  g_auto (GStrv) modules = g_strsplit_set (list, " ,;\"", -1), built_in = NULL;
  g_autofree char *build =
    cluster_run_for_output (&(ClusterRun){ .argv = CLUSTER_ARGV ("smbd", "--build-options") }, TIMEOUT_MS, NULL);
  g_autofree char *directory = NULL;

  if (build == NULL)
    return NULL;
  directory = find_match ("MODULESDIR: (.+)", build);
  built_in = g_strsplit_set (build, " \n", -1);
  for (guint i = 0; directory != NULL && modules[i] != NULL; i++)
    {
      const char *name = g_strdelimit (modules[i], ":", '\0');
      g_autofree char *symbol = g_strconcat ("vfs_", name, NULL);
      g_autofree char *path = *name == '/' ? g_strdup (name) : g_strdup_printf ("%s/vfs/%s.so", directory, name);

      if (*name != '\0' && !g_strv_contains ((const char *const *) built_in, symbol)
          && !g_file_test (path, G_FILE_TEST_EXISTS))
        return g_strdup_printf (
          _ ("Samba has no VFS module “%s”. Correct the name, or install the module on every node"), name);
    }
  return NULL;
}

/* testparm only warns about a parameter that it ignores, although that may leave the share open to everyone. */
static char *
test_file (const char *path)
{
  const char *const argv[] = { "testparm", "--suppress-prompt", "--skip-logic-checks", "--debuglevel=1", path, NULL };
  g_autofree char *complaint = NULL, *modules = NULL;
  g_auto (ClusterRunResult) result = { 0 };

  cluster_run (&(ClusterRun){ .argv = argv }, TIMEOUT_MS, &result, NULL);
  if (result.exit_code < 0)
    return NULL;
  complaint = find_match ("^(Unknown parameter.*|Global parameter.*|.*(?=\nError loading services))", result.errors);
  if (complaint != NULL)
    return g_strdup_printf (_ ("Samba does not accept an option: %s"), complaint);
  modules = find_match ("^\\s*vfs objects = (.+)", result.output);
  return modules != NULL ? find_missing_module (modules) : NULL;
}

/**
 * share_options_find_fault:
 * @properties: `a{sv}` in which share_definition_find_problems() finds nothing
 *
 * Blocks while Samba's programs run.
 *
 * Returns: (transfer full) (nullable): why Samba would reject or ignore an entry of Options; %NULL if it would not, or
 *   if it cannot be asked on this node
 */
char *
share_options_find_fault (GVariant *properties)
{
  g_autoptr (GString) section = g_string_new ("[share]\npath = /\n");
  g_autoptr (GVariantIter) options = NULL;
  g_autofree char *path = NULL;
  const char *name, *value;
  char *fault = NULL;
  int fd;

  if (!g_variant_lookup (properties, "Options", "a{ss}", &options) || g_variant_iter_n_children (options) == 0)
    return NULL;
  while (g_variant_iter_next (options, "{&s&s}", &name, &value))
    g_string_append_printf (section, "%s = %s\n", name, value);
  fd = g_file_open_tmp ("cluster-share-XXXXXX", &path, NULL);
  if (fd < 0)
    return NULL;
  if (write (fd, section->str, section->len) == (gssize) section->len)
    fault = test_file (path);
  close (fd);
  unlink (path);
  return fault;
}
