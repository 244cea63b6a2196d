/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-checker.h"

/* Announces the expiry of the certificate that a health check receives. It is a condition of the resource and no miss,
 * because no recovery renews a certificate. */

static void
report (CsChecker *checker, const ClusterExpiry *expiry)
{
  if (!expiry->is_known && !checker->has_certificate)
    return;
  checker->has_certificate = expiry->is_known;
  cluster_expiry_report (expiry, checker->resource, "", checker->spec->url->shown,
                         _ ("Clients refuse an expired certificate. Renew it, and reload the server"));
}

/* A server that does not answer still has its certificate. */
static void
received_cb (CsHealthAnswer answer, const ClusterExpiry *expiry, gpointer user_data)
{
  if (expiry->is_known || answer == CS_ANSWER_PASSED)
    report (user_data, expiry);
}

/* Call it when the checker may have begun a request. */
void
cs_check_certificate_watch (CsChecker *checker)
{
  if (checker->request != NULL)
    cs_health_request_watch_expiry (checker->request, received_cb);
}

/* Ends the condition of a checker that is being replaced or removed. */
void
cs_check_certificate_forget (CsChecker *checker)
{
  report (checker, &(ClusterExpiry){ 0 });
}
