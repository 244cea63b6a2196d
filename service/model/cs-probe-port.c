/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-key.h"
#include "cs-outside-check.h"
#include "cs-probe-port.h"

static void
clear (gpointer port)
{
  g_free (((CsProbePort *) port)->id);
}

static void
add (GArray *ports, guint port, CsObjectKind kind, const char *id)
{
  if (port != 0)
    g_array_append_vals (ports, &(CsProbePort){ port, kind, g_strdup (id) }, 1);
}

/* Returns: (element-type CsProbePort): all ports that are set */
GArray *
cs_probe_port_list (CsModel *model)
{
  g_autoptr (GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  GArray *ports = g_array_new (FALSE, FALSE, sizeof (CsProbePort));

  g_array_set_clear_func (ports, clear);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      add (ports, cs_properties_get_uint (&group->properties, CS_GROUP_PROBE_PORT), CS_OBJECT_GROUP, group->id);
      for (guint j = 0; j < group->resources->len; j++)
        {
          CsResource *resource = group->resources->pdata[j];

          add (ports, cs_properties_get_uint (&resource->properties, CS_RESOURCE_PROBE_PORT), CS_OBJECT_RESOURCE,
               resource->id);
        }
    }
  return ports;
}

typedef struct
{
  CsModel *model;
  CsOverlay *after;
  GArray *ports;
  GHashTable *users;
} Search;

static gboolean
is_stored (CsOverlay *after, const char *key, GVariant *value)
{
  GVariant *stored = cs_tree_lookup (after->base, key, NULL);

  return stored != NULL && g_variant_equal (stored, value);
}

static gboolean
add_written_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Search *search = user_data;
  CsKey parts;

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32) && cs_key_parse (key, &parts)
      && cs_key_is (&parts, parts.kind, "ProbePort") && !is_stored (search->after, key, value))
    add (search->ports, g_variant_get_uint32 (value), parts.kind, parts.id);
  return TRUE;
}

/* Returns: (element-type CsProbePort): the ports that a change gives to objects that did not have them */
GArray *
cs_probe_port_list_added (CsOverlay *after)
{
  Search search = { .after = after, .ports = g_array_new (FALSE, FALSE, sizeof (CsProbePort)) };

  g_array_set_clear_func (search.ports, clear);
  cs_tree_visit (after->written, "", add_written_cb, &search);
  return search.ports;
}

static void
free_user (gpointer data)
{
  CsPortUser *user = data;

  g_free (user->id);
  g_free (user->property);
  g_free (user);
}

static void
add_user (Search *search, guint port, const char *id, const char *property)
{
  CsPortUser *user;

  if (port == 0 || g_hash_table_contains (search->users, GUINT_TO_POINTER (port)))
    return;
  user = g_new (CsPortUser, 1);
  *user = (CsPortUser){ g_strdup (id), g_strdup (property) };
  g_hash_table_insert (search->users, GUINT_TO_POINTER (port), user);
}

static void
add_default_port (Search *search, const char *key, const CsKey *parts, const char *type_name)
{
  CsResourceType *type = cs_model_get_type_by_name (search->model, type_name);
  const ClusterPropertySpec *spec = type != NULL ? cs_resource_type_find_spec (type, "Port") : NULL;
  g_autofree char *port_key = cs_key_sibling (key, parts, "private/Port");

  if (spec != NULL && spec->fallback != NULL && cs_overlay_lookup (search->after, port_key) == NULL)
    add_user (search, (guint) g_ascii_strtoull (spec->fallback, NULL, 10), parts->id, spec->name);
}

static gboolean
is_check (const CsKey *parts)
{
  return parts->is_private
           ? g_str_equal (parts->property, "CheckCommand")
           : g_str_equal (parts->property, "HealthCheck") || g_str_equal (parts->property, "OutsideCheck");
}

static gboolean
add_users_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  gboolean is_text = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING);
  g_autoptr (GArray) ports = NULL;
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return TRUE;
  if (is_text && is_check (&parts))
    ports = cs_outside_check_list_ports (g_variant_get_string (value, NULL));
  else if (is_text && cs_key_is (&parts, CS_OBJECT_RESOURCE, "Type"))
    add_default_port (user_data, key, &parts, g_variant_get_string (value, NULL));
  else if (parts.is_private && g_str_equal (parts.property, "Port")
           && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32))
    add_user (user_data, g_variant_get_uint32 (value), parts.id, parts.property);
  for (guint i = 0; ports != NULL && i < ports->len; i++)
    add_user (user_data, g_array_index (ports, guint16, i), parts.id, parts.property);
  return TRUE;
}

/* Returns: port → CsPortUser, for the checks and the `Port` properties among @keys, which are a part of @after */
GHashTable *
cs_port_user_map (CsModel *model, CsOverlay *after, CsTree *keys)
{
  Search search = { model, after, NULL, g_hash_table_new_full (NULL, NULL, NULL, free_user) };

  cs_tree_visit (keys, "/resources/", add_users_cb, &search);
  return search.users;
}
