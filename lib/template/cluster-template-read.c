/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-answers.h"
#include "cluster-blueprint.h"
#include "cluster-error.h"
#include "cluster-key-file.h"
#include "cluster-template-group.h"
#include "cluster-template-private.h"
#include "cluster-template-required.h"

/* Reads a template from its file. What is wrong there is told with the file, the section and the key. */

#define PART_MAX 16

static gboolean
read_choices (ClusterReader           *reader,
              const char              *section,
              ClusterTemplateQuestion *question)
{
  g_auto(GStrv) values = cluster_key_file_get_list (reader->file, section, "Choices");

  if (question->form == CLUSTER_TEMPLATE_CHOICE && values[0] == NULL)
    return cluster_reader_fail (reader, section, "Choices", _("at least one choice is required"));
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
read_question (ClusterReader *reader,
               const char    *section,
               const char    *id)
{
  static const char *const known[] = { "Name", "Comment", "Page", "Form", "Default", "Suggestions", "When", "Needs", "Required", "Advanced", "Choices", "Secret", NULL };
  static const char *const pages[] = { "address", "storage", "program", NULL }, *const forms[] = { "text", "number", "switch", "choice", "lines", "words", NULL };
  ClusterTemplateQuestion *question;
  guint page, form;

  if (g_str_equal (id, CLUSTER_TEMPLATE_NAME) || cluster_template_find_question (reader->template, id) != NULL)
    return cluster_reader_fail (reader, section, NULL, _("duplicate question"));
  if (!cluster_reader_check_keys (reader, section, known) || !cluster_reader_get_word (reader, section, "Page", pages, &page) || !cluster_reader_get_word (reader, section, "Form", forms, &form))
    return FALSE;
  question = cluster_template_add_question (reader->template, id);
  question->label = cluster_reader_get_text (reader, section, "Name");
  question->help = cluster_reader_get_text (reader, section, "Comment");
  question->fallback = cluster_reader_get_text (reader, section, "Default");
  question->suggestions = cluster_key_file_get_list (reader->file, section, "Suggestions");
  question->when = cluster_key_file_get_list (reader->file, section, "When");
  question->needs = cluster_key_file_get_list (reader->file, section, "Needs");
  question->page = g_key_file_has_key (reader->file, section, "Page", NULL) ? page : CLUSTER_TEMPLATE_PROGRAM;
  question->form = form;
  if (*question->label == '\0')
    return cluster_reader_fail (reader, section, "Name", _("a display name is required"));
  return cluster_reader_get_switch (reader, section, "Required", &question->is_required) && cluster_reader_get_switch (reader, section, "Advanced", &question->is_advanced)
         && cluster_reader_get_switch (reader, section, "Secret", &question->is_secret)
         && cluster_reader_check_conditions (reader, section, question->when) && cluster_reader_check_pattern (reader, section, "Default", question->fallback)
         && read_choices (reader, section, question);
}

static gboolean
check_dependencies (ClusterReader           *reader,
                    const char              *section,
                    const char              *key,
                    char                   **clauses,
                    ClusterTemplateResource *resource)
{
  for (guint i = 0; clauses[i] != NULL; i++)
    {
      g_auto(GStrv) ids = g_strsplit (clauses[i], "|", -1);

      for (guint j = 0; ids[j] != NULL; j++)
        {
          ClusterTemplateResource *provider = cluster_template_find_resource (reader->template, ids[j]);

          if (provider == NULL || provider == resource)
            return cluster_reader_fail (reader, section, key, _("resource “%s” is not defined earlier in the template"), ids[j]);
          if (*provider->each != '\0')
            return cluster_reader_fail (reader, section, key, _("“%s” can be several resources"), ids[j]);
          if (provider->group != resource->group)
            return cluster_reader_fail (reader, section, key, _("resource “%s” is in another group"), ids[j]);
        }
    }
  return TRUE;
}

static gboolean
read_common (ClusterReader *reader,
             const char    *section,
             GPtrArray     *settings)
{
  if (!cluster_reader_get_conditional_settings (reader, section, settings))
    return FALSE;
  for (guint i = 0; i < settings->len; i++)
    if (cluster_blueprint_get_common_type (((ClusterTemplateSetting *) settings->pdata[i])->name) == NULL)
      return cluster_reader_fail (reader, section, ((ClusterTemplateSetting *) settings->pdata[i])->name, _("a template cannot set this property"));
  return TRUE;
}

static GKeyFile *load (const char  *path,
                       GError     **error);
static char *find_part (ClusterReader *reader,
                        const char    *name);

/* Reads the section @name and the sections "@name LABEL", in file order. */
static gboolean
read_labeled (ClusterReader *reader,
              const char    *name,
              GPtrArray     *settings)
{
  g_auto(GStrv) sections = g_key_file_get_groups (reader->file, NULL);
  g_autofree char *prefix = g_strconcat (name, " ", NULL);

  for (guint i = 0; sections[i] != NULL; i++)
    if ((g_str_equal (sections[i], name) || g_str_has_prefix (sections[i], prefix)) && !read_common (reader, sections[i], settings))
      return FALSE;
  return TRUE;
}

/* The key Include names parts whose Common sections apply to one resource. */
static gboolean
read_included (ClusterReader *reader,
               const char    *section,
               GPtrArray     *settings)
{
  g_auto(GStrv) parts = cluster_key_file_get_list (reader->file, section, "Include");

  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autofree char *path = strchr (parts[i], '/') == NULL ? find_part (reader, parts[i]) : NULL;
      g_autoptr(GKeyFile) file = path != NULL ? load (path, reader->error) : NULL;
      ClusterReader part = *reader;

      if (path == NULL)
        return cluster_reader_fail (reader, section, "Include", _("%s.part was not found in the template directories"), parts[i]);
      part.file = file;
      part.path = path;
      if (file == NULL || !read_labeled (&part, "Common", settings))
        return FALSE;
    }
  return TRUE;
}

static gboolean
read_resource (ClusterReader *reader,
               const char    *section,
               const char    *id)
{
  static const char *const known[] = { "Type", "NamePattern", "When", "Depends", "Check", "Group", "Generate", "Provides", "Include", "Each", NULL }, *const checks[] = { "nodes", "none", NULL };
  g_autofree char *common = g_strconcat ("Common ", id, NULL), *private = g_strconcat ("Properties ", id, NULL);
  ClusterTemplateResource *resource;
  guint check;

  if (cluster_template_find_resource (reader->template, id) != NULL)
    return cluster_reader_fail (reader, section, NULL, _("duplicate resource"));
  if (!cluster_reader_check_keys (reader, section, known) || !cluster_reader_get_word (reader, section, "Check", checks, &check))
    return FALSE;
  resource = cluster_template_add_resource (reader->template, id);
  resource->type = cluster_reader_get_text (reader, section, "Type");
  resource->name = cluster_reader_get_text (reader, section, "NamePattern");
  resource->when = cluster_key_file_get_list (reader->file, section, "When");
  resource->dependencies = cluster_key_file_get_list (reader->file, section, "Depends");
  resource->provides = cluster_key_file_get_list (reader->file, section, "Provides");
  resource->generated = cluster_key_file_get_list (reader->file, section, "Generate");
  resource->each = cluster_reader_get_text (reader, section, "Each");
  resource->is_checked = check == 0;
  if (*resource->each != '\0' && cluster_template_find_question (reader->template, resource->each) == NULL)
    return cluster_reader_fail (reader, section, "Each", _("question “%s” is not defined"), resource->each);
  if (*resource->type == '\0')
    return cluster_reader_fail (reader, section, "Type", _("the resource type is missing"));
  if (*resource->name == '\0')
    return cluster_reader_fail (reader, section, "NamePattern", _("the resource name is missing; use “{name}” for the name of the application"));
  if (!cluster_reader_check_pattern (reader, section, "NamePattern", resource->name) || !cluster_reader_check_conditions (reader, section, resource->when)
      || !cluster_template_group_read_membership (reader, section, resource) || !check_dependencies (reader, section, "Depends", resource->dependencies, resource)
      || !check_dependencies (reader, section, "Provides", resource->provides, resource))
    return FALSE;
  return read_included (reader, section, resource->properties) && read_labeled (reader, common, resource->properties)
         && cluster_reader_get_settings (reader, private, resource->private_properties);
}

/* Choices and properties are read with what they belong to. */
static gboolean
check_owner (ClusterReader *reader,
             const char    *section,
             const char    *kind,
             const char    *rest)
{
  g_autofree char *id = g_strndup (rest, strcspn (rest, " "));
  gboolean is_there = g_str_equal (kind, "Choice ") ? cluster_template_find_question (reader->template, id) != NULL
                                                    : cluster_template_find_resource (reader->template, id) != NULL;
  g_autofree char *owner = g_strconcat ("Resource ", id, NULL);

  if (!is_there)
    return cluster_reader_fail (reader, section, NULL, _("this section refers to “%s”, which is not defined earlier in the template"), id);
  if (!g_str_equal (kind, "Choice ") && !g_key_file_has_group (reader->file, owner))
    return cluster_reader_fail (reader, section, NULL, _("this section must be in the same file as [%s]"), owner);
  return !g_str_equal (kind, "Properties ") || g_str_equal (id, rest) || cluster_reader_fail (reader, section, NULL, _("only a Common section can have a label"));
}

/* That of a template counts for more than that of its parts, which are read first. */
static gboolean
read_preparation (ClusterReader *reader,
                  const char    *section)
{
  static const char *const known[] = { "Comment", NULL };

  if (!cluster_reader_check_keys (reader, section, known))
    return FALSE;
  g_free (reader->template->preparation);
  reader->template->preparation = cluster_reader_get_text (reader, section, "Comment");
  return TRUE;
}

/* Replaces the defaults of earlier questions, such as those of a part. */
static gboolean
read_defaults (ClusterReader *reader,
               const char    *section)
{
  g_auto(GStrv) ids = g_key_file_get_keys (reader->file, section, NULL, NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      ClusterTemplateQuestion *question = cluster_template_find_question (reader->template, ids[i]);

      if (question == NULL)
        return cluster_reader_fail (reader, section, ids[i], _("question “%s” is not defined"), ids[i]);
      g_free (question->fallback);
      question->fallback = cluster_reader_get_text (reader, section, ids[i]);
      if (!cluster_reader_check_pattern (reader, section, ids[i], question->fallback))
        return FALSE;
    }
  return TRUE;
}

static gboolean
read_section (ClusterReader *reader,
              const char    *section)
{
  static const char *const others[] = { "Choice ", "Common ", "Properties " };

  if (g_str_equal (section, "Template") || g_str_equal (section, "Requirement"))
    return TRUE;
  if (g_str_equal (section, "Preparation"))
    return read_preparation (reader, section);
  if (g_str_equal (section, "Defaults"))
    return read_defaults (reader, section);
  if (g_str_equal (section, "Common"))
    return read_common (reader, section, reader->template->resource_properties);
  if (g_str_equal (section, "Group") || g_str_has_prefix (section, "Group "))
    return cluster_template_group_read (reader, section);
  if (g_str_has_prefix (section, "Question "))
    return read_question (reader, section, section + strlen ("Question "));
  if (g_str_has_prefix (section, "Resource "))
    return read_resource (reader, section, section + strlen ("Resource "));
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (g_str_has_prefix (section, others[i]))
      return check_owner (reader, section, others[i], section + strlen (others[i]));
  return cluster_reader_fail (reader, section, NULL, _("unknown section; use Template, Preparation, Question, Choice, Group, Resource, Common or Properties"));
}

static gboolean
read_sections (ClusterReader *reader)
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
    "Default", "Suggestions", "When", "Needs", "Required", "Advanced", "Choices", "Type", "NamePattern", "Depends", "Check",
    "Secret", "Group", "DependsOn", "Generate", "Provides", "Include", "Each", "Defaults", "Requirement", NULL,
  };
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autoptr(GError) cause = NULL;

  if (cluster_key_file_read (file, path, words, &cause))
    {
      cluster_key_file_remove_comments (file);
      return g_steal_pointer (&file);
    }
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, cause->message);
  return NULL;
}

static char *
find_part (ClusterReader *reader,
           const char    *name)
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
read_parts (ClusterReader *reader,
            guint          depth)
{
  static const char *const known[] = { "Parts", NULL };
  g_auto(GStrv) parts = cluster_key_file_get_list (reader->file, "Template", "Parts");
  GKeyFile *own = reader->file;
  const char *own_path = reader->path;

  if (g_strv_length (parts) > PART_MAX || depth > PART_MAX)
    return cluster_reader_fail (reader, "Template", "Parts", _("at most %d parts are allowed"), PART_MAX);
  if (depth > 0 && g_key_file_has_group (reader->file, "Template") && !cluster_reader_check_keys (reader, "Template", known))
    return FALSE;
  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autofree char *path = strchr (parts[i], '/') == NULL ? find_part (reader, parts[i]) : NULL;
      g_autoptr(GKeyFile) file = NULL;
      gboolean is_read;

      if (path == NULL)
        return cluster_reader_fail (reader, "Template", "Parts", _("%s.part was not found in the template directories"), parts[i]);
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
check_needs (ClusterReader *reader)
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
              return cluster_reader_fail (reader, section, "Needs", _("question “%s” is not defined"), ids[k]);
        }
    }
  return TRUE;
}

static gboolean
read_head (ClusterReader *reader)
{
  static const char *const known[] = { "Name", "Comment", "Icon", "Category", "Parts", "Required", NULL };
  ClusterTemplate *template = reader->template;

  if (!g_key_file_has_group (reader->file, "Template"))
    return cluster_reader_fail (reader, "Template", NULL, _("this section is missing"));
  if (!cluster_reader_check_keys (reader, "Template", known))
    return FALSE;
  template->label = cluster_reader_get_text (reader, "Template", "Name");
  template->help = cluster_reader_get_text (reader, "Template", "Comment");
  template->icon = g_key_file_get_string (reader->file, "Template", "Icon", NULL);
  template->category = cluster_reader_get_text (reader, "Template", "Category");
  return *template->label != '\0' || cluster_reader_fail (reader, "Template", "Name", _("a display name is required"));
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
  ClusterReader reader = { .template = template, .folders = folders, .file = file, .path = path, .error = error };
  char *end;

  if (file == NULL)
    return NULL;
  template->path = g_strdup (path);
  template->id = g_path_get_basename (path);
  end = strrchr (template->id, '.');
  if (end != NULL)
    *end = '\0';
  if (!read_head (&reader) || !read_parts (&reader, 0) || !read_sections (&reader) || !check_needs (&reader) || !cluster_template_required_read (&reader))
    return NULL;
  if (template->resources->len > 0)
    return g_steal_pointer (&template);
  cluster_reader_fail (&reader, "Resource …", NULL, _("the template must define at least one resource"));
  return NULL;
}
