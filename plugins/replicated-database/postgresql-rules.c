/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <netdb.h>
#include <string.h>

#include "cluster-error.h"
#include "postgresql-files.h"
#include "postgresql-rules.h"

#define LDAP_OPTIONS                                                                                                   \
  "ldap(server|basedn|searchattribute|searchfilter|prefix|suffix)=.+|ldapport=[1-9][0-9]*|ldaptls=[01]|"               \
  "ldapscheme=ldaps?"

/* Secrets do not belong in a property, so the methods and options that need one are left to pg_hba.conf. */
static const struct
{
  const char *name;
  const char *types;   /* NULL if AccessRules cannot have it */
  const char *options; /* NULL if it has none */
} methods[] = {
  { "trust", ".*", NULL },
  { "reject", ".*", NULL },
  { "scram-sha-256", ".*", NULL },
  { "md5", ".*", NULL },
  { "password", ".*", NULL },
  { "peer", "local", "map=.+" },
  { "ident", ".*", "map=.+" },
  { "cert", "hostssl", "map=.+" },
  { "gss", "host.*", "(map|krb_realm)=.+|include_realm=[01]" },
  { "pam", ".*", "pamservice=.+|pam_use_hostname=[01]" },
  { "ldap", ".*", LDAP_OPTIONS },
  { "radius", NULL, NULL },
  { "oauth", NULL, NULL },
};

static gboolean
matches (const char *pattern, const char *text)
{
  g_autofree char *whole = pattern != NULL ? g_strdup_printf ("^(?:%s)\\z", pattern) : NULL;

  return whole != NULL && g_regex_match_simple (whole, text, G_REGEX_RAW, 0);
}

static gboolean
refuse (GError **error, const char *message, const char *field)
{
  g_autofree char *valid = g_utf8_make_valid (field != NULL ? field : "", -1);

  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, field != NULL ? "%s: %s" : "%s%s", message, valid);
  return FALSE;
}

/* Returns the fields without their quotes. A list goes on after a comma and a space. */
static char **
split_fields (const char *line)
{
  g_autoptr (GStrvBuilder) fields = g_strv_builder_new ();

  for (const char *c = line + strspn (line, " \t\r"); *c != '\0' && *c != '#'; c += strspn (c, " \t\r"))
    {
      g_autoptr (GString) field = g_string_new (NULL);
      gboolean is_quoted = FALSE;

      for (; *c != '\0' && (is_quoted || strchr (" \t\r#", *c) == NULL); c++)
        {
          is_quoted ^= *c == '"';
          if (*c != '"')
            g_string_append_c (field, *c);
          if (*c == ',' && !is_quoted)
            c += strspn (c + 1, " \t\r");
        }
      g_strv_builder_add (fields, field->str);
    }
  return g_strv_builder_end (fields);
}

/* Returns the length of a numeric address in bits, or 0. */
static guint
measure_address (const char *text)
{
  struct addrinfo hints = { .ai_flags = AI_NUMERICHOST }, *found = NULL;
  guint bits;

  if (text == NULL || getaddrinfo (text, NULL, &hints, &found) != 0)
    return 0;
  bits = found->ai_family == AF_INET ? 32 : 128;
  freeaddrinfo (found);
  return bits;
}

/* Returns the number of fields that the address takes, or 0 if it is invalid. */
static guint
parse_address (char **fields)
{
  const char *slash = strchr (fields[0], '/');
  g_autofree char *host = g_strndup (fields[0], strcspn (fields[0], "/"));
  guint bits = measure_address (host);

  if (slash != NULL)
    return bits != 0 && g_ascii_string_to_unsigned (slash + 1, 10, 0, bits, NULL, NULL) ? 1 : 0;
  if (bits != 0)
    return measure_address (fields[1]) == bits ? 2 : 0;
  return *host != '\0' && strchr (host, ',') == NULL ? 1 : 0;
}

/* Sets @method to its row, and @options to the first field after it. */
static gboolean
parse_rule (char **fields, guint *method, char ***options, GError **error)
{
  guint index = 3, count = g_strv_length (fields);

  if (count == 0 || !matches ("local|host(no)?(ssl|gssenc)|host", fields[0]))
    return refuse (error, _ ("invalid connection type"), count > 0 ? fields[0] : NULL);
  if (count > index && !g_str_equal (fields[0], "local"))
    {
      guint taken = parse_address (fields + index);

      if (taken == 0)
        return refuse (error, _ ("invalid address or mask"), fields[index]);
      index += taken;
    }
  if (count <= index)
    return refuse (error, _ ("a rule needs a type, a database, a user, an address unless it is local, and a method"),
                   NULL);
  *options = fields + index + 1;
  for (*method = 0; *method < G_N_ELEMENTS (methods); ++*method)
    if (g_str_equal (methods[*method].name, fields[index]))
      return TRUE;
  return refuse (error, _ ("invalid authentication method"), fields[index]);
}

static gboolean
is_ldap_complete (const char *rule)
{
  gboolean binds = matches (".*\\sldap(prefix|suffix)=.*", rule), searches = strstr (rule, "ldapbasedn=") != NULL;
  gboolean has_attribute = strstr (rule, "ldapsearchattribute=") != NULL;
  gboolean has_filter = strstr (rule, "ldapsearchfilter=") != NULL;

  return binds != searches && !(has_attribute && has_filter) && (searches || !(has_attribute || has_filter));
}

/* Returns the fields of the rule that begins at @index, and moves that to the rule's last line. */
static char **
read_rule (char **lines, guint *index)
{
  g_autoptr (GString) line = g_string_new (g_strchomp (lines[*index]));

  while (g_str_has_suffix (line->str, "\\") && lines[*index + 1] != NULL)
    g_string_append (g_string_truncate (line, line->len - 1), g_strchomp (lines[++*index]));
  return split_fields (line->str);
}

gboolean
postgresql_rules_check (const char *rule, GError **error)
{
  g_auto (GStrv) fields = split_fields (rule);
  char **options;
  guint method;

  if (!matches ("(?:\"[^\"\\n]+\"|[^\"#\\\\\\n])*", rule) || matches ("(.*[\\s,])?@.*", rule))
    return refuse (error, _ ("a rule is one line, without a comment, a backslash, an @FILE or an open quote"), NULL);
  if (!parse_rule (fields, &method, &options, error))
    return FALSE;
  for (guint i = 1; i < 3; i++)
    if (matches ("(.*,)?(/.*|(,.*)?)", fields[i]))
      return refuse (error, _ ("a name is empty, or is a regular expression that belongs in pg_hba.conf"), fields[i]);
  if (!matches (methods[method].types, fields[0]))
    return refuse (error, _ ("this method needs another connection type, or belongs in pg_hba.conf"),
                   methods[method].name);
  for (; *options != NULL; options++)
    {
      g_autofree char *name = g_strndup (*options, strcspn (*options, "="));
      gboolean is_certificate =
        g_str_equal (fields[0], "hostssl")
        && (matches ("clientcert=verify-full|clientname=[CD]N", *options)
            || (g_str_equal (*options, "clientcert=verify-ca") && !g_str_equal (methods[method].name, "cert")));

      if (!is_certificate && !matches (methods[method].options, *options))
        return refuse (error, _ ("this option is invalid, or belongs in pg_hba.conf"), name);
    }
  if (matches ("([^\"]|\"[^\"]*\")*=([^\"]|\"[^\"]*\")*,.*", rule))
    return refuse (error, _ ("put a value that has a comma in double quotes"), NULL);
  if (g_str_equal (methods[method].name, "ldap") && !is_ldap_complete (rule))
    return refuse (error, _ ("ldap needs either ldapbasedn, or ldapprefix or ldapsuffix"), NULL);
  return TRUE;
}

gboolean
postgresql_rules_check_file (const char *path, const char *text, guint *count, GError **error)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      guint number = i + 1, method;
      g_auto (GStrv) fields = read_rule (lines, &i);
      char **options;

      *count += fields[0] != NULL;
      if (fields[0] == NULL || g_str_has_prefix (fields[0], "include") || parse_rule (fields, &method, &options, error))
        continue;
      g_prefix_error (error, _ ("%s, line %u: "), path, number);
      return FALSE;
    }
  return TRUE;
}

gboolean
postgresql_rules_admit_network (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = read_rule (lines, &i);
      char **options;
      guint method;

      if (strstr (lines[i], POSTGRESQL_MARK) == NULL && parse_rule (fields, &method, &options, NULL)
          && !g_str_equal (fields[0], "local") && !g_str_equal (methods[method].name, "reject")
          && !matches ("127\\.[0-9.]+(/([89]|[0-9]{2}))?|::1(/128)?|localhost", fields[3]))
        return TRUE;
    }
  return FALSE;
}
