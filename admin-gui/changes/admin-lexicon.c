/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-field-text.h"
#include "admin-lexicon.h"
#include "admin-value.h"
#include "cluster-kind.h"

#define PRIVATE "private/"

/**
 * AdminLexicon:
 *
 * What people call the objects and properties that the database names by id and key: as the properties window has them. It knows what is there now, and
 * what it was told of things that are gone. A private property is `private/NAME`.
 */
struct _AdminLexicon
{
  GObject parent_instance;

  ClusterClient *client;   /* (owned) (nullable) */
  GHashTable *names;       /* (owned): `KIND/ID` -> name, of what is gone */
  GHashTable *types;       /* (owned): id of a resource -> name of its type, of what is gone */
  GHashTable *fields;      /* (owned): kind, or `type:NAME` -> (element-type AdminField) */
};

G_DEFINE_FINAL_TYPE (AdminLexicon, admin_lexicon, G_TYPE_OBJECT)

/* Kinds as the command calls them. */
static const struct
{
  const char *kind;
  const char *title;
} kinds[] = {
  { "cluster", N_("Cluster “%s”") },
  { "node", N_("Node “%s”") },
  { "group", N_("Group “%s”") },
  { "resource", N_("Resource “%s”") },
  { "type", N_("Resource type “%s”") },
  { "network", N_("Network “%s”") },
  { "interface", N_("Network interface “%s”") },
  { "fence", N_("Fence device “%s”") },
  { "alert", N_("Alert “%s”") },
};

/* What the properties window does not have, since it is changed otherwise. @names: the kind of object whose ids are its value; @fallback: what it is
 * while nobody has set it. */
static const struct
{
  const char *property;
  const char *label;
  const char *names;
  const char *fallback;
} others[] = {
  { "Addresses", N_("Addresses"), NULL },
  { "Agent", N_("Fence agent"), NULL },
  { "Checkpoints", N_("Checkpoints"), NULL },
  { "FenceLevels", N_("Fence levels"), "fence" },
  { "Group", N_("Group"), "group" },
  { "Hold", N_("Hold"), NULL },
  { "Maintenance", N_("Maintenance mode"), NULL, "false" },
  { "MaintenanceUntil", N_("Maintenance ends"), NULL },
  { "Module", N_("Module file"), NULL },
  { "OfflineUntil", N_("Offline until"), NULL },
  { "PauseReason", N_("Pause reason"), NULL },
  { "PauseUntil", N_("Pause ends"), NULL },
  { "Paused", N_("Paused"), NULL, "false" },
  { "PersistentState", N_("Desired state"), NULL, "false" },
  { "Stopped", N_("Hosting stopped"), NULL, "false" },
  { "Type", N_("Type"), NULL },
  { "Votes", N_("Votes"), NULL, "uint32 1" },
};

static void
admin_lexicon_finalize (GObject *object)
{
  AdminLexicon *self = ADMIN_LEXICON (object);

  g_clear_object (&self->client);
  g_hash_table_unref (self->names);
  g_hash_table_unref (self->types);
  g_hash_table_unref (self->fields);
  G_OBJECT_CLASS (admin_lexicon_parent_class)->finalize (object);
}

static void
admin_lexicon_class_init (AdminLexiconClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_lexicon_finalize;
}

static void
admin_lexicon_init (AdminLexicon *self)
{
  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->types = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->fields = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
}

/**
 * admin_lexicon_new:
 * @client: (nullable): knows what is there now
 *
 * Returns: (transfer full): a lexicon
 */
AdminLexicon *
admin_lexicon_new (ClusterClient *client)
{
  AdminLexicon *self = g_object_new (ADMIN_TYPE_LEXICON, NULL);

  self->client = client != NULL ? g_object_ref (client) : NULL;
  return self;
}

/**
 * admin_lexicon_learn:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 * @property: one of its properties
 * @value: what it was
 *
 * Remembers what helps to speak of the object once it is gone. What is told first counts: tell the newest first.
 */
void
admin_lexicon_learn (AdminLexicon *self,
                     const char   *kind,
                     const char   *id,
                     const char   *property,
                     GVariant     *value)
{
  gboolean is_type = g_str_equal (kind, "resource") && g_str_equal (property, "Type");
  GHashTable *table = is_type ? self->types : self->names;
  g_autofree char *key = is_type ? g_strdup (id) : g_strconcat (kind, "/", id, NULL);

  if ((is_type || g_str_equal (property, "Name")) && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) && !g_hash_table_contains (table, key))
    g_hash_table_insert (table, g_steal_pointer (&key), g_variant_dup_string (value, NULL));
}

static ClusterObject *
find_object (AdminLexicon *self,
             const char   *kind,
             const char   *id)
{
  const ClusterKindInfo *info = kind != NULL ? cluster_kind_find (kind) : NULL;
  g_autofree char *path = NULL;

  if (info == NULL || self->client == NULL || !cluster_client_get_connected (self->client))
    return NULL;
  if (info->id == CLUSTER_KIND_RESOURCE_TYPE)
    return CLUSTER_OBJECT (cluster_client_find_resource_type (self->client, id));
  path = g_strconcat (info->path, id, NULL);
  return g_variant_is_object_path (path) ? cluster_client_get_object (self->client, path) : NULL;
}

/**
 * admin_lexicon_get_name:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 *
 * Returns: (transfer none): its name now, else the last that is known, else its id
 */
const char *
admin_lexicon_get_name (AdminLexicon *self,
                        const char   *kind,
                        const char   *id)
{
  ClusterObject *object = find_object (self, kind, id);
  g_autofree char *key = g_strconcat (kind, "/", id, NULL);
  const char *name = object != NULL ? cluster_object_get_name (object) : g_hash_table_lookup (self->names, key);

  return name != NULL && *name != '\0' ? name : id;
}

/**
 * admin_lexicon_dup_title:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 *
 * Returns: (transfer full): what it is and how it is called: `Group “SQL”`
 */
char *
admin_lexicon_dup_title (AdminLexicon *self,
                         const char   *kind,
                         const char   *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (kinds[i].kind, kind))
      return g_strdup_printf (_(kinds[i].title), admin_lexicon_get_name (self, kind, id));
  return g_strdup (id);
}

static const AdminField *
find_in (GPtrArray  *fields,
         const char *property)
{
  for (guint i = 0; i < fields->len; i++)
    if (g_str_equal (((AdminField *) fields->pdata[i])->name, property))
      return fields->pdata[i];
  return NULL;
}

static GPtrArray *
list_common (AdminLexicon *self,
             const char   *kind)
{
  GPtrArray *fields = g_hash_table_lookup (self->fields, kind);

  if (fields == NULL)
    {
      fields = admin_field_list_common (kind);
      g_hash_table_insert (self->fields, g_strdup (kind), fields);
    }
  return fields;
}

/* What the type of a resource declares; types are those of today. */
static GPtrArray *
list_declared (AdminLexicon *self,
               const char   *id)
{
  ClusterObject *resource = find_object (self, "resource", id);
  g_autoptr(GVariant) value = resource != NULL ? cluster_object_get_value (resource, "Type") : NULL;
  const char *type = value != NULL ? g_variant_get_string (value, NULL) : g_hash_table_lookup (self->types, id);
  g_autofree char *key = g_strconcat ("type:", type, NULL);
  GPtrArray *fields = g_hash_table_lookup (self->fields, key);

  if (fields == NULL)
    {
      ClusterObject *object = type != NULL ? find_object (self, "type", type) : NULL;
      g_autoptr(GVariant) declared = object != NULL ? cluster_object_get_value (object, "Properties") : NULL;

      fields = admin_field_list_declared (declared, "");
      g_hash_table_insert (self->fields, g_steal_pointer (&key), fields);
    }
  return fields;
}

static const AdminField *
find_field (AdminLexicon *self,
            const char   *kind,
            const char   *id,
            const char   *property)
{
  if (!g_str_has_prefix (property, PRIVATE))
    return find_in (list_common (self, kind), property);
  return g_str_equal (kind, "resource") ? find_in (list_declared (self, id), property + strlen (PRIVATE)) : NULL;
}

/**
 * admin_lexicon_dup_label:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 * @property: one of its properties
 *
 * Returns: (transfer full) (nullable): what people call the property; %NULL when it is none that people change
 */
char *
admin_lexicon_dup_label (AdminLexicon *self,
                         const char   *kind,
                         const char   *id,
                         const char   *property)
{
  const AdminField *field = find_field (self, kind, id, property);

  if (field != NULL)
    return g_strdup (field->label);
  if (g_str_has_prefix (property, PRIVATE))
    return admin_field_make_label (property + strlen (PRIVATE));
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (g_str_equal (others[i].property, property))
      return g_strdup (_(others[i].label));
  return NULL;
}

/* The kind of object whose ids, or paths, stand in the value. */
static const char *
find_named_kind (const char *property)
{
  if (g_str_equal (property, "PreferredOwners") || g_str_equal (property, "PossibleOwners"))
    return "node";
  if (g_str_equal (property, "DependencyExpression"))
    return "resource";
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (g_str_equal (others[i].property, property))
      return others[i].names;
  return NULL;
}

/* A text with the names for the ids and paths in it. */
static char *
replace_ids (AdminLexicon *self,
             const char   *kind,
             const char   *text)
{
  static const char separators[] = " ()|,";
  GString *replaced = g_string_new (NULL);

  while (*text != '\0')
    {
      gsize length = strcspn (text, separators);
      g_autofree char *word = g_strndup (text, length);
      const char *id = *word == '/' && word[1] != '\0' ? strrchr (word, '/') + 1 : word;

      if (length > 0)
        g_string_append (replaced, admin_lexicon_get_name (self, kind, id));
      else
        g_string_append_c (replaced, *text);
      text += MAX (length, 1);
    }
  return g_string_free (replaced, FALSE);
}

/* The value as people wrote it: with names. */
static GVariant *
with_names (AdminLexicon *self,
            const char   *property,
            GVariant     *value)
{
  const char *kind = find_named_kind (property);
  g_autofree const char **words = NULL;
  GVariantBuilder names;

  if (kind == NULL)
    return g_variant_ref (value);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) || g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH))
    {
      g_autofree char *text = replace_ids (self, kind, g_variant_get_string (value, NULL));

      return g_variant_ref_sink (g_variant_new_string (text));
    }
  if (g_variant_is_of_type (value, G_VARIANT_TYPE ("aas")))
    {
      g_variant_builder_init (&names, G_VARIANT_TYPE ("aas"));
      for (gsize i = 0; i < g_variant_n_children (value); i++)
        {
          g_autoptr(GVariant) child = g_variant_get_child_value (value, i), named = with_names (self, property, child);

          g_variant_builder_add_value (&names, named);
        }
      return g_variant_ref_sink (g_variant_builder_end (&names));
    }
  if (!g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY) && !g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH_ARRAY))
    return g_variant_ref (value);
  words = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_get_strv (value, NULL) : g_variant_get_objv (value, NULL);
  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; words[i] != NULL; i++)
    {
      g_autofree char *name = replace_ids (self, kind, words[i]);

      g_variant_builder_add (&names, "s", name);
    }
  return g_variant_ref_sink (g_variant_builder_end (&names));
}

/**
 * admin_lexicon_dup_value:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 * @property: one of its properties
 * @value: (nullable): its value in the database or on the bus; %NULL: none of its own
 *
 * Returns: (transfer full): what people read
 */
char *
admin_lexicon_dup_value (AdminLexicon *self,
                         const char   *kind,
                         const char   *id,
                         const char   *property,
                         GVariant     *value)
{
  const AdminField *field = find_field (self, kind, id, property);
  g_autoptr(GVariant) named = value != NULL ? with_names (self, property, value) : NULL;

  if (field != NULL && (named == NULL || g_variant_is_of_type (named, G_VARIANT_TYPE (field->type))))
    return admin_field_describe (field, named);
  for (guint i = 0; named == NULL && i < G_N_ELEMENTS (others); i++)
    if (others[i].fallback != NULL && g_str_equal (others[i].property, property))
      named = g_variant_parse (NULL, others[i].fallback, NULL, NULL, NULL);
  return named != NULL ? admin_value_format (self->client, property, named) : g_strdup (_("not set"));
}

/**
 * admin_lexicon_is_default:
 * @self: a lexicon
 * @kind: kind of an object
 * @id: the object
 * @property: one of its properties
 * @value: its value
 *
 * Returns: whether the object would have the same value if nobody had set it
 */
gboolean
admin_lexicon_is_default (AdminLexicon *self,
                          const char   *kind,
                          const char   *id,
                          const char   *property,
                          GVariant     *value)
{
  const AdminField *field = find_field (self, kind, id, property);
  g_autoptr(GVariant) named = with_names (self, property, value);

  return field != NULL && field->fallback != NULL && g_variant_equal (named, field->fallback);
}
