/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-masked-changes.h"
#include "cs-secret.h"

/* Takes secrets, and values that D-Bus cannot carry, out of the changes in a plan or in the history. */

/* Returns: (transfer full) (nullable): the value `before` or `after` of @change as clients may see it */
static GVariant *
show_side (CsTree *tree, GVariant *change, const char *side, gboolean *is_hidden)
{
  g_autoptr (GVariant) value = g_variant_lookup_value (change, side, NULL);
  const char *key = "";
  GVariant *shown;

  g_variant_lookup (change, "key", "&s", &key);
  shown = value != NULL ? cs_secret_show (tree, key, value, TRUE) : NULL;
  *is_hidden |= value != NULL && shown == NULL;
  return shown;
}

static GVariant *
mask_change (CsTree *tree, GVariant *change)
{
  gboolean is_hidden = FALSE;
  g_autoptr (GVariant) before = show_side (tree, change, "before", &is_hidden);
  g_autoptr (GVariant) after = show_side (tree, change, "after", &is_hidden);
  GVariantBuilder masked;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  /* If only a secret changed, both sides look the same. */
  is_hidden |= before != NULL && after != NULL && cs_secret_has_placeholder (after) && g_variant_equal (before, after);
  g_variant_builder_init (&masked, G_VARIANT_TYPE_VARDICT);
  g_variant_iter_init (&iter, change);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    if (!g_str_equal (name, "before") && !g_str_equal (name, "after"))
      g_variant_builder_add (&masked, "{sv}", name, value);
    else if (!is_hidden)
      g_variant_builder_add (&masked, "{sv}", name, g_str_equal (name, "before") ? before : after);
  if (is_hidden)
    g_variant_builder_add (&masked, "{sv}", "secret", g_variant_new_boolean (TRUE));
  return g_variant_builder_end (&masked);
}

/* @changes: `aa{sv}` with `key`, `before` and `after`; a floating reference is taken. @tree has the marks. Returns a
 * floating reference. */
GVariant *
cs_masked_changes_new (CsTree *tree, GVariant *changes)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (changes);
  GVariantBuilder masked;

  g_variant_builder_init (&masked, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (owned); i++)
    {
      g_autoptr (GVariant) change = g_variant_get_child_value (owned, i);

      g_variant_builder_add_value (&masked, mask_change (tree, change));
    }
  return g_variant_builder_end (&masked);
}
