/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-member.h"

G_BEGIN_DECLS

/* The commands that systemd runs to stop a unit: ExecStop= and ExecStopPost=. */

gboolean service_command_is_essential (const ServiceMember *member);
gboolean service_command_are_all_over (const ServiceMember *member);
guint service_command_get_process (const ServiceMember *member);
gboolean service_command_kill_others (const ServiceMember *member);
gboolean service_command_check_finished (const ServiceMember *member, GError **error);

G_END_DECLS
