/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <getopt.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>

#include "compat-request.h"
#include "compat-service.h"
#include "compat-tools.h"

/* The command lines of crm_attribute, crm_master and attrd_updater. */

#define SCORE_PREFIX "master-"

/* Each option has the letter that crm_attribute gives it. The other tools translate their letters. */
static const struct option long_options[] = {
  { "node", required_argument, NULL, 'N' },
  { "uname", required_argument, NULL, 'N' },
  { "name", required_argument, NULL, 'n' },
  { "attr-name", required_argument, NULL, 'n' },
  { "update", required_argument, NULL, 'v' },
  { "update-both", required_argument, NULL, 'v' },
  { "attr-value", required_argument, NULL, 'v' },
  { "query", no_argument, NULL, 'G' },
  { "get-value", no_argument, NULL, 'G' },
  { "delete", no_argument, NULL, 'D' },
  { "delete-attr", no_argument, NULL, 'D' },
  { "lifetime", required_argument, NULL, 'l' },
  { "type", required_argument, NULL, 't' },
  { "set-name", required_argument, NULL, 's' },
  { "set", required_argument, NULL, 's' },
  { "quiet", no_argument, NULL, 'q' },
  { "default", required_argument, NULL, 'd' },
  { "delay", required_argument, NULL, 'y' },
  { "all", no_argument, NULL, 'A' },
  { "promotion", optional_argument, NULL, 'p' },
  { "resource", required_argument, NULL, 'r' },
  { "private", no_argument, NULL, 'P' },
  { "verbose", no_argument, NULL, 'V' },
  { NULL },
};

/* The argument of each option that was given, by letter; empty for a flag. */
typedef struct
{
  const char *of[128];
} Options;

/* @pairs: a letter of this tool, then crm_attribute's letter for it, and so on */
static gboolean
parse (int argc, char **argv, const char *letters, const char *pairs, Options *options)
{
  int option;

  while ((option = getopt_long (argc, argv, letters, long_options, NULL)) != -1)
    {
      if (option == '?')
        return FALSE;
      for (const char *pair = pairs; *pair != '\0'; pair += 2)
        if (pair[0] == option)
          {
            option = (unsigned char) pair[1];
            break;
          }
      if (option == 'p' && optarg == NULL && optind < argc && argv[optind][0] != '-')
        optarg = argv[optind++];
      options->of[option] = optarg != NULL ? optarg : "";
    }
  return TRUE;
}

static int
complain (const char *problem)
{
  fprintf (stderr, "%s: %s\n", g_get_prgname (), problem);
  return COMPAT_USAGE;
}

/* Pacemaker's durations: a number of seconds, or a number with a unit. */
static gboolean
parse_delay (const char *text, guint *delay_ms)
{
  static const struct
  {
    const char *unit;
    guint ms;
  } units[] = { { "", 1000 },   { "s", 1000 },    { "sec", 1000 },  { "ms", 1 },      { "msec", 1 },
                { "m", 60000 }, { "min", 60000 }, { "h", 3600000 }, { "hr", 3600000 } };
  char *end;
  guint64 number = g_ascii_strtoull (text, &end, 10);

  for (gsize i = 0; i < G_N_ELEMENTS (units) && g_ascii_isdigit (*text) && number <= G_MAXUINT32; i++)
    if (g_ascii_strcasecmp (end + strspn (end, " "), units[i].unit) == 0)
      {
        *delay_ms = (guint) MIN (number * units[i].ms, G_MAXUINT32);
        return TRUE;
      }
  return FALSE;
}

/* @section: Pacemaker's name for the lifetime, unless the options give one */
static gboolean
choose_place (const Options *options, const char *section, CompatRequest *request)
{
  if (options->of['l'] != NULL || options->of['t'] != NULL)
    section = options->of['l'] != NULL ? options->of['l'] : options->of['t'];
  request->node = options->of['N'] != NULL && *options->of['N'] != '\0' ? options->of['N'] : compat_get_node ();
  request->lifetime = "permanent";
  if (g_str_equal (section, "reboot") || g_str_equal (section, "status"))
    request->lifetime = options->of['P'] != NULL ? "private" : "reboot";
  else if (g_str_equal (section, "crm_config"))
    request->node = "";
  else if (!g_str_equal (section, "forever") && !g_str_equal (section, "nodes"))
    return FALSE;
  return TRUE;
}

/* Returns: (transfer full) (nullable): the attribute's name in the cluster */
static char *
build_name (const Options *options)
{
  const char *name = options->of['n'], *resource = options->of['r'] != NULL ? options->of['r'] : options->of['p'];

  if (resource != NULL && *resource == '\0')
    resource = g_getenv ("OCF_RESOURCE_INSTANCE");
  else if (resource == NULL && name != NULL && g_str_has_prefix (name, SCORE_PREFIX))
    resource = name + strlen (SCORE_PREFIX);
  return resource != NULL ? g_strconcat (SCORE_PREFIX, compat_get_resource_name (resource), NULL) : g_strdup (name);
}

static int
run (const Options *options, const char *section, gboolean is_attrd)
{
  g_autofree char *name = build_name (options);
  CompatRequest request = {
    .name = name,
    .value = options->of['D'] != NULL ? "" : options->of['v'],
    .fallback = options->of['d'],
    .is_attrd = is_attrd,
    .is_quiet = options->of['q'] != NULL,
  };

  if (name == NULL || *name == '\0')
    return complain (_ ("no attribute name given; use -n NAME"));
  if (options->of['y'] != NULL && !parse_delay (options->of['y'], &request.delay_ms))
    return complain (_ ("the delay must be a duration such as 5s"));
  if (!choose_place (options, section, &request))
    return compat_refuse (_ ("this type of attribute"));
  if (options->of['A'] != NULL && request.value == NULL && request.fallback == NULL)
    request.node = NULL;
  if (is_attrd && options->of['D'] != NULL) /* whether it is private or not */
    request.lifetime = NULL;
  return compat_request_run (&request);
}

int
compat_crm_attribute (int argc, char **argv)
{
  Options options = { { NULL } };

  if (!parse (argc, argv, "N:U:n:v:GDl:t:s:qQd:pV", "UNQq", &options))
    return COMPAT_USAGE;
  return run (&options, options.of['p'] != NULL ? "reboot" : options.of['N'] != NULL ? "forever" : "crm_config", FALSE);
}

int
compat_crm_master (int argc, char **argv)
{
  Options options = { .of['p'] = "" };

  return parse (argc, argv, "N:U:v:GDl:r:qQV", "UNQq", &options) ? run (&options, "forever", FALSE) : COMPAT_USAGE;
}

int
compat_attrd_updater (int argc, char **argv)
{
  Options options = { { NULL } };

  if (!parse (argc, argv, "N:n:v:U:B:QDAd:l:S:s:pqV", "UvBvQGdySspP", &options))
    return COMPAT_USAGE;
  return run (&options, "reboot", TRUE);
}
