/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <pango/pangocairo.h>

G_BEGIN_DECLS

typedef struct _AdminListing AdminListing;

AdminListing *admin_listing_new         (void);
void          admin_listing_free        (AdminListing *self);
void          admin_listing_add         (AdminListing *self,
                                         const char   *heading,
                                         GPtrArray    *rows);
void          admin_listing_begin       (AdminListing *self,
                                         PangoContext *context,
                                         double        width,
                                         double        height);
gboolean      admin_listing_arrange     (AdminListing *self);
guint         admin_listing_get_n_pages (AdminListing *self);
void          admin_listing_draw_page   (AdminListing *self,
                                         cairo_t      *cairo,
                                         guint         page);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminListing, admin_listing_free)

G_END_DECLS
