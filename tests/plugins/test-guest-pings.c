/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cluster-resource-health.h"
#include "vm-private.h"

/* The health check in vm-health.c, with a simulated clock, libvirt and monitor. One Guest stands for all its handles.
 */

typedef struct
{
  VmGuest guest;
  gboolean is_hung;
  char *unknown; /* (nullable): its problem with the key "libvirt" */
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
virDomainGetDiskErrors (virDomain *domain, virDomainDiskError *errors, unsigned int count, unsigned int flags)
{
  g_async_queue_push (asked, domain);
  if (((Guest *) domain)->is_hung)
    g_async_queue_pop (answers);
  return 0;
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
  return 0;
}

int
virDomainFree (virDomain *domain)
{
  return 0;
}

virDomain *
vm_guest_look_up (VmGuest *self, GError **error)
{
  return (virDomain *) self;
}

gboolean
vm_guest_is_qemu (VmGuest *self)
{
  return TRUE;
}

VmActivity
vm_process_get_activity (VmGuest *self)
{
  return (VmActivity){ FALSE };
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

gpointer
cluster_resource_get_instance (ClusterResource *resource)
{
  return resource;
}

void
cluster_resource_set_degraded (ClusterResource *resource, const char *key, const char *message, const char *control)
{
  Guest *guest = (Guest *) resource;

  if (!g_str_equal (key, "libvirt"))
    return;
  g_free (guest->unknown);
  guest->unknown = g_strdup (message);
}

/* Returns: (nullable): why the state of @guest is unknown */
static const char *
check (Guest *guest)
{
  guest->guest.resource = (ClusterResource *) guest;
  ck_assert (vm_is_alive (guest->guest.resource, NULL));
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

  asked = g_async_queue_new ();
  answers = g_async_queue_new ();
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

int
main (void)
{
  Suite *suite = suite_create ("guest-pings");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, a_guest_behind_two_hung_ones_is_listed);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
