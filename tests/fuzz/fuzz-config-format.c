/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-text-file.h"
#include "cs-config-read.h"
#include "cs-config-write.h"

/* Configuration format 2. Every error names a line, and applying an export leaves that export unchanged. */

int LLVMFuzzerTestOneInput (const guint8 *data, gsize size);

static const char *const types[] = {
  "{'Name': <'app'>, 'Properties': <[('Password', 's', <''>, int64 0, int64 0, '', '', uint32 2, ''), ('Map', 'a{ss}', <@a{ss} {}>, 0, 0, '', '', 0, ''),"
  " ('TimeoutMs', 'u', <uint32 5>, 0, 0, '', 'ms', 0, ''), ('Description', 'as', <@as []>, 0, 0, '', '', 0, '')]>}",
  "{'Name': <'ip-address'>, 'Properties': <[('Address', 's', <0>, int64 0, int64 0, '', '', uint32 1, ''), ('PrefixLength', 'u', <uint32 0>, 0, 128, '', '', 0, '')]>}",
  "{'Name': <'generic-script'>, 'Properties': <[('ScriptPath', 's', <0>, int64 0, int64 0, '', '', uint32 1, ''), ('Parameters', 'a{ss}', <@a{ss} {}>, 0, 0, '', '', 0, '')]>}",
  "{'Name': <'generic-application'>, 'Properties': <[('CommandLine', 's', <0>, int64 0, int64 0, '', '', uint32 1, ''), ('Environment', 'as', <@as []>, 0, 0, '', '', 0, ''),"
  " ('StopSignal', 's', <'SIGTERM'>, 0, 0, 'SIGTERM|SIGINT', '', 0, ''), ('StopTimeoutMs', 'u', <uint32 5>, 0, 0, '', 'ms', 0, '')]>}",
};

static gboolean
is_exported (const char *key, gpointer user_data)
{
  return !g_str_has_suffix (key, "/private/Password") && !g_str_has_suffix (key, "/Owner");
}

static CsModel *
make_model (void)
{
  static const char *const keys[][2] = {
    { "/cluster/Name", "demo" },
    { "/nodes/1/Name", "A" },
    { "/groups/g/Name", "web" },
    { "/resources/r/Name", "a" },
    { "/resources/r/Type", "app" },
    { "/resources/r/Group", "g" },
    { "/resources/r/private/Password", "sesame" },
  };
  CsModel *model = cs_model_new ("1");

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    cs_tree_set (cs_model_get_tree (model), keys[i][0], g_variant_new_string (keys[i][1]), 1);
  cs_model_load (model, 1);
  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    {
      g_autoptr (GVariant) description = g_variant_ref_sink (g_variant_new_parsed (types[i]));

      cs_model_describe_type (model, description);
    }
  return model;
}

static gboolean
apply (const CsConfigSource *source, const char *text, gboolean is_merge, const char *seed)
{
  g_autoptr (CsTree) lines = cs_tree_new ();
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  CsConfigImport import = { is_merge, seed, lines, warnings };
  g_autoptr (GError) error = NULL;
  g_autoptr (CsTransaction) change = cs_config_read (source, text, &import, &error);
  g_autoptr (CsApplied) applied = NULL;

  if (change == NULL)
    {
      g_assert (error != NULL && g_str_has_prefix (error->message, "Line "));
      return FALSE;
    }
  g_assert (error == NULL);
  applied = cs_transaction_apply (change, source->tree, cs_model_get_revision (source->model) + 1, 1);
  cs_model_applied (source->model, applied);
  return TRUE;
}

int
LLVMFuzzerTestOneInput (const guint8 *data, gsize size)
{
  g_autofree char *text = cluster_text_decode ((const char *) data, size, NULL), *first = NULL, *second = NULL;
  g_autoptr (CsModel) model = NULL;
  CsConfigSource source = { .exported = is_exported };
  guint format = text != NULL ? cluster_text_get_format (text) : 0;

  if (format != 2 && format != 3)
    return 0;
  source.model = model = make_model ();
  source.tree = cs_model_get_tree (model);
  if (!apply (&source, text, size % 2 == 0, "first"))
    return 0;
  first = cs_config_write (&source, format, NULL);
  g_assert (strstr (text, "sesame") != NULL || strstr (first, "sesame") == NULL);
  /* The export can be refused: the checks of the service, which are not run here, would have refused the file too. */
  apply (&source, first, FALSE, "second");
  second = cs_config_write (&source, format, NULL);
  g_assert (g_str_equal (first, second));
  return 0;
}
