/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-demo-command.h"

#define DURATION_US (1500 * G_TIME_SPAN_MILLISECOND)

static GVariant *
describe_output (CsDemoCommand *self, gboolean has_ended)
{
  const char *end =
    self->fails ? "E: Simulated failure\n" : "Setting up openssl ...\nSetting up linux-image-amd64 ...\n";
  g_autofree char *output = g_strconcat ("This machine is simulated. No command is run.\nReading package lists...\n",
                                         has_ended ? end : "", NULL);

  return g_variant_new_parsed ("{'output': <%s>}", output);
}

static GVariant *
describe_result (CsDemoCommand *self)
{
  g_autofree char *failure =
    self->fails ? g_strdup_printf (_ ("The command failed with exit code %d"), 1) : g_strdup ("");

  return g_variant_new_parsed ("{'failure': <%s>, 'reboot-reason': <%s>}", failure,
                               _ ("A kernel was installed since the last boot"));
}

/* Answers `start-command`, `poll-command` or `read-output` as cluster-setup does, with a floating `a{sv}`. */
GVariant *
cs_demo_command_answer (CsDemoCommand *self, const char *operation, GVariant *fields)
{
  const char *command;
  gboolean has_ended;

  if (g_str_equal (operation, "start-command") && g_variant_lookup (fields, "command", "&s", &command))
    *self = (CsDemoCommand){ g_get_monotonic_time (), g_str_equal (command, "false") };
  has_ended = g_get_monotonic_time () - self->started_us >= DURATION_US;
  if (self->started_us != 0 && g_str_equal (operation, "read-output"))
    return describe_output (self, has_ended);
  return has_ended ? describe_result (self) : g_variant_new ("a{sv}", NULL);
}
