/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-cluster.h"
#include "cs-first-start.h"
#include "cs-lease-record.h"
#include "cs-migrate.h"
#include "cs-service-private.h"

/* With --standalone there is no network, so the service itself gives the engine a membership of one and a lease. */

/* The boot id lasts as long as the run directory, through which the resource monitors are found. */
static char *
load_boot_id (CsService *self)
{
  g_autofree char *path = g_build_filename (self->options.run_dir, "attributes.current", NULL);
  g_autofree char *boot_id = NULL;
  g_autoptr (GError) error = NULL;
  CsTransaction *reboot = NULL;

  if (!g_file_get_contents (path, &boot_id, NULL, NULL))
    reboot = cs_migrate_standalone_reboot (self->model, cs_model_get_node (self->model, CS_FIRST_NODE_ID));
  else if (g_uuid_string_is_valid (boot_id))
    return g_steal_pointer (&boot_id);
  if (reboot != NULL)
    cs_database_submit (self->database, reboot, 0, NULL, NULL);
  g_free (boot_id);
  boot_id = g_uuid_string_random ();
  if (!g_file_set_contents_full (path, boot_id, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, &error))
    g_warning ("The next start of the cluster service will count as a reboot: %s", error->message);
  return g_steal_pointer (&boot_id);
}

/* No other node can take over a group, so the lease never ends. Call this before the engine starts. */
void
cs_service_stand_alone (CsService *self, const CsClock *now)
{
  g_autoptr (CsMembership) membership = cs_membership_new ();
  CsMember *member = cs_member_new (CS_FIRST_NODE_ID);

  member->incarnation = cs_database_get_incarnation (self->database);
  member->boot_id = load_boot_id (self);
  member->version = g_strdup (PACKAGE_VERSION);
  member->level = cs_database_get_understood (self->database);
  member->generation = membership->generation = cs_database_get_generation (self->database);
  member->can_host = member->can_probe = member->is_synced = TRUE;
  g_ptr_array_add (membership->members, member);
  membership->has_quorum = membership->leads = TRUE;
  membership->leader = g_strdup (CS_FIRST_NODE_ID);
  cs_lease_record_remove (self->options.run_dir);
  cs_engine_set_membership (self->engine, membership, now);
  cs_engine_set_lease (self->engine, now->steady_us, G_MAXINT64, TRUE, now);
}

/* A standalone service takes calls only once its node is admitted, unless a full disk prevents the admission. */
gboolean
cs_service_awaits_admission (CsService *self)
{
  return self->identity == NULL && !cs_node_is_admitted (cs_model_get_node (self->model, CS_FIRST_NODE_ID))
         && !cs_database_is_full (self->database);
}
