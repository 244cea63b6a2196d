/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-bus-gate.h"
#include "cs-bus-quota.h"

#define POLKIT_NAME "org.freedesktop.PolicyKit1"
#define POLKIT_PATH "/org/freedesktop/PolicyKit1/Authority"
#define POLKIT_INTERFACE "org.freedesktop.PolicyKit1.Authority"
#define POLKIT_ALLOW_USER_INTERACTION 1u

#define GRANT_TIME_US (5 * G_USEC_PER_SEC)
#define CHECK_TIMEOUT_MS 10000
#define QUESTION_TIMEOUT_MS (3 * 60 * 1000) /* somebody types a password */

/**
 * CsBusGate:
 *
 * The one place that decides whether a caller may. Asks polkit, on the same bus; remembers its yes for some seconds, never for
 * %CS_BUS_ACTION_FORCE. What is not answered with yes is no.
 */
struct _CsBusGate
{
  GObject parent_instance;

  GDBusConnection *connection;
  GPtrArray *checks; /* Check, under way and open to others; not owned */
  GQueue queued;     /* Check, not sent to polkit yet */
  CsBusQuota *asked; /* questions that polkit has not answered */
  guint64 last_check;
};

G_DEFINE_FINAL_TYPE (CsBusGate, cs_bus_gate, G_TYPE_OBJECT)

/* One question to polkit, for all calls of one caller that need the same. */
typedef struct
{
  CsBusGate *gate;
  CsBusCaller *caller;
  CsBusAction action;
  gboolean may_ask;
  char *cancellation_id;
  GVariant *details;
  GPtrArray *tasks;
} Check;

static void
check_free (Check *check)
{
  g_ptr_array_remove_fast (check->gate->checks, check);
  g_object_unref (check->gate);
  cs_bus_caller_unref (check->caller);
  g_free (check->cancellation_id);
  g_clear_pointer (&check->details, g_variant_unref);
  g_ptr_array_unref (check->tasks);
  g_free (check);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Check, check_free)

/* Takes the password dialog away when nobody waits for it any more. */
static void
withdraw (Check *check)
{
  g_dbus_connection_call (check->gate->connection, POLKIT_NAME, POLKIT_PATH, POLKIT_INTERFACE, "CancelCheckAuthorization",
                          g_variant_new ("(s)", check->cancellation_id), NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START,
                          CHECK_TIMEOUT_MS, NULL, NULL, NULL);
}

static GError *
refusal_of_polkit (Check        *check,
                   const GError *error)
{
  const char *action = cs_bus_action_get_id (check->action);

  if (g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN)
      || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NAME_HAS_NO_OWNER))
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                        _("%s cannot be checked because polkit is not running. Start polkit, or run the command as "
                          "root."), action);
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT) || g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_NO_REPLY))
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                        _("Authorization for %s is denied because polkit timed out. Try again."), action);
  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                      _("Authorization for %s is denied because polkit failed (%s). See: journalctl -u polkit"), action,
                      error->message);
}

static GError *
refusal_of_caller (Check   *check,
                   gboolean is_challenge)
{
  const char *action = cs_bus_action_get_id (check->action);
  const char *group = check->action == CS_BUS_ACTION_VIEW ? "cluster-monitor" : "cluster-admin";

  if (is_challenge && !check->may_ask)
    return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                        _("%s needs a password for %s, but the call does not allow a prompt. Allow interactive "
                          "authorization, or ask an administrator to add you to the group %s."),
                        check->caller->author, action, group);
  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                      _("%s is not authorized for %s. An administrator can grant it with a polkit rule or through the "
                        "group %s."), check->caller->author, action, group);
}

static void ask_queued (CsBusGate *self);

static void
check_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(Check) check = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);
  gboolean is_authorized = FALSE, is_challenge = FALSE;

  cs_bus_quota_release (check->gate->asked, check->caller->uid, 1);
  ask_queued (check->gate);

  if (reply != NULL)
    g_variant_get (reply, "((bb@a{ss}))", &is_authorized, &is_challenge, NULL);
  else if (check->may_ask)
    withdraw (check);

  if (reply == NULL)
    refusal = refusal_of_polkit (check, error);
  else if (!is_authorized)
    refusal = refusal_of_caller (check, is_challenge);
  else if (check->action != CS_BUS_ACTION_FORCE)
    check->caller->granted_until_us[check->action] = g_get_monotonic_time () + GRANT_TIME_US;

  /* An answer may start another check of the same caller: that must not join this one. */
  g_ptr_array_remove_fast (check->gate->checks, check);
  for (guint i = 0; i < check->tasks->len; i++)
    {
      if (refusal != NULL)
        g_task_return_error (check->tasks->pdata[i], g_error_copy (refusal));
      else
        g_task_return_boolean (check->tasks->pdata[i], TRUE);
    }
}

static Check *
find_check (CsBusGate   *self,
            CsBusCaller *caller,
            CsBusAction  action,
            gboolean     may_ask)
{
  for (guint i = 0; i < self->checks->len; i++)
    {
      Check *check = self->checks->pdata[i];

      if (check->caller == caller && check->action == action && check->may_ask == may_ask)
        return check;
    }
  return NULL;
}

static void
ask_polkit (Check *check)
{
  GVariantBuilder subject;

  g_variant_builder_init (&subject, G_VARIANT_TYPE ("a{sv}"));
  g_variant_builder_add (&subject, "{sv}", "name", g_variant_new_string (check->caller->name));
  g_dbus_connection_call (check->gate->connection, POLKIT_NAME, POLKIT_PATH, POLKIT_INTERFACE, "CheckAuthorization",
                          g_variant_new ("((sa{sv})s@a{ss}us)", "system-bus-name", &subject,
                                         cs_bus_action_get_id (check->action),
                                         check->details != NULL ? check->details : g_variant_new ("a{ss}", NULL),
                                         check->may_ask ? POLKIT_ALLOW_USER_INTERACTION : 0, check->cancellation_id),
                          G_VARIANT_TYPE ("((bba{ss}))"), G_DBUS_CALL_FLAGS_NONE,
                          check->may_ask ? QUESTION_TIMEOUT_MS : CHECK_TIMEOUT_MS, check->caller->gone, check_cb, check);
}

/* Sends the oldest questions that fit the limits. A user at the limit does not hold up the others. */
static void
ask_queued (CsBusGate *self)
{
  for (GList *link = self->queued.head, *next; link != NULL; link = next)
    {
      Check *check = link->data;

      next = link->next;
      if (cs_bus_quota_take (self->asked, check->caller->uid, 1))
        {
          g_queue_delete_link (&self->queued, link);
          ask_polkit (check);
        }
    }
}

static void
cs_bus_gate_finalize (GObject *object)
{
  CsBusGate *self = CS_BUS_GATE (object);

  g_object_unref (self->connection);
  g_ptr_array_unref (self->checks);
  cs_bus_quota_free (self->asked);
  G_OBJECT_CLASS (cs_bus_gate_parent_class)->finalize (object);
}

static void
cs_bus_gate_class_init (CsBusGateClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cs_bus_gate_finalize;
}

static void
cs_bus_gate_init (CsBusGate *self)
{
  self->checks = g_ptr_array_new ();
  self->asked = cs_bus_quota_new (CS_BUS_GATE_USER_QUESTIONS_MAX, CS_BUS_GATE_QUESTIONS_MAX);
}

/**
 * cs_bus_gate_new:
 * @connection: the bus on which callers and polkit are
 *
 * Returns: (transfer full): the gate
 */
CsBusGate *
cs_bus_gate_new (GDBusConnection *connection)
{
  CsBusGate *self = g_object_new (CS_TYPE_BUS_GATE, NULL);

  self->connection = g_object_ref (connection);
  return self;
}

/**
 * cs_bus_gate_is_open:
 * @self: the gate
 * @caller: a caller that is known
 * @action: what it wants to do
 *
 * Returns: whether it may, as far as that is known without asking; never for %CS_BUS_ACTION_FORCE but of root and our own user
 */
gboolean
cs_bus_gate_is_open (CsBusGate   *self,
                     CsBusCaller *caller,
                     CsBusAction  action)
{
  g_return_val_if_fail (caller->is_known, FALSE);

  if (caller->is_trusted || action == CS_BUS_ACTION_NONE)
    return TRUE;
  return action != CS_BUS_ACTION_FORCE && caller->granted_until_us[action] > g_get_monotonic_time ();
}

/**
 * cs_bus_gate_check_async:
 * @self: the gate
 * @caller: a caller that is known
 * @action: what it wants to do
 * @may_ask: whether polkit may ask somebody for a password
 * @details: (nullable): `a{ss}` for polkit's rules and question; a floating reference is taken over
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Asks polkit, at most 10 s, with a question 3 minutes; ends early when the caller leaves the bus. Checks of one caller that differ in
 * nothing are one, but those for %CS_BUS_ACTION_FORCE, of which each is asked for itself.
 */
void
cs_bus_gate_check_async (CsBusGate           *self,
                         CsBusCaller         *caller,
                         CsBusAction          action,
                         gboolean             may_ask,
                         GVariant            *details,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  g_autoptr(GVariant) owned_details = details != NULL ? g_variant_ref_sink (details) : NULL;
  GTask *task = g_task_new (self, NULL, callback, user_data);
  Check *check;

  g_task_set_source_tag (task, cs_bus_gate_check_async);
  if (cs_bus_gate_is_open (self, caller, action))
    {
      g_task_return_boolean (task, TRUE);
      g_object_unref (task);
      return;
    }
  check = action != CS_BUS_ACTION_FORCE ? find_check (self, caller, action, may_ask) : NULL;
  if (check != NULL)
    {
      g_ptr_array_add (check->tasks, task);
      return;
    }
  check = g_new0 (Check, 1);
  check->gate = g_object_ref (self);
  check->caller = cs_bus_caller_ref (caller);
  check->action = action;
  check->may_ask = may_ask;
  check->cancellation_id = g_strdup_printf ("cluster-%" G_GUINT64_FORMAT, ++self->last_check);
  check->tasks = g_ptr_array_new_with_free_func (g_object_unref);
  g_ptr_array_add (check->tasks, task);
  if (action != CS_BUS_ACTION_FORCE)
    g_ptr_array_add (self->checks, check);
  check->details = g_steal_pointer (&owned_details);
  g_queue_push_tail (&self->queued, check);
  ask_queued (self);
}

/**
 * cs_bus_gate_check_finish:
 * @self: the gate
 * @result: what the callback got
 * @error: %CLUSTER_ERROR_NOT_AUTHORIZED, with the reason and what to do
 *
 * Returns: whether the caller may
 */
gboolean
cs_bus_gate_check_finish (CsBusGate    *self,
                          GAsyncResult *result,
                          GError      **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
