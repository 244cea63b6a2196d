/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-overlay.h"

typedef struct
{
  CsOverlay *overlay;
  CsTree *target;
} Copy;

static void
put (CsOverlay *self, const char *key, GVariant *value)
{
  GVariant *stored = cs_tree_lookup (self->base, key, NULL);

  cs_usage_replace (&self->usage, key, cs_overlay_lookup (self, key), value);
  if (value != NULL)
    {
      cs_tree_set (self->written, key, value, 1);
      cs_tree_remove (self->deleted, key);
      return;
    }
  cs_tree_remove (self->written, key);
  if (stored != NULL)
    cs_tree_set (self->deleted, key, stored, 1);
}

static gboolean
delete_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  put (user_data, key, NULL);
  return TRUE;
}

static void
delete_below (CsOverlay *self, const char *key)
{
  g_autofree char *prefix = g_strconcat (key, "/", NULL);
  g_autoptr (CsTree) below = cs_tree_new ();

  cs_overlay_copy (self, prefix, below);
  cs_tree_visit (below, "", delete_cb, self);
}

/* @base must outlive the overlay and must not change meanwhile. Conditions of @change are not evaluated. */
CsOverlay *
cs_overlay_new (CsTree *base, CsTransaction *change)
{
  CsOverlay *self = g_new0 (CsOverlay, 1);

  self->base = base;
  self->written = cs_tree_new ();
  self->deleted = cs_tree_new ();
  self->usage = *cs_tree_get_usage (base);
  for (guint i = 0; i < change->changes->len; i++)
    {
      const CsChange *one = change->changes->pdata[i];

      put (self, one->key, one->value);
      if (one->kind == CS_CHANGE_DELETE_TREE)
        delete_below (self, one->key);
    }
  return self;
}

void
cs_overlay_free (CsOverlay *self)
{
  cs_tree_free (self->written);
  cs_tree_free (self->deleted);
  g_free (self);
}

/* Returns: (transfer none) (nullable): the value after the transaction */
GVariant *
cs_overlay_lookup (CsOverlay *self, const char *key)
{
  GVariant *value = cs_tree_lookup (self->written, key, NULL);

  if (value != NULL || cs_tree_lookup (self->deleted, key, NULL) != NULL)
    return value;
  return cs_tree_lookup (self->base, key, NULL);
}

/* Returns: (transfer none) (nullable): a string property of @object (`/groups/ID`) after the transaction */
const char *
cs_overlay_get_string (CsOverlay *self, const char *object, const char *property)
{
  g_autofree char *key = g_strconcat (object, "/", property, NULL);
  GVariant *value = cs_overlay_lookup (self, key);

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_get_string (value, NULL)
                                                                              : NULL;
}

static gboolean
copy_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Copy *copy = user_data;

  if (cs_tree_lookup (copy->overlay->deleted, key, NULL) == NULL)
    cs_tree_set (copy->target, key, value, revision);
  return TRUE;
}

/* Copies the keys that begin with @prefix into @target. */
void
cs_overlay_copy (CsOverlay *self, const char *prefix, CsTree *target)
{
  Copy copy = { self, target };

  cs_tree_visit (self->base, prefix, copy_cb, &copy);
  cs_tree_visit (self->written, prefix, copy_cb, &copy);
}

static gboolean
add_private_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  g_variant_builder_add (user_data, "{sv}", strrchr (key, '/') + 1, value);
  return TRUE;
}

/* Returns: (transfer full): `a{sv}`, the private properties of @object (`/resources/ID`) after the transaction */
GVariant *
cs_overlay_get_private (CsOverlay *self, const char *object)
{
  g_autofree char *prefix = g_strconcat (object, "/private/", NULL);
  g_autoptr (CsTree) values = cs_tree_new ();
  GVariantBuilder builder;

  cs_overlay_copy (self, prefix, values);
  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  cs_tree_visit (values, "", add_private_cb, &builder);
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}
