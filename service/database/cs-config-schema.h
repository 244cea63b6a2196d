/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-text.h"

G_BEGIN_DECLS

/**
 * CsConfigFlags:
 * @CS_CONFIG_CREATED: a section creates the object, and a missing section deletes it
 * @CS_CONFIG_KEPT: a missing section leaves the object unchanged. Without either flag, it resets the object's
 * properties
 * @CS_CONFIG_RENAMED: the header holds a fixed name, and `Name` is an ordinary property
 */
typedef enum
{
  CS_CONFIG_NONE = 0,
  CS_CONFIG_CREATED = 1 << 0,
  CS_CONFIG_KEPT = 1 << 1,
  CS_CONFIG_RENAMED = 1 << 2,
} CsConfigFlags;

/**
 * CsConfigKind:
 * @word: the first word of a header
 * @kind: the kind of object, which gives the table of properties
 * @folder: where its objects are in the tree
 * @flags: #CsConfigFlags
 *
 * A kind of section in format 2.
 */
typedef struct
{
  const char *word;
  CsObjectKind kind;
  const char *folder;
  guint flags;
} CsConfigKind;

/**
 * CsConfigReference:
 * @kind: the kind of object that has the property
 * @property: a property that stores ids, which format 2 writes as names
 * @target: the kind of object that it refers to
 * @is_expression: whether the string is a #CsExpression
 * @is_set: whether the order of the list has no meaning
 */
typedef struct
{
  CsObjectKind kind;
  const char *property;
  CsObjectKind target;
  gboolean is_expression;
  gboolean is_set;
} CsConfigReference;

/**
 * CsConfigSource:
 * @model: gives the tables of properties
 * @tree: a configuration
 * @exported: tells configuration from state and secrets
 * @user_data: for @exported
 * @shows_private: whether an export has the values that viewers may not see; see #CsSecretRules
 */
typedef struct
{
  CsModel *model;
  CsTree *tree;
  CsTextVisible exported;
  gpointer user_data;
  gboolean shows_private;
} CsConfigSource;

/* Translates an id to a name, or a name to an id. Returns %NULL with @error if there is no such object. */
typedef const char *(*CsConfigTranslate) (CsObjectKind kind, const char *word, gpointer user_data, GError **error);

/* In the order of an export; ends with an entry without a word. */
extern const CsConfigKind cs_config_kinds[];

const CsConfigKind *cs_config_kind_get (CsObjectKind kind);
char *cs_config_kind_build_key (const CsConfigKind *self, const char *id, const char *property);
const char *cs_config_kind_get_fixed_name (const CsConfigKind *self, CsModel *model, const char *id);
gboolean
cs_config_has_property (const CsConfigSource *source, const CsConfigKind *kind, const ClusterPropertySpec *spec);
const ClusterPropertySpec *cs_config_find_spec (const ClusterPropertySpec *specs, const char *written);
const CsConfigReference *cs_config_find_reference (CsObjectKind kind, const char *property);
GVariant *cs_config_translate (const CsConfigReference *reference,
                               GVariant *value,
                               CsConfigTranslate translate,
                               gpointer user_data,
                               GError **error);
GVariant *cs_config_sort (GVariant *value);
gboolean cs_config_is_default (const ClusterPropertySpec *spec, GVariant *value);
gboolean cs_config_means_unset (const ClusterPropertySpec *spec, GVariant *value);

G_END_DECLS
