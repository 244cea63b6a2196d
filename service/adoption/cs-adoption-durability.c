/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"

/* Asks the storage's module what it will add so that a failover loses no acknowledged write. */

static void
ask (CsAdoption *self, guint index, const char *type, GVariant *input)
{
  self->durability[index] = cs_errand_send (cs_errand_new_control (self, 0, type, "plan-takeover", input));
}

void
cs_adoption_ask_durability (CsAdoption *self)
{
  self->durability = cs_adoption_keep (self, g_new0 (CsErrand *, self->mounts->len + 2));
  for (guint i = 0; i < self->mounts->len; i++)
    ask (self, i, "file-system",
         g_variant_new_parsed ("{'MountPoint': <%s>}", cs_adoption_get_text (self->mounts->pdata[i], "path")));
  if (self->volume.resource != NULL)
    ask (self, self->mounts->len, self->volume.type, self->volume.properties);
}

/* Whether the storage takes over @directory by itself. */
gboolean
cs_adoption_is_carried (CsAdoption *self, const char *directory)
{
  for (guint i = 0; self->durability != NULL && self->durability[i] != NULL; i++)
    if (g_str_equal (cs_adoption_get_text (self->durability[i]->output, "log-directory"), directory))
      return TRUE;
  return FALSE;
}

void
cs_adoption_judge_durability (CsAdoption *self)
{
  for (guint i = 0; self->durability[i] != NULL; i++)
    {
      CS_EACH_TEXT (note, self, self->durability[i]->output, "notes")
        cs_adoption_add_step (self, "durability", *note, 0);
      CS_EACH_TEXT (warning, self, self->durability[i]->output, "warnings")
        {
          cs_adoption_warn (self, "%s", *warning);
          self->volume.is_unfenced = FALSE;
          self->volume.needs_fencing = TRUE;
        }
    }
}
