/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-kernel.h"

G_BEGIN_DECLS

/**
 * AddressWatch:
 *
 * Everything the watching thread does for one address that is online: events, and repeated announcements.
 */
typedef struct _AddressWatch AddressWatch;

AddressWatch *address_watch_new        (const AddressLink   *link,
                                        const AddressEntry  *entry,
                                        guint                n_announcements,
                                        GError             **error);
void          address_watch_renew (AddressWatch *watch, const AddressLink *link, const AddressEntry *entry, guint n_announcements);
GSource      *address_watch_get_source (AddressWatch        *watch);
void          address_watch_free       (AddressWatch        *watch);
GMainContext *address_watch_get_context (void);

G_END_DECLS
