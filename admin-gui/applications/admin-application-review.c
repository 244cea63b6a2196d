/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-aim.h"
#include "admin-application-pages.h"
#include "admin-command-group.h"
#include "admin-plain.h"
#include "admin-sketch.h"

/* The last step of the wizard that makes an application: what it will be, what the nodes think of it, and the commands that do the same. */

typedef struct
{
  AdminAnswers *answers;  /* (owned) */
  AdminTrial *trial;      /* (owned) */
  GtkWidget *picture;
  GtkWidget *sketch;
  GtkWidget *remarks;
  GtkWidget *remark;
  GtkWidget *commands;
} Review;

static void
free_review (gpointer data)
{
  Review *review = data;

  g_object_unref (review->answers);
  g_object_unref (review->trial);
  g_free (review);
}

static char **
list_types (AdminAnswers           *answers,
            const ClusterBlueprint *blueprint)
{
  ClusterClient *client = admin_answers_get_client (answers);
  g_autoptr(GStrvBuilder) names = g_strv_builder_new ();

  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const char *name = ((ClusterBlueprintResource *) blueprint->resources->pdata[i])->from->type;
      ClusterResourceType *type = client != NULL ? cluster_client_find_resource_type (client, name) : NULL;

      g_strv_builder_add (names, type != NULL ? cluster_resource_type_get_display_name (type) : name);
    }
  return g_strv_builder_end (names);
}

/* A file system that only the primary mounts is on storage that the clone replicates. */
static gboolean
replicates_storage (const ClusterBlueprint *blueprint)
{
  gboolean is_primary_only = FALSE;

  for (guint i = 0; i < blueprint->resources->len && !is_primary_only; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];

      if (g_str_equal (resource->from->type, "file-system"))
        g_variant_lookup (resource->properties, "PrimaryOnly", "b", &is_primary_only);
    }
  return is_primary_only;
}

/* A new group belongs to the node that was asked for it. */
static char *
describe_place (AdminAnswers           *answers,
                const ClusterBlueprint *blueprint)
{
  ClusterClient *client = admin_answers_get_client (answers);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  g_autoptr(GVariant) path = cluster != NULL ? cluster_object_get_value (CLUSTER_OBJECT (cluster), "LocalNode") : NULL;
  ClusterObject *node = path != NULL ? cluster_client_get_object (client, g_variant_get_string (path, NULL)) : NULL;
  gboolean is_clone = FALSE;

  if (replicates_storage (blueprint))
    return g_strdup (_("The application will run on the node with the primary copy of its storage. Nothing changes until you create it. If any part cannot be created, nothing is."));
  if (blueprint->properties != NULL && g_variant_lookup (blueprint->properties, "Clone", "b", &is_clone) && is_clone)
    return g_strdup (_("The application will run on several nodes at once. Nothing changes until you create it. If any part cannot be created, nothing is."));
  return node != NULL ? g_strdup_printf (_("The application will start on %s. Nothing changes until you create it. If any part cannot be created, nothing is."), cluster_object_get_name (node))
                      : g_strdup (_("Nothing changes until you create the application. If any part cannot be created, nothing is."));
}

static void
show_remarks (Review *review)
{
  const ClusterTemplate *template = admin_answers_get_template (review->answers);
  g_autoptr(GString) text = g_string_new (NULL);

  for (guint i = 0; template != NULL && i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];
      g_autofree char *said = NULL;

      if (admin_trial_judge (review->trial, question->id, &said) != ADMIN_VERDICT_BAD)
        continue;
      g_string_append_printf (text, "%s%s\n%s", text->len > 0 ? "\n\n" : "", question->label, said);
    }
  gtk_label_set_text (GTK_LABEL (review->remark), text->str);
  gtk_widget_set_visible (review->remarks, text->len > 0);
}

static void
update (AdminWizardPage *page)
{
  Review *review = g_object_get_data (G_OBJECT (page), "review");
  g_autoptr(ClusterBlueprint) blueprint = NULL;
  g_autofree char *create = NULL, *commands = NULL, *place = NULL, *name = NULL;
  g_auto(GStrv) types = NULL;

  if (admin_answers_get_template (review->answers) == NULL)
    return;
  blueprint = admin_answers_make_so_far (review->answers);
  types = list_types (review->answers, blueprint);
  create = admin_answers_get_command (review->answers);
  name = g_shell_quote (blueprint->name);
  commands = g_strdup_printf ("%s\ncluster group online %s%s", create, *blueprint->name == '-' ? "-- " : "", name);
  commands = admin_aim_commands (admin_answers_get_client (review->answers), commands);
  place = describe_place (review->answers, blueprint);
  admin_sketch_set (ADMIN_SKETCH (review->sketch), blueprint, types);
  admin_plain_set_description (review->picture, place);
  admin_command_group_set (ADMIN_COMMAND_GROUP (review->commands), commands);
  show_remarks (review);
}

static void
trial_changed_cb (AdminWizardPage *page)
{
  show_remarks (g_object_get_data (G_OBJECT (page), "review"));
}

static GtkWidget *
build_remarks (Review *review)
{
  review->remarks = adw_preferences_group_new ();
  review->remark = gtk_label_new (NULL);
  gtk_label_set_wrap (GTK_LABEL (review->remark), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (review->remark), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (review->remark), 0);
  gtk_widget_add_css_class (review->remark, "admin-lines");
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (review->remarks), _("Warnings"));
  adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (review->remarks), _("You can still create the application, but it may not start on these nodes."));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (review->remarks), review->remark);
  return review->remarks;
}

/**
 * admin_application_page_new_review:
 * @answers: what was answered
 * @trial: what the nodes say
 *
 * Returns: (transfer floating): the page that shows what will be done
 */
AdminWizardPage *
admin_application_page_new_review (AdminAnswers *answers,
                                   AdminTrial   *trial)
{
  AdminWizardPage *page = admin_wizard_page_new (_("Review"));
  Review *review = g_new0 (Review, 1);

  review->answers = g_object_ref (answers);
  review->trial = g_object_ref (trial);
  review->picture = adw_preferences_group_new ();
  review->sketch = admin_sketch_new ();
  review->commands = admin_command_group_new ();
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (review->picture), _("Summary"));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (review->picture), review->sketch);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (review->picture));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (build_remarks (review)));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (page), ADW_PREFERENCES_GROUP (review->commands));
  g_object_set_data_full (G_OBJECT (page), "review", review, free_review);
  g_signal_connect_object (answers, "changed", G_CALLBACK (update), page, G_CONNECT_SWAPPED);
  g_signal_connect_object (trial, "changed", G_CALLBACK (trial_changed_cb), page, G_CONNECT_SWAPPED);
  update (page);
  return page;
}
