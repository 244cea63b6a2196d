/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-identity.h"

G_BEGIN_DECLS

/**
 * OcfCall:
 * @identity: the agent
 * @action: `start`, `monitor`, …
 * @instance: (nullable): the resource, as agents may use it in file names
 * @node: (nullable): this node's name
 * @parameters: (nullable): `a{ss}`
 * @meta: (nullable): further NAME=VALUE entries, which describe the clone
 * @timeout_ms: how long it may take, which agents reckon with
 * @interval_ms: of a recurring monitor; 0: once
 * @depth: OCF_CHECK_LEVEL
 *
 * One call of an agent.
 */
typedef struct
{
  const OcfIdentity *identity;
  const char *action;
  const char *instance;
  const char *node;
  GVariant *parameters;
  char **meta;
  guint timeout_ms;
  guint interval_ms;
  guint depth;
} OcfCall;

char    **ocf_environment_build            (const OcfCall *call);
gboolean  ocf_environment_check_parameters (GVariant      *parameters,
                                            GError       **error);
char     *ocf_environment_build_instance   (const char    *name,
                                            const char    *id);

G_END_DECLS
