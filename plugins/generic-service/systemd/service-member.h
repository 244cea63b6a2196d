/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/**
 * ServiceMember:
 * @name: the unit's primary name
 * @path: its object
 * @invocation: (nullable): identifies its current run
 * @properties: a snapshot of org.freedesktop.systemd1.Unit, `a{sv}`
 * @is_trigger: it is a socket, timer or path unit that starts another member
 * @is_optional: it belongs to the family only as long as no other unit needs it
 * @is_started: systemd starts it together with the resource's unit
 * @is_claimed: (atomic): see service_claim_covers()
 *
 * One unit of a family (see service_family_read()).
 */
typedef struct
{
  char *name;
  char *path;
  char *invocation;
  GVariant *properties;
  gboolean is_trigger;
  gboolean is_optional;
  gboolean is_started;
  int is_claimed;
} ServiceMember;

ServiceMember *service_member_read (const char *unit, GError **error);
ServiceMember *service_member_ref (ServiceMember *member);
void service_member_unref (gpointer member);
const char *service_member_get_string (const ServiceMember *member, const char *property);
const char **service_member_get_list (const ServiceMember *member, const char *property);
gboolean service_member_lists (const ServiceMember *member, const char *property, const char *value);
gboolean service_member_get_flag (const ServiceMember *member, const char *property, gboolean fallback);
guint64 service_member_get_time (const ServiceMember *member, const char *property);
guint64 service_member_get_stop_timeout (const ServiceMember *member);
const char *service_member_get_job (const ServiceMember *member);
gboolean service_member_has_job (const ServiceMember *member, const char *type);
gboolean service_member_is_active (const ServiceMember *member);
gboolean service_member_is_running (const ServiceMember *member);
gboolean service_member_is_system_target (const ServiceMember *member);
gboolean service_member_stands_for_others (const ServiceMember *member, GError **error);
gboolean service_member_has_lost_daemon (const ServiceMember *member, GError **error);
GArray *service_member_list_processes (const ServiceMember *member, GError **error);
guint64 service_member_read_process (guint pid, const char *file, const char *label);
gboolean service_member_has_processes (const ServiceMember *member, GError **error);
gboolean service_member_has_failed_within (const ServiceMember *unit, gint64 limit_us);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceMember, service_member_unref)

G_END_DECLS
