/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

typedef struct
{
  int status; /* as from waitpid() */
  char *printed;
  char *errors;
} CsSideOutput;

void cs_side_output_clear (CsSideOutput *self);
gboolean cs_side_command_run_for (ClusterResource *resource,
                                  const char *const *argv,
                                  guint timeout_ms,
                                  GCancellable *cancellable,
                                  CsSideOutput *output,
                                  GError **error);
gboolean cs_side_command_run (ClusterResource *resource,
                              const char *const *argv,
                              GCancellable *cancellable,
                              CsSideOutput *output,
                              GError **error);
gboolean cs_side_command_feed (ClusterResource *resource,
                               const char *const *argv,
                               const char *input,
                               CsSideOutput *output,
                               GError **error);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsSideOutput, cs_side_output_clear)

G_END_DECLS
