/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-conversion.h"

G_BEGIN_DECLS

/* The name-value pairs that apply to something, most specific first. */
typedef struct
{
  PcmkConversion *conversion;
  xmlNode *agent;     /* (nullable): the primitive or template, for rules in defaults */
  const char *action; /* (nullable): the operation, for rules in op_defaults */
  gint64 interval_ms;
  GPtrArray *pairs;
} PcmkOptions;

PcmkOptions *pcmk_options_new (PcmkConversion *conversion, xmlNode *agent);
void pcmk_options_free (PcmkOptions *self);
void pcmk_options_add (PcmkOptions *self, xmlNode *parent, const char *set_name);
xmlNode *pcmk_options_find (PcmkOptions *self, const char *name);
const char *pcmk_options_get (PcmkOptions *self, const char *name);
GPtrArray *pcmk_options_list (PcmkOptions *self);

const char *pcmk_pair_get_name (xmlNode *pair);
const char *pcmk_pair_get_value (xmlNode *pair);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PcmkOptions, pcmk_options_free)

G_END_DECLS
