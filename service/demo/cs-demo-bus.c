/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-demo-bus.h"

struct _CsDemoBus
{
  GPid process;
  char *address;
};

static const char configuration[] =
  "<!DOCTYPE busconfig PUBLIC \"-//freedesktop//DTD D-BUS Bus Configuration 1.0//EN\" \"http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd\">\n"
  "<busconfig>\n"
  "  <listen>unix:path=%s/bus</listen>\n"
  "  <auth>EXTERNAL</auth>\n"
  "  <policy context=\"default\">\n"
  "    <allow send_destination=\"*\" eavesdrop=\"true\"/>\n"
  "    <allow eavesdrop=\"true\"/>\n"
  "    <allow own=\"*\"/>\n"
  "  </policy>\n"
  "  <limit name=\"max_incoming_bytes\">1000000000</limit>\n"
  "  <limit name=\"max_outgoing_bytes\">1000000000</limit>\n"
  "  <limit name=\"max_message_size\">1000000000</limit>\n"
  "  <limit name=\"max_replies_per_connection\">50000</limit>\n"
  "</busconfig>\n";

/* Between fork and exec. @user_data: where its messages go: started by root, it complains of limits that it cannot raise */
static void
prepare_child (gpointer user_data)
{
  int fd = open (user_data, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

  if (fd >= 0)
    dup2 (fd, STDERR_FILENO);
  prctl (PR_SET_PDEATHSIG, SIGTERM);
}

/* The daemon says where it listens once it does. */
static char *
read_line (int fd)
{
  g_autoptr(GString) line = g_string_new (NULL);
  char c;

  while (read (fd, &c, 1) == 1 && c != '\n')
    g_string_append_c (line, c);
  close (fd);
  return line->len > 0 ? g_strdup (line->str) : NULL;
}

/**
 * cs_demo_bus_new:
 * @folder: an absolute path without anything that must be escaped in an address
 * @error: there is no dbus-daemon, or it does not start
 *
 * Returns: (transfer full) (nullable): a bus, ready
 */
CsDemoBus *
cs_demo_bus_new (const char  *folder,
                 GError     **error)
{
  g_autofree char *path = g_build_filename (folder, "bus.conf", NULL), *option = g_strconcat ("--config-file=", path, NULL);
  g_autofree char *text = g_strdup_printf (configuration, folder), *log = g_build_filename (folder, "bus.log", NULL), *said = NULL;
  const char *const arguments[] = { "dbus-daemon", option, "--print-address=1", "--nofork", "--nopidfile", "--nosyslog", NULL };
  g_autoptr(CsDemoBus) self = g_new0 (CsDemoBus, 1);
  int output = -1;

  if (!g_file_set_contents (path, text, -1, error))
    return NULL;
  if (!g_spawn_async_with_pipes (NULL, (char **) arguments, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_DO_NOT_REAP_CHILD, prepare_child, log, &self->process, NULL, &output, NULL, error))
    {
      g_prefix_error (error, _("The demo requires a D-Bus daemon (Debian package dbus-daemon): "));
      return NULL;
    }
  self->address = read_line (output);
  if (self->address != NULL)
    return g_steal_pointer (&self);
  g_file_get_contents (log, &said, NULL, NULL);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("The demo's D-Bus daemon exited during startup: %s"), said != NULL ? said : "");
  return NULL;
}

/**
 * cs_demo_bus_free:
 * @self: (transfer full): a bus
 *
 * Ends it, and waits for that.
 */
void
cs_demo_bus_free (CsDemoBus *self)
{
  if (self->process != 0)
    {
      kill (self->process, SIGTERM);
      waitpid (self->process, NULL, 0);
    }
  g_free (self->address);
  g_free (self);
}

/**
 * cs_demo_bus_get_address:
 * @self: a bus
 *
 * Returns: (transfer none): its address
 */
const char *
cs_demo_bus_get_address (CsDemoBus *self)
{
  return self->address;
}
