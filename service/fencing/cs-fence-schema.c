/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-schema.h"

/* What a fence agent says of itself, in the shape in which resource types declare their properties. */

static const char *
type_of (CsFenceParameter *parameter)
{
  static const char *const types[][2] = { { "boolean", "b" }, { "integer", "i" }, { "second", "u" } };

  for (guint i = 0; i < G_N_ELEMENTS (types) && !parameter->is_secret; i++)
    if (g_str_equal (parameter->type, types[i][0]))
      return types[i][1];
  return "s";
}

/* The cluster gives `nodename`; with `help` or `version` an agent does nothing, and reports success. A former name is told with the new one. */
static gboolean
is_offered (CsFenceMetadata *metadata,
            const char      *name)
{
  static const char *const withheld[] = { "nodename", "option", "help", "version", NULL };

  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      CsFenceParameter *other = metadata->parameters->pdata[i];

      if (g_strcmp0 (other->obsoletes, name) == 0 && !g_str_equal (other->name, name))
        return FALSE;
    }
  return !g_strv_contains (withheld, name);
}

static GVariant *
describe (CsFenceMetadata  *metadata,
          CsFenceParameter *parameter)
{
  const char *type = type_of (parameter), *flags[2], *plug = cs_fence_metadata_find (metadata, "plug") != NULL ? "plug" : "port";
  gboolean has_default = parameter->fallback != NULL && *parameter->fallback != '\0';
  g_autoptr(GVariant) fallback = has_default || *type == 'b' ? cs_fence_schema_parse (type, has_default ? parameter->fallback : "0") : NULL;
  g_auto(GVariantDict) row = G_VARIANT_DICT_INIT (NULL);
  guint n_flags = 0;

  if (g_str_equal (parameter->name, plug))
    flags[n_flags++] = "supplied";
  else if (parameter->is_required && !has_default)
    flags[n_flags++] = "required";
  if (parameter->is_secret)
    flags[n_flags++] = "secret";
  g_variant_dict_insert (&row, "name", "s", parameter->name);
  g_variant_dict_insert (&row, "type", "s", type);
  g_variant_dict_insert (&row, "unit", "s", *type == 'u' ? "s" : "");
  g_variant_dict_insert (&row, "description", "s", parameter->description != NULL ? parameter->description : "");
  g_variant_dict_insert_value (&row, "choices", g_variant_new_strv ((const char *const *) parameter->choices->pdata, parameter->choices->len));
  g_variant_dict_insert_value (&row, "flags", g_variant_new_strv (flags, n_flags));
  if (fallback != NULL)
    g_variant_dict_insert_value (&row, "default", fallback);
  if (parameter->obsoletes != NULL && !g_str_equal (parameter->obsoletes, parameter->name))
    g_variant_dict_insert (&row, "obsoletes", "s", parameter->obsoletes);
  return g_variant_dict_end (&row);
}

/**
 * cs_fence_schema_new:
 * @metadata: of an agent
 *
 * Returns: (transfer floating): `a{sv}`, as DescribeFenceAgent of org.cluster.Cluster answers
 */
GVariant *
cs_fence_schema_new (CsFenceMetadata *metadata)
{
  g_auto(GVariantBuilder) rows = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_auto(GVariantDict) result = G_VARIANT_DICT_INIT (NULL);

  for (guint i = 0; i < metadata->parameters->len; i++)
    {
      CsFenceParameter *parameter = metadata->parameters->pdata[i];

      if (is_offered (metadata, parameter->name))
        g_variant_builder_add_value (&rows, describe (metadata, parameter));
    }
  g_variant_dict_insert (&result, "name", "s", metadata->name);
  g_variant_dict_insert (&result, "description", "s", metadata->description != NULL ? metadata->description : "");
  g_variant_dict_insert_value (&result, "actions", g_variant_new_strv ((const char *const *) metadata->actions->pdata, metadata->actions->len));
  g_variant_dict_insert_value (&result, "properties", g_variant_builder_end (&rows));
  return g_variant_dict_end (&result);
}

/**
 * cs_fence_schema_parse:
 * @type: of a parameter: `s`, `b`, `i` or `u`
 * @text: its value as an agent gets it
 *
 * Returns: (transfer full) (nullable): what agents take it for; %NULL: nothing of that type
 */
GVariant *
cs_fence_schema_parse (const char *type,
                       const char *text)
{
  static const char *const yes[] = { "1", "yes", "on", "true", NULL }, *const no[] = { "0", "no", "off", "false", NULL };
  g_autofree char *lower = g_ascii_strdown (text, -1);
  gint64 number;

  if (*type == 's')
    return g_variant_ref_sink (g_variant_new_string (text));
  if (*type == 'b')
    return g_strv_contains (yes, lower) || g_strv_contains (no, lower) ? g_variant_ref_sink (g_variant_new_boolean (g_strv_contains (yes, lower))) : NULL;
  if (!g_ascii_string_to_signed (text, 10, *type == 'u' ? 0 : G_MININT32, G_MAXINT32, &number, NULL))
    return NULL;
  return g_variant_ref_sink (*type == 'u' ? g_variant_new_uint32 ((guint32) number) : g_variant_new_int32 ((gint32) number));
}
