/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "service-crontab.h"

#define BLANKS " \t"
#define NAME_CHARACTERS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "._-"
/* The guard is a command of its own, so that the job's text, its input after % and its exit code stay as they are. */
#define GUARD CLUSTER_BIN_DIR "/cluster-runs-here --job "
#define COPY_GUARD CLUSTER_BIN_DIR "/cluster-runs-here --copied-job "
#define GUARD_END " || exit 0; "
#define RETIRED "#cluster-retired "
#define RETIRED_END ": "
/* cron ignores a whole crontab if one of its commands reaches 1,000 bytes. */
#define COMMAND_MAX 990

/* Returns the text after PREFIX ID LABEL END, or NULL if @text does not begin so. */
static const char *
take_mark (ServiceCronLine *line, const char *text, const char *prefix, const char *end, ServiceCronMark mark)
{
  const char *id = g_str_has_prefix (text, prefix) ? text + strlen (prefix) : "";
  gsize id_length = strspn (id, G_CSET_DIGITS "abcdef"), label_length;
  const char *label = id + id_length + 1;

  if (id_length != sizeof line->resource - 1 || id[id_length] != ' ')
    return NULL;
  label_length = strspn (label, NAME_CHARACTERS);
  if (label_length >= sizeof line->label || !g_str_has_prefix (label + label_length, end))
    return NULL;
  line->mark = mark;
  g_strlcpy (line->resource, id, sizeof line->resource);
  g_strlcpy (line->label, label, label_length + 1);
  return label + label_length + strlen (end);
}

static const char *
skip_guard (ServiceCronLine *line, const char *text)
{
  const char *rest = take_mark (line, text, GUARD, GUARD_END, SERVICE_CRON_GUARDED);

  if (rest == NULL)
    rest = take_mark (line, text, COPY_GUARD, GUARD_END, SERVICE_CRON_COPIED);
  return rest != NULL ? rest : text;
}

static const char *
skip_retirement (ServiceCronLine *line, const char *text)
{
  const char *rest = take_mark (line, text, RETIRED, RETIRED_END, SERVICE_CRON_RETIRED);

  return rest != NULL ? rest : text;
}

/* Appends @count words at @text to @words, and returns the text after them. */
static const char *
take_words (const char *text, guint count, GString *words)
{
  for (guint i = 0; i < count; i++)
    {
      gsize length = strcspn (text, BLANKS);

      g_string_append_printf (words, "%s%.*s", i > 0 ? " " : "", (int) length, text);
      text += length + strspn (text + length, BLANKS);
    }
  return text;
}

/* @user is NULL for a crontab whose lines name their user. */
ServiceCronLine *
service_cron_line_parse (const char *text, const char *user)
{
  ServiceCronLine *line = g_new0 (ServiceCronLine, 1);
  const char *start = skip_retirement (line, text), *at = start + strspn (start, BLANKS);
  g_autoptr (GString) schedule = g_string_new (NULL), name = g_string_new (user);
  gboolean is_job = g_ascii_isdigit (*at) || *at == '*' || *at == '@';
  g_autofree char *identity = NULL;

  at = take_words (take_words (at, *at == '@' ? 1 : 5, schedule), user == NULL ? 1 : 0, name);
  if (!is_job || *at == '\0')
    {
      *line = (ServiceCronLine){ .head = g_strdup (text) };
      return line;
    }
  line->head = g_strndup (start, at - start);
  line->command = g_strdup (line->mark == SERVICE_CRON_RETIRED ? at : skip_guard (line, at));
  line->schedule = g_strdup (schedule->str);
  line->user = g_strdup (name->str);
  identity = g_strjoin ("\n", line->user, line->schedule, line->command, NULL);
  line->key = service_crontab_hash (identity);
  return line;
}

/* For a line of a shell script. Only the command and its mark are set. */
ServiceCronLine *
service_cron_line_parse_command (const char *text)
{
  ServiceCronLine *line = g_new0 (ServiceCronLine, 1);

  line->head = g_strdup ("");
  line->command = g_strdup (skip_guard (line, skip_retirement (line, text)));
  return line;
}

void
service_cron_line_free (gpointer data)
{
  ServiceCronLine *line = data;

  g_free (line->head);
  g_free (line->command);
  g_free (line->schedule);
  g_free (line->user);
  g_free (line->detail);
  g_free (line->key);
  g_free (line);
}

char *
service_cron_line_format (const ServiceCronLine *line, gboolean with_mark)
{
  if (!with_mark || line->mark == SERVICE_CRON_PLAIN)
    return g_strconcat (line->head, line->command, NULL);
  if (line->mark == SERVICE_CRON_RETIRED)
    return g_strconcat (RETIRED, line->resource, " ", line->label, RETIRED_END, line->head, line->command, NULL);
  return g_strconcat (line->head, line->mark == SERVICE_CRON_COPIED ? COPY_GUARD : GUARD, line->resource, " ",
                      line->label, GUARD_END, line->command, NULL);
}

void
service_cron_line_set_mark (ServiceCronLine *line, ServiceCronMark mark, const char *resource, const char *group)
{
  line->mark = mark;
  g_strlcpy (line->resource, mark != SERVICE_CRON_PLAIN ? resource : "", sizeof line->resource);
  g_strlcpy (line->label, mark != SERVICE_CRON_PLAIN && *group != '\0' ? group : "_", sizeof line->label);
  g_strcanon (line->label, NAME_CHARACTERS, '_');
}

/* Whether cron would accept the command with any guard. */
gboolean
service_cron_line_has_room (const ServiceCronLine *line)
{
  return strlen (line->command) + strlen (COPY_GUARD GUARD_END) + sizeof line->resource + sizeof line->label
         <= COMMAND_MAX;
}

/* Puts the shell text @check before the command of a plain line, or comments out one that has no room for it. */
void
service_cron_line_add_check (ServiceCronLine *line, const char *check)
{
  g_autoptr (GString) text = g_string_new (check);
  g_autofree char *head = NULL;

  g_string_replace (text, "%", "\\%", 0);
  if (strstr (line->command, text->str) != NULL)
    return;
  g_string_append_printf (text, " %s", line->command);
  g_free (line->command);
  line->command = g_strdup (text->str);
  if (text->len <= COMMAND_MAX)
    return;
  head = line->head;
  line->head = g_strconcat ("#", head, NULL);
}

/* Removes the guard of @resource (NULL: any) from a job that a person has commented out. */
void
service_cron_line_clean_comment (ServiceCronLine *line, const char *resource)
{
  char *at = line->command == NULL ? strstr (line->head, CLUSTER_BIN_DIR "/cluster-runs-here ") : NULL;
  ServiceCronLine found = { 0 };
  const char *rest = at != NULL ? skip_guard (&found, at) : NULL;

  if (rest != at && (resource == NULL || g_str_equal (found.resource, resource)))
    memmove (at, rest, strlen (rest) + 1);
}

/* Returns: (element-type ServiceCronLine). @user is as for service_cron_line_parse(). */
GPtrArray *
service_crontab_parse (const char *text, const char *user)
{
  GPtrArray *lines = g_ptr_array_new_with_free_func (service_cron_line_free);
  g_auto (GStrv) texts = g_strsplit (text, "\n", -1);
  g_autofree char *variables = NULL;

  for (guint i = 0; texts[i] != NULL && (texts[i + 1] != NULL || *texts[i] != '\0'); i++)
    {
      ServiceCronLine *line = service_cron_line_parse (texts[i], user);

      if (line->command == NULL)
        g_clear_pointer (&variables, g_free);
      else if (variables == NULL)
        variables = service_crontab_dup_variables (lines, lines->len);
      line->detail = g_strdup (variables);
      g_ptr_array_add (lines, line);
    }
  return lines;
}

char *
service_crontab_format (const GPtrArray *lines, gboolean with_marks)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < lines->len; i++)
    {
      g_autofree char *line = service_cron_line_format (lines->pdata[i], with_marks);

      g_string_append_printf (text, "%s\n", line);
    }
  return g_string_free (text, FALSE);
}

static int
compare_names (gconstpointer a, gconstpointer b, gpointer user_data)
{
  return strcmp (a, b);
}

/* Returns the settings that are in effect after the first @count lines, one on each line and sorted by name. */
char *
service_crontab_dup_variables (const GPtrArray *lines, guint count)
{
  g_autoptr (GTree) settings = g_tree_new_full (compare_names, NULL, g_free, NULL);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < count; i++)
    {
      const ServiceCronLine *line = lines->pdata[i];
      char *start = line->head + strspn (line->head, BLANKS);

      if (line->command == NULL && *start != '#' && strchr (start, '=') != NULL)
        g_tree_replace (settings, g_strndup (start, strcspn (start, BLANKS "=")), start);
    }
  for (GTreeNode *node = g_tree_node_first (settings); node != NULL; node = g_tree_node_next (node))
    g_string_append_printf (text, "%s\n", (const char *) g_tree_node_value (node));
  return g_string_free (text, FALSE);
}

char *
service_crontab_hash (const char *text)
{
  char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  hash[24] = '\0';
  return hash;
}
