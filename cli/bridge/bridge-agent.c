/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

/* Nobody has changed it for ten years. */
#define POLKIT_AGENT_I_KNOW_API_IS_SUBJECT_TO_CHANGE

#include <glib/gi18n-lib.h>
#include <polkitagent/polkitagent.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "bridge-agent.h"

/* The polkit agent of one connection: what polkit wants to know is asked at the workstation, and the answer is judged by PAM on this node. */

/*
 * polkit asks separately for each action, and again after five minutes. So the user's own password is kept for the
 * connection, and given to PAM again. polkit and PAM still decide each time. A password that someone else typed to allow
 * one thing is never kept, and actions for which polkit wants a password every time still prompt.
 */

#define ACTION_PREFIX "org.cluster."
#define AGENT_PATH "/org/cluster/Agent"
#define MAX_TRIES 3

typedef struct
{
  PolkitAgentListener parent_instance;
  BridgeLink *link;
  char *password;       /* (owned) (nullable): the user's own */
  gboolean was_refused; /* a kept password failed, as a one-time password does, so none is kept again */
} BridgeAgent;

typedef PolkitAgentListenerClass BridgeAgentClass;

GType bridge_agent_get_type (void);
G_DEFINE_TYPE (BridgeAgent, bridge_agent, POLKIT_AGENT_TYPE_LISTENER)

typedef struct
{
  BridgeAgent *agent;
  char *message;             /* (owned): what it is about */
  char *cookie;              /* (owned) */
  PolkitIdentity *identity;  /* (owned): whose password it is */
  PolkitAgentSession *session; /* (owned) (nullable) */
  char *typed;               /* (owned) (nullable): the answer, while the session has asked for nothing but a password */
  guint tries;
  guint n_requests;          /* of the session */
  gboolean may_keep;
  gboolean repeats;          /* the session gets the kept password */
  gboolean is_dismissed;
} Authentication;

static void
wipe (char *secret)
{
  explicit_bzero (secret, strlen (secret));
  g_free (secret);
}

static void
authentication_free (gpointer data)
{
  Authentication *self = data;

  g_free (self->message);
  g_free (self->cookie);
  g_clear_pointer (&self->typed, wipe);
  g_clear_object (&self->identity);
  g_clear_object (&self->session);
  g_free (self);
}

static void
answered (const char *answer,
          gpointer    user_data)
{
  g_autoptr(GTask) task = user_data;
  Authentication *self = g_task_get_task_data (task);

  /* polkit may have given up meanwhile. */
  if (self->session == NULL)
    return;
  if (answer != NULL)
    {
      g_clear_pointer (&self->typed, wipe);
      self->typed = self->may_keep ? g_strdup (answer) : NULL;
      polkit_agent_session_response (self->session, answer);
      return;
    }
  self->is_dismissed = TRUE;
  polkit_agent_session_cancel (self->session);
}

static void
request_cb (PolkitAgentSession *session,
            const char         *request,
            gboolean            echo_on,
            gpointer            user_data)
{
  Authentication *self = g_task_get_task_data (user_data);
  const char *user = POLKIT_IS_UNIX_USER (self->identity) ? polkit_unix_user_get_name (POLKIT_UNIX_USER (self->identity)) : NULL;
  g_autofree char *question = g_strdup_printf ("%s%s\n%s: %s", self->tries > 1 ? _("Authentication failed. ") : "", self->message,
                                               user != NULL ? user : "?", request);

  if (self->n_requests++ > 0 || echo_on)
    self->may_keep = FALSE;
  if (self->repeats && self->may_keep && self->agent->password != NULL)
    polkit_agent_session_response (self->session, self->agent->password);
  else
    bridge_link_ask (self->agent->link, question, echo_on, answered, g_object_ref (user_data));
}

/* Other processes of the user must not read the password, and it must reach neither a core dump nor the swap space. */
static void
keep_password (Authentication *self)
{
  if (self->typed == NULL || self->agent->was_refused || prctl (PR_SET_DUMPABLE, 0) != 0
      || mlock (self->typed, strlen (self->typed) + 1) != 0)
    return;
  g_clear_pointer (&self->agent->password, wipe);
  self->agent->password = g_steal_pointer (&self->typed);
}

/* Whether polkit would itself remember an authentication for @action_id, as with auth_admin_keep. */
static gboolean
is_retained (const char *action_id)
{
  g_autoptr(PolkitAuthority) authority = polkit_authority_get_sync (NULL, NULL);
  g_autoptr(PolkitSubject) subject = polkit_unix_process_new_for_owner (getpid (), 0, (int) getuid ());
  g_autoptr(PolkitAuthorizationResult) result = NULL;

  if (authority != NULL)
    result = polkit_authority_check_authorization_sync (authority, subject, action_id, NULL,
                                                        POLKIT_CHECK_AUTHORIZATION_FLAGS_NONE, NULL, NULL);
  return result != NULL && polkit_authorization_result_get_retains_authorization (result);
}

static void begin (GTask *task);

static void
completed_cb (PolkitAgentSession *session,
              gboolean            gained_authorization,
              gpointer            user_data)
{
  g_autoptr(GTask) task = g_object_ref (user_data);
  Authentication *self = g_task_get_task_data (task);

  g_signal_handlers_disconnect_by_data (session, user_data);
  g_clear_object (&self->session);
  if (gained_authorization && self->may_keep)
    keep_password (self);
  else if (!gained_authorization && self->repeats && !self->is_dismissed)
    {
      g_clear_pointer (&self->agent->password, wipe);
      self->agent->was_refused = TRUE;
      self->repeats = FALSE;
      self->tries = 0;
    }
  if (!gained_authorization && !self->is_dismissed && self->tries < MAX_TRIES)
    begin (task);
  else if (self->is_dismissed)
    g_task_return_new_error (task, POLKIT_ERROR, POLKIT_ERROR_CANCELLED, "dismissed");
  else
    g_task_return_boolean (task, TRUE);
  g_object_unref (user_data);
}

/* The session holds the task until it is completed. */
static void
begin (GTask *task)
{
  Authentication *self = g_task_get_task_data (task);

  self->tries++;
  self->n_requests = 0;
  self->session = polkit_agent_session_new (self->identity, self->cookie);
  g_signal_connect (self->session, "request", G_CALLBACK (request_cb), task);
  g_signal_connect (self->session, "completed", G_CALLBACK (completed_cb), g_object_ref (task));
  polkit_agent_session_initiate (self->session);
}

/* One's own password, else that of root, else that of the first who may. */
static PolkitIdentity *
choose_identity (GList *identities)
{
  const int wanted[] = { (int) getuid (), 0 };

  for (guint i = 0; i < G_N_ELEMENTS (wanted); i++)
    for (GList *l = identities; l != NULL; l = l->next)
      if (POLKIT_IS_UNIX_USER (l->data) && polkit_unix_user_get_uid (l->data) == wanted[i])
        return l->data;
  return identities->data;
}

static void
cancelled_cb (GCancellable *cancellable,
              gpointer      user_data)
{
  Authentication *self = g_task_get_task_data (user_data);

  self->is_dismissed = TRUE;
  if (self->session != NULL)
    polkit_agent_session_cancel (self->session);
}

static void
initiate_authentication (PolkitAgentListener *listener,
                         const char          *action_id,
                         const char          *message,
                         const char          *icon_name,
                         PolkitDetails       *details,
                         const char          *cookie,
                         GList               *identities,
                         GCancellable        *cancellable,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (listener, NULL, callback, user_data);
  Authentication *self = g_new0 (Authentication, 1);

  self->agent = (BridgeAgent *) listener;
  self->message = g_strdup (message);
  self->cookie = g_strdup (cookie);
  g_task_set_task_data (task, self, authentication_free);
  if (identities == NULL)
    {
      g_task_return_new_error (task, POLKIT_ERROR, POLKIT_ERROR_FAILED, "nobody may");
      return;
    }
  self->identity = g_object_ref (choose_identity (identities));
  self->may_keep = g_str_has_prefix (action_id, ACTION_PREFIX) && POLKIT_IS_UNIX_USER (self->identity)
                   && polkit_unix_user_get_uid (POLKIT_UNIX_USER (self->identity)) == (int) getuid ();
  self->repeats = self->may_keep && self->agent->password != NULL && is_retained (action_id);
  if (cancellable != NULL)
    g_signal_connect_object (cancellable, "cancelled", G_CALLBACK (cancelled_cb), task, 0);
  begin (task);
}

static gboolean
initiate_authentication_finish (PolkitAgentListener  *listener,
                                GAsyncResult         *result,
                                GError              **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

static void
bridge_agent_class_init (BridgeAgentClass *klass)
{
  klass->initiate_authentication = initiate_authentication;
  klass->initiate_authentication_finish = initiate_authentication_finish;
}

static void
bridge_agent_init (BridgeAgent *self)
{
}

/**
 * bridge_agent_register:
 * @link: the link to the workstation
 * @error: polkit is not there, or has an agent for this process
 *
 * Offers to ask polkit's questions, for what this process passes on. Waits for polkit.
 *
 * Returns: whether polkit agrees
 */
gboolean
bridge_agent_register (BridgeLink  *link,
                       GError     **error)
{
  g_autoptr(PolkitSubject) subject = polkit_unix_process_new_for_owner (getpid (), 0, (int) getuid ());
  BridgeAgent *self = g_object_new (bridge_agent_get_type (), NULL);

  self->link = link;
  return polkit_agent_listener_register (POLKIT_AGENT_LISTENER (self), POLKIT_AGENT_REGISTER_FLAGS_NONE, subject, AGENT_PATH, NULL, error) != NULL;
}
