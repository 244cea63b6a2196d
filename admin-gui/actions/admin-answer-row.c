/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-answer-row.h"
#include "admin-value.h"

/* So many changes are offered; older ones are in the history. */
#define MAX_CHANGES 100

/**
 * AdminAnswerRow:
 *
 * A row to choose one of what the service has: a backup, or a change of the configuration. The newest is chosen first.
 */
struct _AdminAnswerRow
{
  AdwComboRow parent_instance;

  AdminArgument argument;
  ClusterObject *cluster;   /* (owned) (nullable) */
  GPtrArray *values;        /* (owned) (element-type utf8): behind the entries */
  GCancellable *asking;     /* (owned) (nullable) */
};

static guint chosen_signal;

G_DEFINE_FINAL_TYPE (AdminAnswerRow, admin_answer_row, ADW_TYPE_COMBO_ROW)

static void
stop_asking (AdminAnswerRow *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
}

static void
admin_answer_row_dispose (GObject *object)
{
  AdminAnswerRow *self = ADMIN_ANSWER_ROW (object);

  stop_asking (self);
  g_clear_object (&self->cluster);
  G_OBJECT_CLASS (admin_answer_row_parent_class)->dispose (object);
}

static void
admin_answer_row_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_ANSWER_ROW (object)->values);
  G_OBJECT_CLASS (admin_answer_row_parent_class)->finalize (object);
}

static void
admin_answer_row_class_init (AdminAnswerRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_answer_row_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_answer_row_finalize;

  /**
   * AdminAnswerRow::chosen:
   *
   * Another value is chosen, by the user or because the old one is not there any more.
   */
  chosen_signal = g_signal_new ("chosen", ADMIN_TYPE_ANSWER_ROW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
selected_cb (AdminAnswerRow *self)
{
  g_signal_emit (self, chosen_signal, 0);
}

static void
admin_answer_row_init (AdminAnswerRow *self)
{
  self->values = g_ptr_array_new_with_free_func (g_free);
  g_signal_connect (self, "notify::selected", G_CALLBACK (selected_cb), NULL);
}

/* What people read of an answer, and what the method wants. */
static char *
describe (AdminAnswerRow *self,
          GVariant       *answer,
          char          **value)
{
  g_autoptr(GVariant) time = g_variant_lookup_value (answer, "time", G_VARIANT_TYPE_UINT64);
  g_autofree char *moment = time != NULL ? admin_value_format (NULL, "time", time) : g_strdup ("");
  const char *path = "", *summary = "";
  guint64 revision = 0;
  char number[24];

  g_variant_lookup (answer, "revision", "t", &revision);
  g_variant_lookup (answer, "path", "&s", &path);
  g_variant_lookup (answer, "summary", "&s", &summary);
  g_snprintf (number, sizeof number, "%" G_GUINT64_FORMAT, revision);
  if (self->argument == ADMIN_ARGUMENT_CHANGE)
    {
      *value = g_strdup (number);
      return g_strdup_printf ("%s · %s", number, summary);
    }
  *value = g_strdup (path);
  /* Translators: when a backup was made, and the number of the last revision in it */
  return g_strdup_printf (_("%s · revision %s"), moment, number);
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  g_autoptr(AdminAnswerRow) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) answers = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  g_clear_object (&self->asking);
  g_ptr_array_set_size (self->values, 0);
  for (gsize i = 0; answers != NULL && i < g_variant_n_children (answers); i++)
    {
      g_autoptr(GVariant) answer = g_variant_get_child_value (answers, i);
      char *value;
      g_autofree char *text = describe (self, answer, &value);

      gtk_string_list_append (texts, text);
      g_ptr_array_add (self->values, value);
    }
  adw_combo_row_set_model (ADW_COMBO_ROW (self), G_LIST_MODEL (texts));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self), error != NULL ? error->message : self->values->len == 0 ? _("None available") : "");
  g_signal_emit (self, chosen_signal, 0);
}

/**
 * admin_answer_row_ask:
 * @self: a row
 * @folder: (nullable): folder of the node in which backups are looked for; %NULL: the usual one
 *
 * Asks the service what there is.
 */
void
admin_answer_row_ask (AdminAnswerRow *self,
                      const char     *folder)
{
  gboolean is_change = self->argument == ADMIN_ARGUMENT_CHANGE;
  GVariant *arguments = is_change ? g_variant_new_parsed ("({'limit': <%u>},)", (guint32) MAX_CHANGES) : g_variant_new ("(s)", folder != NULL ? folder : "");

  stop_asking (self);
  self->asking = g_cancellable_new ();
  cluster_object_query_async (self->cluster, is_change ? "History" : "ListBackups", arguments, NULL, self->asking, answered_cb, g_object_ref (self));
}

/**
 * admin_answer_row_get_value:
 * @self: a row
 *
 * Returns: (transfer none) (nullable): what the method wants of the chosen entry; %NULL while there is none
 */
const char *
admin_answer_row_get_value (AdminAnswerRow *self)
{
  guint position = adw_combo_row_get_selected (ADW_COMBO_ROW (self));

  return position < self->values->len ? self->values->pdata[position] : NULL;
}

/**
 * admin_answer_row_new:
 * @argument: %ADMIN_ARGUMENT_CHANGE or %ADMIN_ARGUMENT_BACKUP
 * @cluster: the cluster
 *
 * Returns: (transfer floating): the row; what there is comes soon
 */
GtkWidget *
admin_answer_row_new (AdminArgument  argument,
                      ClusterObject *cluster)
{
  AdminAnswerRow *self = g_object_new (ADMIN_TYPE_ANSWER_ROW, "use-markup", FALSE, "title", argument == ADMIN_ARGUMENT_CHANGE ? _("Change") : _("Backup"), NULL);

  self->argument = argument;
  self->cluster = g_object_ref (cluster);
  admin_answer_row_ask (self, NULL);
  return GTK_WIDGET (self);
}
