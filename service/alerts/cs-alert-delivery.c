/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-alert-body.h"
#include "cs-alert-delivery.h"
#include "cs-alert-http.h"
#include "cs-alert-text.h"
#include "cs-notice.h"
#include "cs-secret.h"
#include "cs-trusted-path.h"

/* Runs the program, calls sendmail or posts to the webhook. */

#define OUTPUT_READ_MAX (64 * 1024)
#define OUTPUT_SHOWN_MAX 300

typedef struct
{
  GVariant *request;
  GVariant *variables; /* (nullable): Environment */
  GPtrArray *secrets;
  char *output; /* of the program, or the body of the answer */
  guint timeout_ms;
  GAsyncResult *result;
  gboolean is_late;
} Delivery;

static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ((Delivery *) user_data)->result = g_object_ref (result);
}

static gboolean
timeout_cb (gpointer user_data)
{
  ((Delivery *) user_data)->is_late = TRUE;
  return G_SOURCE_CONTINUE;
}

/* Waits for done_cb(). After a timeout the operation is abandoned, because the process is about to exit. */
static gboolean
wait_for_result (Delivery *self, GError **error)
{
  while (self->result == NULL && !self->is_late)
    g_main_context_iteration (NULL, TRUE);
  if (self->result == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("timed out after %u s"), self->timeout_ms / 1000);
  return self->result != NULL;
}

/* Returns: (transfer full): the start of the receiver's output, as one line and without secrets */
static char *
show_output (Delivery *self)
{
  g_autofree char *valid = g_utf8_make_valid (self->output, -1), *scrubbed = cs_secret_scrub (valid, self->secrets);

  return cs_notice_shorten (g_strstrip (cs_notice_replace_controls (scrubbed)), OUTPUT_SHOWN_MAX);
}

static void
start_session_cb (gpointer user_data)
{
  setsid ();
}

/* Files take the place of pipes, so that neither an unread input nor a background process can block the delivery. */
static GSubprocessLauncher *
new_launcher (Delivery *self, const char *input, int output_fd, GError **error)
{
  g_auto (GStrv) environment = cs_alert_text_new_environment (self->request);
  g_autoptr (GSubprocessLauncher) launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDERR_MERGE);
  int input_fd = memfd_create ("input", MFD_CLOEXEC);

  g_subprocess_launcher_take_stdin_fd (launcher, input_fd);
  g_subprocess_launcher_take_stdout_fd (launcher, output_fd);
  if (input_fd < 0 || output_fd < 0 || pwrite (input_fd, input, strlen (input), 0) < 0)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, g_strerror (errno));
      return NULL;
    }
  g_subprocess_launcher_set_environ (launcher, environment);
  g_subprocess_launcher_set_child_setup (launcher, start_session_cb, NULL, NULL);
  return g_steal_pointer (&launcher);
}

static CsAlertResult
run (Delivery *self, const char *const *argv, const char *input, GError **error)
{
  int output_fd = memfd_create ("output", MFD_CLOEXEC);
  g_autoptr (GSubprocessLauncher) launcher = new_launcher (self, input, output_fd, error);
  g_autoptr (GSubprocess) process = launcher != NULL ? g_subprocess_launcher_spawnv (launcher, argv, error) : NULL;
  g_autofree char *output = NULL, *status = NULL;

  if (process == NULL)
    return CS_ALERT_FAILED;
  g_subprocess_wait_async (process, NULL, done_cb, self);
  if (!wait_for_result (self, error))
    {
      const char *pid = g_subprocess_get_identifier (process);

      if (pid != NULL)
        kill ((pid_t) -g_ascii_strtoll (pid, NULL, 10), SIGKILL);
      return CS_ALERT_FAILED;
    }
  if (g_subprocess_get_successful (process))
    return CS_ALERT_DELIVERED;
  output = pread (output_fd, self->output, OUTPUT_READ_MAX, 0) > 0 ? show_output (self) : g_strdup ("");
  status = g_subprocess_get_if_exited (process)
             ? g_strdup_printf (_ ("%s exited with status %d"), argv[0], g_subprocess_get_exit_status (process))
             : g_strdup_printf (_ ("%s was killed by signal %d"), argv[0], g_subprocess_get_term_sig (process));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s%s%s", status, *output != '\0' ? ": " : "", output);
  return CS_ALERT_REJECTED;
}

/* A program that other users can change would get the secrets of the alert, and could suppress events. */
static CsAlertResult
run_program (Delivery *self, const char *path, GError **error)
{
  g_autofree char *trusted = cs_trusted_path_resolve (path, FALSE, error);
  g_autofree char *json = cs_alert_body_new (self->request, "json"), *line = g_strconcat (json, "\n", NULL);

  return trusted != NULL ? run (self, (const char *const[]){ trusted, NULL }, line, error) : CS_ALERT_FAILED;
}

/* Some versions of sendmail have no queue and fail whenever their relay is down, so no failure is final. */
static CsAlertResult
send_mail (Delivery *self, const char *sendmail, const char *address, GError **error)
{
  g_autofree char *mail = cs_alert_text_new_mail (self->request);
  const char *sender = cs_alert_get_text (self->request, "MailFrom");
  const char *const plain[] = { sendmail, "-i", "--", address, NULL };
  const char *const with_sender[] = { sendmail, "-i", "-f", sender, "--", address, NULL };

  if (!g_file_test (sendmail, G_FILE_TEST_IS_EXECUTABLE))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _ ("%s does not exist; install a mail transfer agent such as postfix or msmtp-mta"), sendmail);
  else if (run (self, *sender != '\0' ? with_sender : plain, mail, error) == CS_ALERT_DELIVERED)
    return CS_ALERT_DELIVERED;
  return CS_ALERT_FAILED;
}

/* The status decides, even if the body of the answer never ends. */
static void
describe_refusal (Delivery *self, const CsAlertSoup *soup, guint status, GInputStream *response, GError **error)
{
  g_autofree char *reason = NULL, *text = NULL;

  g_clear_object (&self->result);
  g_input_stream_read_all_async (response, self->output, OUTPUT_READ_MAX, G_PRIORITY_DEFAULT, NULL, done_cb, self);
  wait_for_result (self, NULL);
  reason = show_output (self);
  text = g_strdup_printf (_ ("the server answered with HTTP status %u (%s)"), status,
                          cs_alert_http_get_phrase (soup, status));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s%s%s", text, *reason != '\0' ? ": " : "", reason);
}

static CsAlertResult
post (Delivery *self, const CsAlertSoup *soup, GError **error)
{
  g_autoptr (SoupMessage) message = cs_alert_http_new_message (soup, self->request, self->secrets, error);
  g_autoptr (SoupSession) session =
    message != NULL ? cs_alert_http_new_session (soup, message, self->variables, self->secrets, error) : NULL;
  g_autoptr (GInputStream) response = NULL;
  CsAlertResult result;

  if (session == NULL)
    return CS_ALERT_FAILED;
  soup->session_send_async (session, message, G_PRIORITY_DEFAULT, NULL, done_cb, self);
  if (wait_for_result (self, error))
    response = soup->session_send_finish (session, self->result, error);
  if (response == NULL)
    return CS_ALERT_FAILED;
  result = cs_alert_http_get_result (soup, message);
  if (result != CS_ALERT_DELIVERED)
    describe_refusal (self, soup, soup->message_get_status (message), response, error);
  return result;
}

static GPtrArray *
list_secrets (GVariant *request)
{
  g_autoptr (GVariant) marks = g_variant_lookup_value (request, CS_SECRET_MARKS, G_VARIANT_TYPE_STRING_ARRAY);
  CsSecretRules rules = { .marks = marks, .guesses = TRUE, .common = cs_alert_specs };
  GPtrArray *secrets = g_ptr_array_new_with_free_func (g_free);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, request);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    cs_secret_collect (&rules, NULL, name, value, secrets);
  return secrets;
}

/* Blocks for at most the timeout of the alert. Sets @error unless the event was delivered. Call it once per process. */
CsAlertResult
cs_alert_deliver (GVariant *request, const char *sendmail, GError **error)
{
  g_autoptr (GVariant) variables = g_variant_lookup_value (request, "Environment", G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GPtrArray) secrets = list_secrets (request);
  g_autofree char *output = g_malloc0 (OUTPUT_READ_MAX + 1);
  Delivery self = { .request = request, .variables = variables, .secrets = secrets, .output = output };
  const char *program = cs_alert_get_text (request, "Program"), *address = cs_alert_get_text (request, "Mail");
  CsAlertResult result;
  CsAlertSoup soup;
  guint timeout_id;

  g_variant_lookup (request, "TimeoutMs", "u", &self.timeout_ms);
  timeout_id = g_timeout_add (self.timeout_ms, timeout_cb, &self);
  if (*program != '\0')
    result = run_program (&self, program, error);
  else if (*address != '\0')
    result = send_mail (&self, sendmail, address, error);
  else
    result = cs_alert_soup_load (&soup, error) ? post (&self, &soup, error) : CS_ALERT_FAILED;
  g_source_remove (timeout_id);
  g_clear_object (&self.result);
  return result;
}
