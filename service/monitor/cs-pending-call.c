/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>

#include "cs-pending-call.h"

struct CsPendingCall
{
  const char *reply_signature;
  CsReplyFunc func;
  gpointer user_data;
  GCancellable *cancellable; /* (nullable) */
  GSource *source;           /* ready when the call has failed, timed out or been cancelled */
  GHashTable *calls;         /* (unowned) (nullable): lists this call under @serial */
  guint32 serial;
  GError *error;
};

static void
complete (CsPendingCall *self, GDBusMessage *reply)
{
  g_source_destroy (self->source);
  self->func (reply, self->error, self->user_data);
  g_source_unref (self->source);
  g_clear_object (&self->cancellable);
  g_clear_error (&self->error);
  g_free (self);
}

static gboolean
dispatch (GSource *source, GSourceFunc callback, gpointer user_data)
{
  CsPendingCall *self = user_data;

  if (self->calls != NULL)
    g_hash_table_remove (self->calls, GUINT_TO_POINTER (self->serial));
  if (self->error == NULL && !g_cancellable_set_error_if_cancelled (self->cancellable, &self->error))
    self->error = cs_pending_call_new_error (G_IO_ERROR_TIMED_OUT);
  complete (self, NULL);
  return G_SOURCE_REMOVE;
}

/* The call frees itself after @func. Its source is younger than the channel's, so after a stall of the main loop, a
 * reply that has arrived meanwhile is dispatched before the timeout. */
CsPendingCall *
cs_pending_call_new (const CsChannelCall *call, CsReplyFunc func, gpointer user_data)
{
  static GSourceFuncs source_funcs = { .dispatch = dispatch };
  CsPendingCall *self = g_new0 (CsPendingCall, 1);

  self->reply_signature = g_intern_string (call->reply_signature);
  self->func = func;
  self->user_data = user_data;
  self->source = g_source_new (&source_funcs, sizeof (GSource));
  g_source_set_callback (self->source, NULL, self, NULL);
  if (call->timeout_ms > 0)
    g_source_set_ready_time (self->source, g_get_monotonic_time () + (gint64) call->timeout_ms * 1000);
  if (call->cancellable != NULL)
    {
      g_autoptr(GSource) cancelled = g_cancellable_source_new (call->cancellable);

      self->cancellable = g_object_ref (call->cancellable);
      g_source_set_dummy_callback (cancelled);
      g_source_add_child_source (self->source, cancelled);
    }
  g_source_attach (self->source, NULL);
  return self;
}

/* Adds the call to @calls. It removes itself when it times out or is cancelled. */
void
cs_pending_call_register (CsPendingCall *self, GHashTable *calls, guint32 serial)
{
  self->calls = calls;
  self->serial = serial;
  g_hash_table_insert (calls, GUINT_TO_POINTER (serial), self);
}

/* Calls the function now. The caller has removed the call from its table. */
void
cs_pending_call_finish (CsPendingCall *self, GDBusMessage *reply)
{
  complete (self, cs_pending_call_check_reply (reply, self->reply_signature, &self->error) ? reply : NULL);
}

/* Takes @error, and calls the function from the main loop. The caller has removed the call from its table. */
void
cs_pending_call_fail (CsPendingCall *self, GError *error)
{
  self->calls = NULL;
  self->error = error;
  g_source_set_ready_time (self->source, 0);
}

gboolean
cs_pending_call_check_reply (GDBusMessage *reply, const char *signature, GError **error)
{
  if (g_dbus_message_to_gerror (reply, error))
    return FALSE;
  if (g_str_equal (g_dbus_message_get_signature (reply), signature))
    return TRUE;
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT,
               _("rejected a message of type '%s'; expected '%s'"), g_dbus_message_get_signature (reply), signature);
  return FALSE;
}

/* @code is %G_IO_ERROR_CLOSED or %G_IO_ERROR_TIMED_OUT. */
GError *
cs_pending_call_new_error (GIOErrorEnum code)
{
  return g_error_new_literal (G_IO_ERROR, code,
                              code == G_IO_ERROR_CLOSED ? _("The connection is closed") : g_strerror (ETIMEDOUT));
}
