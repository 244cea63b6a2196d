/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-machine.h"

G_BEGIN_DECLS

/**
 * AdminStepKind:
 * @ADMIN_STEP_CREATE: a machine becomes a cluster of one
 * @ADMIN_STEP_JOIN: a machine joins
 * @ADMIN_STEP_WITNESS: the cluster gets a witness
 */
typedef enum
{
  ADMIN_STEP_CREATE,
  ADMIN_STEP_JOIN,
  ADMIN_STEP_WITNESS,
} AdminStepKind;

/**
 * AdminStepState:
 * @ADMIN_STEP_WAITING: to be done
 * @ADMIN_STEP_RUNNING: being done
 * @ADMIN_STEP_DONE: done
 * @ADMIN_STEP_FAILED: not done; its text says why, and what was taken back
 */
typedef enum
{
  ADMIN_STEP_WAITING,
  ADMIN_STEP_RUNNING,
  ADMIN_STEP_DONE,
  ADMIN_STEP_FAILED,
} AdminStepState;

#define ADMIN_TYPE_STEP (admin_step_get_type ())
G_DECLARE_FINAL_TYPE (AdminStep, admin_step, ADMIN, STEP, GObject)

AdminStep      *admin_step_new         (AdminStepKind   kind,
                                        AdminMachine   *machine,
                                        const char     *title,
                                        const char     *command);
void            admin_step_set         (AdminStep      *self,
                                        AdminStepState  state,
                                        const char     *text);
AdminStepKind   admin_step_get_kind    (AdminStep      *self);
AdminMachine   *admin_step_get_machine (AdminStep      *self);
AdminStepState  admin_step_get_state   (AdminStep      *self);
const char     *admin_step_get_title   (AdminStep      *self);
const char     *admin_step_get_command (AdminStep      *self);
const char     *admin_step_get_text    (AdminStep      *self);

G_END_DECLS
