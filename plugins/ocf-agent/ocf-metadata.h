/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * OcfParameter:
 * @type: `string`, `boolean`, `integer`, `select`, or what else the agent's writer thought of
 * @choices: (nullable): values of a `select`, separated by `|`
 *
 * One parameter as the agent's metadata describes it.
 */
typedef struct
{
  char *name;
  char *type;
  char *fallback;
  char *choices;
  char *shortdesc;
  char *longdesc;
  gboolean is_required;
  gboolean is_deprecated;
} OcfParameter;

/**
 * OcfAction:
 * @timeout_ms: the time that the agent's writer thinks it takes at least; 0: not said
 *
 * One action as the agent's metadata describes it.
 */
typedef struct
{
  char *name;
  guint timeout_ms;
  guint interval_ms;
  guint depth;
} OcfAction;

/**
 * OcfMetadata:
 * @parameters: (element-type OcfParameter)
 * @actions: (element-type OcfAction)
 *
 * What an agent says about itself.
 */
typedef struct
{
  char *name;
  char *version;
  char *shortdesc;
  char *longdesc;
  GPtrArray *parameters;
  GPtrArray *actions;
} OcfMetadata;

OcfMetadata        *ocf_metadata_parse          (const char         *text,
                                                 GError            **error);
OcfMetadata        *ocf_metadata_ref            (OcfMetadata        *metadata);
void                ocf_metadata_unref          (OcfMetadata        *metadata);
const OcfParameter *ocf_metadata_find_parameter (const OcfMetadata  *metadata,
                                                 const char         *name);
const OcfAction    *ocf_metadata_find_action    (const OcfMetadata  *metadata,
                                                 const char         *name);
const OcfAction    *ocf_metadata_find_action_at_depth (const OcfMetadata *metadata,
                                                       const char        *name,
                                                       guint              depth);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (OcfMetadata, ocf_metadata_unref)

G_END_DECLS
