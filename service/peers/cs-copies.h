/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-view.h"

G_BEGIN_DECLS

/**
 * CsCopies:
 *
 * Tells a node that was started anew from a machine that only says it is that node, since its disk is a copy: of the second one the first is
 * still heard after it began to run. What the first one runs has not stopped then, whatever another boot id says elsewhere.
 */
typedef struct _CsCopies CsCopies;

CsCopies *cs_copies_new   (const char *path);
void      cs_copies_free  (CsCopies *self);
void      cs_copies_view  (CsCopies *self, const CsView *view, gint64 detection_us);
gboolean  cs_copies_hear  (CsCopies *self, guint32 node, guint64 incarnation, gint64 now_us);
gboolean  cs_copies_meet  (CsCopies *self, guint32 node, guint64 incarnation, const char *boot_id, gint64 up_us, gint64 clock_us, gint64 now_us);
gboolean  cs_copies_learn (CsCopies *self, guint32 node, const char *boot_id);
void cs_copies_note_fenced (CsCopies *self, guint32 node, guint64 incarnation);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsCopies, cs_copies_free)

G_END_DECLS
