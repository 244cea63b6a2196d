/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-private.h"
#include "cluster-udp.h"
#include "service-application.h"
#include "service-compose-review.h"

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

/* Reviews what systemd does not see of the application that the units in @family run: containers and UDP replies. */
void
service_application_review (GPtrArray *family, ClusterReview *review)
{
  g_autoptr (ServiceCompose) stack = service_compose_read (family->pdata[0]);

  if (stack != NULL)
    service_compose_review (stack, family->pdata[0], review);
  if (cluster_review_is_running (review))
    check_udp (family, stack, review);
}
