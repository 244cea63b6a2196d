/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-report.h"

G_BEGIN_DECLS

/**
 * CsHostedSecrets:
 *
 * The secrets of one resource in its monitor. Resolves `secret:NAME`, and keeps secrets out of the journal and of
 * reports.
 */
typedef struct _CsHostedSecrets CsHostedSecrets;

CsHostedSecrets *cs_hosted_secrets_new (void);
void cs_hosted_secrets_free (CsHostedSecrets *self);
void cs_hosted_secrets_take_config (CsHostedSecrets *self, GVariant *config, gboolean is_stopped);
GVariant *cs_hosted_secrets_resolve (CsHostedSecrets *self, GVariant *values);
const char *cs_hosted_secrets_get_problem (CsHostedSecrets *self, CsVerdict *verdict);
char *cs_hosted_secrets_scrub (CsHostedSecrets *self, const char *message);
gboolean cs_hosted_secrets_are_in (CsHostedSecrets *self, const char *text);
GVariant *cs_hosted_secrets_scrub_string (CsHostedSecrets *self, GVariant *value);
GVariant *cs_hosted_secrets_scrub_reply (CsHostedSecrets *self, GVariant *reply);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsHostedSecrets, cs_hosted_secrets_free)

G_END_DECLS
