/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <glib/gi18n-lib.h>
#include <libsoup/soup.h>

#include "cluster-error.h"
#include "cs-alert-delivery.h"
#include "cs-alert-text.h"
#include "cs-secret.h"
#include "cs-trusted-path.h"

/* Runs the program, calls sendmail or posts to the webhook. */

#define OUTPUT_READ_MAX (64 * 1024)
#define OUTPUT_SHOWN_MAX 300

typedef struct
{
  GVariant *request;
  GVariant *variables; /* (nullable): Environment */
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
  guint id = g_timeout_add (self->timeout_ms, timeout_cb, self);

  while (self->result == NULL && !self->is_late)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (id);
  if (self->result == NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("timed out after %u s"), self->timeout_ms / 1000);
  return self->result != NULL;
}

/* Returns: (transfer full): the start of what a program wrote to @fd, as one line and without secrets */
static char *
read_output (Delivery *self, int fd)
{
  g_autofree char *data = g_malloc0 (OUTPUT_READ_MAX + 1), *valid = NULL, *scrubbed = NULL;
  g_autoptr(GVariant) marks = g_variant_lookup_value (self->request, CS_SECRET_MARKS, G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr(GPtrArray) secrets = g_ptr_array_new_with_free_func (g_free);
  CsSecretRules rules = { .marks = marks, .guesses = TRUE };

  if (pread (fd, data, OUTPUT_READ_MAX, 0) < 0)
    return g_strdup ("");
  if (self->variables != NULL)
    cs_secret_collect (&rules, NULL, "Environment", self->variables, secrets);
  valid = g_utf8_make_valid (data, -1);
  scrubbed = g_strstrip (g_strdelimit (cs_secret_scrub (valid, secrets), "\r\n\t", ' '));
  return g_utf8_substring (scrubbed, 0, MIN (OUTPUT_SHOWN_MAX, g_utf8_strlen (scrubbed, -1)));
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
  g_auto(GStrv) environment = cs_alert_text_new_environment (self->request);
  g_autoptr(GSubprocessLauncher) launcher = g_subprocess_launcher_new (G_SUBPROCESS_FLAGS_STDERR_MERGE);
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
  g_autoptr(GSubprocessLauncher) launcher = new_launcher (self, input, output_fd, error);
  g_autoptr(GSubprocess) process = launcher != NULL ? g_subprocess_launcher_spawnv (launcher, argv, error) : NULL;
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
  output = read_output (self, output_fd);
  status = g_subprocess_get_if_exited (process)
    ? g_strdup_printf (_("%s exited with status %d"), argv[0], g_subprocess_get_exit_status (process))
    : g_strdup_printf (_("%s was killed by signal %d"), argv[0], g_subprocess_get_term_sig (process));
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s%s%s", status, *output != '\0' ? ": " : "", output);
  return CS_ALERT_REJECTED;
}

/* A program that other users can change would get the secrets of the alert, and could suppress events. */
static CsAlertResult
run_program (Delivery *self, const char *path, GError **error)
{
  g_autofree char *trusted = cs_trusted_path_resolve (path, FALSE, error);
  g_autofree char *json = cs_alert_text_new_json (self->request), *line = g_strconcat (json, "\n", NULL);

  return trusted != NULL ? run (self, (const char *const[]){ trusted, NULL }, line, error) : CS_ALERT_FAILED;
}

/* Some versions of sendmail have no queue and fail whenever their relay is down, so no failure is final. */
static CsAlertResult
send_mail (Delivery *self, const char *sendmail, const char *address, GError **error)
{
  g_autofree char *mail = cs_alert_text_new_mail (self->request);

  if (!g_file_test (sendmail, G_FILE_TEST_IS_EXECUTABLE))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _("%s does not exist; install a mail transfer agent such as postfix or msmtp-mta"), sendmail);
  else if (run (self, (const char *const[]){ sendmail, "-i", "--", address, NULL }, mail, error) == CS_ALERT_DELIVERED)
    return CS_ALERT_DELIVERED;
  return CS_ALERT_FAILED;
}

static SoupSession *
new_session (Delivery *self, GUri *uri)
{
  g_autofree char *variable = g_strconcat (g_uri_get_scheme (uri), "_proxy", NULL);
  g_autoptr(GProxyResolver) resolver = NULL;
  const char *proxy = NULL;

  if (self->variables != NULL)
    g_variant_lookup (self->variables, variable, "&s", &proxy);
  if (proxy != NULL && g_uri_is_valid (proxy, G_URI_FLAGS_NONE, NULL))
    resolver = g_simple_proxy_resolver_new (proxy, NULL);
  return soup_session_new_with_options ("proxy-resolver", resolver, "timeout", 0, "user-agent",
                                        "cluster-server/" PACKAGE_VERSION, NULL);
}

/* Some servers never ask for credentials, and others would get the event twice. */
static void
add_credentials (SoupMessage *message, GUri *uri)
{
  const char *password = g_uri_get_password (uri);
  g_autofree char *escaped = g_strconcat (g_uri_get_user (uri), ":", password != NULL ? password : "", NULL);
  g_autofree char *plain = g_uri_unescape_string (escaped, NULL), *encoded = NULL, *value = NULL;

  if (plain == NULL)
    return;
  encoded = g_base64_encode ((const guchar *) plain, strlen (plain));
  value = g_strconcat ("Basic ", encoded, NULL);
  soup_message_headers_replace (soup_message_get_request_headers (message), "Authorization", value);
}

/* A redirect would turn the POST into a GET, or send the event to another host. */
static SoupMessage *
new_message (Delivery *self, GUri *uri)
{
  SoupMessage *message = soup_message_new_from_uri (SOUP_METHOD_POST, uri);
  char *json = cs_alert_text_new_json (self->request);
  g_autoptr(GBytes) body = g_bytes_new_take (json, strlen (json));

  soup_message_add_flags (message, SOUP_MESSAGE_NO_REDIRECT);
  soup_message_disable_feature (message, SOUP_TYPE_AUTH_MANAGER);
  if (g_uri_get_user (uri) != NULL)
    add_credentials (message, uri);
  soup_message_set_request_body_from_bytes (message, "application/json", body);
  return message;
}

static CsAlertResult
post (Delivery *self, const char *url, GError **error)
{
  g_autoptr(GUri) uri = g_uri_parse (url, SOUP_HTTP_URI_FLAGS, NULL);
  g_autoptr(SoupSession) session = uri != NULL ? new_session (self, uri) : NULL;
  g_autoptr(SoupMessage) message = uri != NULL ? new_message (self, uri) : NULL;
  g_autoptr(GInputStream) response = NULL;
  guint status;

  if (message == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                           _("the URL of the webhook is not set"));
      return CS_ALERT_FAILED;
    }
  soup_session_send_async (session, message, G_PRIORITY_DEFAULT, NULL, done_cb, self);
  if (wait_for_result (self, error))
    response = soup_session_send_finish (session, self->result, error);
  if (response == NULL)
    return CS_ALERT_FAILED;
  status = soup_message_get_status (message);
  if (SOUP_STATUS_IS_SUCCESSFUL (status))
    return CS_ALERT_DELIVERED;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("the server answered with HTTP status %u (%s)"), status, soup_status_get_phrase (status));
  return status == SOUP_STATUS_BAD_REQUEST || status == SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE
             || status == SOUP_STATUS_UNPROCESSABLE_ENTITY
           ? CS_ALERT_REJECTED
           : CS_ALERT_FAILED;
}

/* Blocks for at most the timeout of the alert. Sets @error unless the event was delivered. Call it once per process. */
CsAlertResult
cs_alert_deliver (GVariant *request, const char *sendmail, GError **error)
{
  g_autoptr(GVariant) variables = g_variant_lookup_value (request, "Environment", G_VARIANT_TYPE ("a{ss}"));
  Delivery self = { .request = request, .variables = variables };
  const char *program = cs_alert_text_get (request, "Program"), *address = cs_alert_text_get (request, "Mail");
  CsAlertResult result;

  g_variant_lookup (request, "TimeoutMs", "u", &self.timeout_ms);
  if (*program != '\0')
    result = run_program (&self, program, error);
  else if (*address != '\0')
    result = send_mail (&self, sendmail, address, error);
  else
    result = post (&self, cs_alert_text_get (request, "Webhook"), error);
  g_clear_object (&self.result);
  return result;
}
