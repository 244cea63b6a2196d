/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/socket.h>

#include "volume-drbd.h"
#include "volume-netlink.h"
#include "volume-tool.h"

/* The numbers are the kernel's interface: include/linux/drbd.h and drbd_genl.h, which it does not install. */
/* clang-format off */
enum { GET_STATUS = 2, NEW_MINOR = 5, NEW_RESOURCE = 7, CONNECT = 10, DISCONNECT, ATTACH, RESIZE, PRIMARY, SECONDARY,
       START_VERIFY = 17, DETACH, INVALIDATE, RESUME_IO = 24, DOWN = 27, CHANGE_DISK, CHANGE_NET };
enum { IN_CONTEXT = 2, IN_DISK, IN_RESOURCE, IN_NET, IN_ROLE, IN_STATE = 8, IN_VERIFY, IN_DISCONNECT = 12, IN_DETACH };
enum { CONTEXT_VOLUME = 1, CONTEXT_NAME, CONTEXT_ADDRESS, CONTEXT_PEER_ADDRESS };
enum { DISK_PATH = 1, DISK_METADATA, DISK_METADATA_INDEX, DISK_FENCING = 7, DISK_RATE, DISK_FILL_TARGET = 13,
       DISK_MAX_RATE, DISK_MIN_RATE };
enum { NET_SECRET = 1, NET_HMAC, NET_VERIFY_HASH = 4, NET_PROTOCOL = 6, NET_CONNECT_INTERVAL, NET_TIMEOUT,
       NET_PING_INTERVAL, NET_PING_TIMEOUT, NET_KO_COUNT = 13, NET_MAX_BUFFERS, NET_SOCKET_CHECK = 34 };
enum { STATE_BITS = 2, STATE_SECTORS, STATE_UUIDS = 7, STATE_OUT_OF_SYNC = 10, STATE_RESYNC_TOTAL, STATE_READ = 17,
       STATE_WRITTEN, STATE_REQUESTS = 21, STATE_PEER_REQUESTS };
enum { CONN_CONNECTED = 10, CONN_VERIFY_SOURCE = 18, CONN_VERIFY_TARGET };
enum { CODE_IN_USE = -12, CODE_NO_ERROR = 101, CODE_UNKNOWN_MINOR = 127 };
/* clang-format on */

#define FORCE 1
#define VERIFY_START 1
#define VERIFY_STOP 2
/* An attach forgets which blocks of the last 256 KiB are out of sync (bm_count_bits), so the last MiB is not used. */
#define UNUSED_SECTORS 2048
#define RESOURCE_ON_NO_DATA 2
#define NO_DATA_SUSPENDS 1
#define FENCING_NONE 0
#define FENCING_SUSPENDS 2 /* resource-and-stonith */
#define PROTOCOL_C 3
#define SEND_TIMEOUT_TENTHS 20
#define METADATA_EXTERNAL (-2)
#define ROLE_PRIMARY 1
#define SUSPENDED_BITS (1u << 17 | 1u << 21 | 1u << 22)
#define OWN_DISK(bits) ((bits) >> 9 & 15)
#define DETACH_WAIT (30 * G_TIME_SPAN_SECOND)
#define DETACH_PAUSE_US 10000
#define UUID_BLANK 4
#define BYTES_PER_BIT 4096
#define NO_MINOR G_MAXUINT32

static void
put_number (VolumeMessage *message, guint16 type, guint32 value)
{
  volume_netlink_put (message, type, &value, sizeof value);
}

static void
put_text (VolumeMessage *message, guint16 type, const char *text)
{
  volume_netlink_put (message, type, text, strlen (text) + 1);
}

static void
put_force (VolumeMessage *message, guint16 section, guint8 is_forced)
{
  volume_netlink_begin (message, section);
  volume_netlink_put (message, FORCE, &is_forced, 1);
}

static void
put_name (VolumeMessage *message, const VolumeDrbd *self)
{
  volume_netlink_begin (message, IN_CONTEXT);
  put_text (message, CONTEXT_NAME, self->name);
}

static gboolean
put_address (VolumeMessage *message, guint16 type, const char *text, guint port, GError **error)
{
  g_autoptr (GSocketAddress) address = g_inet_socket_address_new_from_string (text, port);
  struct sockaddr_storage native = { 0 };

  if (address == NULL || !g_socket_address_to_native (address, &native, sizeof native, NULL))
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("'%s' is not an IP address"), text);
  volume_netlink_put (message, type, &native, g_socket_address_get_native_size (address));
  return TRUE;
}

/* A silent peer is dropped after the detection time, and one whose disk hangs after three times that, or 12 s.
 * The kernel finishes dropping a peer only when a blocked send has timed out, so that timeout is short. */
static void
put_timeouts (VolumeMessage *message, guint detection_ms)
{
  int tenths = (int) (detection_ms / 100);

  volume_netlink_begin (message, IN_NET);
  put_number (message, NET_PING_INTERVAL, 1);
  put_number (message, NET_PING_TIMEOUT, CLAMP (tenths - 10, 5, 300));
  put_number (message, NET_TIMEOUT, SEND_TIMEOUT_TENTHS);
  put_number (message, NET_KO_COUNT, 3 * CLAMP (tenths, 40, 300) / SEND_TIMEOUT_TENTHS);
}

static const char *
describe_code (int code)
{
  switch (code)
    {
    case -1:
      return _ ("the other node is the primary");
    case -7:
    case -10:
    case -15:
      return _ ("the other node did not agree");
    case CODE_IN_USE:
      return _ ("the device is in use");
    case 102:
    case 103:
    case 161:
    case 162:
      return _ ("another DRBD resource may have this port or minor number; set the property Port");
    case 104:
    case 105:
    case 114:
    case 115:
      return _ ("the logical volume is missing or in use");
    case 118:
    case 119:
      return _ ("its metadata cannot be read");
    default:
      return _ ("see the kernel's log");
    }
}

static gboolean
check_code (int code, GError **error)
{
  return (code > 0 && code <= CODE_NO_ERROR)
         || volume_fail (error, code == CODE_IN_USE ? CLUSTER_ERROR_BUSY : CLUSTER_ERROR_FAILED,
                         _ ("DRBD reports error %d: %s"), code, describe_code (code));
}

static gboolean
call (guint8 command, guint32 minor, VolumeMessage *message, GError **error)
{
  int code;

  return volume_netlink_call (command, minor, message, &code, error) && check_code (code, error);
}

/* The kernel finds a connection by its addresses. @message stays empty if there is none. */
static gboolean
put_connection (VolumeMessage *message, const VolumeDrbd *self, GError **error)
{
  g_auto (VolumeMessage) status = { 0 };

  if (!call (GET_STATUS, self->minor, &status, error))
    return FALSE;
  for (int type = CONTEXT_ADDRESS; type <= CONTEXT_PEER_ADDRESS; type++)
    {
      struct sockaddr_storage address;
      gsize size = volume_netlink_get (&status, IN_CONTEXT, type, &address, sizeof address);

      if (size == 0)
        break;
      if (type == CONTEXT_ADDRESS)
        volume_netlink_begin (message, IN_CONTEXT);
      volume_netlink_put (message, type, &address, size);
    }
  return TRUE;
}

/* For the figures that the status lacks */
static guint
read_figure (const VolumeDrbd *self, const char *label)
{
  g_autofree char *heading = g_strdup_printf ("\n%2u: cs:", self->minor);
  g_autofree char *text = NULL;
  const char *at = g_file_get_contents ("/proc/drbd", &text, NULL, NULL) ? strstr (text, heading) : NULL;

  at = at != NULL ? strstr (at, label) : NULL;
  return at != NULL ? g_ascii_strtoull (at + strlen (label), NULL, 10) : 0;
}

/* The kernel waits for a secondary's disk under the lock of all generic netlink requests, so a hanging disk would block
 * every volume of the node. Returns when the disk is idle or has completed a write. */
static gboolean
await_disk (const VolumeDrbd *self, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + DETACH_WAIT;
  guint written = read_figure (self, " dw:");
  VolumeState state;

  while (read_figure (self, " lo:") > 0 && read_figure (self, " dw:") == written
         && volume_drbd_observe (self, &state, NULL) && !state.is_primary)
    {
      if (g_get_monotonic_time () > deadline)
        return volume_fail (error, CLUSTER_ERROR_TIMED_OUT, _ ("The disk below the volume does not answer"));
      g_usleep (DETACH_PAUSE_US);
    }
  return TRUE;
}

static gboolean
disconnect (const VolumeDrbd *self, gboolean is_forced, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };
  VolumeState state;

  if (!await_disk (self, error) || !put_connection (&message, self, error))
    return FALSE;
  if (message.packet == NULL)
    return TRUE;
  put_force (&message, IN_DISCONNECT, is_forced);
  if (call (DISCONNECT, NO_MINOR, &message, error))
    return TRUE;
  /* The kernel may have dropped the connection meanwhile. */
  if (!volume_drbd_observe (self, &state, NULL) || state.link != VOLUME_LINK_NONE)
    return FALSE;
  g_clear_error (error);
  return TRUE;
}

static gboolean
set_fencing (const VolumeDrbd *self, guint32 policy, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };

  volume_netlink_begin (&message, IN_DISK);
  put_number (&message, DISK_FENCING, policy);
  return call (CHANGE_DISK, self->minor, &message, error);
}

/* Without a fencing policy, the kernel starts no helper. */
static gboolean
promote_alone (const VolumeDrbd *self, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };
  VolumeState state;

  if (!volume_drbd_observe (self, &state, error) || !set_fencing (self, FENCING_NONE, error))
    return FALSE;
  put_force (&message, IN_ROLE, state.disk < VOLUME_DISK_CONSISTENT);
  return call (PRIMARY, self->minor, &message, error);
}

/* The disk is only Failed when the request returns. Until it is gone, resuming would still write a new UUID to it. */
static gboolean
detach (const VolumeDrbd *self, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + DETACH_WAIT;
  g_auto (VolumeMessage) message = { 0 };

  /* The kernel panics if the disk completes a request that the detach has abandoned. */
  while (read_figure (self, " lo:") > 0 && g_get_monotonic_time () < deadline)
    g_usleep (DETACH_PAUSE_US);
  put_force (&message, IN_DETACH, TRUE);
  if (g_get_monotonic_time () < deadline && !call (DETACH, self->minor, &message, error))
    return FALSE;
  while (g_get_monotonic_time () < deadline)
    {
      g_auto (VolumeMessage) status = { 0 };
      guint32 bits = 0;

      if (!call (GET_STATUS, self->minor, &status, error))
        return FALSE;
      volume_netlink_get (&status, IN_STATE, STATE_BITS, &bits, sizeof bits);
      if (OWN_DISK (bits) == VOLUME_DISK_NONE)
        return TRUE;
      g_usleep (DETACH_PAUSE_US);
    }
  return volume_fail (error, CLUSTER_ERROR_TIMED_OUT, _ ("The disk below the volume does not answer"));
}

static gboolean
verify (const VolumeDrbd *self, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };
  guint64 start = 0, stop;
  VolumeState state;

  if (!volume_drbd_observe (self, &state, error))
    return FALSE;
  stop = state.capacity / 512 - UNUSED_SECTORS;
  volume_netlink_begin (&message, IN_VERIFY);
  volume_netlink_put (&message, VERIFY_START, &start, sizeof start);
  volume_netlink_put (&message, VERIFY_STOP, &stop, sizeof stop);
  return call (START_VERIFY, self->minor, &message, error);
}

static guint64
get_count (const VolumeMessage *status, guint16 type)
{
  guint64 value = 0;

  volume_netlink_get (status, IN_STATE, type, &value, sizeof value);
  return value;
}

static VolumeDiskState
decode_disk (guint bits)
{
  return bits < VOLUME_DISK_INCONSISTENT ? VOLUME_DISK_NONE : bits;
}

static VolumeLinkState
decode_link (guint bits)
{
  if (bits < CONN_CONNECTED)
    return bits == 0 ? VOLUME_LINK_NONE : VOLUME_LINK_CONNECTING;
  if (bits == CONN_VERIFY_SOURCE || bits == CONN_VERIFY_TARGET)
    return VOLUME_LINK_VERIFYING;
  return bits == CONN_CONNECTED ? VOLUME_LINK_CONNECTED : VOLUME_LINK_COPYING;
}

static void
decode (const VolumeDrbd *self, const VolumeMessage *status, VolumeState *state)
{
  guint64 uuids[2] = { 0 }, left = get_count (status, STATE_OUT_OF_SYNC),
          total = get_count (status, STATE_RESYNC_TOTAL);
  guint32 bits = 0;

  volume_netlink_get (status, IN_STATE, STATE_BITS, &bits, sizeof bits);
  volume_netlink_get (status, IN_STATE, STATE_UUIDS, uuids, sizeof uuids);
  state->exists = TRUE;
  state->is_primary = (bits & 3) == ROLE_PRIMARY;
  state->is_peer_primary = (bits >> 2 & 3) == ROLE_PRIMARY;
  state->link = decode_link (bits >> 4 & 31);
  state->disk = decode_disk (OWN_DISK (bits));
  state->peer_disk = decode_disk (bits >> 13 & 15);
  state->is_suspended = (bits & SUSPENDED_BITS) != 0;
  state->uuid = uuids[0] & ~(guint64) 1; /* the lowest bit is the role */
  state->is_blank = state->uuid == UUID_BLANK;
  state->is_ahead = uuids[1] != 0;
  state->capacity = get_count (status, STATE_SECTORS) * 512;
  state->disk_activity = get_count (status, STATE_READ) + get_count (status, STATE_WRITTEN);
  state->awaits_disk = get_count (status, STATE_REQUESTS) != 0 && get_count (status, STATE_PEER_REQUESTS) == 0;
  state->out_of_sync = left * BYTES_PER_BIT;
  if (state->link == VOLUME_LINK_VERIFYING)
    state->percent = read_figure (self, "verified:");
  else if (total > left)
    state->percent = (total - left) * 100 / total;
}

gboolean
volume_drbd_observe (const VolumeDrbd *self, VolumeState *state, GError **error)
{
  g_autoptr (GError) failure = NULL;
  g_auto (VolumeMessage) status = { 0 };
  char name[129] = "";
  int code = CODE_UNKNOWN_MINOR;

  if (self->minor != 0 && !volume_netlink_call (GET_STATUS, self->minor, &status, &code, &failure)
      && failure->code != CLUSTER_ERROR_NOT_FOUND)
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return FALSE;
    }
  if (code != CODE_UNKNOWN_MINOR && !check_code (code, error))
    return FALSE;
  *state = (VolumeState){ 0 };
  volume_netlink_get (&status, IN_CONTEXT, CONTEXT_NAME, name, sizeof name - 1);
  if (g_str_equal (name, self->name))
    decode (self, &status, state);
  return TRUE;
}

gboolean
volume_drbd_attach (const VolumeDrbd *self, const char *disk, const char *metadata, GError **error)
{
  g_auto (VolumeMessage) resource = { 0 }, minor = { 0 }, attach = { 0 };

  put_name (&resource, self);
  volume_netlink_begin (&resource, IN_RESOURCE);
  put_number (&resource, RESOURCE_ON_NO_DATA, NO_DATA_SUSPENDS);
  put_name (&minor, self);
  put_number (&minor, CONTEXT_VOLUME, 0);
  volume_netlink_begin (&attach, IN_DISK);
  put_text (&attach, DISK_PATH, disk);
  put_text (&attach, DISK_METADATA, metadata);
  put_number (&attach, DISK_METADATA_INDEX, METADATA_EXTERNAL);
  put_number (&attach, DISK_FENCING, FENCING_SUSPENDS);
  /* In KiB/s and sectors. By default, a busy volume would resynchronize at 250 KiB/s. */
  put_number (&attach, DISK_RATE, 50 << 10);
  put_number (&attach, DISK_MIN_RATE, 20 << 10);
  put_number (&attach, DISK_MAX_RATE, 400 << 10);
  put_number (&attach, DISK_FILL_TARGET, 2048);
  return call (NEW_RESOURCE, NO_MINOR, &resource, error) && call (NEW_MINOR, self->minor, &minor, error)
         && call (ATTACH, self->minor, &attach, error);
}

gboolean
volume_drbd_connect (const VolumeDrbd *self, const VolumeConnection *connection, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };

  put_name (&message, self);
  if (!put_address (&message, CONTEXT_ADDRESS, connection->address, connection->port, error)
      || !put_address (&message, CONTEXT_PEER_ADDRESS, connection->peer_address, connection->port, error))
    return FALSE;
  put_timeouts (&message, connection->detection_ms);
  put_text (&message, NET_SECRET, connection->secret);
  put_text (&message, NET_HMAC, "sha256");
  put_text (&message, NET_VERIFY_HASH, "crc32c");
  put_number (&message, NET_PROTOCOL, PROTOCOL_C);
  put_number (&message, NET_CONNECT_INTERVAL, 2);
  put_number (&message, NET_SOCKET_CHECK, 3);
  put_number (&message, NET_MAX_BUFFERS, 8192);
  return set_fencing (self, FENCING_SUSPENDS, error) && call (CONNECT, NO_MINOR, &message, error);
}

gboolean
volume_drbd_set_timeouts (const VolumeDrbd *self, guint detection_ms, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };

  if (!put_connection (&message, self, error))
    return FALSE;
  put_timeouts (&message, detection_ms);
  return call (CHANGE_NET, NO_MINOR, &message, error);
}

gboolean
volume_drbd_act (const VolumeDrbd *self, VolumeDrbdAction action, GError **error)
{
  g_auto (VolumeMessage) message = { 0 };

  switch (action)
    {
    case VOLUME_DRBD_PROMOTE:
    case VOLUME_DRBD_DEMOTE:
      put_force (&message, IN_ROLE, FALSE);
      return call (action == VOLUME_DRBD_PROMOTE ? PRIMARY : SECONDARY, self->minor, &message, error);
    case VOLUME_DRBD_PROMOTE_ALONE:
      return promote_alone (self, error);
    case VOLUME_DRBD_LEAVE:
    case VOLUME_DRBD_CUT:
      return disconnect (self, action == VOLUME_DRBD_CUT, error);
    case VOLUME_DRBD_DETACH:
      return detach (self, error);
    case VOLUME_DRBD_RESUME:
      return call (RESUME_IO, self->minor, &message, error);
    case VOLUME_DRBD_RESIZE:
      return call (RESIZE, self->minor, &message, error);
    case VOLUME_DRBD_INVALIDATE:
      return call (INVALIDATE, self->minor, &message, error);
    case VOLUME_DRBD_VERIFY:
      return verify (self, error);
    case VOLUME_DRBD_REMOVE:
    default:
      put_name (&message, self);
      return call (DOWN, NO_MINOR, &message, error);
    }
}
