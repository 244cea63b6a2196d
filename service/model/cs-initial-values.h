/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* A common property that a new object stores. Its default differs, so that the objects of earlier releases keep their
 * behavior. */
typedef struct _CsInitialValue
{
  const char *property;
  const char *value;
  const struct _CsInitialValue *next; /* (nullable) */
} CsInitialValue;

const CsInitialValue *cs_initial_value_for_cluster (CsModel *model);
const CsInitialValue *cs_initial_value_for_resource (CsModel *model, const CsResourceType *type);
const char *cs_initial_value_find (const CsInitialValue *values, const char *property);

G_END_DECLS
