/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-heard-stream.h"

/*
 * ClusterHeardStream:
 *
 * Hands on what comes from a node, and remembers that something did. Bytes count, not messages: a long one over a slow line is a sign of life all the while.
 */
struct _ClusterHeardStream
{
  GFilterInputStream parent_instance;

  guint was_heard; /* atomic: GDBus reads in a thread of its own */
};

static void pollable_init (GPollableInputStreamInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ClusterHeardStream, cluster_heard_stream, G_TYPE_FILTER_INPUT_STREAM,
                               G_IMPLEMENT_INTERFACE (G_TYPE_POLLABLE_INPUT_STREAM, pollable_init))

static gpointer
get_base (gpointer stream)
{
  return g_filter_input_stream_get_base_stream (stream);
}

static gboolean
is_readable (GPollableInputStream *stream)
{
  return g_pollable_input_stream_is_readable (get_base (stream));
}

static GSource *
create_source (GPollableInputStream *stream,
               GCancellable         *cancellable)
{
  g_autoptr(GSource) base = g_pollable_input_stream_create_source (get_base (stream), NULL);

  return g_pollable_source_new_full (stream, base, cancellable);
}

static void
pollable_init (GPollableInputStreamInterface *iface)
{
  iface->is_readable = is_readable;
  iface->create_source = create_source;
}

static gssize
cluster_heard_stream_read (GInputStream  *stream,
                           void          *buffer,
                           gsize          count,
                           GCancellable  *cancellable,
                           GError       **error)
{
  gssize n_read = g_input_stream_read (get_base (stream), buffer, count, cancellable, error);

  if (n_read > 0)
    g_atomic_int_set (&CLUSTER_HEARD_STREAM (stream)->was_heard, TRUE);
  return n_read;
}

static void
cluster_heard_stream_class_init (ClusterHeardStreamClass *klass)
{
  G_INPUT_STREAM_CLASS (klass)->read_fn = cluster_heard_stream_read;
}

static void
cluster_heard_stream_init (ClusterHeardStream *self)
{
}

/* @base can be polled, as a pipe. */
GInputStream *
cluster_heard_stream_new (GInputStream *base)
{
  return g_object_new (CLUSTER_TYPE_HEARD_STREAM, "base-stream", base, NULL);
}

/* Whether anything was read since this was called last. */
gboolean
cluster_heard_stream_take (ClusterHeardStream *self)
{
  return g_atomic_int_and (&self->was_heard, 0) != 0;
}
