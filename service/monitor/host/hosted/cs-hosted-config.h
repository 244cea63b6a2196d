/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* The configuration that clusterd has sent for a hosted resource. */
typedef struct
{
  GVariant *values;  /* (owned) (nullable) */
  GVariant *started; /* (owned) (nullable): the private properties at its last start */
  guint pending_timeout_ms;
  guint deadlock_timeout_ms;
  guint looks_alive_ms;
  guint is_alive_ms;
  gboolean is_maintained;
  gboolean is_server; /* it can get a deadline at which it is frozen */
} CsHostedConfig;

const char *cs_hosted_get_text (GVariant *config, const char *key);
void cs_hosted_set_config (CsHosted *self, GVariant *config);
void cs_hosted_note_start_config (CsHosted *self);
void cs_hosted_read_config (CsHosted *self);
const char *cs_hosted_find_missing_property (CsHosted *self);
void cs_hosted_clear_config (CsHosted *self);

G_END_DECLS
