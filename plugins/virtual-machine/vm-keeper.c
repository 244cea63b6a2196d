/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-health.h"
#include "vm-firmware.h"
#include "vm-private.h"
#include "vm-xml.h"

/* A thread for each guest, because health checks are suspended in maintenance mode and during a migration. */

#define LOOK_US G_TIME_SPAN_SECOND
#define RETRY_US (3 * G_TIME_SPAN_SECOND)
/* Finds changes that neither an event nor a time stamp shows. */
#define COMPARE_US G_TIME_SPAN_MINUTE
/* A restart of the cluster service is not worth a warning. */
#define FAILURES_TOLERATED 2
/* A block copy needs an undefined guest. This is the time that an administrator gets to begin it, and to define the
 * guest afterwards. */
#define TRANSIENT_US G_TIME_SPAN_MINUTE
#define ADDRESSES_LENGTH 160
#define STATUS_PATH "/run/libvirt/qemu/%s.xml"

struct _VmKeeper
{
  VmGuest *guest;
  GThread *thread;

  GMutex lock; /* guards the two flags */
  GCond woken;
  gboolean has_event;
  gboolean is_stopping;

  VmSave mode;
  GPtrArray *files;       /* VmFirmware */
  char *definition_path;  /* libvirt sends no event for some changes, such as "virsh setmem --config" */
  gint64 transient_since; /* 0 if the guest is defined */
  guint failures;
};

static void
wake (VmKeeper *self, gboolean *flag)
{
  g_mutex_lock (&self->lock);
  *flag = TRUE;
  g_cond_signal (&self->woken);
  g_mutex_unlock (&self->lock);
}

/* "virsh snapshot-revert" replaces the QEMU process, and a script may start the guest right after its shutdown. The
 * hook waits a moment for this admission, and libvirt answers no health check meanwhile. */
static void
note_stop (VmGuest *guest, int detail)
{
  gboolean is_clean = detail == VIR_DOMAIN_EVENT_STOPPED_SAVED
                      || (detail == VIR_DOMAIN_EVENT_STOPPED_SHUTDOWN && !g_atomic_int_get (&guest->is_stop_forced));

  g_atomic_int_set (&guest->has_agent, FALSE);
  vm_ping_reset (guest->ping);
  if ((is_clean || detail == VIR_DOMAIN_EVENT_STOPPED_FROM_SNAPSHOT) && !g_atomic_int_get (&guest->is_stopping))
    vm_admission_set (guest, VM_ADMIT_START, NULL);
}

static void
event_cb (int event, int detail, gpointer user_data)
{
  VmKeeper *self = user_data;
  VmGuest *guest = self->guest;

  if (event == VM_EVENT_DISK_ERROR)
    {
      vm_ping_note_error (guest->ping, g_quark_to_string (detail));
      return;
    }
  if (event == VM_EVENT_WATCHDOG || (event == VIR_DOMAIN_EVENT_SHUTDOWN && detail == VIR_DOMAIN_EVENT_SHUTDOWN_HOST))
    g_atomic_int_set (&guest->is_stop_forced, TRUE);
  else if (event == VIR_DOMAIN_EVENT_STARTED)
    g_atomic_int_set (&guest->is_stop_forced, FALSE);
  if (event == VM_EVENT_REBOOTED)
    g_atomic_int_set (&guest->has_agent, FALSE);
  if (g_atomic_int_get (&guest->is_leaving))
    return;
  if (event == VIR_DOMAIN_EVENT_STOPPED || event == VIR_DOMAIN_EVENT_STARTED)
    g_atomic_int_set (&guest->has_escaped,
                      event == VIR_DOMAIN_EVENT_STOPPED && detail == VIR_DOMAIN_EVENT_STOPPED_MIGRATED);
  if (event == VIR_DOMAIN_EVENT_STOPPED)
    note_stop (guest, detail);
  wake (self, &self->has_event);
  cluster_resource_suspect (guest->resource, _ ("libvirt has reported a change of the guest"));
}

/* Returns: whether the guest was undefined, and is not defined again yet */
static gboolean
stays_transient (VmKeeper *self, virDomain *domain, const char *live)
{
  g_autofree char *mirror = vm_xml_dump (live, "/domain/devices/disk/mirror");
  gint64 now = g_get_monotonic_time ();

  if (virDomainIsPersistent (domain) != 0)
    self->transient_since = 0;
  else if (self->transient_since == 0 || mirror != NULL)
    self->transient_since = now;
  else if (now - self->transient_since >= TRANSIENT_US && vm_state_make_persistent (self->guest, NULL))
    self->transient_since = 0;
  g_atomic_int_set (&self->guest->is_transient, self->transient_since != 0);
  return self->transient_since != 0;
}

/* Returns: (nullable): the guest's addresses according to @source, a virDomainInterfaceAddressesSource */
static char *
dup_addresses (virDomain *domain, guint source)
{
  virDomainInterface **interfaces = NULL;
  int n_interfaces = virDomainInterfaceAddresses (domain, &interfaces, source, 0);
  GString *list = g_string_new (NULL);

  for (int i = 0; i < n_interfaces; i++)
    {
      for (guint j = 0; j < interfaces[i]->naddrs && list->len < ADDRESSES_LENGTH; j++)
        g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", interfaces[i]->addrs[j].addr);
      virDomainInterfaceFree (interfaces[i]);
    }
  free (interfaces);
  return g_string_free (list, list->len == 0);
}

/* The guest agent is not asked for the addresses, because that call blocks for as long as the guest hangs. */
static void
report_figures (VmGuest *guest, virDomain *domain, const char *uuid, const char *live)
{
  g_autofree char *addresses = dup_addresses (domain, VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_LEASE);
  guint pid = vm_process_exists (guest) ? vm_process_get_id (guest) : 0;
  GVariantDict figures = G_VARIANT_DICT_INIT (NULL);

  if (addresses == NULL)
    addresses = dup_addresses (domain, VIR_DOMAIN_INTERFACE_ADDRESSES_SRC_ARP);
  g_variant_dict_insert (&figures, "name", "s", virDomainGetName (domain));
  g_variant_dict_insert (&figures, "uuid", "s", uuid);
  g_variant_dict_insert (&figures, "memory-bytes", "t", vm_xml_get_memory (live));
  g_variant_dict_insert (&figures, "cpus", "u", vm_xml_get_cpus (live));
  if (pid != 0)
    g_variant_dict_insert (&figures, "process-id", "u", pid);
  if (addresses != NULL)
    g_variant_dict_insert (&figures, "addresses", "s", addresses);
  vm_guest_set_figures (guest, g_variant_dict_end (&figures));
}

static void
inspect (VmKeeper *self, virDomain *domain)
{
  ClusterResource *resource = self->guest->resource;
  g_autofree char *live = virDomainGetXMLDesc (domain, 0), *uuid = vm_xml_get (live, "/domain/uuid");
  int autostart;

  if (uuid == NULL)
    return;
  g_ptr_array_unref (self->files);
  self->files = vm_firmware_list (live);
  g_free (self->definition_path);
  self->definition_path = g_strdup_printf (stays_transient (self, domain, live) ? STATUS_PATH : VM_DEFINITION_PATH,
                                           virDomainGetName (domain));
  if (virDomainGetAutostart (domain, &autostart) == 0 && autostart && virDomainSetAutostart (domain, 0) == 0)
    cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE, _ ("turned off libvirt's autostart for the guest"));
  report_figures (self->guest, domain, uuid, live);
  if (vm_process_exists (self->guest))
    vm_node_start_shutdown_target ();
  vm_state_report_demands (self->guest, live);
}

/* Returns: whether nothing is left to do */
static gboolean
save (VmKeeper *self)
{
  g_autoptr (virDomain) domain = vm_guest_look_up (self->guest, NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *message = NULL;
  int state = VIR_DOMAIN_NOSTATE;

  if (domain != NULL && virDomainGetState (domain, &state, NULL, 0) == 0 && state == VIR_DOMAIN_RUNNING)
    self->mode = VM_SAVE_RUNNING;
  self->failures = vm_state_save (self->guest, domain, self->mode, &error) ? 0 : self->failures + 1;
  if (self->failures > FAILURES_TOLERATED)
    message = g_strdup_printf (
      _ ("Changes to the guest's definition, UEFI variables and TPM are not saved, so a failover would lose them: %s"),
      error->message);
  cluster_resource_set_degraded (self->guest->resource, "unsaved", message, NULL);
  if (domain != NULL && state != VIR_DOMAIN_SHUTOFF)
    inspect (self, domain);
  return domain != NULL && error == NULL && self->transient_since == 0;
}

static gint64
sum_mtimes (VmKeeper *self)
{
  gint64 sum = self->definition_path != NULL ? vm_firmware_get_mtime (self->definition_path) : 0;

  for (guint i = 0; i < self->files->len; i++)
    sum += vm_firmware_get_mtime (vm_firmware_get_source (self->files->pdata[i]));
  return sum;
}

static gpointer
run (gpointer data)
{
  VmKeeper *self = data;
  gboolean is_stopping = FALSE;
  gint64 due = 0, seen = 0;

  while (!is_stopping)
    {
      gint64 now = g_get_monotonic_time (), mtimes = sum_mtimes (self);

      if (now >= due || mtimes != seen)
        due = now + (save (self) ? COMPARE_US : RETRY_US);
      seen = mtimes;
      g_mutex_lock (&self->lock);
      if (!self->has_event && !self->is_stopping)
        g_cond_wait_until (&self->woken, &self->lock, g_get_monotonic_time () + LOOK_US);
      if (self->has_event)
        due = 0;
      self->has_event = FALSE;
      is_stopping = self->is_stopping;
      g_mutex_unlock (&self->lock);
    }
  return NULL;
}

void
vm_keeper_start (VmGuest *guest, const char *uuid, VmSave mode)
{
  VmKeeper *self = g_new0 (VmKeeper, 1);

  vm_keeper_stop (guest);
  vm_guest_pin (guest, uuid);
  g_atomic_int_set (&guest->is_leaving, FALSE);
  g_atomic_int_set (&guest->has_escaped, FALSE);
  g_atomic_int_set (&guest->has_agent, FALSE);
  g_atomic_int_set (&guest->is_stop_forced, FALSE);
  g_atomic_int_set (&guest->is_stopping, FALSE);
  guest->health = (VmHealth){ 0 };
  vm_rest_note_running (guest);
  vm_ping_reset (guest->ping);
  vm_guest_set_move_to (guest, NULL);
  self->guest = guest;
  self->mode = mode;
  self->files = vm_firmware_list (NULL);
  g_mutex_init (&self->lock);
  g_cond_init (&self->woken);
  vm_libvirt_subscribe (uuid, event_cb, self);
  self->thread = g_thread_new ("guest-keeper", run, self);
  g_mutex_lock (&guest->lock);
  guest->keeper = self;
  g_mutex_unlock (&guest->lock);
}

/* Returns: how to save the guest's final state */
VmSave
vm_keeper_stop (VmGuest *guest)
{
  g_autofree VmKeeper *self = NULL;

  g_mutex_lock (&guest->lock);
  self = g_steal_pointer (&guest->keeper);
  g_mutex_unlock (&guest->lock);
  if (self == NULL)
    return VM_SAVE_OFFER;
  vm_libvirt_unsubscribe (self);
  g_atomic_int_set (&guest->is_keeper_ending, TRUE);
  wake (self, &self->is_stopping);
  g_thread_join (self->thread);
  g_atomic_int_set (&guest->is_keeper_ending, FALSE);
  g_atomic_int_set (&guest->is_transient, FALSE);
  g_ptr_array_unref (self->files);
  g_free (self->definition_path);
  g_cond_clear (&self->woken);
  g_mutex_clear (&self->lock);
  return self->mode;
}
