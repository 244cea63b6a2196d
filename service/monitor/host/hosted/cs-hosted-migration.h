/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* Live migration. */
typedef struct
{
  GQueue orders;   /* (owned): CsOrder, not begun yet */
  CsOrder *order;  /* (owned) (nullable): the one that runs */
  char *problem;   /* (owned) (nullable): why it fails */
  gint64 deadline; /* of the running call; 0 if there is none, or it was canceled */
  gint64 progress_told;
  gboolean is_progress_due;
  gboolean is_unsettled; /* an online resource may have left, and a stopped one may have arrived */
  gboolean has_departed; /* the last copy that ran here was handed over */
} CsHostedMigration;

void cs_hosted_begin_migration_order (CsHosted *self);
void cs_hosted_cancel_migration (CsHosted *self);
void cs_hosted_give_migration_order (CsHosted *self, CsOrder *order);
void cs_hosted_forget_migration_orders (CsHosted *self);
void cs_hosted_settle_migration (CsHosted *self);
void cs_hosted_forget_migration (CsHosted *self);
void cs_hosted_take_migration_progress (CsHosted *self, gint64 now);
gint64 cs_hosted_tick_migration (CsHosted *self, gint64 now);
void cs_hosted_begin_resume (CsHosted *self, GVariant *config);

G_END_DECLS
