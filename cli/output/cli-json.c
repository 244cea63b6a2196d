/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <math.h>
#include <string.h>

#include "cli-exit.h"
#include "cli-json.h"
#include "cli-time.h"
#include "cluster-plain-value.h"
#include "cluster-spelling.h"

/* Dictionaries whose keys are not ours: they stay as they are. */
static const char *const foreign_names[] = { "PrivateProperties", "Settings", "values", "private_properties", NULL };

/**
 * cli_json_make_key:
 * @name: a name as on the bus: `FailoverPeriodMs`, `duration-ms`
 *
 * Returns: (transfer full): the key in JSON: `failover_period_ms`, `duration_ms`
 */
char *
cli_json_make_key (const char *name)
{
  return cluster_spelling_to_key (name, '_');
}

/**
 * cli_json_reference:
 * @model: the objects
 * @path: path of an object
 *
 * Returns: (nullable) (transfer full): `kind`, `id` and `name` of the object; %NULL for `/`
 */
JsonObject *
cli_json_reference (CliModel   *model,
                    const char *path)
{
  const CliObject *object = cli_model_get (model, path);
  const CliKind *kind = cluster_kind_find_for_path (path);
  JsonObject *reference;

  if (g_str_equal (path, "/"))
    return NULL;
  reference = json_object_new ();
  json_object_set_string_member (reference, "kind", kind != NULL ? kind->noun : "unknown");
  json_object_set_string_member (reference, "id", object != NULL
                                 ? cli_object_get_id (object) : strrchr (path, '/') + 1);
  if (object != NULL)
    json_object_set_string_member (reference, "name", cli_object_get_name (object));
  else
    json_object_set_null_member (reference, "name");
  return reference;
}

static JsonNode *
take_object (JsonObject *object)
{
  JsonNode *node = json_node_new (JSON_NODE_OBJECT);

  json_node_take_object (node, object);
  return node;
}

static JsonNode *
node_from_number (GVariant *value)
{
  switch (g_variant_classify (value))
    {
    case G_VARIANT_CLASS_BYTE:
      return json_node_init_int (json_node_alloc (), g_variant_get_byte (value));
    case G_VARIANT_CLASS_INT16:
      return json_node_init_int (json_node_alloc (), g_variant_get_int16 (value));
    case G_VARIANT_CLASS_UINT16:
      return json_node_init_int (json_node_alloc (), g_variant_get_uint16 (value));
    case G_VARIANT_CLASS_INT32:
      return json_node_init_int (json_node_alloc (), g_variant_get_int32 (value));
    case G_VARIANT_CLASS_UINT32:
      return json_node_init_int (json_node_alloc (), g_variant_get_uint32 (value));
    case G_VARIANT_CLASS_INT64:
      return json_node_init_int (json_node_alloc (), g_variant_get_int64 (value));
    case G_VARIANT_CLASS_UINT64:
      /* JSON-GLib has signed numbers only; the one above them all means "no limit". */
      return json_node_init_int (json_node_alloc (), (gint64) MIN (g_variant_get_uint64 (value), (guint64) G_MAXINT64));
    default:
      if (!isfinite (g_variant_get_double (value)))
        return json_node_init_null (json_node_alloc ());
      return json_node_init_double (json_node_alloc (), g_variant_get_double (value));
    }
}

static JsonNode *
node_from_dictionary (CliModel   *model,
                      const char *name,
                      GVariant   *value)
{
  gboolean foreign = name != NULL && g_strv_contains (foreign_names, name);
  JsonObject *object = json_object_new ();
  GVariantIter iter;
  GVariant *entry;

  g_variant_iter_init (&iter, value);
  while ((entry = g_variant_iter_next_value (&iter)) != NULL)
    {
      g_autoptr(GVariant) owned = entry, key = g_variant_get_child_value (owned, 0);
      g_autoptr(GVariant) content = g_variant_get_child_value (owned, 1);
      g_autofree char *text = NULL;

      if (g_variant_classify (key) == G_VARIANT_CLASS_OBJECT_PATH)
        text = cli_model_describe (model, g_variant_get_string (key, NULL));
      else if (g_variant_classify (key) == G_VARIANT_CLASS_STRING)
        text = g_variant_dup_string (key, NULL);
      else
        text = g_variant_print (key, FALSE);
      if (foreign)
        json_object_set_member (object, text, cli_json_from_variant (model, NULL, content));
      else
        cli_json_add (object, model, text, content);
    }
  return take_object (object);
}

/* The property DependsOn of a group, as a list of objects. */
static JsonNode *
node_from_dependencies (CliModel *model,
                        GVariant *value)
{
  JsonNode *node = json_node_new (JSON_NODE_ARRAY);
  JsonArray *array = json_array_new ();
  const char *path, *words;
  GVariantIter iter;

  g_variant_iter_init (&iter, value);
  while (g_variant_iter_next (&iter, "{&o&s}", &path, &words))
    {
      JsonObject *item = json_object_new ();

      json_object_set_object_member (item, "provider", cli_json_reference (model, path));
      json_object_set_boolean_member (item, "same_node", strstr (words, "same-node") != NULL);
      json_object_set_boolean_member (item, "primary", strstr (words, " primary") != NULL);
      json_object_set_boolean_member (item, "optional", strstr (words, "optional") != NULL);
      json_object_set_boolean_member (item, "start_only", strstr (words, "start-only") != NULL);
      json_object_set_boolean_member (item, "for_primary", strstr (words, "for-primary") != NULL);
      json_object_set_boolean_member (item, "follow_only", strstr (words, "follow-only") != NULL);
      json_object_set_boolean_member (item, "prefer_node", strstr (words, "prefer-node") != NULL);
      json_array_add_object_element (array, item);
    }
  json_node_take_array (node, array);
  return node;
}

/* The property LastRan of a group, as a list of objects. */
static JsonNode *
node_from_last_ran (CliModel *model,
                    GVariant *value)
{
  g_autoptr(JsonArray) array = json_array_new ();
  const char *path;
  guint64 time_us;
  GVariantIter iter;

  g_variant_iter_init (&iter, value);
  while (g_variant_iter_next (&iter, "{&ot}", &path, &time_us))
    {
      JsonObject *item = json_object_new ();

      json_object_set_object_member (item, "node", cli_json_reference (model, path));
      cli_json_add (item, model, "time", g_variant_new_uint64 (time_us));
      json_array_add_object_element (array, item);
    }
  return json_node_init_array (json_node_alloc (), array);
}

static JsonNode *
node_from_array (CliModel   *model,
                 const char *name,
                 GVariant   *value)
{
  JsonArray *array;
  JsonNode *node;

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BYTESTRING))
    {
      gsize length;
      const guchar *bytes = g_variant_get_fixed_array (value, &length, 1);
      g_autofree char *text = g_base64_encode (bytes, length);

      return json_node_init_string (json_node_alloc (), text);
    }
  if (g_strcmp0 (name, "DependsOn") == 0 && g_variant_is_of_type (value, G_VARIANT_TYPE ("a{os}")))
    return node_from_dependencies (model, value);
  if (g_strcmp0 (name, "LastRan") == 0 && g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ot}")))
    return node_from_last_ran (model, value);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_DICTIONARY))
    return node_from_dictionary (model, name, value);
  array = json_array_new ();
  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (value, i);

      json_array_add_element (array, cli_json_from_variant (model, NULL, child));
    }
  node = json_node_new (JSON_NODE_ARRAY);
  json_node_take_array (node, array);
  return node;
}

/**
 * cli_json_from_variant:
 * @model: the objects, for their names
 * @name: (nullable): what the value is, as on the bus
 * @value: a value
 *
 * Returns: (transfer full): it in JSON: an object path as reference, `/` and an endless number as null, bytes in base64
 */
JsonNode *
cli_json_from_variant (CliModel   *model,
                       const char *name,
                       GVariant   *value)
{
  JsonObject *reference;

  switch (g_variant_classify (value))
    {
    case G_VARIANT_CLASS_BOOLEAN:
      return json_node_init_boolean (json_node_alloc (), g_variant_get_boolean (value));
    case G_VARIANT_CLASS_STRING:
    case G_VARIANT_CLASS_SIGNATURE:
      return json_node_init_string (json_node_alloc (), g_variant_get_string (value, NULL));
    case G_VARIANT_CLASS_OBJECT_PATH:
      reference = cli_json_reference (model, g_variant_get_string (value, NULL));
      return reference != NULL ? take_object (reference) : json_node_init_null (json_node_alloc ());
    case G_VARIANT_CLASS_VARIANT:
      {
        g_autoptr(GVariant) inner = g_variant_get_variant (value);

        return cli_json_from_variant (model, name, inner);
      }
    case G_VARIANT_CLASS_ARRAY:
    case G_VARIANT_CLASS_TUPLE:
    case G_VARIANT_CLASS_MAYBE:
    case G_VARIANT_CLASS_DICT_ENTRY:
      return node_from_array (model, name, value);
    case G_VARIANT_CLASS_HANDLE:
      return json_node_init_int (json_node_alloc (), g_variant_get_handle (value));
    default:
      return node_from_number (value);
    }
}

void
cli_json_add_time (JsonObject *object,
                   const char *key,
                   gint64      time_us)
{
  g_autofree char *age = g_strconcat (key, "_age_ms", NULL);
  g_autofree char *iso = time_us > 0 ? cli_time_format_iso (time_us) : NULL;

  if (iso == NULL)
    {
      json_object_set_null_member (object, key);
      json_object_set_null_member (object, age);
      return;
    }
  json_object_set_string_member (object, key, iso);
  json_object_set_int_member (object, age, (g_get_real_time () - time_us) / 1000);
}

/**
 * cli_json_add:
 * @object: where to
 * @model: the objects, for their names
 * @name: what the value is, as on the bus
 * @value: a value; a floating reference is taken over
 *
 * Adds a member. A moment becomes two: ISO 8601, and how many milliseconds ago it was.
 */
void
cli_json_add (JsonObject *object,
              CliModel   *model,
              const char *name,
              GVariant   *value)
{
  g_autofree char *key = cli_json_make_key (name);
  g_autoptr(GVariant) owned = g_variant_ref_sink (value);
  g_autoptr(GVariant) inner = g_variant_is_of_type (owned, G_VARIANT_TYPE_VARIANT) ? g_variant_get_variant (owned) : g_variant_ref (owned);

  if (cluster_plain_value_is_timestamp (name) && g_variant_is_of_type (inner, G_VARIANT_TYPE_UINT64))
    cli_json_add_time (object, key, (gint64) MIN (g_variant_get_uint64 (inner), (guint64) G_MAXINT64));
  else
    json_object_set_member (object, key, cli_json_from_variant (model, name, inner));
}

/**
 * cli_json_from_object:
 * @model: the objects
 * @object: one of them
 *
 * Returns: (transfer full): `kind`, `id`, `name`, and all properties
 */
JsonObject *
cli_json_from_object (CliModel        *model,
                      const CliObject *object)
{
  JsonObject *json = json_object_new ();
  GVariantIter iter;
  const char *name;
  GVariant *value;

  /* First, so that they are there and in front for every kind; an operation's own `Kind` goes by another name. */
  json_object_set_string_member (json, "kind", object->kind->noun);
  json_object_set_string_member (json, "id", cli_object_get_id (object));
  json_object_set_string_member (json, "name", cli_object_get_name (object));
  g_variant_iter_init (&iter, object->properties);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    cli_json_add (json, model, g_str_equal (name, "Kind") ? "Work" : name, value);
  return json;
}

/**
 * cli_json_document:
 * @kind: what the document is, as `group-list`
 *
 * Returns: (transfer full): a document with its schema
 */
JsonObject *
cli_json_document (const char *kind)
{
  JsonObject *document = json_object_new ();

  json_object_set_string_member (document, "schema", CLI_JSON_SCHEMA);
  json_object_set_string_member (document, "document", kind);
  return document;
}

static void
write_document (FILE       *file,
                JsonObject *document,
                gboolean    pretty)
{
  g_autoptr(JsonGenerator) generator = json_generator_new ();
  g_autoptr(JsonNode) root = json_node_init_object (json_node_alloc (), document);
  g_autofree char *text = NULL;

  json_generator_set_root (generator, root);
  json_generator_set_pretty (generator, pretty);
  text = json_generator_to_data (generator, NULL);
  fprintf (file, "%s\n", text);
  fflush (file);
}

/**
 * cli_json_print_line:
 * @context: a context
 * @document: (transfer full): a document
 *
 * Writes one of many documents: a line of its own unless it shall be pretty.
 */
void
cli_json_print_line (CliContext *context,
                     JsonObject *document)
{
  write_document (context->out.file, document, context->options->json_form == CLI_JSON_PRETTY);
  json_object_unref (document);
}

/**
 * cli_json_print:
 * @context: a context
 * @document: (transfer full): a document; its list, if it is one, is the member `items`
 *
 * Writes the document that answers the command; with --json=lines, each of its items as a document of its own.
 */
void
cli_json_print (CliContext *context,
                JsonObject *document)
{
  JsonArray *items;

  if (context->options->json_form != CLI_JSON_LINES || !json_object_has_member (document, "items"))
    {
      cli_json_print_line (context, document);
      return;
    }
  items = json_object_get_array_member (document, "items");
  for (guint i = 0; i < json_array_get_length (items); i++)
    {
      JsonObject *item = json_object_ref (json_array_get_object_element (items, i));

      json_object_set_string_member (item, "schema", CLI_JSON_SCHEMA);
      cli_json_print_line (context, item);
    }
  json_object_unref (document);
}

/**
 * cli_json_print_error:
 * @context: a context
 * @error: what went wrong
 *
 * Writes an error to where talk goes.
 */
void
cli_json_print_error (CliContext   *context,
                      const GError *error)
{
  JsonObject *document = cli_json_document ("error"), *content = json_object_new (), *details = json_object_new ();
  g_autofree char *bus_name = error->domain == CLI_EXIT_ERROR ? NULL : g_dbus_error_encode_gerror (error);
  CliExit code = cli_exit_from_error (error);
  const char *remedy = cli_exit_get_remedy (code);

  json_object_set_string_member (content, "code", cli_exit_get_error_name (error));
  json_object_set_int_member (content, "exit", code);
  if (context->subject != NULL)
    json_object_set_string_member (content, "object", context->subject);
  else
    json_object_set_null_member (content, "object");
  json_object_set_string_member (content, "message", error->message);
  if (remedy != NULL)
    json_object_set_string_member (content, "remedy", remedy);
  else
    json_object_set_null_member (content, "remedy");
  if (bus_name != NULL)
    json_object_set_string_member (details, "bus_name", bus_name);
  else
    json_object_set_null_member (details, "bus_name");
  json_object_set_object_member (content, "details", details);
  json_object_set_object_member (document, "error", content);
  write_document (context->err.file, document, context->options->json_form == CLI_JSON_PRETTY);
  json_object_unref (document);
}
