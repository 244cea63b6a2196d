/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-changes.h"
#include "admin-database-key.h"
#include "admin-revision.h"
#include "admin-value.h"

/**
 * AdminRevision:
 *
 * One change of the configuration: who made it, when, why, and what it did. It is put into words when somebody reads them.
 */
struct _AdminRevision
{
  GObject parent_instance;

  GVariant *fields;        /* (owned): one of what History answers */
  AdminLexicon *lexicon;   /* (owned) */
  GPtrArray *changes;      /* (owned) (nullable) (element-type AdminDifference): once somebody asked */
};

G_DEFINE_FINAL_TYPE (AdminRevision, admin_revision, G_TYPE_OBJECT)

static void
admin_revision_finalize (GObject *object)
{
  AdminRevision *self = ADMIN_REVISION (object);

  g_variant_unref (self->fields);
  g_object_unref (self->lexicon);
  g_clear_pointer (&self->changes, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_revision_parent_class)->finalize (object);
}

static void
admin_revision_class_init (AdminRevisionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_revision_finalize;
}

static void
admin_revision_init (AdminRevision *self)
{
}

static GVariant *
get_raw_changes (AdminRevision *self)
{
  GVariant *changes = g_variant_lookup_value (self->fields, "changes", G_VARIANT_TYPE ("aa{sv}"));

  return changes != NULL ? changes : g_variant_ref_sink (g_variant_new_array (G_VARIANT_TYPE_VARDICT, NULL, 0));
}

/* What is gone by now is named in the revision that deleted it, which is told before older ones. */
static void
learn (AdminRevision *self)
{
  g_autoptr(GVariant) changes = get_raw_changes (self);

  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i), before = g_variant_lookup_value (change, "before", NULL);
      const char *text = "";
      g_autoptr(AdminDatabaseKey) key = NULL;

      g_variant_lookup (change, "key", "&s", &text);
      if (before == NULL || (!g_str_has_suffix (text, "/Name") && !g_str_has_suffix (text, "/Type")))
        continue;
      key = admin_database_key_parse (text);
      if (key != NULL && key->kind != NULL)
        admin_lexicon_learn (self->lexicon, key->kind, key->id, key->property, before);
    }
}

/**
 * admin_revision_new:
 * @fields: one of what org.cluster.Cluster.History answers
 * @lexicon: shared by the revisions, which are made newest first
 *
 * Returns: (transfer full): a revision
 */
AdminRevision *
admin_revision_new (GVariant     *fields,
                    AdminLexicon *lexicon)
{
  AdminRevision *self = g_object_new (ADMIN_TYPE_REVISION, NULL);

  self->fields = g_variant_ref_sink (fields);
  self->lexicon = g_object_ref (lexicon);
  learn (self);
  return self;
}

static guint64
get_number (AdminRevision *self,
            const char    *name)
{
  guint64 number = 0;

  g_variant_lookup (self->fields, name, "t", &number);
  return number;
}

static const char *
get_text (AdminRevision *self,
          const char    *name)
{
  const char *text = "";

  g_variant_lookup (self->fields, name, "&s", &text);
  return text;
}

guint64
admin_revision_get_number (AdminRevision *self)
{
  return get_number (self, "revision");
}

guint64
admin_revision_get_time_us (AdminRevision *self)
{
  return get_number (self, "time");
}

/**
 * admin_revision_get_summary:
 * @self: a revision
 *
 * Returns: (transfer none): the change in a line, as the service words it
 */
const char *
admin_revision_get_summary (AdminRevision *self)
{
  return get_text (self, "summary");
}

/**
 * admin_revision_get_reason:
 * @self: a revision
 *
 * Returns: (transfer none): why, in the words of who made it; may be empty
 */
const char *
admin_revision_get_reason (AdminRevision *self)
{
  return get_text (self, "reason");
}

/**
 * admin_revision_dup_origin:
 * @self: a revision
 *
 * Returns: (transfer full): when it was, who made it and on which node, and its number
 */
char *
admin_revision_dup_origin (AdminRevision *self)
{
  g_autoptr(GVariant) time = g_variant_ref_sink (g_variant_new_uint64 (admin_revision_get_time_us (self)));
  g_autofree char *moment = admin_value_format (NULL, "time", time), *person = admin_value_dup_person (get_text (self, "author"));
  const char *host = get_text (self, "host");
  char number[24];

  g_snprintf (number, sizeof number, "%" G_GUINT64_FORMAT, admin_revision_get_number (self));
  if (*person == '\0')
    /* Translators: when, on which node, and the number of a revision that nobody asked for */
    return g_strdup_printf (_("%s · automatic, on %s · revision %s"), moment, host, number);
  if (*host == '\0')
    /* Translators: when, who, and the number of a revision */
    return g_strdup_printf (_("%s · %s · revision %s"), moment, person, number);
  /* Translators: when, who, on which node, and the number of a revision */
  return g_strdup_printf (_("%s · %s on %s · revision %s"), moment, person, host, number);
}

/**
 * admin_revision_get_changes:
 * @self: a revision
 *
 * Returns: (transfer none) (element-type AdminDifference): what it did, object by object
 */
GPtrArray *
admin_revision_get_changes (AdminRevision *self)
{
  if (self->changes == NULL)
    {
      g_autoptr(GVariant) changes = get_raw_changes (self);

      self->changes = admin_changes_describe (changes, self->lexicon);
    }
  return self->changes;
}

/* Key -> change, of what people care for. */
static GHashTable *
index_changes (AdminRevision *self)
{
  g_autoptr(GVariant) changes = get_raw_changes (self);
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  for (gsize i = 0; i < g_variant_n_children (changes); i++)
    {
      g_autoptr(GVariant) change = g_variant_get_child_value (changes, i);
      const char *text = "";
      g_autoptr(AdminDatabaseKey) key = NULL;

      g_variant_lookup (change, "key", "&s", &text);
      key = admin_database_key_parse (text);
      if (key != NULL)
        g_hash_table_insert (index, g_strdup (text), g_steal_pointer (&change));
    }
  return index;
}

/* Whether both leave the same value behind; of a secret nobody knows. */
static gboolean
is_same (GVariant *one,
         GVariant *other)
{
  g_autoptr(GVariant) first = g_variant_lookup_value (one, "after", NULL), second = g_variant_lookup_value (other, "after", NULL);

  if (first == NULL || second == NULL)
    return first == second && !g_variant_lookup (one, "secret", "b", NULL);
  return g_variant_equal (first, second);
}

/**
 * admin_revision_find_later:
 * @self: a revision
 * @revisions: (element-type AdminRevision): among them all later ones, newest first
 *
 * Returns: (transfer full) (nullable): the last one that changed again what @self had changed, so that @self cannot be undone alone; %NULL when what
 *   @self changed is as it left it
 */
AdminRevision *
admin_revision_find_later (AdminRevision *self,
                           GListModel    *revisions)
{
  g_autoptr(GHashTable) left = index_changes (self);

  for (guint i = 0; i < g_list_model_get_n_items (revisions) && g_hash_table_size (left) > 0; i++)
    {
      g_autoptr(AdminRevision) later = g_list_model_get_item (revisions, i);
      g_autoptr(GHashTable) changes = NULL;
      GHashTableIter iter;
      gpointer key, change;

      if (admin_revision_get_number (later) <= admin_revision_get_number (self))
        break;
      changes = index_changes (later);
      g_hash_table_iter_init (&iter, changes);
      while (g_hash_table_iter_next (&iter, &key, &change))
        {
          GVariant *mine = g_hash_table_lookup (left, key);

          if (mine != NULL && !is_same (mine, change))
            return g_steal_pointer (&later);
          g_hash_table_remove (left, key);
        }
    }
  return NULL;
}

/**
 * admin_revision_mentions:
 * @self: a revision
 * @folded: text, as g_utf8_casefold() gives it
 *
 * Returns: whether the text is in what people read of it
 */
gboolean
admin_revision_mentions (AdminRevision *self,
                         const char    *folded)
{
  g_autofree char *origin = admin_revision_dup_origin (self);
  g_autofree char *all = g_strjoin ("\n", admin_revision_get_summary (self), admin_revision_get_reason (self), origin, NULL);
  g_autofree char *own = g_utf8_casefold (all, -1);
  GPtrArray *changes;

  if (strstr (own, folded) != NULL)
    return TRUE;
  changes = admin_revision_get_changes (self);
  for (guint i = 0; i < changes->len; i++)
    if (admin_difference_mentions (changes->pdata[i], folded))
      return TRUE;
  return FALSE;
}
