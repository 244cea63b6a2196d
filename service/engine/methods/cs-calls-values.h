/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_calls_check_name (CsEngine *self, CsObjectKind kind, const char *name, GError **error);
void cs_calls_add_type (CsEngine *self, CsTransaction *change, const char *id, const char *type_name, GVariant *values);
gboolean cs_calls_add_properties (CsEngine *self,
                                  CsTransaction *change,
                                  CsObjectKind kind,
                                  const char *id,
                                  GVariant *values,
                                  GError **error);
gboolean cs_calls_add_private (CsEngine *self,
                               CsTransaction *change,
                               CsObjectKind kind,
                               const char *id,
                               CsResourceType *type,
                               GVariant *values,
                               GError **error);

G_END_DECLS
