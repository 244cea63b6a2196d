/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

typedef enum
{
  CS_COLLECT_PROVIDERS = 1 << 0,
  CS_COLLECT_DEPENDENTS = 1 << 1,
} CsCollect;

typedef gboolean (*CsProviderTest) (CsEngine *engine, CsResource *provider, gpointer data);

CsExpression *cs_dependencies_resolve (CsEngine *self, CsResource *resource, const char *text, GError **error);
gboolean cs_dependencies_check (CsEngine *self, CsResource *resource, CsExpression *expression, GError **error);
gboolean cs_dependencies_check_all (CsEngine *self, GPtrArray *resources, CsResource **culprit, GError **error);
GPtrArray *cs_dependencies_order (CsEngine *self, GPtrArray *resources);
void cs_dependencies_collect (CsEngine *self, CsResource *resource, CsCollect which, GPtrArray *into);
char *cs_dependencies_to_text (CsEngine *self, CsExpression *expression);
gboolean cs_dependencies_hold (CsEngine *self, CsResource *resource, CsProviderTest test, gpointer data);

G_END_DECLS
