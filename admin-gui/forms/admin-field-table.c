/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-field.h"

#define GENERAL N_("General")
#define OWNERS N_("Where It Runs")
#define FAILURE N_("When It Fails")
#define CHECKS N_("Checks and Time Limits")
#define START N_("Start and Return")
#define FENCING N_("Lost Nodes")
#define KEPT N_("Events and Backups")
#define DEPENDENCIES N_("Dependencies")
#define AGENT N_("Fence Agent")

#define SINGLE ADMIN_FIELD_SINGLE
#define ADVANCED ADMIN_FIELD_ADVANCED
#define UNDECLARED ADMIN_FIELD_UNDECLARED
#define AS_TYPE N_("as its type says")
#define AS_MODULE N_("as its module says")

/* One common property; the types, defaults and bounds are those of the service, which a test compares. */
typedef struct
{
  const char *name, *type, *fallback;
  gint64 minimum, maximum;
  const char *choices, *choice_labels; /* separated by | */
  const char *unit;
  guint flags;
  AdminFieldRoad road;
  const char *section, *label, *help, *placeholder;
} Row;

#define NAME(help) { "Name", "s", NULL, 0, 0, NULL, NULL, NULL, SINGLE | ADMIN_FIELD_REQUIRED, ADMIN_ROAD_NAME, GENERAL, N_("Name"), help, NULL }
#define DESCRIPTION { "Description", "s", "''", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("Description"), N_("For whoever looks at it next"), NULL }
#define SECRETS { "SecretProperties", "as", "@as []", 0, 0, NULL, NULL, NULL, ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Secret properties"), N_("Private properties and parameters whose values are never shown; one name a line"), NULL }

static const Row cluster_rows[] = {
  NAME (N_("What the cluster is called everywhere")),
  DESCRIPTION,
  SECRETS,
  { "FencingPolicy", "s", "'required'", 0, 0, "required|none", N_("Always|Where groups do not allow otherwise"), NULL, 0, ADMIN_ROAD_COMMON, FENCING, N_("Wait for proof"), N_("Groups of a lost node start elsewhere once it is proved that their resources stopped there"), NULL },
  { "UnfencedTakeoverDelayMs", "u", "30000", 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, FENCING, N_("Wait without proof"), N_("Before groups that allow it are taken over from a lost node that was not fenced"), NULL },
  { "FenceDelayMs", "u", "0", 0, 600000, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("Delay of fencing"), N_("Before a lost node is fenced, so that of two nodes one is first"), NULL },
  { "AllowWeakWatchdog", "b", "false", 0, 0, NULL, NULL, NULL, ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("Trust weak watchdogs"), N_("Count those in software and of virtual machines as protection"), NULL },
  { "OnLeaseLost", "s", "'terminate'", 0, 0, "terminate|keep", N_("Are ended|Go on"), NULL, ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("Groups of a cut-off node"), N_("What becomes of them when their node has lost contact with the majority"), NULL },
  { "OnFenced", "s", "'panic'", 0, 0, "panic|stop", N_("Reboots at once|Ends its service"), NULL, ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("A node that was fenced"), N_("What it does when it hears of it"), NULL },
  { "OnStopFailure", "s", "'block'", 0, 0, "block|fence", N_("Block the group|Fence the node"), NULL, ADVANCED, ADMIN_ROAD_COMMON, FENCING, N_("After a failed stop"), N_("Fencing lets the group fail over, but interrupts every group on the node"), NULL },
  { "EventsKept", "u", "100000", 100, 10000000, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, KEPT, N_("Events kept"), "", NULL },
  { "BackupIntervalMs", "u", "86400000", 60000, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, KEPT, N_("Time between backups"), N_("Of the configuration, when something changed"), NULL },
  { "BackupsKept", "u", "10", 1, 1000, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, KEPT, N_("Backups kept"), "", NULL },
  { NULL },
};

static const Row node_rows[] = {
  NAME (N_("What the cluster calls the machine")),
  DESCRIPTION,
  SECRETS,
  { "CanHost", "b", "true", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("Runs groups"), N_("Off: it only votes. What runs there already stays until it is moved"), NULL },
  { NULL },
};

static const Row group_rows[] = {
  NAME (N_("No other group has it")),
  DESCRIPTION,
  SECRETS,
  { "Priority", "u", "2000", 0, 4999, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, START, N_("Priority"), N_("Higher starts first: 1000 low, 2000 medium, 3000 high; 0 never starts by itself"), NULL },
  { "ColdStart", "s", "'always'", 0, 0, "always|never", N_("Start the group|Leave it offline"), NULL, 0, ADMIN_ROAD_COMMON, START, N_("When the cluster starts"), "", NULL },
  { "StartDelayMs", "u", "0", 0, 1800000, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, START, N_("Start delay"), N_("Before it starts with the cluster"), NULL },
  { "PreferredOwners", "as", "@as []", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_PREFERRED, OWNERS, N_("Preferred nodes"), N_("The first that can run it is taken"), N_("no node is preferred") },
  { "AntiAffinity", "as", "@as []", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, OWNERS, N_("Keep apart"), N_("Groups that share a word run on different nodes; one word a line"), NULL },
  { "AutoFailback", "b", "false", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, START, N_("Go back by itself"), N_("When a node that it prefers is up again"), NULL },
  { "FailbackWindow", "(ii)", "(-1, -1)", -1, 23, NULL, NULL, "h", 0, ADMIN_ROAD_COMMON, START, N_("Hours for going back"), N_("From and to, as 22-6"), N_("any time") },
  { "FailoverThreshold", "u", "4294967295", 0, G_MAXUINT32, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, FAILURE, N_("Moves allowed"), N_("After that many in the period below, the group waits before it returns to a node where it failed"), N_("automatic") },
  { "FailoverPeriodMs", "t", "21600000", 0, G_GINT64_CONSTANT (4294800000), NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Period"), N_("In which moves after failures are counted"), NULL },
  { "AllowUnfencedTakeover", "b", "false", 0, 0, NULL, NULL, NULL, ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Start elsewhere without proof"), N_("It may then run on two nodes at once: never with a disk that both can write to"), NULL },
  { "TerminateTimeoutMs", "u", "5000", 100, 120000, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Time for a forced stop"), N_("What takes longer counts as stuck"), NULL },
  { NULL },
};

static const Row resource_rows[] = {
  NAME (N_("No other resource has it")),
  DESCRIPTION,
  SECRETS,
  { "DependencyExpression", "s", "''", 0, 0, NULL, NULL, NULL, SINGLE, ADMIN_ROAD_DEPENDENCIES, DEPENDENCIES, N_("Starts after"), N_("Resources of its group. All lines must be online first; in a line with | one of them suffices"), N_("nothing else") },
  { "PossibleOwners", "as", "@as []", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_POSSIBLE, OWNERS, N_("Possible nodes"), N_("The group runs only where all its resources may"), N_("all nodes") },
  { "RestartAction", "s", "'failover'", 0, 0, "none|restart|failover", N_("Leave it failed|Restart it|Restart it, then move the group"), NULL, 0, ADMIN_ROAD_COMMON, FAILURE, N_("After a failure"), "", NULL },
  { "RestartThreshold", "u", "3", 0, G_MAXUINT32, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, FAILURE, N_("Restarts"), N_("So many in the period below before the group moves"), NULL },
  { "RestartPeriodMs", "u", "900000", 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, FAILURE, N_("Period"), N_("In which failures are counted"), NULL },
  { "RestartDelayMs", "u", "500", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Restart delay"), N_("Before every restart but the first of the period"), NULL },
  { "RetryPeriodOnFailureMs", "u", "3600000", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("Longest wait between retries"), N_("After restarts and failovers have failed; “never” turns retries off"), NULL },
  { "OnStopFailure", "s", "'cluster'", 0, 0, "cluster|block|fence", N_("Use the cluster's setting|Block the group|Fence the node"), NULL, ADVANCED, ADMIN_ROAD_COMMON, FAILURE, N_("After a failed stop"), N_("Fencing lets the group fail over, but interrupts every group on the node"), NULL },
  { "LooksAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Time between quick checks"), "", AS_TYPE },
  { "IsAlivePollIntervalMs", "u", "0", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Time between thorough checks"), "", AS_TYPE },
  { "PendingTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Time for a sign of progress"), N_("While it starts or stops"), AS_TYPE },
  { "DeadlockTimeoutMs", "u", "0", 0, G_MAXUINT32, NULL, NULL, "ms", ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Time for a call of its module"), N_("What takes longer hangs, and is ended"), AS_TYPE },
  { "OnStrayCopy", "s", "'stop'", 0, 0, "stop|ignore", N_("Adopt or stop it|Do not probe"), NULL, ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Stray copy"), N_("A copy that the cluster did not start"), NULL },
  { "SeparateMonitor", "b", "false", 0, 0, NULL, NULL, NULL, ADVANCED, ADMIN_ROAD_COMMON, CHECKS, N_("Process of its own"), N_("A crash of its module then harms no other resource"), NULL },
  { NULL },
};

static const Row type_rows[] = {
  { "DisplayName", "s", NULL, 0, 0, NULL, NULL, NULL, SINGLE, ADMIN_ROAD_COMMON, GENERAL, N_("Name"), N_("What people read"), AS_MODULE },
  { "Description", "s", NULL, 0, 0, NULL, NULL, NULL, SINGLE, ADMIN_ROAD_COMMON, GENERAL, N_("Description"), N_("What it is good for"), AS_MODULE },
  { "LooksAlivePollIntervalMs", "u", NULL, 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, CHECKS, N_("Time between quick checks"), N_("Of resources that do not say otherwise"), AS_MODULE },
  { "IsAlivePollIntervalMs", "u", NULL, 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, CHECKS, N_("Time between thorough checks"), N_("Of resources that do not say otherwise"), AS_MODULE },
  { "PendingTimeoutMs", "u", NULL, 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, CHECKS, N_("Time for a sign of progress"), N_("While a resource starts or stops"), AS_MODULE },
  { "DeadlockTimeoutMs", "u", NULL, 0, G_MAXUINT32, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, CHECKS, N_("Time for a call of the module"), N_("What takes longer hangs, and is ended"), AS_MODULE },
  { "AdminExtensions", "as", "@as []", 0, 0, NULL, NULL, NULL, ADVANCED, ADMIN_ROAD_COMMON, GENERAL, N_("Extensions"), N_("Of this program, for resources of the type; one a line"), NULL },
  { NULL },
};

static const Row network_rows[] = {
  NAME (N_("No other network has it")),
  DESCRIPTION,
  { "Role", "s", "'both'", 0, 0, "internal|both", N_("Nodes only|Nodes and clients"), NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("Used by"), "", NULL },
  { "Metric", "u", "0", 0, 254, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("Metric"), N_("Of the networks that work, nodes use the one with the lowest"), NULL },
  { NULL },
};

static const Row interface_rows[] = {
  NAME (N_("No other network interface has it")),
  DESCRIPTION,
  { NULL },
};

static const Row fence_rows[] = {
  NAME (N_("No other fence device has it")),
  DESCRIPTION,
  SECRETS,
  { "Action", "s", "'reboot'", 0, 0, "reboot|off", N_("Is switched on again|Stays off"), NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("A node that was fenced"), "", NULL },
  { "DelayMs", "u", "0", 0, 600000, NULL, NULL, "ms", 0, ADMIN_ROAD_COMMON, GENERAL, N_("Delay"), N_("Before it acts, so that of two nodes one wins"), NULL },
  { "Plugs", "a{ss}", "@a{ss} {}", 0, 0, NULL, NULL, NULL, 0, ADMIN_ROAD_COMMON, GENERAL, N_("Plugs"), N_("What the device calls each node, as {'node-a': '3'}"), NULL },
  /* What most agents take; others have more. */
  { "ip", "s", "''", 0, 0, NULL, NULL, NULL, UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Address"), N_("Of the device that cuts the power"), NULL },
  { "username", "s", "''", 0, 0, NULL, NULL, NULL, UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("User"), "", NULL },
  { "password", "s", NULL, 0, 0, NULL, NULL, NULL, UNDECLARED | ADMIN_FIELD_HIDDEN, ADMIN_ROAD_PRIVATE, AGENT, N_("Password"), N_("secret:NAME stands for the file /etc/cluster/secrets.d/NAME of the nodes"), NULL },
  { "lanplus", "b", "false", 0, 0, NULL, NULL, NULL, UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("IPMI 2.0"), N_("Most management boards want it"), NULL },
  { "ssl", "b", "false", 0, 0, NULL, NULL, NULL, UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Encrypted"), N_("By TLS"), NULL },
  { "ssl_insecure", "b", "false", 0, 0, NULL, NULL, NULL, UNDECLARED, ADMIN_ROAD_PRIVATE, AGENT, N_("Accept any certificate"), "", NULL },
  { NULL },
};

static const struct { const char *kind; const Row *rows; } tables[] = {
  { "cluster", cluster_rows }, { "node", node_rows }, { "group", group_rows }, { "resource", resource_rows },
  { "type", type_rows }, { "network", network_rows }, { "interface", interface_rows }, { "fence", fence_rows },
};

static char *
translate (const char *text)
{
  return g_strdup (text != NULL && *text != '\0' ? _(text) : "");
}

static AdminField *
new_common (const Row *row)
{
  AdminField *self = g_new0 (AdminField, 1);

  self->name = g_strdup (row->name);
  self->type = g_strdup (row->type);
  self->label = translate (row->label);
  self->help = translate (row->help);
  self->section = translate (row->section);
  self->placeholder = translate (row->placeholder);
  self->unit = g_strdup (row->unit != NULL ? row->unit : "");
  if (row->fallback != NULL)
    self->fallback = g_variant_parse (G_VARIANT_TYPE (row->type), row->fallback, NULL, NULL, NULL);
  self->minimum = row->minimum;
  self->maximum = row->maximum;
  self->choices = g_strsplit (row->choices != NULL ? row->choices : "", "|", -1);
  self->choice_labels = g_strsplit (row->choice_labels != NULL ? _(row->choice_labels) : "", "|", -1);
  if (g_strv_length (self->choice_labels) != g_strv_length (self->choices)) /* a translation that lost a | */
    {
      g_strfreev (self->choice_labels);
      self->choice_labels = g_strdupv (self->choices);
    }
  self->flags = row->flags;
  self->road = row->road;
  admin_field_choose_form (self);
  return self;
}

/**
 * admin_field_list_common:
 * @kind: what the command calls the kind of object: `group`, `type`…
 *
 * Returns: (transfer full) (element-type AdminField): the properties that every object of the kind has and that can be changed
 */
GPtrArray *
admin_field_list_common (const char *kind)
{
  GPtrArray *fields = g_ptr_array_new_with_free_func ((GDestroyNotify) admin_field_free);

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const Row *row = tables[i].rows; g_str_equal (tables[i].kind, kind) && row->name != NULL; row++)
      g_ptr_array_add (fields, new_common (row));
  return fields;
}
