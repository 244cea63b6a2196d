/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsFenceParameter:
 * @name: as the agent takes it
 * @type: `string`, `boolean`, `integer`, `second` or `select`
 * @fallback: (nullable): what the agent takes without it
 * @description: one line in English
 * @obsoletes: (nullable): its former name, which the agent still takes
 * @choices: (element-type utf8): of a `select`
 * @is_required: the agent does nothing without it
 * @is_secret: its value is never to be shown
 */
typedef struct
{
  char *name;
  char *type;
  char *fallback;
  char *description;
  char *obsoletes;
  GPtrArray *choices;
  gboolean is_required;
  gboolean is_secret;
} CsFenceParameter;

/**
 * CsFenceMetadata:
 * @name: of the agent, as it says itself
 * @description: one line in English
 * @parameters: (element-type CsFenceParameter)
 * @actions: (element-type utf8): `off`, `on`, `status`, …
 * @needs_unfencing: `on` is automatic or runs on the target, as for an agent that only blocks access to storage or a network
 * @fence_timeout_s: the longest timeout that `off` or `reboot` advertises; 0 if there is none
 *
 * What a fence agent says about itself.
 */
typedef struct
{
  char *name;
  char *description;
  GPtrArray *parameters;
  GPtrArray *actions;
  gboolean needs_unfencing;
  guint fence_timeout_s;
} CsFenceMetadata;

CsFenceMetadata  *cs_fence_metadata_parse      (const char *text, gssize size, GError **error);
void              cs_fence_metadata_free       (CsFenceMetadata *self);
CsFenceParameter *cs_fence_metadata_find       (CsFenceMetadata *self, const char *name);
gboolean          cs_fence_metadata_has_action (CsFenceMetadata *self, const char *action);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsFenceMetadata, cs_fence_metadata_free)

G_END_DECLS
