/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "cluster-fence-agents.h"
#include "pcmk-parts.h"

/* Checks that the converted cluster can fail over after the loss of any one node. */

#define PRIVATE "private."

static GStrv
list_targets (PcmkSection *device, const char *node)
{
  g_autoptr (GHashTable) parameters = g_hash_table_new (g_str_hash, g_str_equal);
  const char *plug = pcmk_section_get_entry (device, "Plugs", node);

  for (guint i = 0; i < device->keys->len; i++)
    {
      char *key = device->keys->pdata[i];

      if (g_str_has_prefix (key, PRIVATE))
        g_hash_table_insert (parameters, key + strlen (PRIVATE), (gpointer) pcmk_section_get (device, key));
    }
  return cluster_fence_agent_list_targets (pcmk_section_get (device, "Agent"), parameters, plug != NULL ? plug : node);
}

/* @claimed maps each machine or outlet to the node that is fenced through it. */
static void
claim_targets (PcmkConversion *self, PcmkSection *node, GHashTable *claimed)
{
  g_auto (GStrv) names = g_strsplit_set (pcmk_section_get (node, "FenceLevels"), ",; ", -1);

  for (guint i = 0; i < self->sections->len; i++)
    {
      PcmkSection *device = self->sections->pdata[i];
      g_auto (GStrv) targets = NULL;

      if (!g_str_equal (device->kind, "fence") || !g_strv_contains ((const char *const *) names, device->name))
        continue;
      targets = list_targets (device, node->name);
      for (guint j = 0; targets[j] != NULL; j++)
        {
          const PcmkSection *other = g_hash_table_lookup (claimed, targets[j]);
          const PcmkResource *resource = g_hash_table_lookup (self->by_id, device->name);

          if (other == NULL)
            g_hash_table_insert (claimed, g_strdup (targets[j]), node);
          else if (other != node)
            pcmk_loss (
              self, resource->element,
              _ (
                "Fencing “%1$s” and fencing “%2$s” would power off the same machine. Correct FenceLevels, or the device’s address or Plugs."),
              other->name, node->name);
        }
    }
}

void
pcmk_check_protection (PcmkConversion *self)
{
  g_autoptr (GHashTable) claimed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  xmlNode *nodes = pcmk_conversion_get_part (self, "nodes");
  gboolean has_devices = self->has_fencing;

  for (guint i = 0; i < self->nodes->len; i++)
    {
      PcmkSection *node = self->nodes->pdata[i];

      if (pcmk_section_get (node, "FenceLevels") != NULL)
        claim_targets (self, node, claimed);
      else if (self->has_fencing && !self->has_watchdogs && self->nodes->len > 1)
        pcmk_loss (
          self, nodes,
          _ (
            "“%s” has no fence device, so its groups fail over only if it has a watchdog. Add a device with “cluster fence create” and “cluster node fence-levels”."),
          node->name);
      has_devices &= pcmk_section_get (node, "FenceLevels") != NULL;
    }
  if (self->nodes->len == 2 && !has_devices)
    pcmk_loss (
      self, nodes,
      _ (
        "Without power fencing, one of two nodes has no quorum, even with a qdevice. Nothing fails over. Set up fence devices, or add a witness in place of any qdevice: “cluster quorum witness server Host=HOST” or “cluster quorum witness disk Path=DEVICE”."));
  /* A node that keeps running without quorum does not arm its watchdog. */
  if (self->keeps_running != NULL && has_devices && !self->has_watchdogs)
    pcmk_section_set (self->sections->pdata[0], "OnLeaseLost", "keep");
  else if (self->keeps_running != NULL)
    pcmk_note (self, self->keeps_running,
               _ ("A node that loses quorum terminates all its resources. Its watchdog resets it if that fails."));
}
