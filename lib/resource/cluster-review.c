/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-resource-private.h"
#include "cluster-review-private.h"

#define LINKS_MAX 16

static void
item_clear (gpointer data)
{
  g_free (((ClusterReviewItem *) data)->name);
  g_free (((ClusterReviewItem *) data)->text);
}

static gboolean
get_flag (ClusterReview *review, const char *key)
{
  gboolean flag;

  return g_variant_lookup (review->config, key, "b", &flag) && flag;
}

G_GNUC_PRINTF (3, 0)
static void
add_message (ClusterReview *review, ClusterReviewKind kind, const char *format, va_list arguments)
{
  g_autofree char *text = g_strdup_vprintf (format, arguments);

  cluster_review_add (review, kind, "", text);
}

/**
 * cluster_review_is_running:
 * @review: a review
 *
 * Returns: whether the resource was online on this node when the review began
 */
gboolean
cluster_review_is_running (ClusterReview *review)
{
  return get_flag (review, "Running");
}

/**
 * cluster_review_may_lack_storage:
 * @review: a review
 *
 * Returns: whether files or devices may arrive only with the group, so that their absence is no obstacle
 */
gboolean
cluster_review_may_lack_storage (ClusterReview *review)
{
  return get_flag (review, "MayLackStorage");
}

/* Resolves the links in the absolute @path, also those whose target does not exist. */
static char *
resolve (const char *path, guint *n_links)
{
  g_autofree char *plain = g_canonicalize_filename (path, "/"), *above = g_path_get_dirname (plain);
  g_autofree char *name = g_path_get_basename (plain);
  g_autofree char *parent = g_str_equal (above, plain) ? g_strdup ("/") : resolve (above, n_links);
  g_autofree char *joined = g_build_filename (parent, name, NULL);
  g_autofree char *target = *n_links < LINKS_MAX ? g_file_read_link (joined, NULL) : NULL;
  g_autofree char *next = target != NULL ? g_canonicalize_filename (target, parent) : NULL;

  *n_links += next != NULL;
  return next != NULL ? resolve (next, n_links) : g_steal_pointer (&joined);
}

static gboolean
is_within (const char *path, const char *directory)
{
  if (g_str_equal (directory, "/"))
    return !g_regex_match_simple ("^(/usr)?/s?bin/", path, 0, 0);
  return g_str_has_prefix (path, directory) && (path[strlen (directory)] == '/' || path[strlen (directory)] == '\0');
}

/* Returns whether the absolute @path may arrive only with the providers, so that its absence is no obstacle. */
gboolean
cluster_review_may_lack_path (ClusterReview *review, const char *path)
{
  g_autofree const char **directories = NULL;
  g_autofree char *real = NULL;

  if (!cluster_review_may_lack_storage (review))
    return FALSE;
  real = resolve (path, &(guint){ 0 });
  /* The sync of a definition does not list them. */
  if (!g_variant_lookup (review->config, "MayLackPaths", "^a&s", &directories))
    return is_within (real, "/");
  for (guint i = 0; directories[i] != NULL; i++)
    {
      g_autofree char *directory = resolve (directories[i], &(guint){ 0 });

      if (is_within (real, directory) || is_within (path, directories[i]))
        return TRUE;
    }
  return FALSE;
}

/**
 * cluster_review_may_lack_providers:
 * @review: a review
 *
 * Returns: whether the resource depends on anything that is not online on this node, a virtual IP address included
 */
gboolean
cluster_review_may_lack_providers (ClusterReview *review)
{
  return get_flag (review, "MayLackProviders");
}

/**
 * cluster_review_add_obstacle:
 * @review: a review
 * @format: a printf() format
 * @...: its arguments
 *
 * Reports why the next start on this node would fail. It is a problem, and placement prefers another node.
 */
void
cluster_review_add_obstacle (ClusterReview *review, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add_message (review, CLUSTER_REVIEW_OBSTACLE, format, arguments);
  va_end (arguments);
}

/**
 * cluster_review_add_warning:
 * @review: a review
 * @format: a printf() format
 * @...: its arguments
 *
 * Reports a risk that does not prevent a start, such as a unit that is enabled at boot. It is a problem.
 */
void
cluster_review_add_warning (ClusterReview *review, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add_message (review, CLUSTER_REVIEW_WARNING, format, arguments);
  va_end (arguments);
}

/**
 * cluster_review_add_advice:
 * @review: a review
 * @format: a printf() format
 * @...: its arguments
 *
 * Reports something that endangers neither the service nor a failover. Only `cluster validate` shows it. Advice that
 * begins with the name of a fact is also shown while that fact differs between nodes.
 */
void
cluster_review_add_advice (ClusterReview *review, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add_message (review, CLUSTER_REVIEW_ADVICE, format, arguments);
  va_end (arguments);
}

/**
 * cluster_review_add_pending:
 * @review: a review
 * @format: a printf() format
 * @...: its arguments
 *
 * Reports a change that the running resource gets only with its next start. It is a problem.
 */
void
cluster_review_add_pending (ClusterReview *review, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add_message (review, CLUSTER_REVIEW_PENDING, format, arguments);
  va_end (arguments);
}

/**
 * cluster_review_add_fact:
 * @review: a review
 * @name: what is compared, such as `package:nginx`
 * @value: a short text or a digest. It is sent to all nodes, so it must not help to guess a secret
 *
 * Reports a value that must be the same on all possible owners.
 */
void
cluster_review_add_fact (ClusterReview *review, const char *name, const char *value)
{
  cluster_review_add (review, CLUSTER_REVIEW_FACT, name, value);
}

/**
 * cluster_review_add_identity:
 * @review: a review
 * @value: this node's value, such as its LVM system ID
 * @message: the problem to show if another node reports the same value
 *
 * Reports a value that must differ between all possible owners.
 */
void
cluster_review_add_identity (ClusterReview *review, const char *value, const char *message)
{
  cluster_review_add (review, CLUSTER_REVIEW_IDENTITY, value, message);
}

/**
 * cluster_review_watch_path:
 * @review: a review
 * @path: an absolute path in an existing directory
 *
 * Asks for another review soon after @path is created, written or removed. Periodic reviews continue regardless.
 */
void
cluster_review_watch_path (ClusterReview *review, const char *path)
{
  g_ptr_array_add (review->paths, g_strdup (path));
}

/**
 * cluster_review_set_unknown:
 * @review: a review
 * @message: why the module cannot tell
 *
 * Discards this review. The last answer stays valid, and repeated failures are a problem.
 */
void
cluster_review_set_unknown (ClusterReview *review, const char *message)
{
  if (review->unknown == NULL)
    review->unknown = g_strdup (message != NULL ? message : "");
}

ClusterReview *
cluster_review_new (GVariant *config)
{
  ClusterReview *review = g_new0 (ClusterReview, 1);

  review->config = g_variant_ref_sink (config);
  review->items = g_array_new (FALSE, FALSE, sizeof (ClusterReviewItem));
  g_array_set_clear_func (review->items, item_clear);
  review->paths = g_ptr_array_new_with_free_func (g_free);
  return review;
}

void
cluster_review_free (ClusterReview *review)
{
  g_variant_unref (review->config);
  g_array_unref (review->items);
  g_ptr_array_unref (review->paths);
  g_free (review->unknown);
  g_free (review);
}

void
cluster_review_add (ClusterReview *review, ClusterReviewKind kind, const char *name, const char *text)
{
  ClusterReviewItem item = { kind, g_strdup (name != NULL ? name : ""), g_strdup (text != NULL ? text : "") };

  g_array_append_val (review->items, item);
}

/* Gives a remedy to the obstacle or warning that was added last. @remedy is as for
 * cluster_resource_set_degraded_with_remedy(), and must contain no secret. */
void
cluster_review_add_remedy (ClusterReview *review, GVariant *remedy)
{
  g_autoptr (GVariant) fields = g_variant_ref_sink (remedy);
  g_autofree char *text = g_variant_print (fields, FALSE);
  const char *name = CLUSTER_REVIEW_FOR_WARNING;

  for (guint i = 0; i < review->items->len; i++)
    {
      ClusterReviewKind kind = g_array_index (review->items, ClusterReviewItem, i).kind;

      if (kind == CLUSTER_REVIEW_OBSTACLE || kind == CLUSTER_REVIEW_WARNING)
        name = kind == CLUSTER_REVIEW_OBSTACLE ? CLUSTER_REVIEW_FOR_OBSTACLE : CLUSTER_REVIEW_FOR_WARNING;
    }
  cluster_review_add (review, CLUSTER_REVIEW_REMEDY, name, text);
}

/* Returns: (transfer full): the properties of @resource as the input of the type control `check` */
GVariant *
cluster_review_dup_input (ClusterReview *review, ClusterResource *resource)
{
  g_autoptr (GVariant) stored = g_variant_lookup_value (review->config, "Private", G_VARIANT_TYPE_VARDICT);
  GVariantDict input;

  g_variant_dict_init (&input, stored);
  for (gsize i = 0; stored != NULL && i < g_variant_n_children (stored); i++)
    {
      g_autoptr (GVariant) resolved = NULL;
      const char *name;

      g_variant_get_child (stored, i, "{&sv}", &name, NULL);
      resolved = cluster_resource_get_property (resource, name);
      if (resolved != NULL)
        g_variant_dict_insert_value (&input, name, resolved);
    }
  return g_variant_ref_sink (g_variant_dict_end (&input));
}

/* Adds the `problems` (aa{sv}, may be floating) of a check. Those marked `missing` are obstacles, those marked `advice`
 * are advice, and the others get @kind. */
void
cluster_review_add_problems (ClusterReview *review, GVariant *problems, ClusterReviewKind kind)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (problems);

  for (gsize i = 0; i < g_variant_n_children (owned); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (owned, i);
      gboolean is_missing = FALSE, is_advice = FALSE;
      const char *message;

      g_variant_lookup (problem, "missing", "b", &is_missing);
      g_variant_lookup (problem, "advice", "b", &is_advice);
      if (!g_variant_lookup (problem, "message", "&s", &message))
        continue;
      if (is_missing)
        cluster_review_add (review, CLUSTER_REVIEW_OBSTACLE, "", message);
      else
        cluster_review_add (review, is_advice ? CLUSTER_REVIEW_ADVICE : kind, "", message);
    }
}
