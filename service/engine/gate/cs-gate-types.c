/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-traits.h"

/* What the traits of a type demand of its resources' properties. */

static CsResourceType *
find_type (CsGate *gate, const char *object)
{
  const char *name = cs_overlay_get_string (gate->after, object, "Type");

  return name != NULL ? cs_model_get_type_by_name (gate->engine->model, name) : NULL;
}

/* A resource that exists, or returns with a restore or an undo, needs no acceptance. */
gboolean
cs_gate_check_acceptance (CsGate *gate, const char *key, const CsKey *parts)
{
  g_autofree char *object = g_strndup (key, parts->object_length), *accepted_key = NULL;
  CsResourceType *type = cs_key_is (parts, CS_OBJECT_RESOURCE, "Type") ? find_type (gate, object) : NULL;
  const char *name =
    type != NULL && type->traits != NULL ? g_hash_table_lookup (type->traits, CS_TRAIT_ACCEPTANCE) : NULL;
  const ClusterPropertySpec *spec = name != NULL ? cs_resource_type_find_spec (type, name) : NULL;
  CsResource *existing = spec != NULL ? cs_model_get_resource (gate->engine->model, parts->id) : NULL;
  GVariant *accepted;

  if (spec == NULL || gate->source == CS_GATE_RESTORE || gate->source == CS_GATE_UNDO
      || (existing != NULL && existing->type == type))
    return TRUE;
  accepted_key = g_strconcat (object, "/private/", name, NULL);
  accepted = cs_overlay_lookup (gate->after, accepted_key);
  if (accepted != NULL && g_variant_is_of_type (accepted, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (accepted))
    return TRUE;
  g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("A new resource of type %s needs %s=yes: %s"), type->name, name, spec->description);
  return FALSE;
}
