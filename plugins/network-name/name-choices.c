/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-reply.h"
#include "cluster-review-private.h"
#include "name-choices.h"
#include "name-query.h"

/* The second words of the lines of /etc/resolv.conf that begin with @keyword */
static void
add_from_resolver (GVariantBuilder *choices,
                   const char      *keyword,
                   const char      *description)
{
  g_autofree char *text = NULL;
  g_auto(GStrv) lines = NULL;

  if (!g_file_get_contents ("/etc/resolv.conf", &text, NULL, NULL))
    return;
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto(GStrv) words = g_strsplit_set (g_strstrip (lines[i]), " \t", -1);

      if (words[0] == NULL || !g_str_equal (words[0], keyword))
        continue;
      for (guint j = 1; words[j] != NULL; j++)
        if (*words[j] != '\0')
          cluster_reply_add_choice (choices, words[j], description);
    }
}

/**
 * name_choices_list:
 * @input: `property` s: `Server` or `Zone`
 * @output: (out): `choices` aa{sv}, each with `value` and `description`: what this node's resolver uses
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: no choices for that property
 *
 * Returns: %CLUSTER_RESOURCE_DONE or %CLUSTER_RESOURCE_FAILED
 */
ClusterResourceResult
name_choices_list (GVariant  *input,
                   GVariant **output,
                   GError   **error)
{
  g_auto(GVariantBuilder) choices = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  const char *property = "Server";

  g_variant_lookup (input, "property", "&s", &property);
  if (g_str_equal (property, "Server"))
    add_from_resolver (&choices, "nameserver", _("DNS server used by this node"));
  else if (g_str_equal (property, "Zone"))
    {
      add_from_resolver (&choices, "domain", _("domain of this node"));
      add_from_resolver (&choices, "search", _("search domain of this node"));
    }
  else
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("no choices are available for '%.64s', only for Server and Zone"), property);
      return CLUSTER_RESOURCE_FAILED;
    }
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices)));
  return CLUSTER_RESOURCE_DONE;
}

static void
check_file (GVariantBuilder *problems,
            const char      *property,
            const char      *path)
{
  if (path != NULL && access (path, R_OK) < 0)
    cluster_reply_add_problem (problems, property, _("cannot read '%s' on this node: %s"), path, g_strerror (errno));
}

/* Returns @path (nullable), unless @review (nullable) need not find it. */
static const char *
get_expected (ClusterReview *review, const char *path)
{
  return review != NULL && path != NULL && cluster_review_may_lack_path (review, path) ? NULL : path;
}

static void
check_installed (GVariantBuilder *problems, const NameOptions *options, ClusterReview *review)
{
  g_autofree char *program = g_find_program_in_path ("nsupdate");

  check_file (problems, "KeyFile", get_expected (review, options->key_file));
  check_file (problems, "Keytab", get_expected (review, options->keytab));
  if (options->name != NULL && program == NULL)
    cluster_reply_add_problem (problems, "Publish", _("nsupdate is not installed on this node; install bind9-dnsutils"));
}

void
name_choices_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr(NameOptions) options = name_options_read (resource, NULL);
  GVariantBuilder problems;

  if (options == NULL)
    return;
  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  check_installed (&problems, options, review);
  cluster_review_add_problems (review, g_variant_builder_end (&problems), CLUSTER_REVIEW_OBSTACLE);
}

/* What this node lacks, or what the name leads to now. @free, @message: (out): only when there is no problem */
static void
check_here (GVariantBuilder   *problems,
            const NameOptions *options,
            gboolean          *is_free,
            char             **message)
{
  g_auto(GStrv) addresses = NULL;
  g_autofree char *text = NULL;
  g_autoptr(GError) error = NULL;

  check_installed (problems, options, NULL);
  if (options->name == NULL)
    return;
  addresses = name_query_addresses (options, NULL, &error);
  if (addresses == NULL)
    {
      cluster_reply_add_problem (problems, "Server", "%s", error->message);
      return;
    }
  *is_free = *addresses == NULL || name_query_is_same (options, addresses);
  text = g_strjoinv (", ", addresses);
  if (*addresses == NULL)
    *message = g_strdup_printf (_("'%s' does not resolve to any address"), options->name);
  else
    *message = g_strdup_printf (_("'%s' resolves to %s"), options->name, text);
}

static ClusterResourceResult
answer_problems (GVariant  *input,
                 gboolean   is_local,
                 GVariant **output)
{
  g_auto(GVariantBuilder) problems = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GError) error = NULL;
  const char *property = NULL;
  g_autoptr(NameOptions) options = name_options_parse (input, &property, &error);
  g_autofree char *message = NULL;
  gboolean is_free = FALSE;
  GVariantDict answer;

  if (options == NULL)
    cluster_reply_add_problem (&problems, property, "%s", error->message);
  else if (is_local)
    check_here (&problems, options, &is_free, &message);
  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert_value (&answer, "problems", g_variant_builder_end (&problems));
  if (message != NULL)
    {
      g_variant_dict_insert (&answer, "free", "b", is_free);
      g_variant_dict_insert (&answer, "message", "s", message);
    }
  *output = g_variant_ref_sink (g_variant_dict_end (&answer));
  return CLUSTER_RESOURCE_DONE;
}

/**
 * name_choices_validate:
 * @input: properties
 * @output: (out): `problems` aa{sv}
 * @error: not set
 *
 * Looks for what is wrong on every node.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
name_choices_validate (GVariant  *input,
                       GVariant **output,
                       GError   **error)
{
  return answer_problems (input, FALSE, output);
}

/**
 * name_choices_check:
 * @input: properties
 * @output: (out): `problems` aa{sv}; when the name can be asked for: `free` b and `message` s
 * @error: not set
 *
 * Looks also for what is missing on this node, and asks DNS what the name leads to now. Nothing is changed there.
 *
 * Returns: %CLUSTER_RESOURCE_DONE
 */
ClusterResourceResult
name_choices_check (GVariant  *input,
                    GVariant **output,
                    GError   **error)
{
  return answer_problems (input, TRUE, output);
}
