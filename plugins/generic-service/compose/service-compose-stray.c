/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "service-compose-stray.h"
#include "service-compose.h"

/* The containers that run although their unit does not. After a crash, Docker starts those with a restart policy, and
 * their mounts do not follow when the group's storage arrives. They are stopped and not removed: a start mounts
 * everything again, and only the container knows its anonymous volumes. */

/* Returns the names of the running containers. An engine that refuses to answer is not running, and has none. */
static GPtrArray *
list_running (const ServiceCompose *stack, GError **error)
{
  GPtrArray *names;

  if (stack != NULL && g_error_matches (stack->error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("the containers cannot be listed: %s"),
                   stack->error->message);
      return NULL;
    }
  names = g_ptr_array_new_null_terminated (1, NULL, TRUE);
  for (guint i = 0; stack != NULL && i < stack->containers->len; i++)
    {
      JsonNode *container = stack->containers->pdata[i];
      const char *name = service_compose_get_text (container, "Name");

      if ((service_compose_get_number (container, "State/Running")
           || service_compose_get_number (container, "State/Paused"))
          && service_compose_is_selected (stack, service_compose_get_text (container, SERVICE_COMPOSE_LABEL "service")))
        g_ptr_array_add (names, (gpointer) (name + (*name == '/')));
    }
  return names;
}

/* Returns NULL if the stopped @unit starts no stack, or has no such container. Blocks. */
char *
service_compose_describe_stray (const ServiceMember *unit, GError **error)
{
  g_autoptr (ServiceCompose) stack = service_compose_read (unit);
  g_autoptr (GPtrArray) names = list_running (stack, error);

  if (names == NULL || names->len == 0)
    return NULL;
  return g_strdup_printf (_ ("'%s' has stopped, but its container '%s' is running"), unit->name,
                          (char *) names->pdata[0]);
}

/* Returns whether the stopped @unit has no running container left. */
gboolean
service_compose_stop_strays (const ServiceMember *unit, const ServiceLimit *limit, gboolean is_forced, GError **error)
{
  gint64 since = g_get_monotonic_time ();

  for (gboolean has_asked = FALSE;; has_asked = TRUE)
    {
      g_autoptr (ServiceCompose) stack = service_compose_read (unit);
      g_autoptr (GPtrArray) names = list_running (stack, error);

      if (names == NULL || names->len == 0)
        return names != NULL;
      if (has_asked && !service_limit_pause (limit, since, unit->name, error))
        return FALSE;
      g_ptr_array_insert (names, 0, (gpointer) (is_forced ? "kill" : "stop"));
      g_ptr_array_insert (names, 0, (gpointer) stack->engine);
      g_free (service_compose_ask (stack, (const char *const *) names->pdata, NULL));
    }
}
