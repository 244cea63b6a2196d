/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cs-apt-script.h"
#include "cs-setup-control.h"
#include "cs-setup-update.h"
#include "cs-update-files.h"

#define UNIT "cluster-update.service"

static char *
build_path (const CsSetupPlaces *places, const char *name)
{
  return g_strconcat (places->state_dir, CS_UPDATE_DIR_SUFFIX "/", name, NULL);
}

static gboolean
write_file (const CsSetupPlaces *places, const char *name, const char *text, GError **error)
{
  g_autofree char *path = build_path (places, name);

  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

static const char *
get_text (GVariant *fields, const char *name)
{
  const char *text = "";

  g_variant_lookup (fields, name, "&s", &text);
  return text;
}

static GVariant *
answer_running (void)
{
  return g_variant_new ("a{sv}", NULL);
}

static GVariant *
answer_ended (const char *failure, const char *reboot_reason)
{
  return g_variant_new_parsed ("{'failure': <%s>, 'reboot-reason': <%s>}", failure, reboot_reason);
}

static GVariant *
answer_busy (void)
{
  return answer_ended (
    _ (
      "The command of an earlier update is still running. Wait for it, or end it on the node with: systemctl stop cluster-update"),
    "");
}

static gboolean
query_unit (const CsSetupPlaces *places, gboolean *is_active, GError **error)
{
  static const char *const words[] = { "systemctl", "show", "--value", "--property=ActiveState", UNIT, NULL };
  g_autofree char *state = cs_setup_control (places, "update-state", words, error);

  *is_active = g_strcmp0 (state, "inactive\n") != 0 && g_strcmp0 (state, "failed\n") != 0;
  return state != NULL;
}

/* Returns NULL unless the status is that of the command with the `id` in @fields. */
static GKeyFile *
load_status (const CsSetupPlaces *places, GVariant *fields)
{
  g_autofree char *path = build_path (places, CS_UPDATE_STATUS), *id = NULL;
  g_autoptr (GKeyFile) status = g_key_file_new ();

  if (g_key_file_load_from_file (status, path, G_KEY_FILE_NONE, NULL))
    id = g_key_file_get_string (status, CS_UPDATE_GROUP, "Id", NULL);
  return g_strcmp0 (id, get_text (fields, "id")) == 0 ? g_steal_pointer (&status) : NULL;
}

static gboolean
has_started (const CsSetupPlaces *places, GVariant *fields)
{
  g_autoptr (GKeyFile) status = load_status (places, fields);

  return status != NULL && g_key_file_has_key (status, CS_UPDATE_GROUP, "Started", NULL);
}

static gboolean
store_command (const CsSetupPlaces *places, GVariant *fields, GError **error)
{
  const char *command = get_text (fields, "command");
  g_autoptr (GKeyFile) status = g_key_file_new ();
  g_autofree char *text = NULL, *apt = *command == '\0' ? cs_apt_script_build (get_text (fields, "stage")) : NULL;
  guint64 timeout_ms = 0;

  g_variant_lookup (fields, "timeout-ms", "t", &timeout_ms);
  g_key_file_set_string (status, CS_UPDATE_GROUP, "Id", get_text (fields, "id"));
  g_key_file_set_uint64 (status, CS_UPDATE_GROUP, "TimeoutMs", timeout_ms);
  if (apt != NULL)
    g_key_file_set_string (status, CS_UPDATE_GROUP, "Stage", get_text (fields, "stage"));
  text = g_key_file_to_data (status, NULL, NULL);
  return write_file (places, CS_UPDATE_OUTPUT, "", error)
         && write_file (places, CS_UPDATE_COMMAND, apt != NULL ? apt : command, error)
         && write_file (places, CS_UPDATE_STATUS, text, error);
}

/* Returns UTF-8 without terminal escape sequences, and without control characters other than newlines and tabs. */
static char *
make_plain (const char *data, gsize size)
{
  GString *text = g_string_sized_new (size);

  for (const char *at = data; at < data + size;)
    {
      gunichar c = g_utf8_get_char_validated (at, -1);
      gboolean is_valid = g_unichar_validate (c);

      at = is_valid ? g_utf8_next_char (at) : at + 1;
      if (c == '\033' && *at == '[')
        at += strspn (at + 1, "0123456789;:?") + 2;
      else if (c == '\r')
        g_string_append (text, *at == '\n' ? "" : "\n");
      else
        g_string_append_unichar (text, is_valid && (g_unichar_isprint (c) || c == '\n' || c == '\t') ? c : '?');
    }
  return g_string_free (text, FALSE);
}

/* Starts `command` (s; if empty, the `stage` (s) of apt) with `timeout-ms` (t), unless the command with this `id` (s)
 * was started. */
GVariant *
cs_setup_update_start (const CsSetupPlaces *places, GVariant *fields, GError **error)
{
  static const char *const words[] = { "systemctl", "start", UNIT, NULL };
  g_autoptr (GKeyFile) status = load_status (places, fields);
  g_autofree char *command_path = build_path (places, CS_UPDATE_COMMAND);
  g_autoptr (GError) failure = NULL;
  gboolean is_active;

  if (status != NULL)
    return cs_setup_update_poll (places, fields, error);
  if (!query_unit (places, &is_active, error))
    return NULL;
  if (is_active)
    return answer_busy ();
  if (store_command (places, fields, &failure))
    g_free (cs_setup_control (places, "update-start", words, &failure));
  if (failure == NULL)
    return answer_running ();
  unlink (command_path);
  return g_variant_new_parsed ("{'failure': <%s>, 'unchanged': <%b>}", failure->message,
                               query_unit (places, &is_active, NULL) && !is_active && !has_started (places, fields));
}

/* The command with the `id` (s) has ended when none of its processes is left. */
GVariant *
cs_setup_update_poll (const CsSetupPlaces *places, GVariant *fields, GError **error)
{
  g_autofree char *failure = NULL, *reboot_reason = NULL, *kept_back = NULL;
  g_autoptr (GKeyFile) status = NULL;
  gboolean is_active;

  if (!query_unit (places, &is_active, error))
    return NULL;
  status = load_status (places, fields);
  if (status == NULL)
    return answer_ended (_ ("The cluster service restarted before it could start the command"), "");
  if (is_active)
    return answer_running ();
  failure = g_key_file_get_string (status, CS_UPDATE_GROUP, "Failure", NULL);
  reboot_reason = g_key_file_get_string (status, CS_UPDATE_GROUP, "RebootReason", NULL);
  if (failure == NULL || reboot_reason == NULL)
    return answer_ended (
      _ (
        "The command left no result, because the node rebooted, cluster-update.service was stopped or the disk is full"),
      "");
  kept_back = g_key_file_get_string (status, CS_UPDATE_GROUP, "KeptBack", NULL);
  return g_variant_new_parsed (
    "{'failure': <%s>, 'reboot-reason': <%s>, 'unchanged': <%b>, 'kept-back': <%s>}", failure, reboot_reason,
    g_key_file_get_boolean (status, CS_UPDATE_GROUP, "Unchanged", NULL), kept_back != NULL ? kept_back : "");
}

/* Begins a clean reboot, which may end this process before it has answered. */
GVariant *
cs_setup_update_reboot (const CsSetupPlaces *places, GVariant *fields, GError **error)
{
  static const char *const words[] = { "systemctl", "reboot", NULL };
  g_autofree char *output = NULL;
  gboolean is_active;

  if (!query_unit (places, &is_active, error))
    return NULL;
  if (is_active)
    return answer_busy ();
  output = cs_setup_control (places, "reboot", words, error);
  return output != NULL ? answer_running () : NULL;
}

/* Answers with the `output` (s) of the last command, or with nothing if none has run. */
GVariant *
cs_setup_update_read_output (const CsSetupPlaces *places, GVariant *fields, GError **error)
{
  g_autofree char *path = build_path (places, CS_UPDATE_OUTPUT), *data = NULL, *text = NULL;
  gsize size;

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return g_variant_new ("a{sv}", NULL);
  if (!g_file_get_contents (path, &data, &size, error))
    return NULL;
  text = make_plain (data, size);
  return g_variant_new_parsed ("{'output': <%s>}", text);
}
