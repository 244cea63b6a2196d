/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-step.h"

/**
 * AdminStep:
 *
 * One of the things that make a cluster of machines, and how far it is. The signal `changed` tells when that changes.
 */
struct _AdminStep
{
  GObject parent_instance;

  AdminStepKind kind;
  AdminMachine *machine;   /* (owned): where it is done */
  char *title;             /* (owned) */
  char *command;           /* (owned) */
  AdminStepState state;
  char *text;              /* (owned) */
};

G_DEFINE_FINAL_TYPE (AdminStep, admin_step, G_TYPE_OBJECT)

static guint changed_signal;

static void
admin_step_finalize (GObject *object)
{
  AdminStep *self = ADMIN_STEP (object);

  g_object_unref (self->machine);
  g_free (self->title);
  g_free (self->command);
  g_free (self->text);
  G_OBJECT_CLASS (admin_step_parent_class)->finalize (object);
}

static void
admin_step_class_init (AdminStepClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_step_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_STEP, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_step_init (AdminStep *self)
{
  self->text = g_strdup ("");
}

/**
 * admin_step_new:
 * @kind: what is done
 * @machine: on which machine
 * @title: the same for people
 * @command: the same in a terminal
 *
 * Returns: (transfer full): a step that is to be done
 */
AdminStep *
admin_step_new (AdminStepKind  kind,
                AdminMachine  *machine,
                const char    *title,
                const char    *command)
{
  AdminStep *self = g_object_new (ADMIN_TYPE_STEP, NULL);

  self->kind = kind;
  self->machine = g_object_ref (machine);
  self->title = g_strdup (title);
  self->command = g_strdup (command);
  return self;
}

/**
 * admin_step_set:
 * @self: a step
 * @state: how far it is now
 * @text: what else is to be said of that; may be empty
 */
void
admin_step_set (AdminStep      *self,
                AdminStepState  state,
                const char     *text)
{
  char *copy = g_strdup (text);

  g_free (self->text);
  self->text = copy;
  self->state = state;
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_step_get_kind:
 * @self: a step
 *
 * Returns: what is done
 */
AdminStepKind
admin_step_get_kind (AdminStep *self)
{
  return self->kind;
}

/**
 * admin_step_get_machine:
 * @self: a step
 *
 * Returns: (transfer none): where it is done
 */
AdminMachine *
admin_step_get_machine (AdminStep *self)
{
  return self->machine;
}

/**
 * admin_step_get_state:
 * @self: a step
 *
 * Returns: how far it is
 */
AdminStepState
admin_step_get_state (AdminStep *self)
{
  return self->state;
}

/**
 * admin_step_get_title:
 * @self: a step
 *
 * Returns: (transfer none): what is done, for people
 */
const char *
admin_step_get_title (AdminStep *self)
{
  return self->title;
}

/**
 * admin_step_get_command:
 * @self: a step
 *
 * Returns: (transfer none): the same in a terminal
 */
const char *
admin_step_get_command (AdminStep *self)
{
  return self->command;
}

/**
 * admin_step_get_text:
 * @self: a step
 *
 * Returns: (transfer none): what else is to be said; may be empty
 */
const char *
admin_step_get_text (AdminStep *self)
{
  return self->text;
}
