/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "vm-private.h"

/* The health check in vm-health.c and vm-ping.c, with a simulated clock, libvirt and monitor. One Guest stands for all
 * its handles.
 */

typedef struct
{
  VmGuest guest;
  gboolean is_hung;
  gboolean is_blocked; /* its process */
  gboolean has_lost_storage, is_loss_shared, has_own_timeout;
  long long writes, write_ns;
  char *outage;   /* (nullable) */
  int references; /* (atomic) */
  char *unknown;  /* (nullable): its problem with the key "libvirt" */
} Guest;

static GAsyncQueue *asked, *answers;
static int now_s = 1000; /* (atomic) */

/* The build renames this function, so that GLib keeps its own. */
gint64
g_get_monotonic_time (void)
{
  return (gint64) g_atomic_int_get (&now_s) * G_USEC_PER_SEC;
}

int
virDomainBlockStatsFlags (virDomain *domain,
                          const char *disk,
                          virTypedParameter *values,
                          int *count,
                          unsigned int flags)
{
  values[0] = (virTypedParameter){ "wr_operations", VIR_TYPED_PARAM_LLONG, { .l = ((Guest *) domain)->writes } };
  values[1] = (virTypedParameter){ "wr_total_times", VIR_TYPED_PARAM_LLONG, { .l = ((Guest *) domain)->write_ns } };
  values[2] = (virTypedParameter){ "rd_operations", VIR_TYPED_PARAM_LLONG };
  *count = 3;
  g_async_queue_push (asked, domain);
  if (((Guest *) domain)->is_hung)
    g_async_queue_pop (answers);
  return 0;
}

char *
virDomainGetXMLDesc (virDomain *domain, unsigned int flags)
{
  return g_strdup ("<domain><devices><disk><target dev='vda'/><alias name='disk0'/></disk></devices></domain>");
}

int
virDomainGetState (virDomain *domain, int *state, int *reason, unsigned int flags)
{
  *state = VIR_DOMAIN_RUNNING;
  *reason = VIR_DOMAIN_RUNNING_BOOTED;
  return 0;
}

int
virDomainGetControlInfo (virDomain *domain, virDomainControlInfo *info, unsigned int flags)
{
  info->state = VIR_DOMAIN_CONTROL_OK;
  return 0;
}

int
virDomainRef (virDomain *domain)
{
  g_atomic_int_inc (&((Guest *) domain)->references);
  return 0;
}

int
virDomainFree (virDomain *domain)
{
  g_atomic_int_add (&((Guest *) domain)->references, -1);
  return 0;
}

virDomain *
vm_guest_look_up (VmGuest *self, GError **error)
{
  virDomainRef ((virDomain *) self);
  return (virDomain *) self;
}

gboolean
vm_guest_is_qemu (VmGuest *self)
{
  return TRUE;
}

VmQueues
vm_queues_read (virDomain *domain, const char *live, const char *target)
{
  return (VmQueues){ 0 };
}

VmActivity
vm_process_get_activity (VmGuest *self)
{
  return (VmActivity){ ((Guest *) self)->is_blocked };
}

gboolean
vm_process_exists (VmGuest *self)
{
  return TRUE;
}

gboolean
vm_process_has_exited (VmGuest *self)
{
  return FALSE;
}

gboolean
vm_agent_check (VmGuest *self, virDomain *domain, GError **error)
{
  return TRUE;
}

gboolean
vm_libvirt_fail (GError **error, const char *what)
{
  g_error ("%s", what);
}

char *
vm_storage_check (VmGuest *self, const char *live, gboolean is_stalled)
{
  if (((Guest *) self)->is_loss_shared)
    self->health.excused_until = g_get_monotonic_time () + 2 * G_TIME_SPAN_MINUTE;
  return ((Guest *) self)->has_lost_storage ? g_strdup ("lost") : NULL;
}

char *
vm_uplink_check (VmGuest *self, const char *live)
{
  return NULL;
}

gboolean
vm_rest_applies (VmGuest *self, int reason)
{
  return FALSE;
}

gboolean
vm_rest_continue (VmGuest *self, GError **error)
{
  g_assert_not_reached ();
}

void
vm_rest_note_running (VmGuest *self)
{
}

void
vm_rest_end (VmGuest *self)
{
}

void
cluster_resource_set_restarting (ClusterResource *resource, gboolean is_restarting)
{
}

gint64
cluster_resource_get_integer (ClusterResource *resource, const char *name)
{
  ck_assert_str_eq (name, "HangTimeoutMs");
  return 60000;
}

gboolean
cluster_resource_is_set (ClusterResource *resource, const char *name)
{
  return ((Guest *) resource)->has_own_timeout;
}

gpointer
cluster_resource_get_instance (ClusterResource *resource)
{
  return resource;
}

void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control)
{
  Guest *guest = (Guest *) resource;
  char **field = g_str_equal (key, "libvirt") ? &guest->unknown : &guest->outage;

  g_free (*field);
  *field = g_strdup (message);
}

static gboolean
is_alive (Guest *guest)
{
  guest->guest.resource = (ClusterResource *) guest;
  if (guest->guest.ping == NULL)
    guest->guest.ping = vm_ping_new ();
  return vm_is_alive (guest->guest.resource, NULL);
}

/* Checks @guest every 10 s, also after the answer to each ping. */
static gboolean
survives (Guest *guest, int seconds)
{
  for (int passed = 0; passed < seconds; passed += 10)
    {
      g_atomic_int_add (&now_s, 10);
      is_alive (guest);
      while (g_atomic_int_get (&guest->references) > 0)
        g_thread_yield ();
      if (!is_alive (guest))
        return FALSE;
    }
  return TRUE;
}

/* Returns: (nullable): why the state of @guest is unknown */
static const char *
check (Guest *guest)
{
  ck_assert (is_alive (guest));
  return guest->unknown;
}

static void
expect_ping (Guest *guest)
{
  ck_assert_ptr_eq (g_async_queue_pop (asked), guest);
}

START_TEST (a_guest_behind_two_hung_ones_is_listed)
{
  static Guest first = { .is_hung = TRUE }, second = { .is_hung = TRUE }, healthy;

  check (&first);
  expect_ping (&first);
  g_atomic_int_add (&now_s, 60);
  ck_assert_ptr_null (check (&healthy));
  expect_ping (&healthy);

  check (&second);
  expect_ping (&second);
  g_atomic_int_add (&now_s, 19);
  ck_assert_ptr_null (check (&healthy));
  g_atomic_int_add (&now_s, 1);
  ck_assert_pstr_eq (check (&healthy),
                     "The guest's state is unknown, because hung guests on this node block its check");

  g_async_queue_push (answers, &first);
  expect_ping (&healthy);
  ck_assert_ptr_null (check (&healthy));
}
END_TEST

/* 0: only the statistics show the errors; 1: an event does, while other writes succeed. */
START_TEST (a_failing_disk_is_an_outage_until_a_write_succeeds)
{
  static Guest guests[2];
  Guest *guest = &guests[_i];

  guest->writes = guest->write_ns = 5;
  ck_assert (survives (guest, 30));
  ck_assert_ptr_null (guest->outage);
  guest->write_ns++;
  guest->writes += _i;
  if (_i == 1)
    vm_ping_note_error (guest->guest.ping, "disk0");
  ck_assert (survives (guest, 600));
  ck_assert (guest->outage != NULL && strstr (guest->outage, "I/O errors from its disk vda") != NULL);
  guest->writes++;
  ck_assert (survives (guest, 10));
  ck_assert_ptr_null (guest->outage);
}
END_TEST

/* 0: QEMU still answers; 1: it is blocked too. */
START_TEST (silent_storage_is_a_failure_only_if_a_standby_reaches_it)
{
  static Guest guests[2];
  Guest *guest = &guests[_i];

  *guest = (Guest){ .is_blocked = _i, .has_lost_storage = TRUE, .is_loss_shared = TRUE };
  ck_assert (survives (guest, 3600));
  ck_assert_pstr_eq (guest->outage, "lost");
  guest->is_loss_shared = FALSE;
  ck_assert (survives (guest, 110));
  ck_assert (!survives (guest, 10));
}
END_TEST

START_TEST (a_hang_timeout_that_was_set_always_applies)
{
  static Guest guest = {
    .is_blocked = TRUE, .has_lost_storage = TRUE, .is_loss_shared = TRUE, .has_own_timeout = TRUE
  };

  ck_assert (survives (&guest, 60));
  ck_assert (!survives (&guest, 10));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("guest-pings");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  virInitialize ();
  asked = g_async_queue_new ();
  answers = g_async_queue_new ();
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, a_guest_behind_two_hung_ones_is_listed);
  tcase_add_loop_test (tests, a_failing_disk_is_an_outage_until_a_write_succeeds, 0, 2);
  tcase_add_loop_test (tests, silent_storage_is_a_failure_only_if_a_standby_reaches_it, 0, 2);
  tcase_add_test (tests, a_hang_timeout_that_was_set_always_applies);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
