/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-certificate.h"
#include "cluster-resource-health.h"

#define NOTICE_S (21 * G_TIME_SPAN_DAY / G_TIME_SPAN_SECOND)
#define CHAIN_MAX 10
#define PEM_BEGIN "-----BEGIN CERTIFICATE-----"
#define PEM_END "-----END CERTIFICATE-----"

static gint64
get_end (GTlsCertificate *certificate)
{
  g_autoptr (GDateTime) end = g_tls_certificate_get_not_valid_after (certificate);

  return end != NULL ? g_date_time_to_unix (end) : G_MAXINT64;
}

static void
add_one (ClusterExpiry *self, GTlsCertificate *certificate)
{
  gint64 end = get_end (certificate);
  g_autofree char *subject = NULL;

  if (end == G_MAXINT64 || (self->is_known && self->time <= end))
    return;
  subject = g_tls_certificate_get_subject_name (certificate);
  self->is_known = TRUE;
  self->time = end;
  g_strlcpy (self->subject, subject != NULL ? subject : "", sizeof self->subject);
}

/* Skips keys, and certificates that cannot be read. */
static GPtrArray *
parse_all (const char *pem)
{
  GPtrArray *all = g_ptr_array_new_with_free_func (g_object_unref);
  const char *begin, *end = pem;

  while (end != NULL && (begin = strstr (end, PEM_BEGIN)) != NULL && (end = strstr (begin, PEM_END)) != NULL)
    {
      g_autofree char *block = g_strndup (begin, (gsize) (end - begin) + strlen (PEM_END));
      GTlsCertificate *certificate = g_tls_certificate_new_from_pem (block, -1, NULL);

      if (certificate != NULL)
        g_ptr_array_add (all, certificate);
    }
  return all;
}

/* A bundle may have both the old and the renewed certificate of an authority. */
static GTlsCertificate *
find_issuer (GTlsCertificate *certificate, const GPtrArray *candidates)
{
  g_autofree char *issuer = g_tls_certificate_get_issuer_name (certificate);
  GTlsCertificate *found = NULL;

  for (guint i = 0; issuer != NULL && i < candidates->len; i++)
    {
      g_autofree char *subject = g_tls_certificate_get_subject_name (candidates->pdata[i]);

      if (g_strcmp0 (subject, issuer) == 0 && (found == NULL || get_end (candidates->pdata[i]) > get_end (found)))
        found = candidates->pdata[i];
    }
  return found != certificate ? found : NULL;
}

/* Adds @certificate, which may be NULL, and the chain that came with it. */
void
cluster_expiry_add (ClusterExpiry *self, GTlsCertificate *certificate)
{
  for (guint i = 0; certificate != NULL && i < CHAIN_MAX; i++, certificate = g_tls_certificate_get_issuer (certificate))
    add_one (self, certificate);
}

/* Adds the first certificate of @chain, and its issuers from both texts. Other authorities in a bundle do not count.
 * Either text may be NULL. */
void
cluster_expiry_add_pem (ClusterExpiry *self, const char *chain, const char *authorities)
{
  g_autoptr (GPtrArray) all = parse_all (chain);
  GTlsCertificate *certificate = all->len > 0 ? all->pdata[0] : NULL;

  g_ptr_array_extend_and_steal (all, parse_all (authorities));
  for (guint i = 0; certificate != NULL && i < CHAIN_MAX; i++, certificate = find_issuer (certificate, all))
    add_one (self, certificate);
}

/* Sets or ends the conditions PREFIXcertificate-expiring and PREFIXcertificate-expired. They have different keys, so an
 * acknowledged warning does not hide the expiry. @place is the file or URL, and @advice gives the effect and the fix.
 */
void
cluster_expiry_report (const ClusterExpiry *self,
                       ClusterResource *resource,
                       const char *prefix,
                       const char *place,
                       const char *advice)
{
  gint64 left_s = self->is_known ? self->time - g_get_real_time () / G_USEC_PER_SEC : G_MAXINT64;
  g_autoptr (GDateTime) end = left_s <= NOTICE_S ? g_date_time_new_from_unix_utc (self->time) : NULL;
  g_autofree char *expiring = g_strconcat (prefix, "certificate-expiring", NULL);
  g_autofree char *expired = g_strconcat (prefix, "certificate-expired", NULL);
  g_autofree char *message = NULL;

  if (end != NULL)
    {
      g_autofree char *date = g_date_time_format (end, "%Y-%m-%d %H:%M UTC");
      g_autofree char *subject = g_utf8_make_valid (self->subject, -1);

      message = g_strdup_printf (left_s < 0 ? _ ("The certificate “%s” for %s expired on %s. %s")
                                            : _ ("The certificate “%s” for %s expires on %s. %s"),
                                 subject, place, date, advice);
    }
  cluster_resource_set_degraded (resource, expiring, left_s >= 0 ? message : NULL, NULL);
  cluster_resource_set_degraded (resource, expired, left_s < 0 ? message : NULL, NULL);
}
