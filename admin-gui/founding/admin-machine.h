/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-address.h"
#include "admin-route.h"

G_BEGIN_DECLS

/**
 * AdminMachineState:
 * @ADMIN_MACHINE_ASKED: it is on the way there, or waits for an answer
 * @ADMIN_MACHINE_FIT: it can become a node, as far as it knows
 * @ADMIN_MACHINE_MEMBER: it is a node already
 * @ADMIN_MACHINE_UNFIT: something is in the way: admin_machine_get_problem()
 */
typedef enum
{
  ADMIN_MACHINE_ASKED,
  ADMIN_MACHINE_FIT,
  ADMIN_MACHINE_MEMBER,
  ADMIN_MACHINE_UNFIT,
} AdminMachineState;

#define ADMIN_TYPE_MACHINE (admin_machine_get_type ())
G_DECLARE_FINAL_TYPE (AdminMachine, admin_machine, ADMIN, MACHINE, GObject)

AdminMachine      *admin_machine_new             (AdminRoute          *route);
AdminMachine      *admin_machine_new_connected   (AdminRoute          *route,
                                                  ClusterClient       *client);
void               admin_machine_ask             (AdminMachine        *self,
                                                  gboolean             may_replace);

const char        *admin_machine_get_title       (AdminMachine        *self);
char              *admin_machine_dup_host        (AdminMachine        *self);
AdminMachineState  admin_machine_get_state       (AdminMachine        *self);
const char        *admin_machine_get_problem     (AdminMachine        *self);
const char        *admin_machine_get_remark      (AdminMachine        *self);
ClusterClient     *admin_machine_get_client      (AdminMachine        *self);
const char        *admin_machine_get_name        (AdminMachine        *self);
const char        *admin_machine_get_version     (AdminMachine        *self);
guint              admin_machine_get_level       (AdminMachine        *self);
gint64             admin_machine_get_clock       (AdminMachine        *self);
GPtrArray         *admin_machine_get_addresses   (AdminMachine        *self);
const char        *admin_machine_get_address     (AdminMachine        *self,
                                                  guint                network);
void               admin_machine_set_address     (AdminMachine        *self,
                                                  guint                network,
                                                  const char          *address);
char             **admin_machine_dup_chosen      (AdminMachine        *self,
                                                  guint                n_networks);

G_END_DECLS
