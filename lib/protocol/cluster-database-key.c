/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-database-key.h"

/* Properties in which the service records its own state. */
static const char *const internal_properties[] = {
  "Asked",           "BootId",        "ChosenOwner", "ColdHeld",  "Drain",      "DrainedFrom",
  "Ended",           "Failback",      "Failovers",   "Given",     "Id",         "Incarnation",
  "LastNodeId",      "LastOwner",     "LastTest",    "LostAt",    "Membership", "MoveReason",
  "MovingTo",        "Owner",         "Phase",       "Revised",   "Sbd",        "SelfFencing",
  "StoppedBy",       "Probed",        "Resumed",     "Waived",    "AwaitsRoom", "DetectedCapacity",
  "ReportedDemands", "ColdDrain",     "ColdMove",    "Migration", "LastFenced", "LeasePromise",
  "ChosenCheck",     "FreezePromise", NULL
};

/**
 * cluster_database_key_parse:
 * @key: a key of the cluster database, such as `/groups/ID/Priority` or `/cluster/Name`
 * @id: (out) (transfer full): the id of the object; empty for the cluster
 * @property: (out) (transfer none): the rest of @key
 *
 * Returns: (nullable): the kind of the object; %NULL if @key is not a property of an object
 */
const ClusterKindInfo *
cluster_database_key_parse (const char *key, char **id, const char **property)
{
  g_auto (GStrv) parts = g_strsplit (key, "/", 4);
  const ClusterKindInfo *kind = *key == '/' && parts[2] != NULL ? cluster_kind_find_for_folder (parts[1]) : NULL;

  if (kind == NULL || (!cluster_kind_is_single (kind) && parts[3] == NULL))
    return NULL;
  *id = g_strdup (cluster_kind_is_single (kind) ? "" : parts[2]);
  *property = cluster_kind_is_single (kind) ? strchr (key + 1, '/') + 1 : key + strlen (key) - strlen (parts[3]);
  return kind;
}

/* Whether @key holds the service's own records, which lists of configuration changes leave out. */
gboolean
cluster_database_key_is_internal (const char *key)
{
  g_autofree char *id = NULL;
  const char *property;

  if (cluster_database_key_parse (key, &id, &property) != NULL)
    return g_strv_contains (internal_properties, property);
  return g_str_equal (key, "/structure") || g_str_has_prefix (key, "/names/") || g_str_has_prefix (key, "/last-ran/")
         || g_str_has_prefix (key, "/durations/") || g_str_has_prefix (key, "/checks-passed/")
         || g_str_has_prefix (key, "/local-data/");
}
