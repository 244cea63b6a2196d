/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <unistd.h>

#include "cluster-resource.h"

/* Tables that must be refused, one a type. */

static gpointer
broken_open (ClusterResource  *resource,
             GError          **error)
{
  return NULL;
}

static ClusterResourceResult
broken_operation (ClusterResource  *resource,
                  GError          **error)
{
  return CLUSTER_RESOURCE_DONE;
}

static void
broken_terminate (ClusterResource *resource)
{
}

static gboolean
broken_is_alive (ClusterResource  *resource,
                 GError          **error)
{
  return TRUE;
}

static const ClusterPropertySpec bad_type[] = { { "Odd", "(ii)", NULL }, { NULL } };
static const ClusterPropertySpec bad_default[] = { { "Odd", "u", "'text'" }, { NULL } };
static const ClusterPropertySpec bad_name[] = { { "odd name", "s", NULL }, { NULL } };

#define TABLE(name, abi_number, table_size, specs)                                                                                              \
  {                                                                                                                                             \
    .abi = abi_number, .size = table_size, .type_name = name, .properties = specs, .open = broken_open, .online = broken_operation,             \
    .offline = broken_operation, .terminate = broken_terminate, .is_alive = broken_is_alive,                                                    \
  }

static const ClusterResourceTable tables[] = {
  TABLE ("broken-abi", CLUSTER_RESOURCE_ABI + 1, sizeof (ClusterResourceTable), NULL),
  TABLE ("broken-size", CLUSTER_RESOURCE_ABI, offsetof (ClusterResourceTable, cancel), NULL),
  TABLE ("broken-property-type", CLUSTER_RESOURCE_ABI, sizeof (ClusterResourceTable), bad_type),
  TABLE ("broken-default", CLUSTER_RESOURCE_ABI, sizeof (ClusterResourceTable), bad_default),
  TABLE ("broken-property-name", CLUSTER_RESOURCE_ABI, sizeof (ClusterResourceTable), bad_name),
  { .abi = CLUSTER_RESOURCE_ABI, .size = sizeof (ClusterResourceTable), .type_name = "broken-entry" },
};

static const ClusterResourceTable other_name = TABLE ("another", CLUSTER_RESOURCE_ABI, sizeof (ClusterResourceTable), NULL);

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (g_str_equal (tables[i].type_name, type_name))
      return &tables[i];
  if (g_str_equal (type_name, "broken-name"))
    return &other_name;
  if (g_str_equal (type_name, "broken-crash"))
    raise (SIGSEGV);
  for (; g_str_equal (type_name, "broken-hang");)
    pause ();
  return NULL;
}
