/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <stdlib.h>

#include "cs-corosync-group.h"

/* How long a message may take. In place of Corosync's libraries stands one that takes everything and delivers nothing, as during a regroup. */

#define SECOND G_TIME_SPAN_SECOND

cs_error_t
cpg_model_initialize (cpg_handle_t     *handle,
                      cpg_model_t       model,
                      cpg_model_data_t *data,
                      void             *context)
{
  return CS_OK;
}

cs_error_t
cpg_fd_get (cpg_handle_t  handle,
            int          *fd)
{
  *fd = -1;
  return CS_OK;
}

cs_error_t
cpg_local_get (cpg_handle_t  handle,
               unsigned int *node)
{
  *node = 1;
  return CS_OK;
}

cs_error_t
cpg_join (cpg_handle_t           handle,
          const struct cpg_name *group)
{
  return CS_OK;
}

cs_error_t
cpg_dispatch (cpg_handle_t        handle,
              cs_dispatch_flags_t flags)
{
  return CS_ERR_TRY_AGAIN;
}

cs_error_t
cpg_mcast_joined (cpg_handle_t        handle,
                  cpg_guarantee_t     guarantee,
                  const struct iovec *parts,
                  unsigned int        n_parts)
{
  return CS_OK;
}

cs_error_t
quorum_model_initialize (quorum_handle_t     *handle,
                         quorum_model_t       model,
                         quorum_model_data_t *data,
                         uint32_t            *type,
                         void                *context)
{
  *type = QUORUM_FREE;
  return CS_OK;
}

cs_error_t
quorum_fd_get (quorum_handle_t  handle,
               int             *fd)
{
  *fd = -1;
  return CS_OK;
}

static gboolean
news_cb (gpointer user_data)
{
  return G_SOURCE_CONTINUE;
}

/* What the group says so long after a message was sent. */
static cs_error_t
step_after (gint64 us,
            guint  device_wait_ms)
{
  CsDriverTiming timing = { .detection_ms = 2000, .device_wait_ms = device_wait_ms };
  cs_error_t code;
  g_autoptr(CsCorosyncPort) port = cs_corosync_port_new (1024, news_cb, NULL, NULL);
  g_autoptr(CsCorosyncGroup) group = cs_corosync_group_new (port, "test", FALSE, &code);
  g_autoptr(GBytes) frame = g_bytes_new_static ("frame", 5);

  ck_assert_int_eq (code, CS_OK);
  cs_corosync_group_set_timing (group, &timing);
  cs_corosync_port_send (port, frame);
  ck_assert_int_eq (cs_corosync_group_step (group, SECOND, FALSE), CS_OK);
  code = cs_corosync_group_step (group, SECOND + us, FALSE);
  cs_corosync_port_end (port);
  cs_corosync_port_close (port, 0);
  return code;
}

START_TEST (a_message_may_wait_for_the_quorum_device)
{
  ck_assert_int_eq (step_after (4 * SECOND, 0), CS_OK);
  ck_assert_int_eq (step_after (32 * SECOND, 0), CS_ERR_TIMEOUT);
  ck_assert_int_eq (step_after (32 * SECOND, 30000), CS_OK);
  ck_assert_int_eq (step_after (120 * SECOND, 30000), CS_ERR_TIMEOUT);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("send-limit");
  TCase *tcase = tcase_create ("send-limit");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, a_message_may_wait_for_the_quorum_device);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
