/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * CsUnconfigured:
 *
 * What clusterd is on a machine that belongs to no cluster: the Setup object alone.
 */
typedef struct _CsUnconfigured CsUnconfigured;

/**
 * CsUnconfiguredAgain:
 * @user_data: as given
 *
 * The machine belongs to a cluster now: begin anew.
 */
typedef void (*CsUnconfiguredAgain) (gpointer user_data);

gboolean        cs_unconfigured_is_needed (const char *state_dir, gboolean is_standalone, char **problem);
CsUnconfigured *cs_unconfigured_new       (GDBusConnection *connection, const char *setup_socket, guint level, const char *problem, CsUnconfiguredAgain again, gpointer user_data, GError **error);
void            cs_unconfigured_free      (CsUnconfigured *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsUnconfigured, cs_unconfigured_free)

G_END_DECLS
