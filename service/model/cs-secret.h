/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-key.h"
#include "cs-model.h"

G_BEGIN_DECLS

/* Shown in place of a secret. Writing it back keeps the stored value. */
#define CS_SECRET_PLACEHOLDER "(secret)"
/* Begins a value that stands for the content of a file on each node. */
#define CS_SECRET_FILE_PREFIX "secret:"
/* The common property in which users mark secrets. */
#define CS_SECRET_MARKS "SecretProperties"

/**
 * CsSecretRules:
 * @marks: (nullable): `as`, the names of properties and of entries in them that the user marked
 * @guesses: whether entries with names like `password` count as secrets without a mark
 * @common: (nullable): the common properties of the object, of which some are always secret
 * @shows_private: whether values are shown that are neither secret nor known to be harmless, such as variables
 *
 * What is secret in the properties of one object, apart from those that a type or a fence agent declares secret.
 */
typedef struct
{
  GVariant *marks;
  gboolean guesses;
  const ClusterPropertySpec *common;
  gboolean shows_private;
} CsSecretRules;

gboolean cs_secret_can_be_in (const CsKey *parts);
CsSecretRules cs_secret_rules_of_object (const CsProperties *properties, gboolean is_resource);
CsSecretRules cs_secret_rules_of_key (CsTree *tree, const char *key, const CsKey *parts, gboolean is_past);
char *cs_secret_build_past_marks_key (const char *key, const CsKey *parts);

GVariant *cs_secret_mask (const CsSecretRules *rules, const char *name, GVariant *value);
GVariant *cs_secret_show (CsTree *tree, const char *key, GVariant *value, gboolean is_past);
GVariant *cs_secret_show_in_export (CsTree *tree, const char *key, GVariant *value, gboolean shows_private);
GVariant *cs_secret_show_common (const CsProperties *properties, guint property);
GVariant *cs_secret_unmask (GVariant *value, GVariant *stored);
gboolean cs_secret_is_emptied (const CsSecretRules *rules, const char *name, GVariant *value, GVariant *stored);
void cs_secret_collect (const CsSecretRules *rules,
                        CsResourceType *type,
                        const char *name,
                        GVariant *value,
                        GPtrArray *texts);
GPtrArray *cs_secret_list (CsResource *resource);
gboolean cs_secret_has_placeholder (GVariant *value);
gboolean cs_secret_has_file (GVariant *value);
char *cs_secret_scrub (const char *message, GPtrArray *texts);

G_END_DECLS
