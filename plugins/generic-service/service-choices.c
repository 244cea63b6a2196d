/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-command.h"
#include "cluster-error.h"
#include "service-bus.h"
#include "service-choices.h"
#include "service-inspect.h"
#include "service-member.h"
#include "service-unit.h"

typedef struct
{
  char *description;
  const char *state; /* for people */
} Loaded;

static void
loaded_free (gpointer data)
{
  Loaded *loaded = data;

  g_free (loaded->description);
  g_free (loaded);
}

static const char *
translate_state (const char *active_state)
{
  if (g_str_equal (active_state, "active") || g_str_equal (active_state, "reloading"))
    return _("running");
  return g_str_equal (active_state, "failed") ? _("failed") : _("stopped");
}

/* Returns: (transfer full): Loaded by name of the unit; empty when systemd does not say */
static GHashTable *
list_loaded (void)
{
  GHashTable *units = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, loaded_free);
  g_autoptr(GVariant) reply = service_bus_call (NULL, NULL, "ListUnits", NULL, "(a(ssssssouso))", NULL);
  g_autoptr(GVariantIter) iter = NULL;
  const char *name, *description, *state;

  if (reply == NULL)
    return units;
  g_variant_get (reply, "(a(ssssssouso))", &iter);
  while (g_variant_iter_next (iter, "(&s&s&s&s&s&s&ou&s&o)", &name, &description, NULL, &state, NULL, NULL, NULL, NULL, NULL, NULL))
    {
      Loaded *loaded = g_new0 (Loaded, 1);

      loaded->description = g_strdup (description);
      loaded->state = translate_state (state);
      g_hash_table_insert (units, g_strdup (name), loaded);
    }
  return units;
}

/* What is not loaded says in its file what it is. */
static char *
read_description (const char *path)
{
  g_autoptr(GKeyFile) file = g_key_file_new ();

  g_key_file_load_from_file (file, path, G_KEY_FILE_NONE, NULL);
  return g_key_file_get_string (file, "Unit", "Description", NULL);
}

static gboolean
is_system_target (const char *path)
{
  g_autofree char *text = NULL;

  return g_str_has_suffix (path, ".target") && g_file_get_contents (path, &text, NULL, NULL) && strstr (text, "man:systemd.special(7)") != NULL;
}

static void
add_service (GVariantBuilder *choices,
             GHashTable      *units,
             const char      *path,
             const char      *name,
             const char      *file_state)
{
  const Loaded *loaded = g_hash_table_lookup (units, name);
  g_autofree char *description = loaded != NULL ? g_strdup (loaded->description) : read_description (path);
  const char *state = loaded != NULL ? loaded->state : translate_state ("inactive");
  /* Translators: how a service is, such as “running”, and that it is started at boot. */
  g_autofree char *text = g_str_has_prefix (file_state, "enabled") ? g_strdup_printf (_("%s, starts at boot"), state) : g_strdup (state);

  g_variant_builder_open (choices, G_VARIANT_TYPE_VARDICT);
  g_variant_builder_add (choices, "{sv}", "value", g_variant_new_string (name));
  g_variant_builder_add (choices, "{sv}", "description", g_variant_new_string (description != NULL ? description : ""));
  g_variant_builder_add (choices, "{sv}", "state", g_variant_new_string (text));
  g_variant_builder_close (choices);
}

/* Output: `choices` aa{sv} of `value`, `description` and `state`: every unit on this node that a resource can have */
static ClusterResourceResult
list_services (GVariant **output,
               GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GVariant) reply = service_bus_call (NULL, NULL, "ListUnitFiles", NULL, "(a(ss))", error);
  g_autoptr(GHashTable) units = NULL;
  g_autoptr(GVariantIter) iter = NULL;
  const char *path;
  const char *state;

  if (reply == NULL)
    return CLUSTER_RESOURCE_FAILED;
  units = list_loaded ();
  g_variant_get (reply, "(a(ss))", &iter);
  while (g_variant_iter_next (iter, "(&s&s)", &path, &state))
    {
      g_autofree char *name = g_path_get_basename (path);

      if (service_unit_has_supported_type (name) && strstr (name, "@.") == NULL && !g_str_equal (state, "masked") && !is_system_target (path))
        add_service (&choices, units, path, name, state);
    }
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

/* Returns: (transfer full) (nullable): what is wrong with the service on this node */
char *
service_choices_find_problem (const char *unit,
                              gboolean   *is_missing)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *path = service_unit_find (unit, &error);
  g_autoptr(ServiceMember) member = path != NULL ? service_member_read (unit, &error) : NULL;

  *is_missing = g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND);
  if (member != NULL && service_member_is_system_target (member))
    service_unit_set_system_target_error (&error, unit);
  return error != NULL ? g_strdup (error->message) : NULL;
}

static GVariant *
find_problems (GVariant *properties,
               gboolean  is_local)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GError) error = NULL;
  g_autofree char *unit = NULL;
  g_autofree char *problem = NULL;
  gboolean is_missing = FALSE;
  const char *name = NULL;

  g_variant_lookup (properties, "ServiceName", "&s", &name);
  unit = service_unit_parse_name (name, &error);
  if (unit == NULL)
    problem = g_strdup (error->message);
  else if (is_local)
    problem = service_choices_find_problem (unit, &is_missing);
  if (problem != NULL)
    {
      g_variant_builder_open (&problems, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&problems, "{sv}", "property", g_variant_new_string ("ServiceName"));
      g_variant_builder_add (&problems, "{sv}", "message", g_variant_new_string (problem));
      if (is_missing)
        g_variant_builder_add (&problems, "{sv}", "missing", g_variant_new_boolean (TRUE));
      g_variant_builder_close (&problems);
    }
  cluster_command_validate (&problems, properties, "CheckCommand", FALSE, is_local);
  return g_variant_builder_end (&problems);
}

/**
 * service_choices_run:
 * @verb: `choices`, `validate` (what is wrong on every node) or `check` (also what is wrong on this one)
 * @input: properties
 * @output: (out): `choices` or `problems`
 * @error: systemd does not answer
 *
 * Returns: as `resource_type_control` does
 */
ClusterResourceResult
service_choices_run (const char  *verb,
                     GVariant    *input,
                     GVariant   **output,
                     GError     **error)
{
  if (g_str_equal (verb, "choices"))
    return list_services (output, error);
  if (!g_str_equal (verb, "validate") && !g_str_equal (verb, "check"))
    return service_inspect_run (verb, input, output, error);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'problems': <%*>}", find_problems (input, g_str_equal (verb, "check"))));
  return CLUSTER_RESOURCE_DONE;
}
