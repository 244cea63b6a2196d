/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "service-bus.h"
#include "service-unit.h"

#define UNIT "org.freedesktop.systemd1.Unit"

/* systemd.unit(5) */
#define NAME_MAX_BYTES 255

static const char *const supported_types[] = { ".service", ".socket", ".timer", ".path", ".target", NULL };
static const char *const other_types[] = { ".automount", ".device", ".mount", ".scope", ".slice", ".swap", NULL };

static gboolean
has_type (const char        *name,
          const char *const *types)
{
  const char *suffix = strrchr (name, '.');

  return suffix != NULL && g_strv_contains (types, suffix);
}

/* Whether a resource can have a unit of this type. */
gboolean
service_unit_has_supported_type (const char *name)
{
  return has_type (name, supported_types);
}

/**
 * service_unit_parse_name:
 * @name: (nullable): `nginx`, `nginx.service`, or the name of a socket, timer, path or target unit
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: (transfer full): the name with its suffix
 */
char *
service_unit_parse_name (const char  *name,
                         GError     **error)
{
  static const char allowed[] = G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS ":-_.\\@";
  gsize length = name != NULL ? strlen (name) : 0;

  if (length == 0 || strspn (name, allowed) != length || length + strlen (".service") > NAME_MAX_BYTES || *name == '.')
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("ServiceName '%.64s' is not a valid systemd unit name; use a name such as nginx.service"), length > 0 ? name : "");
      return NULL;
    }
  if (strstr (name, "@.") != NULL || g_str_has_suffix (name, "@"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("ServiceName '%.64s' is a template unit; use an instance name, such as getty@tty1.service"), name);
      return NULL;
    }
  if (has_type (name, other_types))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _("ServiceName '%.64s' is not a service, socket, timer, path or target unit; for a mount, use the resource type file-system"), name);
      return NULL;
    }
  if (has_type (name, supported_types))
    return g_strdup (name);
  return g_strconcat (name, ".service", NULL);
}

/**
 * service_unit_get_property:
 * @path: a unit's object
 * @interface: (nullable): which of its interfaces; %NULL: the one of all units
 * @property: a property of type `s`
 * @error: as service_bus_call()
 *
 * Returns: (transfer full): its value
 */
char *
service_unit_get_property (const char  *path,
                           const char  *interface,
                           const char  *property,
                           GError     **error)
{
  g_autoptr(GVariant) reply = service_bus_call (path, "org.freedesktop.DBus.Properties", "Get",
                                                g_variant_new ("(ss)", interface != NULL ? interface : UNIT, property), "(v)", error);
  g_autoptr(GVariant) value = NULL;

  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(v)", &value);
  return g_variant_is_of_type (value, G_VARIANT_TYPE_STRING) ? g_variant_dup_string (value, NULL) : g_strdup ("");
}

/**
 * service_unit_get_own:
 * @unit: a unit's name
 * @path: its object
 * @property: a property of the interface of its type, such as org.freedesktop.systemd1.Service
 * @type: the property's type
 * @error: set only if systemd does not answer
 *
 * Returns: (transfer full) (nullable): its value; %NULL also if the unit has no such property
 */
GVariant *
service_unit_get_own (const char  *unit,
                      const char  *path,
                      const char  *property,
                      const char  *type,
                      GError     **error)
{
  const char *suffix = strrchr (unit, '.') + 1;
  g_autofree char *interface = g_strdup_printf ("org.freedesktop.systemd1.%c%s", g_ascii_toupper (*suffix), suffix + 1);
  g_autoptr(GError) problem = NULL;
  g_autoptr(GVariant) reply = service_bus_call (path, "org.freedesktop.DBus.Properties", "Get", g_variant_new ("(ss)", interface, property), "(v)", &problem);
  g_autoptr(GVariant) value = NULL;

  if (service_bus_is_unanswered (problem))
    g_propagate_error (error, g_steal_pointer (&problem));
  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(v)", &value);
  return g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? g_steal_pointer (&value) : NULL;
}

/* Returns how the unit last ended, such as `success` or `signal`; NULL for a target, or if systemd does not say. */
char *
service_unit_dup_result (const char *unit,
                         const char *path)
{
  g_autoptr(GVariant) result = service_unit_get_own (unit, path, "Result", "s", NULL);

  return result != NULL ? g_variant_dup_string (result, NULL) : NULL;
}

/* Why a unit is not active, in systemd's words */
void
service_unit_set_inactive_error (GError     **error,
                                 const char  *unit,
                                 const char  *path,
                                 const char  *what)
{
  g_autofree char *result = service_unit_dup_result (unit, path);

  if (result != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' %s (%s)"), unit, what, result);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' %s; for details, run: systemctl list-dependencies %s"), unit, what, unit);
}

void
service_unit_set_system_target_error (GError     **error,
                                      const char  *unit)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _("'%s' belongs to the operating system, so the cluster must not stop it; set ServiceName to a unit of the application"), unit);
}

/* Returns the InvocationID @value, which may be NULL, in hexadecimal; NULL if there is none. */
char *
service_unit_format_invocation (GVariant *value)
{
  g_autoptr(GString) text = g_string_new (NULL);
  const guint8 *bytes;
  gsize length;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_BYTESTRING))
    return NULL;
  bytes = g_variant_get_fixed_array (value, &length, 1);
  for (gsize i = 0; i < length; i++)
    g_string_append_printf (text, "%02x", bytes[i]);
  return length > 0 ? g_string_free (g_steal_pointer (&text), FALSE) : NULL;
}

/**
 * service_unit_get_invocation:
 * @path: a unit's object
 *
 * Returns: (transfer full) (nullable): what names this run of the unit, another one after each start; %NULL when systemd does not say
 */
char *
service_unit_get_invocation (const char *path)
{
  g_autoptr(GVariant) reply = service_bus_call (path, "org.freedesktop.DBus.Properties", "Get", g_variant_new ("(ss)", UNIT, "InvocationID"), "(v)", NULL);
  g_autoptr(GVariant) value = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(v)", &value);
  return service_unit_format_invocation (value);
}

/**
 * service_unit_load:
 * @unit: a unit's name
 * @error: as service_bus_call()
 *
 * Returns: (transfer full): its object, also when it is masked or its file is gone or broken: it may run all the same
 */
char *
service_unit_load (const char  *unit,
                   GError     **error)
{
  g_autoptr(GVariant) reply = service_bus_call (NULL, NULL, "LoadUnit", g_variant_new ("(s)", unit), "(o)", error);
  char *path = NULL;

  if (reply != NULL)
    g_variant_get (reply, "(o)", &path);
  return path;
}

/**
 * service_unit_find:
 * @unit: a unit's name
 * @error: %CLUSTER_ERROR_NOT_FOUND: this node cannot run it; or as service_bus_call()
 *
 * Has systemd load a unit.
 *
 * Returns: (transfer full): its object
 */
char *
service_unit_find (const char  *unit,
                   GError     **error)
{
  g_autofree char *path = service_unit_load (unit, error);
  g_autofree char *state = NULL;

  if (path == NULL)
    return NULL;
  state = service_unit_get_property (path, NULL, "LoadState", error);
  if (state == NULL)
    return NULL;
  if (g_str_equal (state, "loaded"))
    return g_steal_pointer (&path);
  if (g_str_equal (state, "masked"))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("'%s' is masked on this node; run: systemctl unmask %s"), unit, unit);
  else if (g_str_equal (state, "not-found"))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("unit '%s' does not exist on this node; install it or correct ServiceName"), unit);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("'%s' cannot be used on this node (%s); for details, run: systemctl status %s"), unit, state,
                 unit);
  return NULL;
}

/**
 * service_unit_is_active:
 * @path: a unit's object
 * @state: (out) (optional): its state
 * @error: as service_bus_call()
 *
 * Returns: whether it runs
 */
gboolean
service_unit_is_active (const char  *path,
                        char       **state,
                        GError     **error)
{
  g_autofree char *active = service_unit_get_property (path, NULL, "ActiveState", error);
  gboolean is_active = service_bus_is_active_state (active);

  if (state != NULL)
    *state = g_steal_pointer (&active);
  return is_active;
}
