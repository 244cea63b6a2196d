/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-schema.h"
#include "cs-traits.h"
#include "cs-unit-guards.h"

/* Says what a unit does at the next boot, whichever call deletes its resource. */

static gboolean
deleted_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsGate *gate = user_data;
  CsModel *model = gate->engine->model;
  g_autofree char *paths = NULL, *warning = NULL;
  g_auto (GStrv) storage = NULL;
  CsResource *resource = NULL;
  const char *unit;
  CsKey parts;

  if (cs_key_parse (key, &parts) && cs_key_is (&parts, CS_OBJECT_RESOURCE, "Type"))
    resource = cs_model_get_resource (model, parts.id);
  if (resource == NULL || !cs_unit_guards_apply (resource))
    return TRUE;
  unit = cs_resource_get_trait_value (resource, CS_TRAIT_UNIT);
  storage = cs_unit_guards_list_storage (model, resource);
  paths = g_strjoinv (", ", storage);
  if (storage[0] != NULL)
    warning = g_strdup_printf (_ ("%s would serve without its data, so from now on it starts only where %s is mounted, "
                                  "also at boot. If you move the data, delete its drop-in cluster-storage.conf"),
                               unit, paths);
  else if (!gate->request->plan)
    warning = g_strdup_printf (_ ("%s starts at boot again on every node where it is enabled"), unit);
  if (warning != NULL)
    cs_request_add_warning (gate->request, warning);
  return TRUE;
}

void
cs_gate_explain_released_units (CsGate *gate)
{
  cs_tree_visit (gate->after->deleted, "", deleted_cb, gate);
}
