/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fnmatch.h>
#include <gio/gunixmounts.h>
#include <pwd.h>
#include <string.h>

#include "service-survey.h"

#define SET_MAX 2000
#define IN_HOMES_MAX 16
#define SEPARATORS " \t\r\n\"';:,=|@()[]<>"
#define NOBODY 65534

void
service_survey_init (ServiceSurvey *self)
{
  *self = (ServiceSurvey){
    .mounts = g_unix_mounts_get (NULL),
    .skipped = service_set_new (),
    .names = service_set_new (),
    .packages = service_set_new (),
    .shipped = service_set_new (),
    .arguments = service_set_new (),
    .mentions = service_set_new (),
    .configuration = service_set_new (),
    .data = service_set_new (),
    .written = service_set_new (),
    .outputs = service_set_new (),
    .kept = service_set_new (),
    .linked = service_set_new (),
    .code = service_set_new (),
    .switches = service_set_new (),
    .in_homes = service_set_new (),
    .users = service_set_new (),
    .pids = g_array_new (FALSE, FALSE, sizeof (int)),
    .published = g_array_new (FALSE, FALSE, sizeof (guint16)),
    .sockets = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .uids = g_hash_table_new (NULL, NULL),
    .numbers = g_hash_table_new (NULL, NULL),
  };
}

void
service_survey_clear (ServiceSurvey *self)
{
  GPtrArray *arrays[] = { self->family,    self->skipped,  self->names,         self->packages, self->shipped,
                          self->arguments, self->mentions, self->configuration, self->data,     self->users,
                          self->written,   self->in_homes, self->outputs,       self->kept,     self->linked,
                          self->code,      self->switches };

  for (guint i = 0; i < G_N_ELEMENTS (arrays); i++)
    g_clear_pointer (&arrays[i], g_ptr_array_unref);
  g_clear_pointer (&self->test, g_free);
  g_list_free_full (self->mounts, (GDestroyNotify) g_unix_mount_free);
  g_clear_pointer (&self->pids, g_array_unref);
  g_clear_pointer (&self->published, g_array_unref);
  g_clear_pointer (&self->sockets, g_hash_table_unref);
  g_clear_pointer (&self->uids, g_hash_table_unref);
  g_clear_pointer (&self->numbers, g_hash_table_unref);
}

/* Adds the user @name, or @uid if @name is NULL. */
void
service_survey_add_user (ServiceSurvey *self, const char *name, guint uid)
{
  struct passwd entry, *found = NULL;
  char buffer[4096];

  if (name != NULL)
    getpwnam_r (name, &entry, buffer, sizeof buffer, &found);
  else if (!g_hash_table_contains (self->uids, GUINT_TO_POINTER (uid)))
    getpwuid_r (uid, &entry, buffer, sizeof buffer, &found);
  if (found == NULL || found->pw_uid == 0 || found->pw_uid == NOBODY)
    return;
  g_hash_table_add (self->uids, GUINT_TO_POINTER (found->pw_uid));
  /* systemd's range for DynamicUser=. Such a user exists only where the unit runs. */
  if (found->pw_uid < 0xEF00 || found->pw_uid > 0xFFEF)
    service_set_add (self->users, found->pw_name);
}

/* Whether @file_name begins with the same word as a unit or a package, as "bind" does for "bind9". */
gboolean
service_survey_is_named (const ServiceSurvey *self, const char *file_name)
{
  gsize length = strspn (file_name, G_CSET_a_2_z);

  for (guint i = 0; length > 0 && i < self->names->len; i++)
    if (strspn (self->names->pdata[i], G_CSET_a_2_z) == length
        && strncmp (self->names->pdata[i], file_name, length) == 0)
      return TRUE;
  return FALSE;
}

/* Adds the absolute paths outside the comments of @text to @paths, each up to its first variable or wildcard. */
void
service_survey_scan (ServiceSurvey *self, const char *text, GPtrArray *paths)
{
  for (const char *at = text; *at != '\0';)
    {
      gsize length = strcspn (at, SEPARATORS);
      gboolean begins_word = at == text || g_ascii_isspace (at[-1]);

      if (*at == '#' || (begins_word && (*at == ';' || g_str_has_prefix (at, "//"))))
        length = strcspn (at, "\n");
      else if (g_str_has_prefix (at, "///")) /* as in sqlite:///srv/app.db */
        length = strspn (at, "/") - 1;
      else if (*at == '/' && g_ascii_isalnum (at[1]))
        {
          g_autofree char *word = g_strndup (at, strcspn (at, SEPARATORS "%$*?{"));
          g_autofree char *path = g_canonicalize_filename (word, "/");

          service_set_add (paths, path);
        }
      else if (length == 5 && strspn (at, G_CSET_DIGITS) == length)
        g_hash_table_add (self->numbers, GUINT_TO_POINTER (g_ascii_strtoull (at, NULL, 10)));
      at += MAX (length, 1);
    }
}

/* Adds the paths in @word, which systemd has split off a setting. A path that exists may contain any character. */
void
service_survey_add_argument (ServiceSurvey *self, const char *word)
{
  const char *start = strchr (word, '/');
  g_autofree char *path = start != NULL ? g_canonicalize_filename (start, "/") : NULL;
  gboolean is_value = start == word || (start != NULL && (start[-1] == '=' || strchr ("-!", *word) != NULL));

  if (is_value && path[1] != '\0' && !service_set_covers (self->skipped, path)
      && g_file_test (path, G_FILE_TEST_EXISTS))
    service_set_add (self->arguments, path);
  else
    service_survey_scan (self, word, self->arguments);
}

/* Finds NAME in ~/NAME, %h/NAME, $HOME/NAME and /home/%u/NAME, and in a setting such as "home_mailbox = NAME". */
void
service_survey_scan_homes (ServiceSurvey *self, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new ("(?:#|^[ \\t]*(?:;|//)).*|(?:(?:~|%h|[$%]\\{?home\\}?|/home/[%$*][^/\\s]*)/"
                                          "|^home_\\w+ *= *)(\\w[\\w.-]*)",
                                          G_REGEX_CASELESS | G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (regex, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *name = g_match_info_fetch (match, 1);

      if (name != NULL && self->in_homes->len < IN_HOMES_MAX)
        service_set_add (self->in_homes, name);
    }
}

GPtrArray *
service_set_new (void)
{
  return g_ptr_array_new_with_free_func (g_free);
}

void
service_set_add (GPtrArray *set, const char *text)
{
  if (*text != '\0' && set->len < SET_MAX && g_utf8_validate (text, -1, NULL)
      && !g_ptr_array_find_with_equal_func (set, text, g_str_equal, NULL))
    g_ptr_array_add (set, g_strdup (text));
}

/* Adds @path to a set in which a directory stands for its contents. */
void
service_set_add_tree (GPtrArray *set, const char *path)
{
  if (service_set_covers (set, path))
    return;
  for (guint i = set->len; i > 0; i--)
    if (service_path_is_within (set->pdata[i - 1], path))
      g_ptr_array_remove_index (set, i - 1);
  service_set_add (set, path);
}

gboolean
service_set_covers (const GPtrArray *set, const char *path)
{
  for (guint i = 0; i < set->len; i++)
    if (service_path_is_within (path, set->pdata[i]))
      return TRUE;
  return FALSE;
}

static int
compare_cb (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

/* Sorts @set, and returns it as a floating `as`. */
GVariant *
service_set_to_variant (GPtrArray *set)
{
  g_ptr_array_sort (set, compare_cb);
  return g_variant_new_strv ((const char *const *) set->pdata, set->len);
}

gboolean
service_path_is_within (const char *path, const char *top)
{
  gsize length = strlen (top);

  return strncmp (path, top, length) == 0 && (path[length] == '\0' || path[length] == '/');
}

/* Whether one of @patterns matches @path or a directory above it. */
gboolean
service_path_matches (const char *path, const char *const *patterns)
{
  for (guint i = 0; patterns[i] != NULL; i++)
    if (fnmatch (patterns[i], path, FNM_LEADING_DIR) == 0)
      return TRUE;
  return FALSE;
}

/* Returns the first @depth components of the absolute @path. */
char *
service_path_cut (const char *path, guint depth)
{
  const char *end = path;

  for (guint i = 0; i < depth && *end != '\0'; i++)
    end = strchrnul (end + 1, '/');
  return g_strndup (path, end - path);
}
