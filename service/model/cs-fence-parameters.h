/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* An agent for tests: it reports success and powers nothing off. It is accepted, but neither offered nor counted as
 * protection. */
#define CS_FENCE_AGENT_DUMMY "fence_dummy"

gboolean cs_fence_parameter_spares_power (const char *name);
guint cs_fence_parameter_get_wait_s (const char *name, const char *value);
guint cs_fence_parameters_get_wait_s (GVariant *parameters);

G_END_DECLS
