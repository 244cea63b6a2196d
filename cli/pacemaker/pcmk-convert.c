/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n.h>

#include "pcmk-convert.h"
#include "pcmk-parts.h"

/* Twice the cluster's own limit, which counts groups and resources separately. */
#define MAX_RESOURCES 24000

/**
 * pcmk_convert:
 * @bytes: a CIB
 * @flags: how to convert it
 * @error: return location for the reason why it cannot be read
 *
 * Returns: (transfer full) (nullable): a value of %PCMK_RESULT_TYPE
 */
GVariant *
pcmk_convert (GBytes *bytes, PcmkConvertFlags flags, GError **error)
{
  g_autoptr (PcmkCib) cib = pcmk_cib_new (bytes, error);
  g_autoptr (PcmkConversion) self = pcmk_conversion_new (cib, flags);
  g_autoptr (GString) text = g_string_new ("format = 2\n");
  g_autoptr (GPtrArray) running = g_ptr_array_new ();

  if (cib == NULL)
    return NULL;
  pcmk_convert_nodes (self);
  pcmk_convert_cluster (self);
  pcmk_convert_resources (self);
  if (self->resources->len > MAX_RESOURCES)
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("it has more than %d resources"), MAX_RESOURCES);
      return NULL;
    }
  pcmk_convert_fencing (self);
  pcmk_check_protection (self);
  if (!pcmk_convert_relations (self, error))
    return NULL;
  pcmk_convert_disk_fencing (self);
  pcmk_convert_locations (self);
  pcmk_find_ties (self);
  pcmk_write_placement (self);
  pcmk_audit_placement (self);
  pcmk_check_migration (self);
  pcmk_convert_alerts (self);
  pcmk_convert_utilization (self);
  pcmk_report_leftovers (self);
  pcmk_check_schema (self);
  for (guint i = 0; i < self->sections->len; i++)
    pcmk_section_print (self->sections->pdata[i], text);
  for (guint i = 0; i < self->groups->len; i++)
    if (!self->is_all_stopped && !((PcmkGroup *) self->groups->pdata[i])->is_stopped)
      g_ptr_array_add (running, ((PcmkGroup *) self->groups->pdata[i])->section->name);
  return g_variant_ref_sink (g_variant_new (
    "(s@as@a(bsss))", text->str, g_variant_new_strv ((const char *const *) running->pdata, running->len),
    g_variant_new_array (G_VARIANT_TYPE ("(bsss)"), (GVariant **) self->findings->pdata, self->findings->len)));
}
