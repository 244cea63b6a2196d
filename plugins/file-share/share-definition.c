/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "share-definition.h"

/* The limit of Windows clients. */
#define MAX_NAME_LENGTH 80

static const char *const reserved_names[] = { "global", "globals", "homes", "printers", "ipc$", "print$", NULL };
/* Parameters that the resource sets itself, with their synonyms, or that read another file. Samba ignores blanks in
 * names. */
static const char *const reserved_options[] = { "available", "browsable", "browseable", "comment",    "configfile",
                                                "copy",      "directory", "guestok",    "include",    "maxconnections",
                                                "path",      "public",    "readonly",   "validusers", "writable",
                                                "writeable", "writeok",   NULL };

static void
add_problem (GVariantBuilder *problems, const char *property, const char *message)
{
  if (message != NULL)
    g_variant_builder_add_parsed (problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

/* smb.conf has no quoting, so text that it would misread is refused. */
static const char *
check_value (const char *value)
{
  for (const char *c = value; *c != '\0'; c++)
    if (g_ascii_iscntrl (*c))
      return _ ("must not contain line breaks or other control characters");
  for (gsize length = strlen (value); length > 0 && strchr (" \\", value[length - 1]) != NULL; length--)
    if (value[length - 1] == '\\')
      return _ ("must not end with a backslash");
  return NULL;
}

static const char *
check_literal (const char *value)
{
  for (const char *c = strchr (value, '%'); c != NULL; c = strchr (c + 1, '%'))
    if (g_ascii_isalpha (c[1]) || c[1] == '$' || c[1] == '(')
      return _ ("must not contain “%” before a letter, which Samba would replace");
  return check_value (value);
}

static const char *
check_name (const char *name)
{
  g_autofree char *lower = g_ascii_strdown (name, -1);

  if (*name == '\0' || g_utf8_strlen (name, -1) > MAX_NAME_LENGTH)
    return _ ("must have 1 to 80 characters");
  if (strpbrk (name, "%<>*?|/\\+=;:\",[]") != NULL || *name == ' ' || *name == '-' || g_str_has_suffix (name, " ")
      || strstr (name, "  ") != NULL)
    return _ ("contains a character that is not allowed in a share name");
  if (g_strv_contains (reserved_names, lower))
    return _ ("is a name that Samba reserves");
  return check_value (name);
}

static const char *
check_path (const char *path)
{
  if (!g_path_is_absolute (path))
    return _ ("must be an absolute path");
  if (g_str_has_suffix (path, " ") || strstr (path, "  ") != NULL)
    return _ ("must not end with a blank or contain two blanks in a row, because Samba removes them");
  return check_literal (path);
}

static const char *
check_option (const char *name, const char *value)
{
  g_autoptr (GString) plain = g_string_new (NULL);

  for (const char *c = name; *c != '\0'; c++)
    {
      if (!g_ascii_isalnum (*c) && strchr (" :_-", *c) == NULL)
        return _ ("has a name that is not a Samba parameter");
      if (*c != ' ')
        g_string_append_c (plain, g_ascii_tolower (*c));
    }
  if (plain->len == 0)
    return _ ("has a name that is not a Samba parameter");
  if (g_strv_contains (reserved_options, plain->str))
    return _ ("must not include other files or set a parameter that has its own property");
  return check_value (value);
}

/**
 * share_definition_find_problems:
 * @properties: `a{sv}`; any of them may be missing
 *
 * Returns: (transfer full): `aa{sv}` with `property` and `message`
 */
GVariant *
share_definition_find_problems (GVariant *properties)
{
  g_autoptr (GVariantIter) users = NULL, options = NULL;
  const char *name, *value;
  GVariantBuilder problems;

  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  if (g_variant_lookup (properties, "ShareName", "&s", &value))
    add_problem (&problems, "ShareName", check_name (value));
  if (g_variant_lookup (properties, "Path", "&s", &value))
    add_problem (&problems, "Path", check_path (value));
  if (g_variant_lookup (properties, "Remark", "&s", &value))
    add_problem (&problems, "Remark", check_literal (value));
  if (g_variant_lookup (properties, "ValidUsers", "as", &users))
    while (g_variant_iter_next (users, "&s", &value))
      add_problem (&problems, "ValidUsers",
                   *value == '\0' || strchr (value, '"') != NULL
                     ? _ ("must not have an empty name or one with a double quote")
                     : check_literal (value));
  if (g_variant_lookup (properties, "Options", "a{ss}", &options))
    while (g_variant_iter_next (options, "{&s&s}", &name, &value))
      add_problem (&problems, "Options", check_option (name, value));
  return g_variant_ref_sink (g_variant_builder_end (&problems));
}

static void
append_switch (GString *text, GVariant *properties, const char *property, const char *parameter)
{
  gboolean is_on;

  if (g_variant_lookup (properties, property, "b", &is_on))
    g_string_append_printf (text, "  %s = %s\n", parameter, is_on ? "yes" : "no");
}

/**
 * share_definition_format:
 * @properties: `a{sv}` with ShareName and Path, and without problems
 *
 * Returns: the share's section for smb.conf
 */
char *
share_definition_format (GVariant *properties)
{
  g_autoptr (GVariantIter) users = NULL, options = NULL;
  GString *text = g_string_new (NULL);
  const char *name = "", *value = "";
  guint32 max_users;

  g_variant_lookup (properties, "ShareName", "&s", &name);
  g_variant_lookup (properties, "Path", "&s", &value);
  g_string_append_printf (text, "[%s]\n  path = %s\n  available = yes\n", name, value);
  if (g_variant_lookup (properties, "Remark", "&s", &value) && *value != '\0')
    g_string_append_printf (text, "  comment = %s\n", value);
  append_switch (text, properties, "ReadOnly", "read only");
  append_switch (text, properties, "GuestAccess", "guest ok");
  append_switch (text, properties, "Browseable", "browseable");
  if (g_variant_lookup (properties, "MaxUsers", "u", &max_users) && max_users > 0)
    g_string_append_printf (text, "  max connections = %u\n", max_users);
  if (g_variant_lookup (properties, "ValidUsers", "as", &users) && g_variant_iter_n_children (users) > 0)
    {
      g_string_append (text, "  valid users =");
      while (g_variant_iter_next (users, "&s", &value))
        g_string_append_printf (text, " \"%s\"", value);
      g_string_append_c (text, '\n');
    }
  if (g_variant_lookup (properties, "Options", "a{ss}", &options))
    while (g_variant_iter_next (options, "{&s&s}", &name, &value))
      g_string_append_printf (text, "  %s = %s\n", name, value);
  return g_string_free (text, FALSE);
}

/**
 * share_definition_format_closed:
 * @name: a valid share name
 *
 * An smbd process keeps a share that it is using, even when the share is gone from the configuration.
 *
 * Returns: a section that makes it refuse new connections to the share
 */
char *
share_definition_format_closed (const char *name)
{
  return g_strdup_printf ("[%s]\n  available = no\n", name);
}
