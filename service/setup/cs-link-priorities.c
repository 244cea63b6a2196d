/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-link-priorities.h"

/* Corosync takes the link with the highest priority, people say which network costs least. As long as all are equal
 * nothing is said. */
void
cs_link_priorities_set (CsCorosyncConf *conf, CsModel *model)
{
  g_autoptr (GPtrArray) networks = cs_model_list (model, CS_OBJECT_NETWORK);
  guint highest = 0;

  for (guint i = 0; i < networks->len; i++)
    highest =
      MAX (highest, cs_properties_get_uint (&((CsNetwork *) networks->pdata[i])->properties, CS_NETWORK_METRIC));
  for (guint i = 0; i < networks->len && highest > 0; i++)
    {
      CsNetwork *network = networks->pdata[i];
      guint64 link = g_ascii_strtoull (network->id, NULL, 10);

      if (link < G_N_ELEMENTS (conf->priorities))
        conf->priorities[link] = G_MAXUINT8 - cs_properties_get_uint (&network->properties, CS_NETWORK_METRIC);
    }
}
