/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

/* How long an update waits for an obstacle to go away before it drains or reboots a node. */
#define CS_UPDATE_READY_MS (2 * 60 * 1000)

/* The options of Cluster.Update. The strings are borrowed. */
typedef struct
{
  const char *command; /* empty: upgrade with apt */
  const char *reboot;
  guint command_timeout_ms;
  guint reboot_timeout_ms;
  gboolean allows_downtime;
} CsUpdateOptions;

extern const CsSequenceType cs_update_type;

gboolean cs_update_has_left_whole (const CsSequence *update, const char *node);
CsUpdateOptions cs_update_read_options (GVariantDict *values);
void cs_update_write_options (const CsUpdateOptions *options, GVariantDict *values);

G_END_DECLS
