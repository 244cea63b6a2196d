/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * SystemdStandIn:
 *
 * Answers on a private bus as systemd would, as far as a resource type needs it. Units behave as their names say: `good`, `bad` (its start fails),
 * `oneshot` (ends when it has started), `slow` (its jobs never end), `lingering` (its stop ends only when it is killed), `masked`, `missing`, `enabled`, `generated`
 * (a generator enables it).
 */
typedef struct _SystemdStandIn SystemdStandIn;

SystemdStandIn *systemd_stand_in_new       (const char     *address);
void            systemd_stand_in_set_state (SystemdStandIn *self,
                                            const char     *unit,
                                            const char     *state);
char           *systemd_stand_in_get_state (SystemdStandIn *self,
                                            const char     *unit);
guint           systemd_stand_in_count     (SystemdStandIn *self,
                                            const char     *method);
void            systemd_stand_in_refuse    (SystemdStandIn *self,
                                            GDBusError      code,
                                            int             n_reads);
void            systemd_stand_in_free      (SystemdStandIn *self);

G_END_DECLS
