/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Observes the units that the requests in a folder name; see service-observer-files.h. */
typedef struct _ServiceObserver ServiceObserver;

ServiceObserver *service_observer_new (const char *folder);
void service_observer_free (ServiceObserver *self);
gboolean service_observer_turn (ServiceObserver *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceObserver, service_observer_free)

G_END_DECLS
