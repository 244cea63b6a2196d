/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* Promotions, demotions and notifications. */
typedef struct
{
  GQueue orders;   /* (owned): CsOrder, not begun yet */
  CsOrder *order;  /* (owned) (nullable): the one that runs, until it is answered */
  gint64 deadline; /* of its call, or 0 */
} CsHostedRole;

void cs_hosted_set_role (CsHosted *self, ClusterRole role);
CsRole cs_hosted_get_role (CsHosted *self);
gboolean cs_hosted_wants_notify (CsHosted *self);
void cs_hosted_take_clone (CsHosted *self, GVariant *config);
void cs_hosted_fail_role_orders (CsHosted *self, const char *why);
void cs_hosted_forget_role_orders (CsHosted *self);
void cs_hosted_begin_role_order (CsHosted *self);
void cs_hosted_give_role_order (CsHosted *self, CsOrder *order);
void cs_hosted_take_role_progress (CsHosted *self, gint64 now);
gint64 cs_hosted_tick_role (CsHosted *self, gint64 now);
void cs_hosted_finish_start (CsHosted *self);

G_END_DECLS
