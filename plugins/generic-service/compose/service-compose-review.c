/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-review-private.h"
#include "service-compose-review.h"

/* Compares the containers and images of this node with the services of the stack. Every implementation of
 * `compose config` prints block-style YAML with two blanks for each level, so patterns are enough to read it. */

/* `compose up` in the foreground creates its containers after the unit has become active. */
#define CREATION_US (30 * G_TIME_SPAN_SECOND)
#define STARTUP_TASK_US G_TIME_SPAN_MINUTE

typedef struct
{
  const ServiceCompose *stack;
  ClusterReview *review;
  gboolean is_up;     /* all containers should exist */
  const char *config; /* the section `services` */
  GHashTable *images; /* name -> ID, or NULL if it is unknown */
} Check;

/* Returns: (nullable): the first group of @pattern in @text */
static char *
dup_match (const char *pattern, const char *text)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  return g_regex_match (regex, text, 0, &match) ? g_match_info_fetch (match, 1) : NULL;
}

static gboolean
has_line (const char *text, const char *pattern)
{
  return g_regex_match_simple (pattern, text, G_REGEX_MULTILINE, 0);
}

static const char *
skip_algorithm (const char *id)
{
  return g_str_has_prefix (id, "sha256:") ? id + strlen ("sha256:") : id;
}

/* A command that has timed out on a busy node shows no fault, so the last answer stays. */
static void
note_timeout (ClusterReview *review, const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
    cluster_review_set_unknown (review, error->message);
}

/* Returns: (nullable): the ID that @image has on this node */
static const char *
check_image (Check *check, const char *image)
{
  const char *const argv[] = { check->stack->engine, "image", "inspect", "--format={{.Id}}", "--", image, NULL };
  g_autofree char *fact = g_strconcat ("image:", image, NULL);
  g_autoptr (GError) error = NULL;
  char *id;

  if (g_hash_table_contains (check->images, image))
    return g_hash_table_lookup (check->images, image);
  id = service_context_ask (&check->stack->context, argv, &error);
  note_timeout (check->review, error);
  g_hash_table_insert (check->images, g_strdup (image), id);
  if (id != NULL)
    cluster_review_add_fact (check->review, fact, skip_algorithm (g_strstrip (id)));
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    cluster_review_add_warning (check->review,
                                _ ("the image '%s' is missing; load it on that node, or run there: %s pull %s"), image,
                                argv[0], image);
  else if (!cluster_review_may_lack_providers (check->review))
    cluster_review_add_warning (check->review, _ ("the image '%s' cannot be examined: %s"), image, error->message);
  return id;
}

/* Whether @container was meant to end, as one that migrates a database at the start is. */
static gboolean
has_finished (Check *check, const char *service, const char *settings, JsonNode *container)
{
  g_autoptr (GDateTime) start =
    g_date_time_new_from_iso8601 (service_compose_get_text (container, "State/StartedAt"), NULL);
  g_autoptr (GDateTime) end =
    g_date_time_new_from_iso8601 (service_compose_get_text (container, "State/FinishedAt"), NULL);
  g_autofree char *awaited = g_strdup_printf (" %s:\n        condition: service_completed_successfully", service);

  if (service_compose_get_number (container, "State/ExitCode") != 0
      || has_line (settings, "^    (ports:|restart: (always|unless-stopped))"))
    return FALSE;
  return strstr (check->config, awaited) != NULL || has_line (settings, "^    restart:")
         || (start != NULL && end != NULL && g_date_time_difference (end, start) < STARTUP_TASK_US);
}

static void
check_container (Check *check, const char *service, const char *settings, JsonNode *container, const char *image_id)
{
  const char *name = service_compose_get_text (container, "Name"), *engine = check->stack->engine;
  const char *state = service_compose_get_text (container, "State/Status");

  name += *name == '/';
  if (g_str_equal (state, "running")
      && (g_str_equal (service_compose_get_text (container, "State/Health/Status"), "unhealthy")
          || g_str_equal (service_compose_get_text (container, "State/Healthcheck/Status"), "unhealthy")))
    state = "unhealthy";
  if (g_str_equal (state, "exited") || g_str_equal (state, "stopped"))
    {
      if (!has_finished (check, service, settings, container))
        cluster_review_add_warning (check->review,
                                    _ ("the container '%s' has exited with code %d; on that node, run: %s start %s"),
                                    name, (int) service_compose_get_number (container, "State/ExitCode"), engine, name);
    }
  else if (!g_str_equal (state, "running"))
    cluster_review_add_warning (check->review,
                                _ ("the container '%s' is %s; for details, run on that node: %s logs %s"), name, state,
                                engine, name);
  else if (image_id != NULL
           && !g_str_equal (skip_algorithm (image_id), skip_algorithm (service_compose_get_text (container, "Image"))))
    cluster_review_add_pending (check->review, _ ("the image of the container '%s' has been replaced"), name);
}

/* Whether the unit's command certainly starts @service. */
static gboolean
is_expected (Check *check, const char *service, const char *settings)
{
  gboolean has_selection = FALSE;

  for (char **word = check->stack->selection; *word != NULL; word++)
    {
      g_autofree char *heading = g_strdup_printf ("\n  %s:\n", *word);

      if (g_str_equal (*word, service))
        return TRUE;
      has_selection |= strstr (check->config, heading) != NULL || g_str_has_suffix (*word, "=0");
    }
  return !has_selection && !has_line (settings, "^    (profiles:|scale: 0|  replicas: 0)");
}

static void
check_service (Check *check, const char *service, const char *settings)
{
  g_autofree char *image = dup_match ("^    image: ['\"]?([^'\"\\s]+)", settings);
  gboolean is_needed = is_expected (check, service, settings), is_found = FALSE;
  /* An image that each node builds for itself never has the same ID. */
  const char *id =
    image != NULL && is_needed && !has_line (settings, "^    build:") ? check_image (check, image) : NULL;

  for (guint i = 0; check->is_up && i < check->stack->containers->len; i++)
    {
      JsonNode *container = check->stack->containers->pdata[i];

      if (!g_str_equal (service_compose_get_text (container, SERVICE_COMPOSE_LABEL "service"), service))
        continue;
      is_found = TRUE;
      check_container (check, service, settings, container, id);
    }
  if (check->is_up && is_needed && !is_found)
    cluster_review_add_warning (
      check->review, _ ("the Compose service '%s' has no container; restart the resource to create it"), service);
}

/* Returns: (nullable): the section `services`, from the line break after its heading */
static char *
read_services (const ServiceCompose *stack, ClusterReview *review)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *text = NULL, *command = NULL;
  g_auto (GStrv) argv = NULL;
  g_autoptr (GError) error = NULL;

  g_strv_builder_addv (builder, (const char **) stack->command);
  g_strv_builder_add (builder, "config");
  argv = g_strv_builder_end (builder);
  text = service_context_ask (&stack->context, (const char *const *) argv, &error);
  note_timeout (review, error);
  if (text != NULL)
    return dup_match ("^services:(\n(?s:.*?))(?=^\\S|\\z)", text);
  command = g_strjoinv (" ", argv);
  /* A file that is present may still refer to one on the group's disk. */
  if (cluster_review_is_running (review) || !cluster_review_may_lack_storage (review)
      || (stack->context.directory != NULL && !g_file_test (stack->context.directory, G_FILE_TEST_IS_DIR)
          && !cluster_review_may_lack_path (review, stack->context.directory)))
    cluster_review_add_warning (review, _ ("the Compose files cannot be read; for details, run in %s on that node: %s"),
                                stack->context.directory, command);
  return NULL;
}

void
service_compose_review (const ServiceCompose *stack, const ServiceMember *unit, ClusterReview *review)
{
  gint64 active_us = g_get_monotonic_time () - (gint64) service_member_get_time (unit, "ActiveEnterTimestampMonotonic");
  const char *state = service_member_get_string (unit, "SubState");
  g_autoptr (GHashTable) images = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *config = read_services (stack, review);
  g_auto (GStrv) parts =
    g_regex_split_simple ("^  ['\"]?([-.\\w]+)['\"]?:\n", config != NULL ? config : "", G_REGEX_MULTILINE, 0);
  g_autoptr (ServiceMember) later = service_member_read (unit->name, NULL);
  Check check = { stack, review, FALSE, config, images };

  /* A stop may have begun while the containers were listed. */
  check.is_up = cluster_review_is_running (review) && later != NULL && service_member_is_active (later)
                && g_strcmp0 (later->invocation, unit->invocation) == 0
                && (g_str_equal (state, "exited") || (g_str_equal (state, "running") && active_us > CREATION_US));
  /* A container that is removed between the two commands is no fault. */
  if (check.is_up && stack->error != NULL && !g_error_matches (stack->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    cluster_review_add_warning (review, _ ("the containers cannot be listed: %s"), stack->error->message);
  note_timeout (review, stack->error);
  check.is_up &= stack->error == NULL;
  for (guint i = 1; i + 1 < g_strv_length (parts); i += 2)
    check_service (&check, parts[i], parts[i + 1]);
}
