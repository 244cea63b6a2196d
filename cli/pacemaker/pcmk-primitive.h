/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-options.h"

G_BEGIN_DECLS

xmlNode *pcmk_primitive_get_agent (PcmkConversion *self, xmlNode *primitive);
PcmkOptions *pcmk_primitive_get_options (PcmkConversion *self, xmlNode *element, const char *set_name);
gboolean pcmk_primitive_is_cluster_monitor (PcmkConversion *self, xmlNode *primitive);
gboolean pcmk_primitive_is_supported (PcmkConversion *self, xmlNode *primitive);
void pcmk_primitive_convert (PcmkConversion *self, PcmkResource *resource);
void pcmk_primitive_copy_parameter (PcmkConversion *self,
                                    xmlNode *pair,
                                    PcmkSection *section,
                                    const char *property,
                                    const char *name);

G_END_DECLS
