/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "extreme-values.h"
#include "variant-maker.h"

static GVariant *
new_long_string (GRand *random)
{
  static const char fillers[] = "a/(\\";

  return g_variant_new_take_string (g_strnfill (1 << g_rand_int_range (random, 8, 22), /* up to 2 MiB */
                                                fillers[g_rand_int_range (random, 0, sizeof fillers - 1)]));
}

/* Up to the depth that the bus still delivers. */
static GVariant *
new_deep_variant (GRand *random)
{
  GVariant *value = g_variant_new_boolean (TRUE);

  for (int depth = g_rand_int_range (random, 20, 56); depth > 0; depth--)
    value = g_variant_new_variant (value);
  return value;
}

static GVariant *
new_long_array (const GVariantType *type, GRand *random)
{
  g_autoptr (GVariant) element = g_variant_ref_sink (variant_maker_random (g_variant_type_element (type), random, 3));
  GVariantBuilder builder;

  g_variant_builder_init (&builder, type);
  for (int n = 1 << g_rand_int_range (random, 8, 14); n > 0; n--)
    g_variant_builder_add_value (&builder, element);
  return g_variant_builder_end (&builder);
}

/* Returns: (transfer floating): a value of @type that is very long or deeply nested, as far as the type allows */
GVariant *
extreme_value_new (const GVariantType *type, GRand *random)
{
  GVariantBuilder builder;

  if (g_variant_type_equal (type, G_VARIANT_TYPE_STRING))
    return new_long_string (random);
  if (g_variant_type_is_variant (type))
    return g_rand_boolean (random) ? new_deep_variant (random) : g_variant_new_variant (new_long_string (random));
  if (g_variant_type_is_basic (type))
    return variant_maker_random (type, random, 0);
  if (g_variant_type_is_array (type) && g_rand_boolean (random))
    return new_long_array (type, random);

  /* One element, or a structure whose last member is extreme. */
  g_variant_builder_init (&builder, type);
  if (g_variant_type_is_array (type))
    g_variant_builder_add_value (&builder, extreme_value_new (g_variant_type_element (type), random));
  else
    for (const GVariantType *item = g_variant_type_first (type); item != NULL; item = g_variant_type_next (item))
      g_variant_builder_add_value (&builder, g_variant_type_next (item) == NULL
                                               ? extreme_value_new (item, random)
                                               : variant_maker_random (item, random, 3));
  return g_variant_builder_end (&builder);
}
