/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-changes.h"
#include "admin-database-key.h"

/* What a revision, or a plan, changes in the database: in words of people. */

/* What becomes of an object as a whole. */
typedef enum
{
  FATE_STAYS,
  FATE_IS_NEW,
  FATE_IS_GONE,
} Fate;

/* A change taken apart. */
typedef struct
{
  AdminDatabaseKey *key;   /* (nullable): nothing that people care for */
  GVariant *before;        /* (nullable) */
  GVariant *after;         /* (nullable) */
  gboolean is_secret;
} Part;

static void
part_clear (Part *part)
{
  g_clear_pointer (&part->key, admin_database_key_free);
  g_clear_pointer (&part->before, g_variant_unref);
  g_clear_pointer (&part->after, g_variant_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Part, part_clear)

static void
read_part (GVariant *changes,
           gsize     index,
           Part     *part)
{
  g_autoptr(GVariant) change = g_variant_get_child_value (changes, index);
  const char *key = "";

  g_variant_lookup (change, "key", "&s", &key);
  part->key = admin_database_key_parse (key);
  part->before = g_variant_lookup_value (change, "before", NULL);
  part->after = g_variant_lookup_value (change, "after", NULL);
  part->is_secret = part->before == NULL && part->after == NULL;
}

static char *
name_object (const AdminDatabaseKey *key)
{
  return g_strconcat (key->kind != NULL ? key->kind : "", "/", key->id, NULL);
}

/* Which objects come and go: those whose names do. Their names and types are good to know before anything is said of them. */
static GHashTable *
find_fates (GVariant     *changes,
            AdminLexicon *lexicon)
{
  GHashTable *fates = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_auto(Part) part = { NULL };

      read_part (changes, i, &part);
      if (part.key == NULL || part.key->kind == NULL || part.is_secret)
        continue;
      admin_lexicon_learn (lexicon, part.key->kind, part.key->id, part.key->property, part.after != NULL ? part.after : part.before);
      if (g_str_equal (part.key->property, "Name") && (part.before == NULL || part.after == NULL))
        g_hash_table_insert (fates, name_object (part.key), GINT_TO_POINTER (part.after == NULL ? FATE_IS_GONE : FATE_IS_NEW));
    }
  return fates;
}

/* What belongs to no object is shown as it is kept. */
static char *
print_value (GVariant *value)
{
  if (value == NULL)
    return g_strdup (_("not set"));
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL) : g_variant_print (value, FALSE);
}

static void
add_part (AdminDifference *difference,
          AdminLexicon    *lexicon,
          const Part      *part,
          Fate             fate)
{
  const AdminDatabaseKey *key = part->key;

  if (key->kind == NULL)
    {
      g_autofree char *old = print_value (part->before), *new = print_value (part->after);

      admin_difference_add (difference, key->property, part->is_secret ? NULL : old, part->is_secret ? _("changed (secret)") : new);
    }
  else if (part->is_secret)
    {
      g_autofree char *label = admin_lexicon_dup_label (lexicon, key->kind, key->id, key->property);

      /* The service also hides the ordinary parameters of a resource that does not exist. */
      if (label != NULL && fate != FATE_IS_GONE)
        admin_difference_add (difference, label, NULL, fate == FATE_IS_NEW ? _("value not shown") : _("changed (secret)"));
    }
  else
    admin_difference_add_value (difference, lexicon, key->kind, key->id, key->property, part->before, part->after);
}

/**
 * admin_changes_describe:
 * @changes: `aa{sv}` with `key`, `before` and `after`, as revisions and plans have them
 * @lexicon: learns what they tell of things that are gone
 *
 * Returns: (transfer full) (element-type AdminDifference): what they do, object by object, without what the service notes for itself
 */
GPtrArray *
admin_changes_describe (GVariant     *changes,
                        AdminLexicon *lexicon)
{
  g_autoptr(GHashTable) fates = find_fates (changes, lexicon), known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func (g_object_unref);
  GPtrArray *list = g_ptr_array_new_with_free_func (g_object_unref);

  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_auto(Part) part = { NULL };
      g_autofree char *object = NULL;
      AdminDifference *difference;
      Fate fate;

      read_part (changes, i, &part);
      if (part.key == NULL)
        continue;
      object = name_object (part.key);
      difference = g_hash_table_lookup (known, object);
      fate = GPOINTER_TO_INT (g_hash_table_lookup (fates, object));
      if (difference == NULL)
        {
          difference = admin_difference_new (part.key->kind != NULL ? admin_lexicon_dup_title (lexicon, part.key->kind, part.key->id) : g_strdup (part.key->id));
          if (fate != FATE_STAYS)
            admin_difference_set_fate (difference, fate == FATE_IS_GONE);
          /* A deleted group comes before its resources. */
          g_ptr_array_insert (all, fate == FATE_IS_GONE && g_strcmp0 (part.key->kind, "group") == 0 ? 0 : -1, difference);
          g_hash_table_insert (known, g_steal_pointer (&object), difference);
        }
      add_part (difference, lexicon, &part, fate);
    }
  for (guint i = 0; i < all->len; i++)
    if (admin_difference_count (all->pdata[i]) > 0)
      g_ptr_array_add (list, g_object_ref (all->pdata[i]));
  return list;
}
