/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-secret.h"
#include "cs-text.h"

/* A configuration as text. What is taken must be the same after an export and a second import. */

int LLVMFuzzerTestOneInput (const guint8 *data, gsize size);

/* As in the service, secrets are private properties. */
static gboolean
is_visible (const char *key,
            gpointer    user_data)
{
  return strstr (key, "/private/") == NULL || !g_str_has_suffix (key, "/Password");
}

static CsTree *
make_tree (void)
{
  CsTree *tree = cs_tree_new ();

  cs_tree_set (tree, "/cluster/Name", g_variant_new_string ("demo"), 1);
  cs_tree_set (tree, "/groups/g1/Name", g_variant_new_string ("web"), 2);
  cs_tree_set (tree, "/resources/r1/private/Password", g_variant_new_string ("sesame"), 3);
  cs_tree_set (tree, "/applications/app/key", g_variant_new_string ("mine"), 3);
  return tree;
}

static void
check_again (CsTree        *tree,
             CsTransaction *transaction)
{
  g_autoptr(GVariant) payload = g_variant_ref_sink (cs_transaction_to_variant (transaction));
  g_autoptr(CsTransaction) copy = cs_transaction_from_variant (payload, NULL);
  g_autoptr(CsApplied) applied = NULL;
  g_autoptr(CsTransaction) nothing = NULL;
  g_autofree char *text = NULL;

  g_assert (copy != NULL);
  applied = cs_transaction_apply (copy, tree, 9, 9);
  text = cs_text_export (tree, NULL, TRUE, is_visible, NULL);
  /* An export masks secrets, which the gate restores, and omits values that the gate refuses. */
  if (strstr (text, CS_SECRET_PLACEHOLDER) != NULL || strstr (text, "cannot be exported") != NULL)
    return;
  nothing = cs_text_import (tree, NULL, text, FALSE, is_visible, NULL, NULL, NULL);
  /* NaN is unequal to itself */
  g_assert (strstr (text, "nan") != NULL || (nothing != NULL && nothing->changes->len == 0));
}

int
LLVMFuzzerTestOneInput (const guint8 *data,
                        gsize         size)
{
  g_autofree char *text = g_strndup ((const char *) data, size);
  g_autoptr(CsTree) tree = make_tree ();
  g_autoptr(CsTransaction) transaction = NULL;
  g_autoptr(GError) error = NULL;

  transaction = cs_text_import (tree, NULL, text, size % 2 == 0, is_visible, NULL, NULL, &error);
  g_assert ((transaction != NULL) == (error == NULL));
  if (transaction != NULL)
    check_again (tree, transaction);
  return 0;
}
