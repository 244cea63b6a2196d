/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-trigger.h"

struct CsTrigger
{
  GSource source;
  GMainContext *context;
  int is_fired; /* atomic */
};

static gboolean
check (GSource *source)
{
  return g_atomic_int_get (&((CsTrigger *) source)->is_fired);
}

static gboolean
prepare (GSource *source, int *timeout_ms)
{
  *timeout_ms = -1;
  return check (source);
}

static gboolean
dispatch (GSource *source, GSourceFunc callback, gpointer user_data)
{
  g_atomic_int_set (&((CsTrigger *) source)->is_fired, FALSE);
  callback (user_data);
  return G_SOURCE_CONTINUE;
}

/* @function runs in @context (NULL: the thread's default), and its result is ignored. @name is a static string. */
CsTrigger *
cs_trigger_new (GMainContext *context, const char *name, GSourceFunc function, gpointer user_data)
{
  static GSourceFuncs source_funcs = { .prepare = prepare, .check = check, .dispatch = dispatch };
  CsTrigger *self = (CsTrigger *) g_source_new (&source_funcs, sizeof (CsTrigger));

  self->context = context != NULL ? g_main_context_ref (context) : g_main_context_ref_thread_default ();
  g_source_set_static_name (&self->source, name);
  g_source_set_callback (&self->source, function, user_data, NULL);
  g_source_attach (&self->source, self->context);
  return self;
}

/* All requests made before the callback begins share one call. Release any lock that the callback takes first. */
void
cs_trigger_fire (CsTrigger *self)
{
  if (g_atomic_int_compare_and_exchange (&self->is_fired, FALSE, TRUE) && !g_main_context_is_owner (self->context))
    g_main_context_wakeup (self->context);
}

/* Call this in the main loop's thread. Other threads may still fire the trigger, without effect. */
void
cs_trigger_stop (CsTrigger *self)
{
  g_source_destroy (&self->source);
}

/* The callback itself may call this. Another thread may call it after cs_trigger_stop(). */
void
cs_trigger_free (CsTrigger *self)
{
  GMainContext *context = self->context;

  cs_trigger_stop (self);
  g_source_unref (&self->source);
  g_main_context_unref (context);
}
