/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-hand-back.h"
#include "replica-file.h"
#include "replica-keeper.h"
#include "site-confinement.h"
#include "site-hand-back.h"
#include "site-units.h"

typedef struct
{
  SiteHandBack order;
  SiteHandBackFunc func;
} Job;

static void
describe_replication (ReplicaServer *server, SiteNotes *notes)
{
  if (replica_server_has_mode (server, "strict"))
    site_notes_add (notes->warnings, "%s",
                    _ ("Writes still need a replica. To end that, set Replication=synchronous before the hand-back."));
  else if (cluster_resource_get_max_instances (server->resource) > 1)
    site_notes_add (
      notes->notes, "%s",
      _ ("The server stays the primary. Writes no longer wait for the replicas, and nothing fails over."));
}

static gboolean
hand_back (ReplicaServer *server, gboolean is_primary, gpointer data, GError **error)
{
  Job *job = data;

  job->order.is_primary = is_primary;
  if (server->process == NULL)
    site_notes_add (job->order.notes->warnings, _ ("No server runs in %s, and none starts there at boot."),
                    server->directory);
  else if (!replica_server_check_running (server, error) || !job->func (server, &job->order, error))
    return FALSE;
  if (is_primary)
    describe_replication (server, job->order.notes);
  /* Without the markers, any group can take the data over again. */
  if (!job->order.is_plan)
    {
      site_confinement_release (server);
      replica_file_remove (server->directory, REPLICA_MARKER_FILE, server->uid, NULL);
      replica_file_remove (server->state_directory, REPLICA_MARKER_FILE, server->uid, NULL);
    }
  return TRUE;
}

gboolean
site_hand_back_run (ClusterResource *resource,
                    SiteHandBackFunc func,
                    GVariant *input,
                    GVariant **output,
                    GError **error)
{
  g_autoptr (SiteNotes) notes = site_notes_new ();
  Job job = { { cluster_hand_back_has (input, "plan"), cluster_hand_back_has (input, "at-boot"), .notes = notes },
              func };

  if (!replica_keeper_lend (resource, hand_back, &job, !job.order.is_plan, error))
    return FALSE;
  *output = site_notes_dup_output (notes);
  return TRUE;
}

void
site_hand_back_use_unit (ReplicaServer *server, const SiteHandBack *order)
{
  g_autoptr (GError) error = NULL;

  if (order->is_at_boot)
    site_notes_add (order->notes->notes, _ ("%s starts at boot."), server->unit);
  else
    site_notes_add (order->notes->warnings,
                    _ ("%s does not start at boot. Once its file systems are in /etc/fstab, run: systemctl enable %s"),
                    server->unit, server->unit);
  order->notes->has_unit = order->is_plan || site_units_attach_server (server, &error);
  if (order->notes->has_unit)
    site_notes_add (order->notes->notes, _ ("The server keeps its process. To stop it, run: systemctl stop %s"),
                    server->unit);
  else
    site_notes_add (order->notes->warnings, _ ("The server runs outside %s, so stop it before you start that unit: %s"),
                    server->unit, error->message);
}
