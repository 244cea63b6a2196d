/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "vm-private.h"
#include "vm-xml.h"

/*
 * Checks the QEMU guest agent by asking it for the time. libvirt's only agent call with a timeout marks the guest as
 * tainted. This one blocks for as long as the guest hangs, so it runs on a thread, and the next check reads the result.
 */

/* Each blocked call occupies one of libvirtd's 20 workers. */
#define THREADS 8
/* A call waits up to 30 s behind another program's request, such as a backup's "virsh domfsfreeze". */
#define BLOCKED_US (35 * G_TIME_SPAN_SECOND)
/* VIR_ERR_AGENT_COMMAND_FAILED, since libvirt 11.2. Earlier versions report VIR_ERR_INTERNAL_ERROR. */
#define ERROR_AGENT_COMMAND_FAILED 113
#define CONNECTED_CHANNEL "/domain/devices/channel/target[@name='org.qemu.guest_agent.0'][@state='connected']/@name"

typedef enum
{
  PING_QUEUED,
  PING_SENT,
  PING_ANSWERED,
  PING_UNANSWERED,
  PING_FAILED, /* for a reason that says nothing about the guest */
} PingState;

/* An atomic reference-counted box without a clear function. */
struct _VmAgentPing
{
  virDomain *domain; /* freed by the thread */
  gint64 sent_at;    /* valid from PING_SENT on */
  int state;         /* (atomic) */
};

static PingState
ask_time (virDomain *domain)
{
  long long seconds;
  unsigned int nanoseconds;
  int code = virDomainGetTime (domain, &seconds, &nanoseconds, 0) == 0 ? VIR_ERR_OK : virGetLastErrorCode ();

  /* An agent refuses the command while the file systems are frozen. */
  if (code == VIR_ERR_OK || code == VIR_ERR_INTERNAL_ERROR || code == ERROR_AGENT_COMMAND_FAILED)
    return PING_ANSWERED;
  return code == VIR_ERR_AGENT_UNRESPONSIVE ? PING_UNANSWERED : PING_FAILED;
}

/* libvirtd serves only five calls of a connection at a time, so this one gets its own. */
static void
run_ping (gpointer data, gpointer unused)
{
  VmAgentPing *ping = data;
  g_autofree char *uri = virConnectGetURI (virDomainGetConnect (ping->domain));
  g_autoptr (virConnect) connection = uri != NULL ? virConnectOpen (uri) : NULL;
  g_autoptr (virDomain) domain =
    connection != NULL ? virDomainLookupByName (connection, virDomainGetName (ping->domain)) : NULL;

  virDomainFree (ping->domain);
  ping->sent_at = g_get_monotonic_time ();
  g_atomic_int_set (&ping->state, PING_SENT);
  g_atomic_int_set (&ping->state, domain != NULL ? ask_time (domain) : PING_FAILED);
  g_atomic_rc_box_release (ping);
}

static void
send_ping (VmGuest *self, virDomain *domain)
{
  static GThreadPool *pool;

  if (g_once_init_enter (&pool))
    g_once_init_leave (&pool, g_thread_pool_new (run_ping, NULL, THREADS, FALSE, NULL));
  g_clear_pointer (&self->agent_ping, g_atomic_rc_box_release);
  self->agent_ping = g_atomic_rc_box_new0 (VmAgentPing);
  virDomainRef (domain);
  self->agent_ping->domain = domain;
  g_thread_pool_push (pool, g_atomic_rc_box_acquire (self->agent_ping), NULL);
}

/* Starts the next ping if the last one has ended. Returns: the state of the last one */
static PingState
collect_ping (VmGuest *self, virDomain *domain)
{
  PingState state = self->agent_ping != NULL ? g_atomic_int_get (&self->agent_ping->state) : PING_FAILED;

  if (state == PING_SENT && g_get_monotonic_time () - self->agent_ping->sent_at >= BLOCKED_US)
    return PING_UNANSWERED;
  if (state != PING_QUEUED && state != PING_SENT)
    send_ping (self, domain);
  return state;
}

/* An agent that is stopped, as in a clean shutdown or reboot, closes its channel. A hung guest leaves it open. */
static gboolean
is_connected (virDomain *domain)
{
  g_autofree char *live = virDomainGetXMLDesc (domain, 0), *channel = vm_xml_get (live, CONNECTED_CHANNEL);

  return channel != NULL;
}

/* Checks a running guest. An agent that has never answered is only reported, so that a guest is not restarted forever.
 */
gboolean
vm_agent_check (VmGuest *self, virDomain *domain, GError **error)
{
  gint64 timeout_us = cluster_resource_get_integer (self->resource, "AgentTimeoutMs") * G_TIME_SPAN_MILLISECOND;
  gint64 now = g_get_monotonic_time ();
  PingState state = timeout_us > 0 ? collect_ping (self, domain) : PING_ANSWERED;
  const char *warning = NULL;

  if (state == PING_ANSWERED)
    {
      g_atomic_int_set (&self->has_agent, timeout_us > 0);
      self->health.agent_silent_since = 0;
    }
  else if (self->health.agent_silent_since == 0)
    self->health.agent_silent_since = now;
  else if (now - self->health.agent_silent_since >= timeout_us)
    warning = _ ("The guest agent has not answered within AgentTimeoutMs");
  if (state == PING_UNANSWERED && !is_connected (domain))
    g_atomic_int_set (&self->has_agent, FALSE);
  if (warning != NULL && state == PING_UNANSWERED && g_atomic_int_get (&self->has_agent))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, warning);
      return FALSE;
    }
  cluster_resource_set_degraded (self->resource, "agent", warning, NULL);
  return TRUE;
}
