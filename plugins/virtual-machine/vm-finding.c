/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "vm-check.h"

/* Several devices may need the same thing, so a repeated message is dropped. */
void
vm_finding_add (VmCheck *self, VmSeverity severity, const char *format, ...)
{
  g_autofree char *text = NULL, *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  message = g_utf8_make_valid (text, -1);
  if (!g_hash_table_add (self->messages, g_strdup (message)))
    return;
  if (severity == VM_RISK)
    g_variant_builder_add_parsed (&self->problems, "{'property': <'Domain'>, 'message': <%s>}", message);
  else
    g_variant_builder_add_parsed (&self->problems, "{'property': <'Domain'>, 'message': <%s>, %s: <true>}", message,
                                  severity == VM_OBSTACLE ? "missing" : "advice");
}
