/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-gate.h"
#include "cs-phrase.h"

/* A change needs the same rights and the same confirmation whichever method makes it. */

typedef struct
{
  CsGate *gate;
  guint rights;
} Need;

static gboolean
is_string (GVariant *value, const char *text)
{
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
         && g_str_equal (g_variant_get_string (value, NULL), text);
}

/* Creating or deleting an object includes its operational state, unless that starts the object. */
static gboolean
is_operation (CsGate *gate, const char *key, const CsKey *parts)
{
  g_autofree char *name_key = cs_key_sibling (key, parts, "Name");
  GVariant *value = cs_overlay_lookup (gate->after, key);

  if (cs_overlay_lookup (gate->after, name_key) == NULL)
    return FALSE;
  if (cs_tree_lookup (gate->after->base, name_key, NULL) != NULL)
    return TRUE;
  if (value == NULL || !g_str_equal (parts->property, "PersistentState"))
    return value != NULL && g_str_equal (parts->property, "OfflineUntil");
  return parts->kind == CS_OBJECT_GROUP ? g_variant_get_boolean (value) : is_string (value, "online");
}

static gboolean
add_need_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  static const char *const administered[] = { "Addresses", "FenceLevels", "Stopped", "Votes", NULL };
  Need *need = user_data;
  CsKey parts;

  if (cs_key_is_application (key))
    need->rights |= CS_RIGHT_DATABASE;
  if (!cs_key_parse (key, &parts))
    return TRUE;
  if (parts.kind == CS_OBJECT_FENCE_DEVICE || parts.kind == CS_OBJECT_ALERT
      || (parts.kind == CS_OBJECT_NODE && !parts.is_private && g_strv_contains (administered, parts.property)))
    need->rights |= CS_RIGHT_ADMINISTER;
  else if (cs_key_is_operational (&parts) && is_operation (need->gate, key, &parts))
    need->rights |= CS_RIGHT_OPERATE;
  return TRUE;
}

static gboolean
check_confirmed (CsGate *gate)
{
  const char *name = cs_model_get_name (gate->engine->model, CS_OBJECT_CLUSTER, "");

  if (g_strcmp0 (gate->request->confirm, name) == 0)
    return TRUE;
  gate->key = g_strdup ("/cluster/FencingPolicy");
  g_set_error (
    &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_CONFIRMATION_NEEDED,
    _ ("FencingPolicy=none turns fencing off. Groups that allow an unfenced takeover then risk split brain and data "
       "corruption. To continue, repeat the command with --confirm=%s"),
    CS_WORD (name));
  return FALSE;
}

/* Returns %FALSE with an error in @gate, or with the request answered so that the bus asks polkit for more rights. */
gboolean
cs_gate_authorize (CsGate *gate)
{
  Need need = { gate, 0 };

  /* The rule of any other method covers all that it changes. */
  if (gate->source == CS_GATE_IMPORT || gate->source == CS_GATE_UNDO)
    {
      cs_tree_visit (gate->after->written, "", add_need_cb, &need);
      cs_tree_visit (gate->after->deleted, "", add_need_cb, &need);
    }
  /* A plan changes nothing, but it shows the current values. */
  if (gate->request->plan)
    return cs_request_require (gate->request, need.rights & CS_RIGHT_DATABASE);
  if (is_string (cs_tree_lookup (gate->after->written, "/cluster/FencingPolicy", NULL), "none"))
    {
      if (!check_confirmed (gate))
        return FALSE;
      need.rights |= CS_RIGHT_FORCE;
    }
  return cs_request_require (gate->request, need.rights);
}
