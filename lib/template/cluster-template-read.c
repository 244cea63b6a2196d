/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdarg.h>
#include <string.h>

#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-error.h"
#include "cluster-key-file.h"
#include "cluster-template-private.h"

/* Reads a template from its file. What is wrong there is told with the file, the section and the key. */

#define PART_MAX 16

typedef struct
{
  ClusterTemplate *template;
  const char *const *folders;
  GKeyFile *file;      /* the one that is read now: the template's own, or a part */
  const char *path;    /* its path */
  GError **error;
} Reader;

static gboolean G_GNUC_PRINTF (4, 5)
fail (Reader     *reader,
      const char *section,
      const char *key,
      const char *format,
      ...)
{
  g_autofree char *what = NULL;
  va_list arguments;

  va_start (arguments, format);
  what = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  if (key != NULL)
    /* Translators: a file, a section of it, a key in that section, and what is wrong with it. */
    g_set_error (reader->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s, [%s] %s: %s"), reader->path, section, key, what);
  else
    g_set_error (reader->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("%s, [%s]: %s"), reader->path, section, what);
  return FALSE;
}

/* A mistyped key would be no key at all. */
static gboolean
check_keys (Reader            *reader,
            const char        *section,
            const char *const *known)
{
  g_auto(GStrv) keys = g_key_file_get_keys (reader->file, section, NULL, NULL);

  for (guint i = 0; keys[i] != NULL; i++)
    if (strchr (keys[i], '[') == NULL && !g_strv_contains (known, keys[i]))
      return fail (reader, section, keys[i], _("unknown key"));
  return TRUE;
}

static char *
read_text (Reader     *reader,
           const char *section,
           const char *key)
{
  char *text = g_key_file_get_locale_string (reader->file, section, key, NULL, NULL);

  return text != NULL ? text : g_strdup ("");
}

static char **
read_list (Reader     *reader,
           const char *section,
           const char *key)
{
  return cluster_key_file_get_list (reader->file, section, key);
}

/* @words: what may stand there, in the order of an enumeration */
static gboolean
read_word (Reader            *reader,
           const char        *section,
           const char        *key,
           const char *const *words,
           guint             *value)
{
  g_autofree char *word = read_text (reader, section, key), *all = NULL;

  *value = 0;
  if (*word == '\0')
    return TRUE;
  for (guint i = 0; words[i] != NULL; i++)
    if (g_ascii_strcasecmp (words[i], word) == 0)
      {
        *value = i;
        return TRUE;
      }
  all = g_strjoinv (", ", (char **) words);
  return fail (reader, section, key, _("“%s” is not one of %s"), word, all);
}

static gboolean
read_switch (Reader     *reader,
             const char *section,
             const char *key,
             gboolean   *value)
{
  static const char *const words[] = { "false", "true", "no", "yes", "off", "on", "0", "1", NULL };
  guint index;

  if (!read_word (reader, section, key, words, &index))
    return FALSE;
  *value = index % 2 == 1;
  return TRUE;
}

/* Each `!a`, `a` or `a=word`. */
static gboolean
check_conditions (Reader     *reader,
                  const char *section,
                  char      **conditions)
{
  for (guint i = 0; conditions[i] != NULL; i++)
    {
      g_autofree char *id = g_strndup (conditions[i] + (*conditions[i] == '!'), strcspn (conditions[i] + (*conditions[i] == '!'), "="));

      if (cluster_template_find_question (reader->template, id) == NULL)
        return fail (reader, section, "When", _("question “%s” is not defined earlier in the template"), id);
    }
  return TRUE;
}

/* Only what is asked can be filled in. */
static gboolean
check_pattern (Reader     *reader,
               const char *section,
               const char *key,
               const char *pattern)
{
  g_autofree char *unknown = cluster_answers_find_unknown (reader->template, pattern);

  return unknown == NULL || fail (reader, section, key, _("“{%s}” is not a question or “{%s}”"), unknown, CLUSTER_TEMPLATE_NAME);
}

static gboolean
read_choices (Reader                  *reader,
              const char              *section,
              ClusterTemplateQuestion *question)
{
  g_auto(GStrv) values = read_list (reader, section, "Choices");

  if (question->form == CLUSTER_TEMPLATE_CHOICE && values[0] == NULL)
    return fail (reader, section, "Choices", _("at least one choice is required"));
  for (guint i = 0; values[i] != NULL; i++)
    {
      ClusterTemplateChoice *choice = g_new0 (ClusterTemplateChoice, 1);
      g_autofree char *own = g_strdup_printf ("Choice %s %s", question->id, values[i]);

      choice->value = g_strdup (values[i]);
      choice->label = g_key_file_get_locale_string (reader->file, own, "Name", NULL, NULL);
      if (choice->label == NULL)
        choice->label = g_strdup (values[i]);
      g_ptr_array_add (question->choices, choice);
    }
  return TRUE;
}

static gboolean
read_question (Reader     *reader,
               const char *section,
               const char *id)
{
  static const char *const known[] = { "Name", "Comment", "Page", "Form", "Default", "Suggestions", "When", "Needs", "Required", "Advanced", "Choices", NULL };
  static const char *const pages[] = { "address", "storage", "program", NULL }, *const forms[] = { "text", "number", "switch", "choice", "lines", NULL };
  ClusterTemplateQuestion *question;
  guint page, form;

  if (g_str_equal (id, CLUSTER_TEMPLATE_NAME) || cluster_template_find_question (reader->template, id) != NULL)
    return fail (reader, section, NULL, _("duplicate question"));
  if (!check_keys (reader, section, known) || !read_word (reader, section, "Page", pages, &page) || !read_word (reader, section, "Form", forms, &form))
    return FALSE;
  question = cluster_template_add_question (reader->template, id);
  question->label = read_text (reader, section, "Name");
  question->help = read_text (reader, section, "Comment");
  question->fallback = read_text (reader, section, "Default");
  question->suggestions = read_list (reader, section, "Suggestions");
  question->when = read_list (reader, section, "When");
  question->needs = read_list (reader, section, "Needs");
  question->page = g_key_file_has_key (reader->file, section, "Page", NULL) ? page : CLUSTER_TEMPLATE_PROGRAM;
  question->form = form;
  if (*question->label == '\0')
    return fail (reader, section, "Name", _("a display name is required"));
  return read_switch (reader, section, "Required", &question->is_required) && read_switch (reader, section, "Advanced", &question->is_advanced)
         && check_conditions (reader, section, question->when) && check_pattern (reader, section, "Default", question->fallback)
         && read_choices (reader, section, question);
}

static gboolean
read_settings (Reader     *reader,
               const char *section,
               GPtrArray  *settings)
{
  g_auto(GStrv) keys = g_key_file_get_keys (reader->file, section, NULL, NULL);

  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    {
      ClusterTemplateSetting *setting = g_new0 (ClusterTemplateSetting, 1);

      setting->name = g_strdup (keys[i]);
      setting->text = g_key_file_get_string (reader->file, section, keys[i], NULL);
      setting->list = read_list (reader, section, keys[i]);
      g_ptr_array_add (settings, setting);
      if (setting->text != NULL && !check_pattern (reader, section, keys[i], setting->text))
        return FALSE;
      for (guint j = 0; setting->list[j] != NULL; j++)
        if (!check_pattern (reader, section, keys[i], setting->list[j]))
          return FALSE;
    }
  return TRUE;
}

static gboolean
check_dependencies (Reader                  *reader,
                    const char              *section,
                    ClusterTemplateResource *resource)
{
  for (guint i = 0; resource->dependencies[i] != NULL; i++)
    {
      g_auto(GStrv) ids = g_strsplit (resource->dependencies[i], "|", -1);

      for (guint j = 0; ids[j] != NULL; j++)
        {
          ClusterTemplateResource *provider = cluster_template_find_resource (reader->template, ids[j]);

          if (provider == NULL || provider == resource)
            return fail (reader, section, "Depends", _("resource “%s” is not defined earlier in the template"), ids[j]);
        }
    }
  return TRUE;
}

static gboolean
read_resource (Reader     *reader,
               const char *section,
               const char *id)
{
  static const char *const known[] = { "Type", "NamePattern", "When", "Depends", "Check", NULL }, *const checks[] = { "nodes", "none", NULL };
  g_autofree char *common = g_strconcat ("Common ", id, NULL), *private = g_strconcat ("Properties ", id, NULL);
  ClusterTemplateResource *resource;
  guint check;

  if (cluster_template_find_resource (reader->template, id) != NULL)
    return fail (reader, section, NULL, _("duplicate resource"));
  if (!check_keys (reader, section, known) || !read_word (reader, section, "Check", checks, &check))
    return FALSE;
  resource = cluster_template_add_resource (reader->template, id);
  resource->type = read_text (reader, section, "Type");
  resource->name = read_text (reader, section, "NamePattern");
  resource->when = read_list (reader, section, "When");
  resource->dependencies = read_list (reader, section, "Depends");
  resource->is_checked = check == 0;
  if (*resource->type == '\0')
    return fail (reader, section, "Type", _("the resource type is missing"));
  if (*resource->name == '\0')
    return fail (reader, section, "NamePattern", _("the resource name is missing; use “{name}” for the name of the application"));
  if (!check_pattern (reader, section, "NamePattern", resource->name) || !check_conditions (reader, section, resource->when)
      || !check_dependencies (reader, section, resource))
    return FALSE;
  if (!read_settings (reader, common, resource->properties) || !read_settings (reader, private, resource->private_properties))
    return FALSE;
  for (guint i = 0; i < resource->properties->len; i++)
    if (cluster_blueprint_get_common_type (((ClusterTemplateSetting *) resource->properties->pdata[i])->name) == NULL)
      return fail (reader, common, ((ClusterTemplateSetting *) resource->properties->pdata[i])->name, _("a template cannot set this property"));
  return TRUE;
}

/* Choices and properties are read with what they belong to. */
static gboolean
check_owner (Reader     *reader,
             const char *section,
             const char *kind,
             const char *rest)
{
  g_autofree char *id = g_strndup (rest, strcspn (rest, " "));
  gboolean is_there = g_str_equal (kind, "Choice ") ? cluster_template_find_question (reader->template, id) != NULL
                                                    : cluster_template_find_resource (reader->template, id) != NULL;

  return is_there || fail (reader, section, NULL, _("this section refers to “%s”, which is not defined earlier in the template"), id);
}

/* That of a template counts for more than that of its parts, which are read first. */
static gboolean
read_preparation (Reader     *reader,
                  const char *section)
{
  static const char *const known[] = { "Comment", NULL };

  if (!check_keys (reader, section, known))
    return FALSE;
  g_free (reader->template->preparation);
  reader->template->preparation = read_text (reader, section, "Comment");
  return TRUE;
}

static gboolean
read_section (Reader     *reader,
              const char *section)
{
  static const char *const others[] = { "Choice ", "Common ", "Properties " };

  if (g_str_equal (section, "Template"))
    return TRUE;
  if (g_str_equal (section, "Preparation"))
    return read_preparation (reader, section);
  if (g_str_has_prefix (section, "Question "))
    return read_question (reader, section, section + strlen ("Question "));
  if (g_str_has_prefix (section, "Resource "))
    return read_resource (reader, section, section + strlen ("Resource "));
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (g_str_has_prefix (section, others[i]))
      return check_owner (reader, section, others[i], section + strlen (others[i]));
  return fail (reader, section, NULL, _("unknown section; use Template, Preparation, Question, Choice, Resource, Common or Properties"));
}

static gboolean
read_sections (Reader *reader)
{
  g_auto(GStrv) sections = g_key_file_get_groups (reader->file, NULL);

  for (guint i = 0; sections[i] != NULL; i++)
    if (!read_section (reader, sections[i]))
      return FALSE;
  return TRUE;
}

static GKeyFile *
load (const char  *path,
      GError     **error)
{
  static const char *const words[] = {
    "Template", "Preparation", "Question", "Choice", "Resource", "Common", "Properties", "Name", "Comment", "Icon", "Category", "Parts", "Page", "Form",
    "Default", "Suggestions", "When", "Needs", "Required", "Advanced", "Choices", "Type", "NamePattern", "Depends", "Check", NULL,
  };
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autoptr(GError) cause = NULL;

  if (cluster_key_file_read (file, path, words, &cause))
    return g_steal_pointer (&file);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, cause->message);
  return NULL;
}

static char *
find_part (Reader     *reader,
           const char *name)
{
  g_autofree char *folder = g_path_get_dirname (reader->template->path), *file = g_strconcat (name, ".part", NULL);
  char *path = g_build_filename (folder, file, NULL);

  for (guint i = 0; !g_file_test (path, G_FILE_TEST_EXISTS); i++)
    {
      g_free (path);
      if (reader->folders == NULL || reader->folders[i] == NULL)
        return NULL;
      path = g_build_filename (reader->folders[i], file, NULL);
    }
  return path;
}

/* What many templates ask alike is in files of its own, which may have parts, too. */
static gboolean
read_parts (Reader *reader,
            guint   depth)
{
  static const char *const known[] = { "Parts", NULL };
  g_auto(GStrv) parts = read_list (reader, "Template", "Parts");
  GKeyFile *own = reader->file;
  const char *own_path = reader->path;

  if (g_strv_length (parts) > PART_MAX || depth > PART_MAX)
    return fail (reader, "Template", "Parts", _("at most %d parts are allowed"), PART_MAX);
  if (depth > 0 && g_key_file_has_group (reader->file, "Template") && !check_keys (reader, "Template", known))
    return FALSE;
  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autofree char *path = strchr (parts[i], '/') == NULL ? find_part (reader, parts[i]) : NULL;
      g_autoptr(GKeyFile) file = NULL;
      gboolean is_read;

      if (path == NULL)
        return fail (reader, "Template", "Parts", _("%s.part was not found in the template directories"), parts[i]);
      file = load (path, reader->error);
      if (file == NULL)
        return FALSE;
      reader->file = file;
      reader->path = path;
      is_read = read_parts (reader, depth + 1) && read_sections (reader);
      reader->file = own;
      reader->path = own_path;
      if (!is_read)
        return FALSE;
    }
  return TRUE;
}

/* What a question needs may come after it. */
static gboolean
check_needs (Reader *reader)
{
  for (guint i = 0; i < reader->template->questions->len; i++)
    {
      ClusterTemplateQuestion *question = reader->template->questions->pdata[i];
      g_autofree char *section = g_strconcat ("Question ", question->id, NULL);

      for (guint j = 0; question->needs[j] != NULL; j++)
        {
          g_auto(GStrv) ids = g_strsplit (question->needs[j], "|", -1);

          for (guint k = 0; ids[k] != NULL; k++)
            if (cluster_template_find_question (reader->template, ids[k]) == NULL)
              return fail (reader, section, "Needs", _("question “%s” is not defined"), ids[k]);
        }
    }
  return TRUE;
}

static gboolean
read_head (Reader *reader)
{
  static const char *const known[] = { "Name", "Comment", "Icon", "Category", "Parts", "Required", NULL };
  ClusterTemplate *template = reader->template;

  if (!g_key_file_has_group (reader->file, "Template"))
    return fail (reader, "Template", NULL, _("this section is missing"));
  if (!check_keys (reader, "Template", known))
    return FALSE;
  template->label = read_text (reader, "Template", "Name");
  template->help = read_text (reader, "Template", "Comment");
  template->icon = g_key_file_get_string (reader->file, "Template", "Icon", NULL);
  template->category = read_text (reader, "Template", "Category");
  return *template->label != '\0' || fail (reader, "Template", "Name", _("a display name is required"));
}

/* Questions of a part that this template cannot do without. */
static gboolean
mark_required (Reader *reader)
{
  g_auto(GStrv) required = read_list (reader, "Template", "Required");

  for (guint i = 0; required[i] != NULL; i++)
    {
      ClusterTemplateQuestion *question = cluster_template_find_question (reader->template, required[i]);

      if (question == NULL)
        return fail (reader, "Template", "Required", _("question “%s” is not defined"), required[i]);
      question->is_required = TRUE;
    }
  return TRUE;
}

/**
 * cluster_template_read:
 * @path: its file
 * @folders: (nullable): where its parts may be besides its own folder
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: it cannot be read, or is wrong: with file, section and key
 *
 * Returns: (transfer full) (nullable): the template, in the language of the user
 */
ClusterTemplate *
cluster_template_read (const char         *path,
                       const char *const  *folders,
                       GError            **error)
{
  g_autoptr(ClusterTemplate) template = cluster_template_new ();
  g_autoptr(GKeyFile) file = load (path, error);
  Reader reader = { .template = template, .folders = folders, .file = file, .path = path, .error = error };
  char *end;

  if (file == NULL)
    return NULL;
  template->path = g_strdup (path);
  template->id = g_path_get_basename (path);
  end = strrchr (template->id, '.');
  if (end != NULL)
    *end = '\0';
  if (!read_head (&reader) || !read_parts (&reader, 0) || !read_sections (&reader) || !check_needs (&reader) || !mark_required (&reader))
    return NULL;
  if (template->resources->len > 0)
    return g_steal_pointer (&template);
  fail (&reader, "Resource …", NULL, _("the template must define at least one resource"));
  return NULL;
}
