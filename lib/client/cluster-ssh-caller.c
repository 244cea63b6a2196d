/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "cluster-ssh-caller.h"

#define AGENT "SSH_AUTH_SOCK="
#define ANCESTORS_MAX 16

static gboolean
has_id (const char *variable, guint minimum)
{
  const char *text = g_getenv (variable);

  return text != NULL && g_ascii_string_to_unsigned (text, 10, minimum, G_MAXUINT32 - 1, NULL, NULL);
}

static char *
read_agent (guint64 pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%" G_GUINT64_FORMAT "/environ", pid), *entries = NULL;
  gsize size = 0;

  g_file_get_contents (path, &entries, &size, NULL);
  for (gsize at = 0; at < size; at += strlen (entries + at) + 1)
    if (g_str_has_prefix (entries + at, AGENT))
      return g_strdup (entries + at);
  return NULL;
}

/* sudo removes the variable for its command, but its own process still has it. */
static char *
find_agent (void)
{
  guint64 pid = (guint64) getppid ();

  if (g_getenv ("SSH_AUTH_SOCK") != NULL)
    return g_strconcat (AGENT, g_getenv ("SSH_AUTH_SOCK"), NULL);
  for (guint i = 0; i < ANCESTORS_MAX && pid > 1; i++)
    {
      g_autofree char *path = g_strdup_printf ("/proc/%" G_GUINT64_FORMAT "/status", pid), *status = NULL;
      const char *parent = g_file_get_contents (path, &status, NULL, NULL) ? strstr (status, "\nPPid:") : NULL;

      if (parent == NULL)
        return NULL;
      if (g_str_has_prefix (status, "Name:\tsudo\n"))
        return read_agent (pid);
      pid = g_ascii_strtoull (parent + strlen ("\nPPid:"), NULL, 10);
    }
  return NULL;
}

gboolean
cluster_ssh_caller_applies (const char *host)
{
  return geteuid () == 0 && has_id ("SUDO_UID", 1) && has_id ("SUDO_GID", 0) && strchr (host, '@') != NULL
         && !g_str_has_prefix (host, "root@");
}

char **
cluster_ssh_caller_wrap (const char *const *argv)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *agent = find_agent ();

  g_strv_builder_add_many (builder, "setpriv", "--reuid", g_getenv ("SUDO_UID"), "--regid", g_getenv ("SUDO_GID"),
                           "--init-groups", "--reset-env", "env", agent, NULL);
  g_strv_builder_addv (builder, (const char **) argv);
  return g_strv_builder_end (builder);
}
