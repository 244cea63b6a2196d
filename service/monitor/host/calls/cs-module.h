/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call-pool.h"
#include "cs-type-descriptor.h"

G_BEGIN_DECLS

/**
 * CsModule:
 *
 * The module of a monitor, loaded once and for the life of the process.
 */
typedef struct _CsModule CsModule;

CsModule                   *cs_module_new             (const CsTypeDescriptor  *descriptor);
void                        cs_module_load            (CsModule                *self,
                                                       CsCallPool              *calls,
                                                       void                   (*loaded) (gpointer user_data),
                                                       gpointer                 user_data);
const ClusterResourceTable *cs_module_get_table       (CsModule                *self,
                                                       const char              *type,
                                                       GError                 **error);
GVariant                   *cs_module_get_description (CsModule                *self);
const char                 *cs_module_get_problem     (CsModule                *self);
gboolean cs_module_is_replaced (CsModule *self);

G_END_DECLS
