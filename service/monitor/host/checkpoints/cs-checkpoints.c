/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-checkpoints.h"

struct _CsCheckpoints
{
  CsCheckpointAgent *agent;
  char *resource_id;
  int is_live;       /* (atomic): they are the resource's: it was started here and has not been stopped since */

  GMutex lock;
  GVariant *config;  /* (nullable): the resource's latest configuration, if it has checkpoints */
};

/* Returns: (nullable): the configuration, if there are checkpoints */
static GVariant *
dup_config (CsCheckpoints *self)
{
  GVariant *config;

  g_mutex_lock (&self->lock);
  config = self->config != NULL ? g_variant_ref (self->config) : NULL;
  g_mutex_unlock (&self->lock);
  return config;
}

CsCheckpoints *
cs_checkpoints_new (CsCheckpointAgent *agent,
                    const char        *resource_id)
{
  CsCheckpoints *self = g_new0 (CsCheckpoints, 1);

  self->agent = agent;
  self->resource_id = g_strdup (resource_id);
  g_mutex_init (&self->lock);
  return self;
}

/**
 * cs_checkpoints_free:
 * @self: (transfer full): checkpoints that no thread uses any more
 *
 * Frees @self; the files stay.
 */
void
cs_checkpoints_free (CsCheckpoints *self)
{
  g_clear_pointer (&self->config, g_variant_unref);
  g_free (self->resource_id);
  g_mutex_clear (&self->lock);
  g_free (self);
}

/* @config (nullable) is the resource's latest configuration. */
void
cs_checkpoints_configure (CsCheckpoints *self,
                          GVariant      *config)
{
  g_mutex_lock (&self->lock);
  g_clear_pointer (&self->config, g_variant_unref);
  if (config != NULL && g_variant_lookup (config, "CheckpointVersions", "b", NULL))
    self->config = g_variant_ref (config);
  g_mutex_unlock (&self->lock);
}

/**
 * cs_checkpoints_restore:
 * @self: checkpoints of a resource that is about to start
 * @error: what could not be written, and why
 *
 * Returns: whether the resource may start
 */
gboolean
cs_checkpoints_restore (CsCheckpoints  *self,
                        GError        **error)
{
  g_autoptr(GVariant) config = dup_config (self);
  gboolean ok = config == NULL || cs_checkpoint_agent_run (self->agent, self->resource_id, config, CS_CHECKPOINT_START, 0, error);

  cs_checkpoints_set_live (self, ok);
  if (!ok)
    g_prefix_error (error, _("cannot restore a checkpoint: "));
  return ok;
}

/* The resource has stopped. Saves the files, and gives up after @timeout_ms unless that is 0. */
void
cs_checkpoints_save_last (CsCheckpoints *self,
                          guint          timeout_ms)
{
  g_autoptr(GVariant) config = dup_config (self);

  if (g_atomic_int_exchange (&self->is_live, FALSE) && config != NULL)
    cs_checkpoint_agent_run (self->agent, self->resource_id, config, CS_CHECKPOINT_STOP, timeout_ms, NULL);
}

/* Decides whether the next stop saves the files. */
void
cs_checkpoints_set_live (CsCheckpoints *self,
                         gboolean       is_live)
{
  g_atomic_int_set (&self->is_live, is_live);
}
