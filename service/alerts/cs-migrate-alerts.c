/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-ledger.h"
#include "cs-migrate-alerts.h"

/* Releases up to 0.3 kept the incidents at PagerDuty and Alertmanager in the ledger. This adds to @change that the
 * entry of the open @problem leaves it, and the caller must store the result as an incident in the same transaction.
 * Returns: (transfer none) (nullable): the event by which the receiver knows the incident */
GVariant *
cs_migrate_take_incident (CsModel *model, CsAlert *alert, GVariant *problem, CsTransaction *change)
{
  GVariant *opened = cs_alert_ledger_find (model, alert, problem);

  if (opened != NULL)
    cs_alert_ledger_forget (alert, problem, change);
  return opened;
}
