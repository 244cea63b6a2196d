/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-object-keys.h"

/* The database keys of objects' properties. */

char *
cs_engine_key (CsObjectKind kind, const char *id, const char *property)
{
  static const char *const folders[CS_N_OBJECT_KINDS] = {
    [CS_OBJECT_CLUSTER] = "/cluster",      [CS_OBJECT_NODE] = "/nodes/",
    [CS_OBJECT_GROUP] = "/groups/",        [CS_OBJECT_RESOURCE] = "/resources/",
    [CS_OBJECT_RESOURCE_TYPE] = "/types/", [CS_OBJECT_FENCE_DEVICE] = "/fence-devices/",
    [CS_OBJECT_NETWORK] = "/networks/",    [CS_OBJECT_NETWORK_INTERFACE] = "/interfaces/",
    [CS_OBJECT_ALERT] = "/alerts/",
  };

  g_return_val_if_fail (folders[kind] != NULL, NULL);
  return g_strconcat (folders[kind], id, property != NULL ? "/" : NULL, property, NULL);
}

void
cs_engine_set (CsTransaction *change, CsObjectKind kind, const char *id, const char *property, GVariant *value)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_set (change, key, value);
}

void
cs_engine_unset (CsTransaction *change, CsObjectKind kind, const char *id, const char *property)
{
  g_autofree char *key = cs_engine_key (kind, id, property);

  cs_transaction_delete (change, key);
}
