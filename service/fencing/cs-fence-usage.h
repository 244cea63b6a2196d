/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-fence-metadata.h"

G_BEGIN_DECLS

gboolean cs_fence_usage_check_agent (CsFenceMetadata *metadata, const char *agent, GError **error);
gboolean cs_fence_usage_is_passed (CsFenceMetadata *metadata, const char *name, const char *value);
gboolean cs_fence_usage_prefers_reboot (CsFenceMetadata *metadata, GVariant *parameters);
gboolean cs_fence_usage_ignores_plug (CsFenceMetadata *metadata, GVariant *parameters);
const char *cs_fence_usage_choose_test (CsFenceMetadata *metadata, const char *wanted);
guint cs_fence_usage_get_limit_ms (CsFenceMetadata *metadata, GVariant *parameters, gboolean switches_power);
char *cs_fence_usage_find_reason (const char *output);

G_END_DECLS
