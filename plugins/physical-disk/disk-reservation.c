/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "disk-persist.h"
#include "disk-reservation.h"
#include "disk-tool.h"
#include "disk-topology.h"

/* SPC-4: write exclusive, registrants only: everybody may read, those who are registered may write. */
#define WRITE_EXCLUSIVE_REGISTRANTS_ONLY "--prout-type=5"

/* A disk may answer with a unit attention for each thing that has happened since it was last asked. */
#define ATTEMPTS_MIN 5
#define FIRST_PAUSE_MS 100
#define LAST_PAUSE_MS 1000

struct _DiskReservation
{
  ClusterResource *resource;
  char *device;
  DiskTopology topology;
  const char *program;
  guint timeout_ms;
  guint64 key;
};

static guint32
hash (const char *text)
{
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
  guint64 value;

  digest[8] = '\0';
  value = g_ascii_strtoull (digest, NULL, 16);
  /* A key of zero means none. */
  return value != 0 ? (guint32) value : 1;
}

/**
 * disk_reservation_new:
 * @resource: a resource; must outlive the answer
 * @device: its block device, no symbolic link
 * @timeout_ms: how long one command may take
 *
 * Does not touch the device.
 *
 * Returns: (transfer full): what speaks to it
 */
DiskReservation *
disk_reservation_new (ClusterResource *resource,
                      const char      *device,
                      guint            timeout_ms)
{
  DiskReservation *self = g_new0 (DiskReservation, 1);

  self->resource = resource;
  self->device = g_strdup (device);
  disk_topology_read (&self->topology, device);
  self->program = disk_persist_get_program (self->topology.is_multipath);
  self->timeout_ms = timeout_ms;
  self->key = (guint64) hash (cluster_resource_get_id (resource)) << 32 | hash (cluster_resource_get_node_name (resource));
  return self;
}

void
disk_reservation_free (DiskReservation *self)
{
  disk_topology_clear (&self->topology);
  g_free (self->device);
  g_free (self);
}

static DiskPersistStatus
get_status (DiskReservation        *self,
            const ClusterRunResult *result)
{
  return disk_persist_get_status (self->topology.is_multipath, result->exit_code);
}

/* Runs the program on the whole disk. After a transient error, as during a controller failover, it is repeated for @patience_ms.
 * Not cancelled: a reservation that is half made or half released is worse than a little patience. */
static gboolean
command (DiskReservation    *self,
         const char *const  *arguments,
         guint               patience_ms,
         ClusterRunResult   *result,
         GError            **error)
{
  const char *argv[12] = { self->program };
  const ClusterRun run = { .argv = argv, .resource = self->resource, .quote = CLUSTER_RUN_QUOTE_LAST_LINE, .accepts_any_status = TRUE };
  gint64 deadline = g_get_monotonic_time () + patience_ms * G_TIME_SPAN_MILLISECOND;
  guint pause = FIRST_PAUSE_MS;
  guint n = 1;

  if (!self->topology.is_multipath)
    argv[n++] = "--no-inquiry";
  for (guint i = 0; arguments[i] != NULL; i++)
    argv[n++] = arguments[i];
  argv[n] = self->topology.disk;
  for (guint attempt = 1; ; attempt++)
    {
      if (!cluster_run (&run, self->timeout_ms, result, error))
        return FALSE;
      if (get_status (self, result) != DISK_PERSIST_TRANSIENT || (attempt >= ATTEMPTS_MIN && g_get_monotonic_time () >= deadline))
        return TRUE;
      cluster_run_result_clear (result);
      disk_tool_pause (pause, NULL);
      if (attempt >= ATTEMPTS_MIN)
        pause = MIN (2 * pause, LAST_PAUSE_MS);
    }
}

static gboolean
command_or_fail (DiskReservation    *self,
                 const char *const  *arguments,
                 char              **output,
                 GError            **error)
{
  g_auto(ClusterRunResult) result = { 0 };

  if (!command (self, arguments, self->timeout_ms, &result, error))
    return FALSE;
  if (get_status (self, &result) == DISK_PERSIST_CONFLICT)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("'%s' is reserved by another node"), self->device);
  else if (get_status (self, &result) == DISK_PERSIST_NO_KEY)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                 _("multipathd does not accept the reservation key, so '%s' cannot be reserved; add 'reservation_key file' to the defaults in "
                   "/etc/multipath.conf, then run: multipathd reconfigure"), self->device);
  else if (result.exit_code != 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' rejected a persistent reservation command (%s, exit code %d): %s"),
                 self->device, self->program, result.exit_code, result.reason);
  else
    {
      if (output != NULL)
        *output = g_steal_pointer (&result.output);
      return TRUE;
    }
  return FALSE;
}

/**
 * disk_reservation_is_supported:
 * @self: a reservation
 * @is_supported: (out): whether the device knows persistent reservations
 * @error: %CLUSTER_ERROR_NOT_FOUND: the program that would ask is missing; or the device gave another answer than yes and no
 *
 * Returns: whether it is known
 */
gboolean
disk_reservation_is_supported (DiskReservation  *self,
                               gboolean         *is_supported,
                               GError          **error)
{
  const char *arguments[] = { "--in", "--read-keys", NULL };
  g_auto(ClusterRunResult) result = { 0 };

  *is_supported = FALSE;
  if (self->topology.disk == NULL || !self->topology.is_scsi)
    return TRUE;
  if (!command (self, arguments, self->timeout_ms, &result, error))
    return FALSE;
  *is_supported = result.exit_code == 0;
  if (result.exit_code == 0 || get_status (self, &result) == DISK_PERSIST_UNSUPPORTED)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot determine whether '%s' supports persistent reservations (%s, exit code %d): %s"), self->device,
               self->program, result.exit_code, result.reason);
  return FALSE;
}

/* Keys stand in lines of their own, as 0x1234, once for each path that registered them. Returns: each key once */
static GArray *
parse_keys (const char *text)
{
  DiskReservationState state = { .keys = g_array_new (FALSE, FALSE, sizeof (guint64)) };
  g_auto(GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *line = g_strstrip (lines[i]);
      char *end;
      guint64 key = g_str_has_prefix (line, "0x") ? g_ascii_strtoull (line, &end, 16) : 0;

      if (key != 0 && *end == '\0' && !disk_reservation_state_has (&state, key))
        g_array_append_val (state.keys, key);
    }
  return state.keys;
}

/* The holder stands in a line as `Key=0x1234`, with or without blanks. */
static guint64
parse_holder (const char *text)
{
  const char *at = strstr (text, "Key");
  const char *number = at != NULL ? strstr (at, "0x") : NULL;

  return number != NULL ? g_ascii_strtoull (number, NULL, 16) : 0;
}

/**
 * disk_reservation_read:
 * @self: a reservation
 * @state: (out): what the disk says; cleared by the caller also after an error
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: whether it answered
 */
gboolean
disk_reservation_read (DiskReservation       *self,
                       DiskReservationState  *state,
                       GError               **error)
{
  const char *read_keys[] = { "--in", "--read-keys", NULL };
  const char *read_reservation[] = { "--in", "--read-reservation", NULL };
  g_autofree char *keys = NULL;
  g_autofree char *reservation = NULL;

  *state = (DiskReservationState) { 0 };
  if (!command_or_fail (self, read_keys, &keys, error) || !command_or_fail (self, read_reservation, &reservation, error))
    return FALSE;
  state->keys = parse_keys (keys);
  state->holder = parse_holder (reservation);
  return TRUE;
}

/* @holder: 0, or whose registration is removed and whose commands on their way are aborted */
static gboolean
reserve (DiskReservation  *self,
         guint64           holder,
         GError          **error)
{
  g_autofree char *own = g_strdup_printf ("--param-rk=%" PRIx64, self->key);
  g_autofree char *other = g_strdup_printf ("--param-sark=%" PRIx64, holder);
  const char *take[] = { "--out", "--reserve", own, WRITE_EXCLUSIVE_REGISTRANTS_ONLY, NULL };
  const char *preempt[] = { "--out", "--preempt-abort", own, other, WRITE_EXCLUSIVE_REGISTRANTS_ONLY, NULL };

  return command_or_fail (self, holder == 0 ? take : preempt, NULL, error);
}

/**
 * disk_reservation_register:
 * @self: a reservation
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Asks the disk to keep its reservations through a power loss (APTPL). Not every disk can, and some answer "not ready" when they cannot save them.
 *
 * Returns: whether this node is registered now
 */
gboolean
disk_reservation_register (DiskReservation  *self,
                           GError          **error)
{
  g_autofree char *own = g_strdup_printf ("--param-sark=%" PRIx64, self->key);
  const char *arguments[] = { "--out", "--register-ignore", own, NULL };
  const char *persistent[] = { "--out", "--register-ignore", own, "--param-aptpl", NULL };
  g_auto(ClusterRunResult) result = { 0 };

  if (!command (self, persistent, 0, &result, error))
    return FALSE;
  if (result.exit_code == 0)
    return TRUE;
  if (!command_or_fail (self, arguments, NULL, error))
    return FALSE;
  cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, _("'%s' did not accept APTPL, so a restart of the storage may drop the reservation"), self->device);
  return TRUE;
}

/**
 * disk_reservation_evict:
 * @self: a reservation whose node is registered
 * @key: another registration
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Removes it; when it holds the reservation, this node takes that over.
 *
 * Returns: whether it is gone
 */
gboolean
disk_reservation_evict (DiskReservation  *self,
                        guint64           key,
                        GError          **error)
{
  g_auto(DiskReservationState) state = { 0 };
  g_autoptr(GError) problem = NULL;

  if (reserve (self, key, &problem))
    return TRUE;
  /* Preempting an unknown key is a conflict too: its node may have just unregistered, or a repeated command had already succeeded. */
  if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT) && disk_reservation_read (self, &state, NULL)
      && !disk_reservation_state_has (&state, key) && disk_reservation_state_has (&state, self->key))
    return state.holder != 0 || reserve (self, 0, error);
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

/* Fails when somebody else's software has registered itself: to take the disk from it is not for a cluster to decide. */
static gboolean
check_strangers (DiskReservation             *self,
                 const DiskReservationState  *state,
                 GError                     **error)
{
  for (guint i = 0; i <= state->keys->len; i++)
    {
      guint64 key = i < state->keys->len ? g_array_index (state->keys, guint64, i) : state->holder;

      if (key == 0 || disk_reservation_is_related (self, key))
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
                   _("'%s' is reserved with key 0x%" PRIx64 ", which does not belong to this resource on any node; stop the group or system that uses the disk. If there is none, remove the key with "
                     "'sg_persist --out --clear'"),
                   self->device, key);
      return FALSE;
    }
  return TRUE;
}

/**
 * disk_reservation_take:
 * @self: a reservation
 * @error: %CLUSTER_ERROR_CONFLICT: somebody outside the cluster uses the disk; %CLUSTER_ERROR_FAILED
 *
 * Registers this node, takes the reservation, from another node if need be, and removes the registrations of the other nodes: from then on the disk
 * refuses what they write.
 *
 * Returns: whether this node has the disk for itself
 */
gboolean
disk_reservation_take (DiskReservation  *self,
                       GError          **error)
{
  g_auto(DiskReservationState) state = { 0 };

  if (!disk_reservation_read (self, &state, error) || !check_strangers (self, &state, error) || !disk_reservation_register (self, error))
    return FALSE;
  if (state.holder != self->key && !(state.holder == 0 ? reserve (self, 0, error) : disk_reservation_evict (self, state.holder, error)))
    return FALSE;
  for (guint i = 0; i < state.keys->len; i++)
    {
      guint64 key = g_array_index (state.keys, guint64, i);

      if (key != self->key && key != state.holder && !disk_reservation_evict (self, key, error))
        return FALSE;
    }
  return disk_reservation_is_held (self, error);
}

/**
 * disk_reservation_is_held:
 * @self: a reservation
 * @error: %CLUSTER_ERROR_CONFLICT: another node has it; %CLUSTER_ERROR_FAILED: nobody has it, or the disk does not answer
 *
 * Returns: whether this node has the reservation
 */
gboolean
disk_reservation_is_held (DiskReservation  *self,
                          GError          **error)
{
  g_auto(DiskReservationState) state = { 0 };

  if (!disk_reservation_read (self, &state, error))
    return FALSE;
  if (state.holder == self->key)
    return TRUE;
  if (state.holder != 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("the reservation of '%s' was taken over by the node with key 0x%" PRIx64), self->device, state.holder);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the reservation of '%s' was lost; the disk was reset or the reservation was cleared"),
                 self->device);
  return FALSE;
}

/**
 * disk_reservation_release:
 * @self: a reservation
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Gives up this node's reservation and registration; does nothing when it has none.
 *
 * Returns: whether it has none any more
 */
gboolean
disk_reservation_release (DiskReservation  *self,
                          GError          **error)
{
  g_auto(DiskReservationState) state = { 0 };
  g_autofree char *own = g_strdup_printf ("--param-rk=%" PRIx64, self->key);
  const char *release[] = { "--out", "--release", own, WRITE_EXCLUSIVE_REGISTRANTS_ONLY, NULL };
  const char *forget[] = { "--out", "--register", own, "--param-sark=0", NULL };

  if (!disk_reservation_read (self, &state, error))
    return FALSE;
  if (state.holder == self->key && !command_or_fail (self, release, NULL, error))
    return FALSE;
  return !disk_reservation_state_has (&state, self->key) || command_or_fail (self, forget, NULL, error);
}

/**
 * disk_reservation_get_topology:
 * @self: a reservation
 *
 * Returns: (transfer none): what is below its device
 */
const DiskTopology *
disk_reservation_get_topology (DiskReservation *self)
{
  return &self->topology;
}

/**
 * disk_reservation_is_in_force:
 * @self: a reservation of a disk that supports them
 *
 * Returns: whether some node has reserved the disk for this resource
 */
gboolean
disk_reservation_is_in_force (DiskReservation *self)
{
  g_auto(DiskReservationState) state = { 0 };

  return disk_reservation_read (self, &state, NULL) && disk_reservation_is_related (self, state.holder);
}

guint64
disk_reservation_get_key (DiskReservation *self)
{
  return self->key;
}

/**
 * disk_reservation_is_related:
 * @self: a reservation
 * @key: somebody's key
 *
 * Returns: whether a node, perhaps this one, uses it for the same resource
 */
gboolean
disk_reservation_is_related (DiskReservation *self,
                             guint64          key)
{
  return key >> 32 == self->key >> 32;
}

gboolean
disk_reservation_state_has (const DiskReservationState *state,
                            guint64                     key)
{
  for (guint i = 0; i < state->keys->len; i++)
    if (g_array_index (state->keys, guint64, i) == key)
      return TRUE;
  return FALSE;
}

void
disk_reservation_state_clear (DiskReservationState *state)
{
  g_clear_pointer (&state->keys, g_array_unref);
}
