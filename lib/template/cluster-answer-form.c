/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-answer-form.h"

static char *
as_path (const char *answer)
{
  return g_strdelimit (g_strdup (answer), " /", '_');
}

static char *
as_word (const char *answer)
{
  return g_shell_quote (answer);
}

/* A list property gets one item for each line. */
static char *
as_items (const char *answer)
{
  return g_strdelimit (g_strdup (answer), ",", '\n');
}

/* The instance of a systemd unit as a path, like %I: postgresql@15-main.service has 15/main. */
static char *
as_instance (const char *unit)
{
  const char *at = strchr (unit, '@');
  char *instance = g_strdup (at != NULL ? at + 1 : "");

  if (g_str_has_suffix (instance, ".service"))
    *strrchr (instance, '.') = '\0';
  return g_strdelimit (instance, "-", '/');
}

static gboolean
is_url (const char *answer)
{
  return g_regex_match_simple ("^[A-Za-z][A-Za-z0-9+.-]*://", answer, 0, 0);
}

static char *
as_url (const char *answer)
{
  return g_strdup (is_url (answer) ? answer : "");
}

static char *
as_command (const char *answer)
{
  return g_strdup (is_url (answer) ? "" : answer);
}

/* A health check of the first TCP port that the options of podman-run(1) publish. The container's port suggests the
 * protocol. */
static char *
as_published (const char *options)
{
  static const struct
  {
    const char *port, *scheme, *rest;
  } protocols[] = {
    { "80", "http", "/#status=200-499" },
    { "443", "https", "/#status=200-499" },
    { "8080", "http", "/#status=200-499" },
    { "3306", "tcp", "" }, /* MariaDB counts and logs every connection that does not log in */
    { "6379", "redis", "" },
    { NULL, "socket", "" },
  };
  g_autoptr (GRegex) regex =
    g_regex_new ("(?:^|\\s)(?:-p|--publish)[=\\s]*(?:(?:0\\.0\\.0\\.0|\\[::\\]|([0-9.]+|\\[[0-9A-Fa-f:]+\\])):)?"
                 "([0-9]+):([0-9]+)(?:/tcp)?(?:\\s|$)",
                 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_auto (GStrv) parts = NULL;
  guint i = 0;

  if (!g_regex_match (regex, options, 0, &match))
    return g_strdup ("");
  parts = g_match_info_fetch_all (match);
  while (protocols[i].port != NULL && !g_str_equal (protocols[i].port, parts[3]))
    i++;
  return g_strdup_printf ("%s://%s:%s%s", protocols[i].scheme, parts[1], parts[2], protocols[i].rest);
}

typedef struct
{
  const char *name;
  char *(*apply) (const char *answer);
} Form;

static const Form *
find_form (const char *name)
{
  static const Form forms[] = {
    { "", g_strdup },  { "path", as_path },       { "word", as_word },           { "instance", as_instance },
    { "url", as_url }, { "command", as_command }, { "published", as_published }, { "items", as_items },
  };

  for (guint i = 0; i < G_N_ELEMENTS (forms); i++)
    if (g_str_equal (forms[i].name, name))
      return &forms[i];
  return NULL;
}

gboolean
cluster_answer_form_is_known (const char *form)
{
  return *form == '-' || find_form (form) != NULL;
}

/* Returns: (transfer full): @answer in the known @form. No answer stays empty, or becomes the TEXT of `-TEXT`. */
char *
cluster_answer_form_apply (const char *form, const char *answer)
{
  if (*form == '-')
    return g_strdup (*answer != '\0' ? answer : form + 1);
  return *answer != '\0' ? find_form (form)->apply (answer) : g_strdup ("");
}
