/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "pcmk-conversion.h"

G_BEGIN_DECLS

/* One side of an order or a colocation. */
typedef struct
{
  PcmkResource *resource;
  const char *action; /* (nullable) */
  const char *role;   /* (nullable) */
} PcmkEnd;

/* An order or a colocation of two resources. In a colocation, @then is placed with @first. */
typedef struct
{
  xmlNode *constraint;
  PcmkEnd first;
  PcmkEnd then;
  gboolean is_one_of_several; /* require-all=false */
} PcmkLink;

GArray *pcmk_links_list (PcmkConversion *self, const char *constraint_name, GError **error);

G_END_DECLS
