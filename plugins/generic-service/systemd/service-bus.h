/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

typedef gboolean (*ServiceWatchFunc) (const char *path,
                                      const char *state,
                                      gpointer    user_data);

/**
 * ServiceWatch:
 *
 * Hears at once when one of its units is no longer active.
 */
typedef struct _ServiceWatch ServiceWatch;

GVariant     *service_bus_call             (const char          *path,
                                            const char          *interface,
                                            const char          *method,
                                            GVariant            *arguments,
                                            const char          *reply_type,
                                            GError             **error);
gboolean      service_bus_is_unanswered    (const GError        *error);
gboolean      service_bus_is_active_state  (const char          *state);
gboolean      service_bus_is_going_down    (GError             **error);
void          service_bus_keep_results     (int                  by);
char         *service_bus_wait_for_result  (const char          *job);
ServiceWatch *service_watch_new            (const char *const   *paths);
GSource      *service_watch_get_source     (ServiceWatch        *watch);
gboolean      service_watch_take_order     (ServiceWatch        *watch);
void          service_watch_free           (ServiceWatch        *watch);

G_END_DECLS
