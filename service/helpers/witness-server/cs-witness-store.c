/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/random.h>
#include <unistd.h>

#include "cluster-run.h"
#include "cs-witness-record.h"
#include "cs-witness-store.h"

/* The server's directory: its certificate, and one file for each token, named after the hash of the key. */

/* A new machine may wait for entropy. */
#define OPENSSL_LIMIT_MS 600000

#define REQUESTS_PER_SECOND 500
/* An unchanged record is written this often, so that a bad disk shows before a failover needs it. */
#define REWRITE_US G_TIME_SPAN_MINUTE

struct _CsWitnessStore
{
  GMutex mutex;
  char *path;
  char *synced; /* (nullable): the file's contents, if they are on the disk and match @record */
  gint64 next_request_us;
  gint64 next_write_us;
  gboolean is_failing;
  CsWitnessRecord record;
};

static gboolean
fail_with_errno (const char *what, GError **error)
{
  int code = errno;

  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code), "%s: %s", what, g_strerror (code));
  return FALSE;
}

static gboolean
sync_path (const char *path, GError **error)
{
  int fd = open (path, O_RDONLY | O_CLOEXEC);
  gboolean is_done = (fd >= 0 && fsync (fd) == 0) || fail_with_errno (path, error);

  if (fd >= 0)
    close (fd);
  return is_done;
}

/* GLib skips the sync on some file systems, and ignores a failure to sync the directory. */
static gboolean
write_durably (const char *path, const char *text, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path);

  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error)
         && sync_path (path, error) && sync_path (directory, error);
}

static gboolean
delete_durably (const char *path, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (path);

  return unlink (path) == 0 ? sync_path (directory, error) : fail_with_errno (path, error);
}

/* Nodes pin the certificate, so its name and dates do not matter. */
static gboolean
create_certificate (const char *path, GError **error)
{
  const char *const *argv =
    CLUSTER_ARGV ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                  "-keyout", "-", "-subj", "/CN=cluster-witness-server");
  g_autofree char *pem = cluster_run_for_output (&(ClusterRun){ .argv = argv }, OPENSSL_LIMIT_MS, error);

  return pem != NULL && write_durably (path, pem, error);
}

/* Creates the certificate if there is none. */
GTlsCertificate *
cs_witness_store_load_certificate (const char *directory, GError **error)
{
  g_autofree char *path = g_build_filename (directory, "server.pem", NULL);
  int lock = open (directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  GTlsCertificate *certificate = NULL;

  if (lock < 0 || flock (lock, LOCK_EX) != 0)
    fail_with_errno (directory, error);
  else if (g_file_test (path, G_FILE_TEST_EXISTS) || create_certificate (path, error))
    certificate = g_tls_certificate_new_from_file (path, error);
  if (lock >= 0)
    close (lock);
  return certificate;
}

/* Creates an empty record, and returns its token. Nothing else creates a record. */
char *
cs_witness_store_enroll (const char *directory, GError **error)
{
  g_autoptr (GTlsCertificate) certificate = cs_witness_store_load_certificate (directory, error);
  g_autofree char *text = cs_witness_record_format (&(CsWitnessRecord){ 0 });
  g_autofree char *key = NULL, *path = NULL, *fingerprint = NULL;
  guint8 entropy[32];

  if (certificate == NULL)
    return NULL;
  if (getentropy (entropy, sizeof entropy) != 0)
    {
      fail_with_errno ("getentropy", error);
      return NULL;
    }
  key = g_compute_checksum_for_data (G_CHECKSUM_SHA256, entropy, sizeof entropy);
  path = cs_witness_store_build_path (directory, key);
  fingerprint = cs_witness_protocol_fingerprint (certificate);
  return write_durably (path, text, error) ? g_strconcat (fingerprint, "-", key, NULL) : NULL;
}

char *
cs_witness_store_build_path (const char *directory, const char *key)
{
  g_autofree char *hash = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key, -1);

  return g_strconcat (directory, "/", hash, ".record", NULL);
}

CsWitnessStore *
cs_witness_store_new (const char *path)
{
  CsWitnessStore *self = g_new0 (CsWitnessStore, 1);

  g_mutex_init (&self->mutex);
  self->path = g_strdup (path);
  return self;
}

void
cs_witness_store_free (CsWitnessStore *self)
{
  g_mutex_clear (&self->mutex);
  g_free (self->path);
  g_free (self->synced);
  g_free (self);
}

/* The file is read each time, so that deleting or replacing it takes effect at once. Contents that this process did not
 * write are written again, because their writer may have died before the sync. */
static CsWitnessStatus
apply (CsWitnessStore *self, GVariant *request, guint64 connection)
{
  g_autofree char *synced = g_steal_pointer (&self->synced), *before = NULL, *after = NULL;
  g_autoptr (GError) error = NULL;
  CsWitnessStatus status;
  gboolean is_known;

  if (!g_file_get_contents (self->path, &before, NULL, &error))
    return error->code == G_FILE_ERROR_NOENT ? CS_WITNESS_STATUS_UNKNOWN_KEY : CS_WITNESS_STATUS_STORE_FAILED;
  is_known = g_strcmp0 (before, synced) == 0;
  if (!is_known && !cs_witness_record_parse (&self->record, before, g_get_real_time ()))
    return CS_WITNESS_STATUS_UNKNOWN_KEY;
  status = cs_witness_record_apply (&self->record, request, connection);
  after = self->record.is_revoked ? NULL : cs_witness_record_format (&self->record);
  if (after == NULL)
    delete_durably (self->path, &error);
  else if (!is_known || !g_str_equal (before, after) || g_get_monotonic_time () >= self->next_write_us)
    {
      write_durably (self->path, after, &error);
      self->next_write_us = g_get_monotonic_time () + REWRITE_US;
    }
  if (error != NULL && !self->is_failing)
    g_message ("%s", error->message);
  self->is_failing = error != NULL;
  if (self->is_failing)
    return CS_WITNESS_STATUS_STORE_FAILED;
  self->synced = g_steal_pointer (&after);
  return status;
}

/* Returns a floating reply once the record is on the disk. Delays a cluster that exceeds its rate. */
GVariant *
cs_witness_store_answer (CsWitnessStore *self, GVariant *request, guint64 connection)
{
  GVariant *reply;
  gint64 early_us;

  g_mutex_lock (&self->mutex);
  early_us = self->next_request_us - g_get_monotonic_time ();
  if (early_us > 0)
    g_usleep (early_us);
  self->next_request_us = g_get_monotonic_time () + G_USEC_PER_SEC / REQUESTS_PER_SECOND;
  reply = cs_witness_record_reply (&self->record, apply (self, request, connection));
  g_mutex_unlock (&self->mutex);
  return reply;
}
