/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "site-notes.h"
#include "site-sandbox.h"

#define COMMANDS "^Exec(Condition|Start(Pre|Post)?|Reload(Post)?|Stop(Post)?)="
/* The cluster starts, watches and stops the server. The backends would inherit a protection from the OOM killer. */
#define REPLACED                                                                                                       \
  "^((Type|ExitType|RemainAfterExit|GuessMainPID|PIDFile|BusName|Sockets|NotifyAccess|NonBlocking|FileDescriptor\\w+|" \
  "Restart\\w*|SuccessExitStatus|Timeout\\w+|Runtime(Max|RandomizedExtra)Sec|Watchdog\\w+|\\w*Kill(Mode|Signal)|"      \
  "SendSIG\\w+|ReloadSignal|OOMPolicy|StartLimit\\w+|FailureAction|RebootArgument|PermissionsStartOnly|"               \
  "Standard\\w+|SyslogIdentifier|Slice|User)=|OOMScoreAdjust=-)"
/* With these, the other nodes cannot reach the server, or the cluster cannot reach its files. */
#define IMPOSSIBLE                                                                                                     \
  "^((PrivateNetwork|DynamicUser|PrivatePIDs)=(?i:1|y|yes|t|true|on)|(NetworkNamespacePath|RootDirectory|RootImage)=.+)$"

static gboolean
matches (const char *pattern, const char *text)
{
  return g_regex_match_simple (pattern, text, G_REGEX_RAW, 0);
}

/* Returns the line that begins at @index with its continuations, and moves that to the last one. */
static char *
join_line (char **lines, guint *index)
{
  GString *line = g_string_new (g_strstrip (lines[*index]));

  while (!matches ("^[#;]", line->str) && matches ("(?<!\\\\)(\\\\\\\\)*\\\\$", line->str) && lines[*index + 1] != NULL)
    if (!matches ("^[#;]", g_strstrip (lines[++*index])))
      g_string_append_printf (g_string_truncate (line, line->len - 1), " %s", lines[*index]);
  return g_string_free (line, FALSE);
}

/* Appends the assignments of the section [Service], as NAME=VALUE. */
static void
read_assignments (const char *path, GPtrArray *assignments)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = g_strsplit (g_file_get_contents (path, &text, NULL, NULL) ? text : "", "\n", -1);
  gboolean is_service = FALSE;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = join_line (lines, &i);
      g_auto (GStrv) parts = g_strsplit (line, "=", 2);

      if (*line == '[')
        is_service = g_str_equal (line, "[Service]");
      else if (is_service && matches ("^\\w+\\s*=", line))
        g_ptr_array_add (assignments, g_strconcat (g_strstrip (parts[0]), "=", g_strstrip (parts[1]), NULL));
    }
}

static gboolean
is_assigned_later (GPtrArray *assignments, guint index)
{
  const char *line = assignments->pdata[index];

  for (guint i = index + 1; i < assignments->len; i++)
    if (strncmp (assignments->pdata[i], line, strcspn (line, "=") + 1) == 0)
      return TRUE;
  return FALSE;
}

static void
add_command (SiteSandbox *self, const char *line)
{
  g_autofree char *name = g_strndup (line, strcspn (line, "=") + 1);

  if (!g_str_has_suffix (line, "=") && strstr (self->dropped->str, name) == NULL)
    site_notes_append (self->dropped, "%s", name);
}

SiteSandbox *
site_sandbox_read (const char *const *files, const char *user)
{
  g_autoptr (GPtrArray) assignments = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *own_user = g_strconcat ("User=", user, NULL);
  SiteSandbox *self = g_new0 (SiteSandbox, 1);

  *self = (SiteSandbox){ g_string_new (NULL), g_string_new (NULL), g_string_new (NULL) };
  for (guint i = 0; files[i] != NULL; i++)
    {
      guint first = assignments->len;

      read_assignments (files[i], assignments);
      for (guint j = first; !matches ("^/(run|(usr/)?lib)/", files[i]) && j < assignments->len; j++)
        if (matches (COMMANDS, assignments->pdata[j]))
          add_command (self, assignments->pdata[j]);
    }
  for (guint i = 0; i < assignments->len; i++)
    {
      const char *line = assignments->pdata[i];
      gboolean is_impossible =
        matches (IMPOSSIBLE, line) || (matches ("^User=(?!(root|[0-9]*)$)", line) && !g_str_equal (line, own_user));

      if (is_impossible && !is_assigned_later (assignments, i))
        site_notes_append (self->refused, "%s", line);
      else if (!is_impossible && !matches (COMMANDS, line) && !matches (REPLACED, line))
        g_string_append_printf (self->kept, "%s\n", line);
    }
  return self;
}

void
site_sandbox_free (SiteSandbox *self)
{
  g_string_free (self->kept, TRUE);
  g_string_free (self->refused, TRUE);
  g_string_free (self->dropped, TRUE);
  g_free (self);
}
