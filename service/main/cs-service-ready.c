/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-service-private.h"

/*
 * One of several nodes is ready for what the others run: the resource monitors of all types that the cluster uses run here too, and so does the program
 * that cuts nodes off.
 */

static gboolean
is_about (CsApplied  *applied,
          const char *folder,
          const char *property)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      const char *key = ((CsAppliedChange *) applied->changes->pdata[i])->key;

      if (g_str_has_prefix (key, folder) && g_str_has_suffix (key, property))
        return TRUE;
    }
  return FALSE;
}

static void
prepare_fences (CsService *self)
{
  g_autoptr(GPtrArray) devices = cs_model_list (self->model, CS_OBJECT_FENCE_DEVICE);
  g_autoptr(GHashTable) agents = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree const char **names = NULL;

  for (guint i = 0; i < devices->len; i++)
    g_hash_table_add (agents, (gpointer) cs_properties_get_string (&((CsFenceDevice *) devices->pdata[i])->properties, CS_FENCE_DEVICE_AGENT));
  names = (const char **) g_hash_table_get_keys_as_array (agents, NULL);
  cs_fences_prepare (self->fences, names);
}

/* @applied: (nullable): what has changed; NULL: anything may have */
void
cs_service_be_ready (CsService *self,
                     CsApplied *applied)
{
  g_autoptr(GPtrArray) types = NULL, names = NULL;

  if (self->cluster == NULL || self->fences == NULL)
    return;
  if (applied == NULL || is_about (applied, "/fence-devices/", "/Agent"))
    prepare_fences (self);
  if (!self->are_types_known || (applied != NULL && !is_about (applied, "/resources/", "/Type")))
    return;
  types = cs_model_list (self->model, CS_OBJECT_RESOURCE_TYPE);
  names = g_ptr_array_new ();
  for (guint i = 0; i < types->len; i++)
    if (((CsResourceType *) types->pdata[i])->resources->len > 0)
      g_ptr_array_add (names, ((CsResourceType *) types->pdata[i])->name);
  g_ptr_array_add (names, NULL);
  cs_monitors_keep (self->monitors, (const char *const *) names->pdata);
}
