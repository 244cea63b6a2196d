/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "ocf-metadata.h"
#include "ocf-environment.h"

G_BEGIN_DECLS

/**
 * OcfSetup:
 * @agent: the property it was read from
 * @parameters: likewise, `a{ss}`
 * @identity: which agent
 * @metadata: (nullable): what it says of itself; %NULL: it does not describe itself
 * @instance: the resource, as agents may use it in file names
 * @monitor: (nullable): the environment of the recurring monitor, once there was one; for who holds the agent's lock, as what follows
 * @script: (nullable): the same monitor for a shell that is kept, once there was one
 * @monitor_timeout_ms: what @monitor says about that
 * @monitor_depth: likewise
 * @monitor_meta: (nullable): likewise
 *
 * All that an action needs, read from the resource's properties.
 */
typedef struct
{
  GVariant *agent;
  GVariant *parameters;
  OcfIdentity *identity;
  OcfMetadata *metadata;
  char *instance;
  char **monitor;
  char *script;
  guint monitor_timeout_ms;
  guint monitor_depth;
  char **monitor_meta;
} OcfSetup;

char        *ocf_setup_build_instance (const char *name,
                                       const char *id);
OcfSetup    *ocf_setup_read        (ClusterResource  *resource,
                                    GError          **error);
gboolean     ocf_setup_retry_metadata (const OcfSetup  *setup,
                                       ClusterResource *resource,
                                       gboolean         is_recurring);
gboolean     ocf_setup_is_current  (const OcfSetup   *setup,
                                    ClusterResource  *resource);
guint        ocf_setup_get_timeout (const OcfSetup   *setup,
                                    ClusterResource  *resource,
                                    const char       *property,
                                    const char       *action);
char       **ocf_setup_get_monitor (OcfSetup         *setup,
                                    const OcfCall    *call);
OcfSetup    *ocf_setup_ref         (OcfSetup         *setup);
void         ocf_setup_unref       (OcfSetup         *setup);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (OcfSetup, ocf_setup_unref)

G_END_DECLS
