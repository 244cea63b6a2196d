/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

typedef struct _AdminPrintout AdminPrintout;

AdminPrintout *admin_printout_new         (AdminPage     *page,
                                           const char    *title);
void           admin_printout_free        (AdminPrintout *self);
void           admin_printout_begin       (AdminPrintout *self,
                                           PangoContext  *context,
                                           double         width,
                                           double         height);
gboolean       admin_printout_arrange     (AdminPrintout *self);
guint          admin_printout_get_n_pages (AdminPrintout *self);
void           admin_printout_draw_page   (AdminPrintout *self,
                                           cairo_t       *cairo,
                                           guint          page);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminPrintout, admin_printout_free)

G_END_DECLS
