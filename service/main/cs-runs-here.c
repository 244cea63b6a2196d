/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <time.h>
#include <unistd.h>

#include "cs-clone.h"
#include "cs-probe-state.h"
#include "cs-runs-here-file.h"
#include "cs-runs-here.h"
#include "cs-serving.h"

/* In a large cluster, the list gets one part in this many of the processor time. */
#define BUDGET_DIVISOR 200
#define RETRY_MS 1000

struct CsRunsHere
{
  CsEngine *engine;
  char *path;
  char *written; /* (nullable) */
  gboolean has_failed;
  gboolean is_due;
  guint pause_id;
};

static gboolean
is_mine (CsEngine *engine, CsGroup *part)
{
  return part != NULL && !cs_group_is_clone (part)
         && g_str_equal (cs_group_get_holder (part), cs_model_get_local_node_id (cs_engine_get_model (engine)));
}

/* A resource that a person has taken offline does not count. */
static gboolean
is_complete (CsEngine *engine, CsGroup *part)
{
  gboolean has_any;

  if (!is_mine (engine, part))
    return FALSE;
  has_any = part->resources->len == 0 && part->state == CS_GROUP_ONLINE;
  for (guint i = 0; i < part->resources->len; i++)
    {
      CsResource *resource = part->resources->pdata[i];

      if (!cs_probe_is_desired (resource))
        continue;
      if (resource->state != CS_RESOURCE_ONLINE)
        return FALSE;
      has_any = TRUE;
    }
  return has_any;
}

static gboolean
is_group_here (CsEngine *engine, CsGroup *group, const char *node)
{
  return is_complete (engine, cs_group_is_clone (group) ? cs_clone_get_instance (group, node) : group)
         && (!cs_group_is_promotable (group) || is_complete (engine, cs_clone_get_primary (group, node)))
         && !cs_engine_may_be_replaced (engine, group);
}

static gboolean
is_resource_here (CsEngine *engine, CsResource *resource, const char *node)
{
  CsResource *part = cs_resource_get_part_on (resource, node);

  return part->state == CS_RESOURCE_ONLINE && is_mine (engine, part->group)
         && !cs_engine_may_be_replaced (engine, resource->group);
}

static gint64
read_clock (clockid_t clock)
{
  struct timespec now;

  clock_gettime (clock, &now);
  return now.tv_sec * G_TIME_SPAN_SECOND + now.tv_nsec / 1000;
}

static char *
build_text (CsEngine *engine)
{
  CsModel *model = cs_engine_get_model (engine);
  g_autoptr (GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  const char *node = cs_model_get_local_node_id (model);
  gint64 end_us = cs_engine_get_lease_end (engine);
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%d\n", end_us == G_MAXINT64 || end_us <= read_clock (CLOCK_BOOTTIME) ? getpid () : 0);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const char *name = cs_group_get_name (group);
      g_autofree char *composed = g_str_is_ascii (name) ? NULL : g_utf8_normalize (name, -1, G_NORMALIZE_NFC);

      g_string_append_printf (text, CS_RUNS_HERE_GROUP " %s\t%d\n", composed != NULL ? composed : name,
                              is_group_here (engine, group, node));
      for (guint j = 0; j < group->resources->len; j++)
        if (is_resource_here (engine, group->resources->pdata[j], node))
          g_string_append_printf (text, CS_RUNS_HERE_RESOURCE " %s\t1\n",
                                  ((CsResource *) group->resources->pdata[j])->id);
    }
  return g_string_free (text, FALSE);
}

/* The directory is in memory. The file must be readable from its first moment, whatever the umask. */
static gboolean
write_text (CsRunsHere *self, const char *text)
{
  g_autofree char *next = g_strconcat (self->path, ".new", NULL);

  if (g_file_set_contents_full (next, text, -1, G_FILE_SET_CONTENTS_NONE, 0644, NULL) && g_chmod (next, 0644) == 0
      && g_rename (next, self->path) == 0)
    return TRUE;
  if (!self->has_failed)
    g_message (_ ("Cannot write %s, so cluster-runs-here answers no: %s"), self->path, g_strerror (errno));
  g_unlink (self->path);
  return FALSE;
}

static gboolean
pause_cb (gpointer user_data)
{
  CsRunsHere *self = user_data;

  self->pause_id = 0;
  if (self->is_due)
    cs_runs_here_update (self);
  return G_SOURCE_REMOVE;
}

CsRunsHere *
cs_runs_here_new (CsEngine *engine, const char *run_dir)
{
  CsRunsHere *self = g_new0 (CsRunsHere, 1);

  self->engine = engine;
  self->path = g_build_filename (run_dir, CS_RUNS_HERE_FILE, NULL);
  return self;
}

/* The file stays, because the resources may outlive this service. */
void
cs_runs_here_free (CsRunsHere *self)
{
  gboolean is_due = self->is_due;

  g_clear_handle_id (&self->pause_id, g_source_remove);
  if (is_due)
    cs_runs_here_update (self);
  g_clear_handle_id (&self->pause_id, g_source_remove);
  g_free (self->written);
  g_free (self->path);
  g_free (self);
}

/* States may have changed. The previous service's file holds until its monitors have reattached. */
void
cs_runs_here_update (CsRunsHere *self)
{
  g_autofree char *text = NULL;
  gint64 began_us, pause_ms;

  self->is_due = self->pause_id != 0;
  if (self->is_due || cs_serving_get_sight (self->engine) == CS_OUTLOOK_NONE)
    return;
  began_us = read_clock (CLOCK_THREAD_CPUTIME_ID);
  text = build_text (self->engine);
  pause_ms = (read_clock (CLOCK_THREAD_CPUTIME_ID) - began_us) * BUDGET_DIVISOR / 1000;
  if (g_strcmp0 (text, self->written) != 0)
    {
      self->has_failed = self->is_due = !write_text (self, text);
      g_free (self->written);
      self->written = self->has_failed ? NULL : g_steal_pointer (&text);
    }
  if (pause_ms > 0 || self->has_failed)
    self->pause_id = g_timeout_add (self->has_failed ? RETRY_MS : MIN (pause_ms, RETRY_MS), pause_cb, self);
}
