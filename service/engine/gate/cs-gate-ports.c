/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-object-keys.h"
#include "cs-probe-port.h"

/* Refuses a ProbePort that another object has. Every node listens on all of them. */
gboolean
cs_gate_check_probe_port (CsGate *gate, const char *key, GVariant *value)
{
  g_autoptr(GArray) ports = cs_probe_port_list (gate->engine->model);

  for (guint i = 0; i < ports->len; i++)
    {
      const CsProbePort *other = &g_array_index (ports, CsProbePort, i);
      g_autofree char *other_key = cs_engine_key (other->kind, other->id, "ProbePort");
      GVariant *other_value = cs_overlay_lookup (gate->after, other_key);

      if (g_str_equal (key, other_key) || other_value == NULL || !g_variant_equal (value, other_value))
        continue;
      g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
                   _("“%s” already has the ProbePort %u. Choose another port"),
                      cs_model_get_name (gate->engine->model, other->kind, other->id), g_variant_get_uint32 (value));
      return FALSE;
    }
  return TRUE;
}
