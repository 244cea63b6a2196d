/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-template.h"

G_BEGIN_DECLS

/* For the reader: a new one, empty but for its id and lists. */
ClusterTemplateQuestion *cluster_template_add_question (ClusterTemplate *self,
                                                        const char      *id);
ClusterTemplateResource *cluster_template_add_resource (ClusterTemplate *self,
                                                        const char      *id);
ClusterTemplateGroup    *cluster_template_add_dependent (ClusterTemplate *self,
                                                         const char      *id);

G_END_DECLS
