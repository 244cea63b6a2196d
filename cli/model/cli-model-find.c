/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-exit.h"
#include "cli-model-private.h"
#include "cluster-error.h"
#include "cluster-spelling.h"

/* Finds objects by the names that users type. */

static char *
make_key (const CliKind *kind, const char *name)
{
  return g_strconcat (kind->noun, "/", name, NULL);
}

static void
add_name (CliModel *self, CliObject *object, const char *name)
{
  char *key = make_key (object->kind, name);

  if (!g_hash_table_contains (self->names, key))
    g_hash_table_insert (self->names, key, object);
  else
    g_free (key);
}

/* Returns: (transfer container): the cached objects of @kinds, or of all kinds if it is NULL */
static GPtrArray *
list_loaded (CliModel *self, GPtrArray *kinds)
{
  GPtrArray *objects = g_ptr_array_new ();

  for (const CliKind *kind = cluster_kinds; kind->noun != NULL; kind++)
    if (kinds == NULL || g_ptr_array_find (kinds, kind, NULL))
      g_ptr_array_extend_and_steal (objects, cluster_cache_list (self->objects, kind->id));
  return objects;
}

/* A name wins over the same name in another normal form, and over an id. */
static void
build_index (CliModel *self)
{
  g_autoptr (GPtrArray) objects = list_loaded (self, NULL);

  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < objects->len; i++)
    add_name (self, objects->pdata[i], cli_object_get_name (objects->pdata[i]));
  for (guint i = 0; i < objects->len; i++)
    {
      g_autofree char *composed = g_utf8_normalize (cli_object_get_name (objects->pdata[i]), -1, G_NORMALIZE_NFC);

      add_name (self, objects->pdata[i], composed);
      add_name (self, objects->pdata[i], cli_object_get_id (objects->pdata[i]));
    }
}

static const CliObject *
lookup_loaded (CliModel *self, const CliKind *kind, const char *name)
{
  g_autofree char *key = make_key (kind, name);

  if (self->names == NULL)
    build_index (self);
  return g_hash_table_lookup (self->names, key);
}

/* Returns: (transfer full) (nullable): the path of the object */
static char *
ask_path (CliModel *self, const CliKind *kind, const char *name, GError **error)
{
  g_autofree char *word = g_path_get_basename (kind->path);
  g_autoptr (GVariant) reply = cli_connection_call (self->source, "/org/cluster/Cluster", "org.cluster.Cluster", "Find",
                                                    g_variant_new ("(ss)", word, name), "(o)", error);
  char *path = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(o)", &path);
  return path;
}

/* Asks the service. Returns FALSE if it could not say whether the object exists. */
static gboolean
lookup_remotely (CliModel *self, const CliKind *kind, const char *name, const CliObject **object)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *path = ask_path (self, kind, name, &error);

  *object = path != NULL ? cli_model_get (self, path) : NULL;
  return *object != NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);
}

/* Returns the only object of @kinds whose name differs from @name just in letter case or surrounding blanks. */
static const CliObject *
find_similar (CliModel *self, GPtrArray *kinds, const char *name, ClusterSuggestion *suggestion)
{
  g_autofree char *wanted = cluster_spelling_fold (name);
  const CliObject *found = NULL;
  guint count = 0;
  g_autoptr (GPtrArray) objects = list_loaded (self, kinds);

  for (guint i = 0; i < objects->len; i++)
    {
      const CliObject *object = objects->pdata[i];
      g_autofree char *folded = NULL;

      cluster_suggestion_consider (suggestion, cli_object_get_name (object));
      folded = cluster_spelling_fold (cli_object_get_name (object));
      if (g_str_equal (folded, wanted))
        {
          found = object;
          count++;
        }
    }
  return count == 1 ? found : NULL;
}

/* Returns the kinds among @nouns that *@name allows, and moves *@name past a prefix such as `group/`. */
static GPtrArray *
choose_kinds (const char *nouns, const char **name, char **words, GError **error)
{
  g_auto (GStrv) possible = g_strsplit (nouns, ",", -1);
  g_autoptr (GPtrArray) kinds = g_ptr_array_new ();
  const char *slash = strchr (*name, '/');
  g_autofree char *noun = slash != NULL ? g_ascii_strdown (*name, slash - *name) : NULL;

  for (guint i = 0; possible[i] != NULL; i++)
    if (noun == NULL || g_str_equal (noun, possible[i]))
      g_ptr_array_add (kinds, (gpointer) cluster_kind_find (possible[i]));
  *words = noun != NULL && kinds->len > 0 ? g_strdup (noun) : g_strjoinv (_ (" or "), possible);
  if (kinds->len == 0)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("“%s” is the wrong kind of object. Expected: %s"), *name,
                   *words);
      return NULL;
    }
  if (slash != NULL)
    *name = slash + 1;
  return g_steal_pointer (&kinds);
}

static const CliObject *
find (CliModel *self, const char *nouns, const char *name, gboolean is_exact, GError **error)
{
  g_autofree char *words = NULL;
  g_autoptr (GPtrArray) kinds = choose_kinds (nouns, &name, &words, error);
  ClusterSuggestion suggestion = { name };
  const CliObject *found = NULL;

  if (kinds == NULL)
    return NULL;
  for (guint i = 0; i < kinds->len; i++)
    {
      const CliObject *object = cli_model_lookup (self, kinds->pdata[i], name);

      if (object != NULL && found != NULL)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("The name “%s” is ambiguous. Use %s/%s or %s/%s"),
                       name, found->kind->noun, name, object->kind->noun, name);
          return NULL;
        }
      found = object != NULL ? object : found;
    }
  if (found != NULL)
    return found;
  if (!cli_model_complete (self, error))
    return NULL;
  found = find_similar (self, kinds, name, &suggestion);
  if (found != NULL && !is_exact)
    return found;
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _ ("The %s “%s” does not exist"), words, name);
  cluster_suggestion_add_to_error (&suggestion, error);
  return NULL;
}

/**
 * cli_model_lookup:
 * @self: a model
 * @kind: a kind
 * @name: a name in any Unicode normal form, or an id
 *
 * Takes constant time. May wait, if the model reads objects on demand.
 *
 * Returns: (nullable) (transfer none): the object
 */
const CliObject *
cli_model_lookup (CliModel *self, const CliKind *kind, const char *name)
{
  const CliObject *object = lookup_loaded (self, kind, name);
  g_autofree char *composed = NULL;

  if (object != NULL)
    return object;
  if (!cluster_kind_is_single (kind) && cli_model_read_singly (self))
    {
      if (lookup_remotely (self, kind, name, &object))
        return object;
      cli_model_complete (self, NULL);
    }
  composed = g_utf8_normalize (name, -1, G_NORMALIZE_NFC);
  return composed != NULL ? lookup_loaded (self, kind, composed) : NULL;
}

/**
 * cli_model_lacks:
 * @self: a model
 * @kind: a kind
 * @name: as for cli_model_lookup()
 *
 * Returns: whether it is certain that there is no such object; %FALSE if the service could not be asked
 */
gboolean
cli_model_lacks (CliModel *self, const CliKind *kind, const char *name)
{
  const CliObject *object = NULL;

  if (self->source != NULL && lookup_remotely (self, kind, name, &object))
    return object == NULL;
  return cli_model_complete (self, NULL) && cli_model_lookup (self, kind, name) == NULL;
}

/**
 * cli_model_lookup_type:
 * @self: a model
 * @name: the name of a resource type
 *
 * Avoids reading the type's list of resources, which grows with the cluster. May wait.
 *
 * Returns: (nullable) (transfer none): the type, possibly with only its `Name` and `Properties`
 */
const CliObject *
cli_model_lookup_type (CliModel *self, const char *name)
{
  const CliKind *kind = cluster_kind_find ("type");
  g_autofree char *path = self->source != NULL ? ask_path (self, kind, name, NULL) : NULL;
  g_autoptr (GVariant) reply = NULL, declared = NULL;
  CliObject *type;

  if (path != NULL)
    reply = cli_connection_call (self->source, path, "org.freedesktop.DBus.Properties", "Get",
                                 g_variant_new ("(ss)", "org.cluster.ResourceType", "Properties"), "(v)", NULL);
  if (reply == NULL)
    return cli_model_lookup (self, kind, name);
  g_variant_get (reply, "(v)", &declared);
  type = cli_object_new (path, kind, g_variant_new_parsed ("{'Name': <%s>, 'Properties': %v}", name, declared));
  self->brief_types = g_slist_prepend (self->brief_types, type);
  return type;
}

/**
 * cli_model_get_type:
 * @self: a model
 * @resource: (nullable): a resource
 *
 * Returns: (nullable) (transfer none): its type; %NULL while no module of that name is known
 */
const CliObject *
cli_model_get_type (CliModel *self, const CliObject *resource)
{
  return resource != NULL ? cli_model_lookup_type (self, cli_object_get_string (resource, "Type")) : NULL;
}

/**
 * cli_model_find:
 * @self: a model
 * @nouns: the kinds that are possible, separated by commas
 * @name: a name or id, optionally after its kind: `group/SQL`
 * @error: %CLI_EXIT_NOT_FOUND, with a suggestion; %CLI_EXIT_USAGE if objects of two kinds have the name, or the kind
 * does not fit
 *
 * Finds what the command line names. If no name matches exactly, letter case and surrounding blanks are ignored.
 *
 * Returns: (nullable) (transfer none): the object
 */
const CliObject *
cli_model_find (CliModel *self, const char *nouns, const char *name, GError **error)
{
  return find (self, nouns, name, FALSE, error);
}

/**
 * cli_model_find_exactly:
 * @self: a model
 * @nouns: as for cli_model_find()
 * @name: as for cli_model_find()
 * @error: as for cli_model_find()
 *
 * For destructive commands: deleting "Web" twice must not delete "web".
 *
 * Returns: (nullable) (transfer none): the object with that name, in that letter case
 */
const CliObject *
cli_model_find_exactly (CliModel *self, const char *nouns, const char *name, GError **error)
{
  return find (self, nouns, name, TRUE, error);
}
