/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

/* The names of removed nodes that still have the cluster key, by node ID. No release exports or restores /names. */
#define CS_KEY_HOLDERS_FOLDER "/names/key-holders/"
/* The nodes that were down when the key changed, and have not returned, likewise. */
#define CS_KEY_MISSED_FOLDER "/names/key-missed/"

/* Exists while the witness of two nodes must not vote. */
#define CS_WITNESS_SUSPENDED_KEY "/witness/Suspended"

/* The ID of the configuration with which a resource's check has passed, by the ID of the resource. */
#define CS_CHECKS_PASSED_FOLDER "/checks-passed/"
/* For each resource, the data that keeps its group on its node. */
#define CS_LOCAL_DATA_FOLDER "/local-data/"
/* For each resource, the paths that its unit has used. */
#define CS_LEARNED_FOLDER "/learned/"

gboolean cs_runtime_is_key (const char *key);
void     cs_runtime_clear_parts (CsTransaction *change, CsTree *tree, const char *group);
void     cs_runtime_keep   (CsTransaction *change, CsTree *tree);
void cs_runtime_forget_resource (CsTransaction *change, const char *id);

G_END_DECLS
