/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

extern const CliVerb cli_verbs_daily[];
extern const CliVerb cli_verbs_node[];
extern const CliVerb cli_verbs_attribute[];
extern const CliVerb cli_verbs_group[];
extern const CliVerb cli_verbs_resource[];
extern const CliVerb cli_verbs_volume[];
extern const CliVerb cli_verbs_backup[];
extern const CliVerb cli_verbs_type[];
extern const CliVerb cli_verbs_network[];
extern const CliVerb cli_verbs_interface[];
extern const CliVerb cli_verbs_cluster[];
extern const CliVerb cli_verbs_quorum[];
extern const CliVerb cli_verbs_fence[];
extern const CliVerb cli_verbs_database[];
extern const CliVerb cli_verbs_event[];
extern const CliVerb cli_verbs_alert[];
extern const CliVerb cli_verbs_config[];
extern const CliVerb cli_verbs_operation[];
extern const CliVerb cli_verbs_setup[];
extern const CliVerb cli_verbs_connection[];
extern const CliVerb cli_verbs_template[];
extern const CliVerb cli_verbs_snapshot[];

extern const CliNoun cli_nouns[];

G_END_DECLS
