/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "service-bus.h"
#include "service-family.h"
#include "service-inspect-parts.h"
#include "service-unit.h"

/* What a unit does for its machine and for other units. */

/* The cluster and its resource types run on these. */
static const char *const foundations[] = { "clusterd.*",   "cluster-*", "corosync*", "dbus*",      "polkit.*",
                                           "systemd-*",    "sbd.*",     "iscsid.*",  "libvirtd.*", "virt*d.*",
                                           "containerd.*", "docker.*",  "podman.*",  NULL };

static gboolean
lists_any (const ServiceMember *member, const char *property, const char *const *patterns)
{
  g_autofree const char **names = service_member_get_list (member, property);

  for (guint i = 0; names[i] != NULL; i++)
    if (service_path_matches (names[i], patterns))
      return TRUE;
  return FALSE;
}

/* pam_loginuid(8) is meant only for the programs through which users enter a machine. */
static gboolean
opens_sessions (ServiceSurvey *survey)
{
  for (guint i = 0; i < survey->shipped->len; i++)
    {
      g_autofree char *text = NULL;

      if (g_str_has_prefix (survey->shipped->pdata[i], "/etc/pam.d/")
          && g_file_get_contents (survey->shipped->pdata[i], &text, NULL, NULL)
          && strstr (text, "pam_loginuid") != NULL)
        return TRUE;
    }
  return FALSE;
}

/* Returns why every node needs its own running copy of the unit, or NULL. The names are from systemd.special(7). */
const char *
service_inspect_why_essential (ServiceSurvey *survey)
{
  static const char *const early[] = { "sysinit.target",
                                       "network.target",
                                       "network-pre.target",
                                       "time-sync.target",
                                       "time-set.target",
                                       "getty.target",
                                       NULL };
  static const char *const aliases[] = { "syslog.service", "display-manager.service", NULL };
  const ServiceMember *unit = survey->family->pdata[0];
  gboolean is_local = g_str_has_prefix (service_member_get_string (unit, "FragmentPath"), "/etc/");

  if (service_member_lists (unit, "Names", "sshd.service") || (!is_local && opens_sessions (survey)))
    return _ ("users log in or run their jobs through it");
  if (survey->is_base_system || service_member_is_system_target (unit) || lists_any (unit, "Before", early)
      || lists_any (unit, "Names", aliases))
    return _ ("it is part of the operating system");
  if (!is_local && lists_any (unit, "Names", foundations))
    return _ ("the cluster and its resources depend on it");
  return NULL;
}

/* A member that only its own family wants must stay enabled. */
static gboolean
starts_at_boot (ServiceSurvey *survey, const ServiceMember *member)
{
  g_autofree const char **wanting = service_member_get_list (member, "WantedBy");
  gboolean is_enabled = g_str_equal (service_member_get_string (member, "UnitFileState"), "enabled");
  gboolean is_script = g_str_has_prefix (service_member_get_string (member, "SourcePath"), "/etc/init.d/");

  for (guint i = 0; wanting[i] != NULL; i++)
    if (service_family_find (survey->family, wanting[i]) == NULL && g_str_has_suffix (wanting[i], ".target"))
      return is_enabled || is_script;
  return is_enabled && member == survey->family->pdata[0];
}

/* Adds the running services outside the family that @property of @member names. */
static void
add_related (ServiceSurvey *survey, const ServiceMember *member, const char *property, GPtrArray *units)
{
  g_autofree const char **names = service_member_get_list (member, property);

  for (guint i = 0; names[i] != NULL; i++)
    if (g_str_has_suffix (names[i], ".service") && !service_path_matches (names[i], foundations)
        && service_family_find (survey->family, names[i]) == NULL)
      {
        g_autoptr (ServiceMember) other = service_member_read (names[i], NULL);

        if (other != NULL && service_member_is_active (other))
          service_set_add (units, other->name);
      }
}

/* Returns the unit whose process listens at @path, or NULL. Nothing is sent. */
static char *
find_server (const char *path)
{
  g_autoptr (GSocket) socket = g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr (GSocketAddress) address = g_unix_socket_address_new (path);
  g_autoptr (GCredentials) peer = NULL;
  g_autoptr (GVariant) reply = NULL;
  const char *object;

  if (socket == NULL)
    return NULL;
  g_socket_set_blocking (socket, FALSE);
  peer = g_socket_connect (socket, address, NULL, NULL) ? g_socket_get_credentials (socket, NULL) : NULL;
  if (peer != NULL && g_credentials_get_unix_pid (peer, NULL) > 1)
    reply = service_bus_call (NULL, NULL, "GetUnitByPID",
                              g_variant_new ("(u)", g_credentials_get_unix_pid (peer, NULL)), "(o)", NULL);
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(&o)", &object);
  return service_unit_get_property (object, NULL, "Id", NULL);
}

static GVariant *
list_back_ends (ServiceSurvey *survey)
{
  static const char *const places[] = { "/run", "/var/run", NULL };
  g_autoptr (GPtrArray) units = service_set_new ();

  for (guint i = 0; i < survey->mentions->len; i++)
    {
      const char *path = survey->mentions->pdata[i];
      g_autofree char *unit = service_path_matches (path, places) ? find_server (path) : NULL;

      if (unit != NULL && service_family_find (survey->family, unit) == NULL
          && !service_path_matches (unit, foundations))
        service_set_add (units, unit);
    }
  return service_set_to_variant (units);
}

/* Whether clients reach @service through the socket unit @member, which a start of @service would leave stopped. */
static gboolean
is_entrance (const ServiceMember *service, const ServiceMember *member)
{
  g_autoptr (GVariant) entries = NULL;
  const char *address = "/";

  if (member->is_started || !g_str_has_suffix (member->name, ".socket") || !service_member_is_active (member)
      || !service_member_lists (member, "Triggers", service->name))
    return FALSE;
  entries = service_unit_get_own (member->name, member->path, "Listen", "a(ss)", NULL);
  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries) && strchr (address, ':') == NULL; i++)
    g_variant_get_child (entries, i, "(&s&s)", NULL, &address);
  return strchr (address, ':') != NULL
         || !g_str_equal (service_member_get_string (service, "UnitFileState"), "enabled");
}

/* Adds `members`, `sockets`, `enabled`, `active`, `requires`, `required-by` and `back-ends` to @result. */
void
service_inspect_relations (ServiceSurvey *survey, GVariantDict *result)
{
  g_autoptr (GPtrArray) members = service_set_new (), enabled = service_set_new (), active = service_set_new ();
  g_autoptr (GPtrArray) providers = service_set_new (), dependents = service_set_new (), sockets = service_set_new ();

  for (guint i = 0; i < survey->family->len; i++)
    {
      const ServiceMember *member = survey->family->pdata[i];

      service_set_add (members, member->name);
      if (is_entrance (survey->family->pdata[0], member))
        service_set_add (sockets, member->name);
      if (starts_at_boot (survey, member))
        service_set_add (enabled, member->name);
      if (service_member_is_running (member))
        service_set_add (active, member->name);
      add_related (survey, member, "Requires", providers);
      add_related (survey, member, "RequiredBy", dependents);
    }
  g_variant_dict_insert_value (result, "members", service_set_to_variant (members));
  g_variant_dict_insert_value (result, "sockets", service_set_to_variant (sockets));
  g_variant_dict_insert_value (result, "enabled", service_set_to_variant (enabled));
  g_variant_dict_insert_value (result, "active", service_set_to_variant (active));
  g_variant_dict_insert_value (result, "requires", service_set_to_variant (providers));
  g_variant_dict_insert_value (result, "required-by", service_set_to_variant (dependents));
  g_variant_dict_insert_value (result, "back-ends", list_back_ends (survey));
}
