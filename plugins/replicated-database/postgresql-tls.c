/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "postgresql-settings.h"
#include "postgresql-tls.h"
#include "replica-file.h"

/* In the state directory: the key and the certificate. */
#define OWN_FILE "cluster-server.pem"

static gboolean
is_usable (PostgresqlServer *self, const PostgresqlFiles *files, const char *name, gboolean is_key)
{
  gboolean has_passphrase = *postgresql_files_get (files, "ssl_passphrase_command", "") != '\0';
  g_autofree char *path = g_canonicalize_filename (name, self->base.directory);
  struct stat status;
  g_autofree char *text = site_file_read (path, self->base.user, &status, NULL);

  return text != NULL && strstr (text, is_key ? "PRIVATE KEY-----" : "CERTIFICATE-----") != NULL
         && (!is_key
             || ((has_passphrase || strstr (text, "ENCRYPTED") == NULL)
                 && (status.st_mode & (status.st_uid == 0 ? 0037 : 0077)) == 0));
}

/* A certificate that the site has chosen and uses is never replaced, because clients may verify it. */
gboolean
postgresql_tls_needs_certificate (PostgresqlServer *self, const PostgresqlFiles *files)
{
  const char *certificate = postgresql_files_get (files, "ssl_cert_file", "server.crt");
  gboolean is_on =
    g_regex_match_simple ("^(on|[ty1])", postgresql_files_get (files, "ssl", ""), G_REGEX_CASELESS | G_REGEX_RAW, 0);

  if (g_str_has_suffix (certificate, "/" OWN_FILE))
    return TRUE;
  if (is_on && strstr (certificate, "snakeoil") == NULL)
    return FALSE;
  return !is_usable (self, files, certificate, FALSE)
         || !is_usable (self, files, postgresql_files_get (files, "ssl_key_file", "server.key"), TRUE);
}

gboolean
postgresql_tls_prepare (PostgresqlServer *self, const PostgresqlFiles *files, GError **error)
{
  ReplicaServer *server = &self->base;
  gboolean is_needed = postgresql_tls_needs_certificate (self, files);
  g_autofree char *text = NULL;

  if (is_needed && !replica_file_exists (server->state_directory, OWN_FILE))
    {
      text = replica_server_run (server, server->user,
                                 CLUSTER_ARGV ("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                                               "ec_paramgen_curve:P-256", "-nodes", "-days", "36500", "-subj",
                                               "/CN=Cluster Server", "-keyout", "-"),
                                 NULL, error);
      if (text == NULL
          || !replica_file_write (server->state_directory, OWN_FILE, text, server->uid, server->gid, error))
        return FALSE;
    }
  self->has_own_certificate = is_needed;
  self->names_old_certificate = g_str_has_suffix (postgresql_files_get (files, "ssl_cert_file", ""), "/" OWN_FILE);
  return TRUE;
}

void
postgresql_tls_append (PostgresqlServer *self, GString *text)
{
  g_autofree char *path = g_build_filename (self->base.state_directory, OWN_FILE, NULL);

  if (!self->has_own_certificate)
    return;
  postgresql_settings_append (text, "ssl_cert_file", path);
  postgresql_settings_append (text, "ssl_key_file", path);
}
