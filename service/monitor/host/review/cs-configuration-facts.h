/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "cs-configuration-files.h"
#include "cs-configuration-test.h"

G_BEGIN_DECLS

/* All nodes share this secret, and only root can read it. The digests of files are keyed with it. */
#define CS_CONFIGURATION_KEY_FILE "/etc/corosync/authkey"

/* What a resource's declarations amount to on this node. It remembers its last answers, so that an unchanged node
 * costs only stat() calls. One thread may use it at a time. */
typedef struct _CsConfigurationFacts CsConfigurationFacts;

gboolean cs_configuration_is_declared (GVariant *config);
CsConfigurationFacts *cs_configuration_facts_new (const char *key_file);
void cs_configuration_facts_free (CsConfigurationFacts *self);
GVariant *cs_configuration_facts_collect (CsConfigurationFacts *self,
                                          ClusterResource *resource,
                                          GVariant *config,
                                          char **warning);
const char *cs_configuration_facts_get_unread (CsConfigurationFacts *self);
const CsConfigurationFiles *cs_configuration_facts_get_files (CsConfigurationFacts *self);
GHashTable *cs_configuration_facts_get_mentions (CsConfigurationFacts *self);
CsConfigurationResult cs_configuration_facts_test (CsConfigurationFacts *self,
                                                   ClusterResource *resource,
                                                   GVariant *config,
                                                   gboolean is_forced,
                                                   char **message);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsConfigurationFacts, cs_configuration_facts_free)

G_END_DECLS
