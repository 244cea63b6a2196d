/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-invocation.h"

/* A channel whose peer is a bare socket, or a GDBusConnection as in the monitors and services of earlier releases. */

#define AWAIT(condition)                                                                                               \
  while (!(condition))                                                                                                 \
  g_main_context_iteration (NULL, TRUE)

extern CsChannel *channel;
extern GDBusConnection *peer;
extern int bare;                 /* the other end of the socket, if there is no @peer */
extern GString *seen;            /* the events of the channel, in order */
extern CsInvocation *invocation; /* the last call that the channel accepted */
extern GError *last_error;       /* of replied_cb() */
extern guint n_answers;
extern int n_peer_signals;

void replied_cb (GDBusMessage *reply, const GError *error, gpointer user_data);
void keep_result_cb (GObject *source, GAsyncResult *result, gpointer user_data);
GUnixFDList *new_descriptor_with (const char *text);
void connect_bare (CsStreamRole role);
void connect_peer (CsStreamRole role);
void run_pending (void);
void write_bare (gconstpointer data, gsize size);
void open_bare (void);
guchar *encode (GDBusMessage *message, gsize *size);
void write_signal (const char *name);
void write_reply (void);
void call_from_peer (const char *method, GVariant *parameters, GAsyncResult **result);
GError *await_peer_error (GAsyncResult **result);
void set_up (void);
void tear_down (void);
