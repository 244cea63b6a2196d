/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-request.h"
#include "cs-tree.h"

G_BEGIN_DECLS

/**
 * CsKey:
 * @kind: kind of the object
 * @id: its id; empty for the cluster
 * @property: name of the property; points into the parsed key
 * @is_private: whether it is a private property
 * @object_length: length of the object's own key, such as `/groups/ID`
 *
 * The parts of a database key that belongs to a cluster object.
 */
typedef struct
{
  CsObjectKind kind;
  char id[CS_TREE_KEY_MAX + 1];
  const char *property;
  gboolean is_private;
  int object_length;
} CsKey;

gboolean cs_key_parse (const char *key, CsKey *parts);
gboolean cs_key_is (const CsKey *parts, CsObjectKind kind, const char *property);
char *cs_key_sibling (const char *key, const CsKey *parts, const char *property);
gboolean cs_key_is_application (const char *key);
gboolean cs_key_is_operational (const CsKey *parts);
gboolean cs_key_is_internal (const char *key);

G_END_DECLS
