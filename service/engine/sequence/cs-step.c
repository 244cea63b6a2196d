/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-step.h"
#include "cs-volumes.h"

CsStepState
cs_step_report (CsStepRun *run, CsStepState state, const char *format, ...)
{
  va_list arguments;
  char *message;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_free (run->step->message);
  run->step->message = message;
  return state;
}

CsStepState
cs_step_done (CsStepRun *run)
{
  return cs_step_report (run, CS_STEP_DONE, "%s", "");
}

CsStepState
cs_step_skip (CsStepRun *run)
{
  return cs_step_report (run, CS_STEP_SKIPPED, "%s", "");
}

gboolean
cs_step_once (CsStepRun *run)
{
  if (cs_step_is_ordered (run->step))
    return FALSE;
  g_variant_dict_insert (run->step->data, "ordered", "b", TRUE);
  run->is_progressing = TRUE;
  return TRUE;
}

gboolean
cs_step_is_ordered (const CsStep *step)
{
  return g_variant_dict_contains (step->data, "ordered");
}

CsStepState
cs_step_await_none (CsStepRun *run, char **list)
{
  g_auto (GStrv) reasons = list;
  g_autoptr (GPtrArray) groups = cs_model_list (run->engine->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len && reasons[0] != NULL && run->elapsed_ms > run->step->timeout_ms / 2; i++)
    run->is_progressing |= cs_group_is_resynchronizing (run->engine->model, groups->pdata[i]);
  return reasons[0] == NULL ? cs_step_done (run) : cs_step_report (run, CS_STEP_RUNNING, "%s", reasons[0]);
}
