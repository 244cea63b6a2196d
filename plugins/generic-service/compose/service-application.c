/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-process-private.h"
#include "cluster-review-private.h"
#include "cluster-udp.h"
#include "service-application.h"
#include "service-compose-review.h"
#include "service-unit.h"

static void
check_udp (GPtrArray *family, const ServiceCompose *stack, ClusterReview *review)
{
  g_autofree const char **addresses = NULL;
  g_autoptr (GArray) pids = stack != NULL ? g_array_copy (stack->pids) : g_array_new (FALSE, FALSE, sizeof (int));

  if (!g_variant_lookup (review->config, "VirtualAddresses", "^a&s", &addresses) || addresses[0] == NULL)
    return;
  for (guint i = 0; i < family->len; i++)
    {
      g_autoptr (GArray) own = service_member_list_processes (family->pdata[i], NULL);

      g_array_append_vals (pids, own->data, own->len);
    }
  for (guint i = 0; addresses[i] != NULL; i++)
    {
      g_autoptr (GArray) ports = cluster_udp_find_misdirected (pids, addresses[i]);
      g_autofree char *text =
        ports->len > 0 ? cluster_udp_describe (g_array_index (ports, guint16, 0), addresses[i]) : NULL;

      if (text != NULL)
        cluster_review_add_warning (review, "%s", text);
    }
}

/* Docker and Podman run each container in a scope that has its ID. If they do not answer, the last list stays. */
static void
note_containers (ClusterResource *resource, const ServiceCompose *stack)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_null_terminated (1, g_free, TRUE);

  if (stack != NULL && stack->error != NULL)
    return;
  for (guint i = 0; stack != NULL && i < stack->containers->len; i++)
    {
      JsonNode *container = stack->containers->pdata[i];

      if (!service_compose_is_selected (stack, service_compose_get_text (container, SERVICE_COMPOSE_LABEL "service")))
        continue;
      g_ptr_array_add (names, g_strdup_printf ("docker-%s.scope", service_compose_get_text (container, "Id")));
      g_ptr_array_add (names, g_strdup_printf ("libpod-%s.scope", service_compose_get_text (container, "Id")));
    }
  cluster_process_set_scopes (resource, (const char *const *) names->pdata);
}

static void
note_watchdogs (ClusterResource *resource, GPtrArray *family)
{
  g_autoptr (GPtrArray) pids = g_ptr_array_new_null_terminated (1, g_free, TRUE);

  for (guint i = 0; i < family->len; i++)
    {
      const ServiceMember *unit = family->pdata[i];
      g_autoptr (GVariant) interval = g_str_has_suffix (unit->name, ".service")
                                        ? service_unit_get_own (unit->name, unit->path, "WatchdogUSec", "t", NULL)
                                        : NULL;
      g_autoptr (GVariant) pid = NULL;

      if (interval != NULL && g_variant_get_uint64 (interval) != 0 && g_variant_get_uint64 (interval) != G_MAXUINT64)
        pid = service_unit_get_own (unit->name, unit->path, "MainPID", "u", NULL);
      if (pid != NULL)
        g_ptr_array_add (pids, g_strdup_printf ("%u", g_variant_get_uint32 (pid)));
    }
  cluster_process_set_watched (resource, (const char *const *) pids->pdata);
}

/* Tells the monitor what a freeze of the running units in @family needs. Each review repeats that. */
void
service_application_prepare_freeze (ClusterResource *resource, GPtrArray *family)
{
  g_autoptr (ServiceCompose) stack = service_compose_read (family->pdata[0]);

  note_containers (resource, stack);
  note_watchdogs (resource, family);
}

/* Reviews what systemd does not see of the application that the units in @family run: containers and UDP replies. */
void
service_application_review (ClusterResource *resource, GPtrArray *family, ClusterReview *review)
{
  g_autoptr (ServiceCompose) stack = service_compose_read (family->pdata[0]);

  if (stack != NULL)
    service_compose_review (stack, family->pdata[0], review);
  if (!cluster_review_is_running (review))
    return;
  note_containers (resource, stack);
  note_watchdogs (resource, family);
  check_udp (family, stack, review);
}
