/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-error-line.h"
#include "admin-error-quote.h"
#include "admin-value.h"

/* Shows the application's own error in a label. The node commits the log lines shortly after the failure. */

#define KEY "admin-error-quote"
#define DELAY_MS 500
#define MAX_TRIES 4

typedef struct
{
  GtkLabel *label;         /* owns this */
  ClusterObject *resource; /* (owned) */
  char *failure;           /* (owned): changes with each new failure */
  char *message;           /* (owned): shown if the log has no error */
  guint64 since_us;
  gboolean has_line;
  guint n_tries;
  guint ask_id;
} Quote;

static void ask (gpointer user_data);

static void
free_quote (gpointer data)
{
  Quote *self = data;

  g_clear_handle_id (&self->ask_id, g_source_remove);
  g_object_unref (self->resource);
  g_free (self->failure);
  g_free (self->message);
  g_free (self);
}

static void
show (Quote *self, const char *text)
{
  gtk_label_set_text (self->label, text);
  gtk_widget_set_visible (GTK_WIDGET (self->label), *text != '\0');
}

static void
read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GtkLabel) label = user_data;
  Quote *self = g_object_get_data (G_OBJECT (label), KEY);
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr (GVariant) fields = reply != NULL ? g_variant_get_child_value (reply, 1) : NULL;
  g_autoptr (GVariant) failures =
    fields != NULL ? g_variant_lookup_value (fields, "failures", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  g_autofree char *line = failures != NULL ? admin_error_line_find (failures, self->since_us) : NULL;

  if (gtk_widget_get_root (GTK_WIDGET (label)) == NULL)
    return;
  if (line != NULL || self->n_tries > 1)
    {
      self->has_line = line != NULL;
      show (self, line != NULL ? admin_value_flatten (line) : self->message);
    }
  /* The first answer may still have the lines of the failure before. */
  if (failures != NULL && self->ask_id == 0 && self->n_tries < (line != NULL ? 2 : MAX_TRIES))
    self->ask_id = g_timeout_add_once (DELAY_MS * (self->n_tries + 1), ask, self);
}

/* This never asks for a password. */
static void
ask (gpointer user_data)
{
  Quote *self = user_data;
  ClusterClient *client = cluster_object_get_client (self->resource);
  gboolean may_ask = client != NULL && cluster_client_get_interactive (client);

  self->ask_id = 0;
  self->n_tries++;
  if (client == NULL)
    return;
  cluster_client_set_interactive (client, FALSE);
  cluster_object_query_async (self->resource, "ReadLog", NULL, g_variant_new_parsed ("{'failures': <true>}"), NULL,
                              read_cb, g_object_ref (self->label));
  cluster_client_set_interactive (client, may_ask);
}

/* Call this whenever @problem, a failure of @resource, may have changed. @message may be empty. */
void
admin_error_quote_follow (GtkLabel *label, ClusterObject *resource, ClusterProblem *problem, const char *message)
{
  Quote *self = g_object_get_data (G_OBJECT (label), KEY);
  guint64 since_us = cluster_problem_get_since_us (problem);
  g_autofree char *failure =
    g_strdup_printf ("%s %" G_GUINT64_FORMAT " %s", cluster_problem_get_id (problem), since_us, message);

  if (self == NULL)
    {
      self = g_new0 (Quote, 1);
      self->label = label;
      g_object_set_data_full (G_OBJECT (label), KEY, self, free_quote);
    }
  if (g_strcmp0 (failure, self->failure) == 0)
    return;
  g_free (self->failure);
  g_free (self->message);
  self->failure = g_steal_pointer (&failure);
  self->message = g_strdup (message);
  self->since_us = since_us;
  if (g_set_object (&self->resource, resource) || !self->has_line)
    show (self, message);
  self->n_tries = 0;
  if (self->ask_id == 0)
    self->ask_id = g_idle_add_once (ask, self);
}
