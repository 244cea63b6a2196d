/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

typedef gboolean (*ServiceWatchFunc) (const char *state,
                                      gpointer    user_data);

/**
 * ServiceWatch:
 *
 * Hears at once when a unit is no longer active.
 */
typedef struct _ServiceWatch ServiceWatch;

GVariant     *service_bus_call             (const char          *path,
                                            const char          *interface,
                                            const char          *method,
                                            GVariant            *arguments,
                                            const char          *reply_type,
                                            GError             **error);
gboolean      service_bus_is_going_down    (void);
char         *service_bus_run_job          (const char          *method,
                                            const char          *unit,
                                            guint                timeout_ms,
                                            GCancellable        *cancellable,
                                            GError             **error);
ServiceWatch *service_watch_new            (const char          *path);
GSource      *service_watch_get_source     (ServiceWatch        *watch);
void          service_watch_free           (ServiceWatch        *watch);

G_END_DECLS
