/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

/**
 * AdminScope:
 * @ADMIN_SCOPE_CLUSTER: the cluster
 * @ADMIN_SCOPE_NODE: a node
 * @ADMIN_SCOPE_GROUP: a group
 * @ADMIN_SCOPE_RESOURCE: a resource
 * @ADMIN_SCOPE_FENCE_DEVICE: a fence device
 * @ADMIN_SCOPE_RESOURCE_TYPE: a resource type
 * @ADMIN_SCOPE_NETWORK: a network
 * @ADMIN_SCOPE_INTERFACE: the interface of a node in a network
 * @ADMIN_SCOPE_BELOW: also when something below is selected: a resource for its group, anything for the cluster
 * @ADMIN_SCOPE_ALERT: an alert
 *
 * What an action is done to.
 */
typedef enum
{
  ADMIN_SCOPE_CLUSTER = 1 << 0,
  ADMIN_SCOPE_NODE = 1 << 1,
  ADMIN_SCOPE_GROUP = 1 << 2,
  ADMIN_SCOPE_RESOURCE = 1 << 3,
  ADMIN_SCOPE_FENCE_DEVICE = 1 << 4,
  ADMIN_SCOPE_RESOURCE_TYPE = 1 << 5,
  ADMIN_SCOPE_NETWORK = 1 << 6,
  ADMIN_SCOPE_INTERFACE = 1 << 7,
  ADMIN_SCOPE_BELOW = 1 << 8,
  ADMIN_SCOPE_ALERT = 1 << 9,
} AdminScope;

/**
 * AdminMenu:
 * @ADMIN_MENU_MAIN: the menu of what is selected
 * @ADMIN_MENU_MORE: its submenu of rare actions
 * @ADMIN_MENU_CLUSTER: the submenu for the whole cluster, whatever is selected
 * @ADMIN_MENU_CONFIGURATION: in that, backups and history
 * @ADMIN_MENU_QUORUM: in that, quorum and fencing
 * @ADMIN_MENU_ADVANCED: in that, rare actions
 *
 * Where an action stands: what is done every day is not to be searched for among the rest.
 */
typedef enum
{
  ADMIN_MENU_MAIN,
  ADMIN_MENU_MORE,
  ADMIN_MENU_CLUSTER,
  ADMIN_MENU_CONFIGURATION,
  ADMIN_MENU_QUORUM,
  ADMIN_MENU_ADVANCED,
  ADMIN_N_MENUS
} AdminMenu;

/**
 * AdminFuss:
 * @ADMIN_FUSS_QUIET: done at once
 * @ADMIN_FUSS_ASK: the plan is shown first, or something is asked for
 * @ADMIN_FUSS_GUARD: besides, the name of the cluster has to be typed
 *
 * How much stands between a click and the act.
 */
typedef enum
{
  ADMIN_FUSS_QUIET,
  ADMIN_FUSS_ASK,
  ADMIN_FUSS_GUARD,
} AdminFuss;

/**
 * AdminArgument:
 * @ADMIN_ARGUMENT_NONE: none
 * @ADMIN_ARGUMENT_NODE: a node, or the best one
 * @ADMIN_ARGUMENT_BEST: always the best node
 * @ADMIN_ARGUMENT_ON: true
 * @ADMIN_ARGUMENT_OFF: false
 * @ADMIN_ARGUMENT_TARGETS: all the objects, in a single call
 * @ADMIN_ARGUMENT_NEW_NAME: another name
 * @ADMIN_ARGUMENT_GROUP: the name of a new group
 * @ADMIN_ARGUMENT_RESOURCE: name and type of a new resource
 * @ADMIN_ARGUMENT_REVISION: a revision of the configuration
 * @ADMIN_ARGUMENT_CHANGE: any revision of the configuration that is chosen
 * @ADMIN_ARGUMENT_FOLDER: a folder of the node that answers, or the usual one
 * @ADMIN_ARGUMENT_BACKUP: one of the backups there
 * @ADMIN_ARGUMENT_CONFIGURATION: a configuration as text, from a file here
 * @ADMIN_ARGUMENT_WITNESS: the path of a disk that votes, or the host and token of a witness server
 * @ADMIN_ARGUMENT_NO_WITNESS: none
 * @ADMIN_ARGUMENT_VOTE: the node, which votes from now on
 * @ADMIN_ARGUMENT_NO_VOTE: the node, which votes no more
 * @ADMIN_ARGUMENT_VOTES: the node, and how many votes it has from now on
 * @ADMIN_ARGUMENT_SURVIVORS: the nodes that go on without the others
 * @ADMIN_ARGUMENT_OTHER_GROUP: another group than the one it is in
 * @ADMIN_ARGUMENT_FILE: a file or folder of the nodes
 * @ADMIN_ARGUMENT_CHECKPOINT: one of the files that go with the resource
 * @ADMIN_ARGUMENT_FENCE_DEVICE: name and agent of a new fence device
 * @ADMIN_ARGUMENT_ASKED_NODE: the node that a fence device is asked about
 * @ADMIN_ARGUMENT_FENCE_LEVELS: the fence devices of the node, in steps
 * @ADMIN_ARGUMENT_RESOURCE_TYPE: name and module of a new resource type
 * @ADMIN_ARGUMENT_NEW_PROVIDER: a group to depend on, and the kind of the dependency
 * @ADMIN_ARGUMENT_PROVIDER: one of the groups that it depends on
 * @ADMIN_ARGUMENT_ALERT: name and mail address of a new alert
 * @ADMIN_ARGUMENT_ADDRESSES: an address for each node
 * @ADMIN_ARGUMENT_CONTROL: a control command of a module, and the name of the node that it is about
 * @ADMIN_ARGUMENT_PROBLEM: the ID of a problem
 * @ADMIN_ARGUMENT_ACKNOWLEDGMENT: the same, with a reason and an expiry
 * @ADMIN_ARGUMENT_VERSION: a checkpoint, and the version of it that wins
 * @ADMIN_ARGUMENT_UPDATE: none; the command and the reboot policy of an update are options
 *
 * What the method is given besides its options.
 */
typedef enum
{
  ADMIN_ARGUMENT_NONE,
  ADMIN_ARGUMENT_NODE,
  ADMIN_ARGUMENT_BEST,
  ADMIN_ARGUMENT_ON,
  ADMIN_ARGUMENT_OFF,
  ADMIN_ARGUMENT_TARGETS,
  ADMIN_ARGUMENT_NEW_NAME,
  ADMIN_ARGUMENT_GROUP,
  ADMIN_ARGUMENT_RESOURCE,
  ADMIN_ARGUMENT_REVISION,
  ADMIN_ARGUMENT_CHANGE,
  ADMIN_ARGUMENT_FOLDER,
  ADMIN_ARGUMENT_BACKUP,
  ADMIN_ARGUMENT_CONFIGURATION,
  ADMIN_ARGUMENT_WITNESS,
  ADMIN_ARGUMENT_NO_WITNESS,
  ADMIN_ARGUMENT_VOTE,
  ADMIN_ARGUMENT_NO_VOTE,
  ADMIN_ARGUMENT_VOTES,
  ADMIN_ARGUMENT_SURVIVORS,
  ADMIN_ARGUMENT_OTHER_GROUP,
  ADMIN_ARGUMENT_FILE,
  ADMIN_ARGUMENT_CHECKPOINT,
  ADMIN_ARGUMENT_FENCE_DEVICE,
  ADMIN_ARGUMENT_ASKED_NODE,
  ADMIN_ARGUMENT_FENCE_LEVELS,
  ADMIN_ARGUMENT_RESOURCE_TYPE,
  ADMIN_ARGUMENT_NEW_PROVIDER,
  ADMIN_ARGUMENT_PROVIDER,
  ADMIN_ARGUMENT_ALERT,
  ADMIN_ARGUMENT_ADDRESSES,
  ADMIN_ARGUMENT_CONTROL,
  ADMIN_ARGUMENT_PROBLEM,
  ADMIN_ARGUMENT_ACKNOWLEDGMENT,
  ADMIN_ARGUMENT_VERSION,
  ADMIN_ARGUMENT_UPDATE,
} AdminArgument;

/**
 * AdminAction:
 * @begins: whether a part of its menu begins with it
 * @menu: where it stands
 * @name: name of its GAction in the group `win`
 * @label: (translatable): as menus show it, with an access key that nothing beside it has
 * @verb: (translatable): as the button that does it says, and a title before a name
 * @description: (translatable): what it does, in a sentence
 * @done: (translatable): what is said once it is decided; %s are the objects
 * @icon: (nullable): a symbolic icon, for those that have a button in the head of a page
 * @accelerator: (nullable): its key
 * @scope: what it can be done to
 * @is_possible: (nullable): whether the state of the object allows it; %NULL: every state
 * @is_needed: (nullable): whether the object is in a state that calls for it; then its page has a button for it
 * @method: the changing method it calls; `Cluster.NAME`, `Quorum.NAME` or `Setup.NAME` for a method of another object
 * @argument: what the method is given
 * @option: (nullable): an option of the method that is switched on
 * @job: (nullable): kind of the #ClusterJob that goes on
 * @command: its command line without `cluster`: %k is the kind, %o the object, %n the node or group, %m several objects, %l fence levels, %t what was typed,
 *   %f the same where it may be left out, %y the type, %c and %r the command and the reboot policy of an update
 * @fuss: how much it asks
 * @has_no_plan: the contract cannot tell beforehand what it would do
 * @shows: (nullable): name of the section that shows its progress
 * @inverse: (nullable): name of the action that takes it back; `undo` takes back the revision it made
 *
 * Something that can be done to an object of the cluster.
 */
typedef struct
{
  gboolean begins;
  AdminMenu menu;
  const char *name;
  const char *label;
  const char *verb;
  const char *description;
  const char *done;
  const char *icon;
  const char *accelerator;
  guint scope;
  gboolean (*is_possible) (ClusterObject *object);
  gboolean (*is_needed) (ClusterObject *object);
  const char *method;
  AdminArgument argument;
  const char *option;
  const char *job;
  const char *command;
  AdminFuss fuss;
  gboolean has_no_plan;
  const char *shows;
  const char *inverse;
} AdminAction;

const AdminAction *admin_action_get_all      (guint             *n_actions);
const AdminAction *admin_action_find         (const char        *name);
const AdminAction *admin_action_find_by_job  (const char        *kind);
gboolean           admin_action_is_for       (const AdminAction *self,
                                              ClusterObject     *object);
GPtrArray         *admin_action_list_subjects (const AdminAction *self,
                                               ClusterObject     *object);
GPtrArray         *admin_action_find_targets (const AdminAction *self,
                                              GListModel        *selection,
                                              ClusterClient     *client);
gboolean           admin_action_takes_until  (const AdminAction *self);
const char        *admin_action_get_node_option (const AdminAction *self);
char              *admin_action_dup_title    (const AdminAction *self);
ClusterObject     *admin_action_get_callee   (const AdminAction  *self,
                                              ClusterObject      *object,
                                              const char        **method);

/* The two parts of the table, each in a file of its own. Use admin_action_get_all(). */
const AdminAction *admin_action_get_for_objects (guint *n_actions);
const AdminAction *admin_action_get_for_cluster (guint *n_actions);
/* The actions that are in no menu. Use admin_action_find(). */
const AdminAction *admin_action_find_remedy (const char *name);

G_END_DECLS
