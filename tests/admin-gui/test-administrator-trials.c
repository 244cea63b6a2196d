/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "admin-request.h"

/*
 * Each row of the table of actions is carried out on a cluster of the demo, for each kind of object that it is for, and the command line that is shown for
 * it is given to the real command. A new action needs a trial here.
 */

#define LIMIT_S 60

/* `cluster` is the one that was built; $place is a folder of this test. */
#define SHELL "set -e; cluster () { \"$CLUSTER_COMMAND\" \"$@\"; }; "
/* The service also commits by itself, so the database's latest revision need not be that of the last command. */
#define SAVE_REVISION " --json >$place/change"
#define SAVED_REVISION "$(grep -oP '\"revision\":\\K[0-9]+' $place/change)"
/* A resumed node starts its replicas, and cannot be taken down until they run. It is also ready just before they start. */
#define HAS_ALL_COPIES "[ $(cluster group show sessions --json | grep -oE '\"role\": ?\"(primary|replica)\"' | wc -l) = 4 ]"
#define AWAIT(condition) "until " condition "; do [ $SECONDS -lt " G_STRINGIFY (LIMIT_S) " ]; sleep 0.1; done"
#define AWAIT_READY(node) AWAIT (HAS_ALL_COPIES " && cluster node ready " node)
/* Other nodes hear only the latest state, so they may see none of a quick restart. The events have every step. */
#define HAS_RESTARTED(resource) "[[ $(cluster events " resource " --json) == *restart-requested*resource-offline*resource-online* ]]"
/* A reload needs no quorum, so it returns without waiting for the commit of its event. */
#define HAS_RELOADED(resource) "[[ $(cluster events " resource " --json) == *resource-reloaded* ]]"

typedef enum
{
  BECOMES,   /* a property has this in it, as it is printed */
  CHANGES,   /* a property has another value than before */
  APPEARS,   /* there is such an object */
  VANISHES,  /* there is none any more */
  PROVES,    /* this can be run then */
} Effect;

typedef struct
{
  const char *action;
  const char *object;    /* its kind, and its name */
  const char *before;    /* (nullable): what brings the cluster into a state where the action makes sense */
  const char *off;       /* (nullable): name of a machine that loses its power then; `others`: all but the one that answers */
  const char *choice;    /* (nullable): what is chosen, as a word for a shell */
  Effect effect;
  const char *what;
  const char *value;     /* (nullable) */
} Trial;

/* In the order of the table, for one cluster goes through them all. */
static const Trial trials[] = {
  { "bring-online", "group wiki", "cluster group offline wiki --yes", NULL, NULL, BECOMES, "State", "'online'" },
  { "bring-online", "resource wiki-server", "cluster resource offline wiki-server --yes", NULL, NULL, BECOMES, "State", "'online'" },
  { "take-offline", "group wiki", "cluster group online wiki", NULL, NULL, BECOMES, "State", "'offline'" },
  { "take-offline", "resource wiki-server", "cluster group online wiki", NULL, NULL, BECOMES, "State", "'offline'" },
  { "restart", "resource wiki-server", "cluster group online wiki", NULL, NULL, PROVES, AWAIT (HAS_RESTARTED ("wiki-server")), NULL },
  { "move", "group wiki", "cluster group online wiki; cluster group move wiki elm --yes", NULL, "ash", BECOMES, "OwnerNode", "/org/cluster/node/3" },
  { "promote", "group sessions", NULL, NULL, "elm", BECOMES, "Primaries", "/org/cluster/node/2" },
  { "move-best", "group wiki", NULL, NULL, NULL, CHANGES, "OwnerNode", NULL },
  { "hold", "group printing", NULL, NULL, NULL, CHANGES, "Hold", NULL },
  { "release", "group mail", "cluster group hold mail", NULL, NULL, BECOMES, "Hold", "@a{sv} {}" },
  { "maintenance", "resource mail-boxes", NULL, NULL, NULL, BECOMES, "Maintenance", "true" },
  { "end-maintenance", "resource mail-transport", "cluster resource maintenance mail-transport on --yes", NULL, NULL, BECOMES, "Maintenance", "false" },
  { "reload", "resource shop-server", NULL, NULL, NULL, PROVES, AWAIT (HAS_RELOADED ("shop-server")), NULL },
  { "reset-failures", "resource dns-1-server", "cluster resource fail dns-1-server --yes", NULL, NULL, BECOMES, "Failures", "'count': <uint32 0>" },
  { "probe", "resource dns-1-server", NULL, NULL, NULL, PROVES, "cluster operation list | grep -i probe", NULL },
  { "confirm-offline", "resource burr", "cluster group create burrs; cluster resource create burr --group=burrs --type=generic-application CommandLine=/stuck/burr; "
    "cluster group online burrs; cluster group offline burrs --yes --no-wait", NULL, NULL, BECOMES, "State", "'offline'" },
  { "test-failure", "resource dns-2-server", NULL, NULL, NULL, BECOMES, "Failures", "'count': <uint32 1>" },
  { "test-failover", "group wiki", "cluster group online wiki", NULL, NULL, CHANGES, "OwnerNode", NULL },
  { "drill", "group wiki", "cluster group online wiki", NULL, NULL, PROVES, "cluster drill --status >$place/steps; grep wiki $place/steps", NULL },
  { "depend", "group wiki", NULL, NULL, "dns-1", BECOMES, "DependsOn", "'anywhere optional'" },
  { "undepend", "group wiki", NULL, NULL, "dns-1", BECOMES, "DependsOn", "@a{os} {}" },
  { "maintenance-mode", "cluster", NULL, NULL, NULL, BECOMES, "Maintenance", "true" },
  { "maintenance-mode", "group wiki", NULL, NULL, NULL, BECOMES, "Maintenance", "true" },
  { "end-maintenance-mode", "cluster", NULL, NULL, NULL, BECOMES, "Maintenance", "false" },
  { "end-maintenance-mode", "group wiki", NULL, NULL, NULL, BECOMES, "Maintenance", "false" },

  { "pause", "node fir", NULL, NULL, NULL, BECOMES, "State", "'paused'" },
  { "drain", "node ash", NULL, NULL, NULL, BECOMES, "Drain", "'drained'" },
  { "resume", "node elm", "cluster node pause elm --yes", NULL, NULL, BECOMES, "State", "'up'" },
  { "stop-hosting", "node ash", "cluster node resume ash", NULL, NULL, BECOMES, "State", "'stopped'" },
  { "start-hosting", "node ash", NULL, NULL, NULL, BECOMES, "State", "'up'" },
  { "fence-drill", "node fir", "cluster node resume fir; " AWAIT_READY ("fir"), NULL, NULL, PROVES,
    "cluster drill --status >$place/steps; grep 'Fence.*fir' $place/steps", NULL },
  { "fence", "node fir", NULL, NULL, NULL, CHANGES, "State", NULL },
  { "confirm-down", "node elm", "cluster node fence-levels elm --yes", "elm", NULL, BECOMES, "State", "'down'" },
  { "fence-levels", "node ash", "cluster node fence-levels ash --yes", NULL, "\"[['power-strip']]\"", BECOMES, "FenceLevels", "power-strip" },
  { "test-fence-device", "fence power-strip", NULL, NULL, "oak", CHANGES, "LastTest", NULL },
  { "test-alert", "alert ops", "cluster alert create ops --mail=ops@example.org", NULL, NULL, BECOMES, "LastDelivery", "'ok': <true>" },
  { "give-vote", "node ash", "cluster quorum votes ash 0 --yes", NULL, NULL, BECOMES, "Votes", "uint32 1" },
  { "take-vote", "node fir", NULL, NULL, NULL, BECOMES, "Votes", "uint32 0" },
  { "set-votes", "node oak", NULL, NULL, "2", BECOMES, "Votes", "uint32 2" },
  { "evict", "node fir", "cluster group offline sessions --yes; cluster group delete sessions --destroy --yes; cluster node stop fir --yes", NULL, NULL, VANISHES, "node fir", NULL },

  { "new-group", "cluster", NULL, NULL, "\"it's new\"", APPEARS, "group it's new", NULL },
  { "new-resource", "group wiki", NULL, NULL, "\"it's new\"", APPEARS, "resource it's new", NULL },
  { "rename", "cluster", NULL, NULL, "Wood", BECOMES, "Name", "'Wood'" },
  { "rename", "node ash", NULL, NULL, "linden", BECOMES, "Name", "'linden'" },
  { "rename", "group mail", NULL, NULL, "'<post> & more'", BECOMES, "Name", "'<post> & more'" },
  { "rename", "resource mail-boxes", NULL, NULL, "--boxes", BECOMES, "Name", "'--boxes'" },
  { "rename", "fence spare", "cluster fence create spare --agent=fence_apc", NULL, "sockets", BECOMES, "Name", "'sockets'" },
  { "rename", "network office", NULL, NULL, "front", BECOMES, "Name", "'front'" },
  { "rename", "interface oak:0", NULL, NULL, "left", BECOMES, "Name", "'left'" },
  { "rename", "alert ops", NULL, NULL, "pager", BECOMES, "Name", "'pager'" },
  { "remove-network", "network storage", NULL, NULL, NULL, VANISHES, "network storage", NULL },
  { "change-group", "resource book", "cluster group create shelf; cluster group create table; "
    "cluster resource create book --group=shelf --type=generic-application CommandLine=true", NULL, "table", CHANGES, "Group", NULL },
  { "add-checkpoint", "resource book", NULL, NULL, "/etc/motd", BECOMES, "Checkpoints", "/etc/motd" },
  { "remove-checkpoint", "resource book", NULL, NULL, "/etc/motd", BECOMES, "Checkpoints", "@as []" },
  { "delete", "group passing", "cluster group create passing", NULL, NULL, VANISHES, "group passing", NULL },
  { "delete", "resource passing", "cluster resource create passing --group=reports --type=generic-application CommandLine=true", NULL, NULL, VANISHES,
    "resource passing", NULL },
  { "delete", "fence passing", "cluster fence create passing --agent=fence_apc", NULL, NULL, VANISHES, "fence passing", NULL },
  { "delete", "type passing", "cluster type create passing --module=passing.so", NULL, NULL, VANISHES, "type passing", NULL },
  { "delete", "alert pager", NULL, NULL, NULL, VANISHES, "alert pager", NULL },
  { "destroy", "group dns-2", "cluster group online dns-2", NULL, NULL, VANISHES, "resource dns-2-server", NULL },
  { "destroy", "group printing", "cluster group offline printing --yes", NULL, NULL, VANISHES, "resource printing-server", NULL },

  { "undo", "cluster", "cluster group create undone" SAVE_REVISION, NULL, SAVED_REVISION, VANISHES, "group undone", NULL },
  { "redo", "cluster", "cluster group create redone" SAVE_REVISION "; cluster undo " SAVED_REVISION " --yes" SAVE_REVISION, NULL,
    SAVED_REVISION, APPEARS, "group redone", NULL },
  { "undo-change", "cluster", "cluster group create changed" SAVE_REVISION, NULL, SAVED_REVISION, VANISHES, "group changed", NULL },
  { "backup", "cluster", "mkdir $place/one", NULL, "$place/one", PROVES, "ls $place/one/*", NULL },
  { "restore", "cluster", "mkdir $place/two; cluster database backup $place/two; cluster group create younger", NULL, "$(ls $place/two/*)", VANISHES,
    "group younger", NULL },
  { "import", "cluster", "cluster config export | sed \"s/'reports'/'accounts'/\" >$place/all.conf", NULL, "$place/all.conf", APPEARS, "group accounts", NULL },
  { "update", "cluster", NULL, NULL, NULL, PROVES, "cluster update --cancel; cluster update --status 2>&1 | grep canceled", NULL },
  { "rebalance", "cluster", "for group in vm-accounting vm-intranet vm-monitoring; do "
    "[ $(cluster group show $group -g OwnerNode) = oak ] || cluster group move $group oak --yes; done", NULL, NULL, PROVES,
    "cluster operation wait $(cluster operation list | grep -i rebalance | grep -oE '[0-9]+' | sed -n 1p); "
    "for group in vm-accounting vm-intranet vm-monitoring; do cluster group show $group -g OwnerNode; done | grep -vx oak", NULL },
  { "new-resource-type", "cluster", NULL, NULL, "acme-sql", PROVES, "cluster type show acme-sql -g Module | grep -x acme-sql.so", NULL },
  { "new-alert", "cluster", NULL, NULL, "\"it's new\"", APPEARS, "alert it's new", NULL },
  { "add-network", "cluster", NULL, NULL, "'oak=10.1.0.1, elm=10.1.0.2, ash=10.1.0.3'", APPEARS, "network network-2", NULL },
  { "rotate-key", "cluster", NULL, NULL, NULL, PROVES, "cluster events | grep key-rotated", NULL },
  { "raise-level", "cluster", NULL, NULL, NULL, CHANGES, "ProtocolLevel", NULL },
  { "set-witness", "cluster", NULL, NULL, "/mnt/witness", BECOMES, "Witness", "/mnt/witness" },
  { "remove-witness", "cluster", NULL, NULL, NULL, BECOMES, "Witness", "'none'" },
  { "new-fence-device", "cluster", NULL, NULL, "\"it's new\"", APPEARS, "fence it's new", NULL },
  { "force-quorum", "cluster", NULL, "others", NULL, BECOMES, "Quorate", "true" },
  { "shut-down", "cluster", NULL, NULL, NULL, VANISHES, "service", NULL },
  { "leave", "cluster", "for group in $(cluster group list -o name); do cluster group offline $group --yes; done", NULL, NULL, VANISHES, "service", NULL },
};

static const struct { guint scope; const char *name; GType (*get_type) (void); } kinds[] = {
  { ADMIN_SCOPE_CLUSTER, "cluster", cluster_cluster_get_type },
  { ADMIN_SCOPE_NODE, "node", cluster_node_get_type },
  { ADMIN_SCOPE_GROUP, "group", cluster_group_get_type },
  { ADMIN_SCOPE_RESOURCE, "resource", cluster_resource_object_get_type },
  { ADMIN_SCOPE_FENCE_DEVICE, "fence", cluster_fence_device_get_type },
  { ADMIN_SCOPE_RESOURCE_TYPE, "type", cluster_resource_type_get_type },
  { ADMIN_SCOPE_NETWORK, "network", cluster_network_get_type },
  { ADMIN_SCOPE_INTERFACE, "interface", cluster_network_interface_get_type },
  { ADMIN_SCOPE_ALERT, "alert", cluster_alert_get_type },
};

static const char *const machines[] = { "oak", "elm", "ash" };

static ClusterClient *client;
static const char *demo_program;
static GSubprocess *demo;

/* ---- looking ---- */

static ClusterObject *
find (const char *what)
{
  const char *name = strchr (what, ' ');

  for (guint i = 0; name != NULL && i < G_N_ELEMENTS (kinds); i++)
    if (g_str_has_prefix (what, kinds[i].name))
      return cluster_client_find (client, kinds[i].get_type (), name + 1);
  return CLUSTER_OBJECT (cluster_client_get_cluster (client));
}

/* Votes and witness are another interface of the cluster. */
static char *
print (ClusterObject *object,
       const char    *property)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);

  if (value == NULL && CLUSTER_IS_CLUSTER (object))
    value = cluster_object_get_value (CLUSTER_OBJECT (cluster_client_get_quorum (client)), property);
  return value != NULL ? g_variant_print (value, TRUE) : g_strdup ("");
}

typedef struct
{
  const Trial *trial;
  ClusterObject *object;
  char *old;           /* the property, before it was done */
  gboolean is_done;
} Sight;

static gboolean
is_so (Sight *sight)
{
  const Trial *trial = sight->trial;
  g_autofree char *now = trial->effect <= CHANGES ? print (sight->object, trial->what) : NULL;

  switch (trial->effect)
    {
    case BECOMES:
      return strstr (now, trial->value) != NULL;
    case CHANGES:
      return !g_str_equal (now, sight->old);
    case APPEARS:
      return find (trial->what) != NULL;
    case VANISHES:
      return g_str_equal (trial->what, "service") ? !cluster_client_get_connected (client) : find (trial->what) == NULL;
    default:
      return FALSE;
    }
}

/* A state may last for a moment only. */
static void
look (Sight *sight)
{
  sight->is_done |= is_so (sight);
}

static gboolean
late_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_REMOVE;
}

#define wait_for(condition, ...) \
  G_STMT_START { \
    gboolean is_late = FALSE; \
    guint timeout = g_timeout_add_seconds (LIMIT_S, late_cb, &is_late); \
    while (!(condition) && !is_late) \
      g_main_context_iteration (NULL, TRUE); \
    ck_assert_msg (!is_late, __VA_ARGS__); \
    g_source_remove (timeout); \
  } G_STMT_END

/* ---- doing ---- */

/* Returns what it wrote. */
static char *
run (const char *action,
     const char *commands)
{
  g_autofree char *script = g_strconcat (SHELL, commands, NULL);
  const char *const arguments[] = { "bash", "-c", script, NULL };
  g_autofree char *output = NULL, *errors = NULL;
  int status;

  ck_assert (g_spawn_sync (NULL, (char **) arguments, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, &output, &errors, &status, NULL));
  ck_assert_msg (status == 0, "%s: “%s” fails: %s%s", action, commands, errors, output);
  return g_steal_pointer (&output);
}

/* The demo ends with its standard input, and so with this process. */
static gboolean
start_demo (const char *size)
{
  g_autoptr(GDataInputStream) output = NULL;
  g_autofree char *address = NULL;

  g_clear_object (&client);
  g_clear_object (&demo);
  demo = g_subprocess_new (G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL, demo_program, "--quiet", size, NULL);
  output = demo != NULL ? g_data_input_stream_new (g_subprocess_get_stdout_pipe (demo)) : NULL;
  address = output != NULL ? g_data_input_stream_read_line (output, NULL, NULL, NULL) : NULL;
  if (address == NULL)
    return FALSE;
  g_setenv ("CLUSTER_BUS_ADDRESS", address, TRUE);
  client = cluster_client_new_sync (NULL, NULL, NULL);
  return client != NULL;
}

static void
tell_demo (const char *line)
{
  ck_assert (g_output_stream_write_all (g_subprocess_get_stdin_pipe (demo), line, strlen (line), NULL, NULL, NULL));
}

static void
switch_power (const Trial *trial,
              const char  *operation)
{
  g_autofree char *local = print (find ("cluster"), "LocalNode");

  for (guint i = 0; i < G_N_ELEMENTS (machines); i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", i + 1), *line = g_strdup_printf ("%s %s\n", operation, machines[i]);

      if (g_str_equal (trial->off, machines[i]) || (g_str_equal (trial->off, "others") && strstr (local, path) == NULL))
        tell_demo (line);
    }
}

static void
choose (AdminRequest      *request,
        const AdminAction *action,
        const Trial       *trial)
{
  g_autofree char *words = trial->choice != NULL ? g_strdup_printf ("printf %%s %s", trial->choice) : NULL;
  g_autofree char *text = words != NULL ? run (action->name, words) : NULL, *content = NULL, *place = NULL;
  gboolean is_group = action->argument == ADMIN_ARGUMENT_OTHER_GROUP || action->argument == ADMIN_ARGUMENT_NEW_PROVIDER
                      || action->argument == ADMIN_ARGUMENT_PROVIDER;

  if (text != NULL && (is_group || action->argument == ADMIN_ARGUMENT_NODE || action->argument == ADMIN_ARGUMENT_ASKED_NODE))
    {
      place = g_strconcat (is_group ? "group " : "node ", text, NULL);
      admin_request_set (request, ADMIN_CHOICE_NODE, cluster_object_get_path (find (place)));
    }
  else if (action->argument == ADMIN_ARGUMENT_FENCE_LEVELS)
    admin_request_set (request, ADMIN_CHOICE_LEVELS, text);
  else
    admin_request_set (request, ADMIN_CHOICE_TEXT, text);
  if (action->argument == ADMIN_ARGUMENT_CONFIGURATION && g_file_get_contents (text, &content, NULL, NULL))
    admin_request_set (request, ADMIN_CHOICE_CONTENT, content);
  if (action->argument == ADMIN_ARGUMENT_RESOURCE)
    admin_request_set (request, ADMIN_CHOICE_TYPE, "generic-application");
  if (action->argument == ADMIN_ARGUMENT_FENCE_DEVICE)
    admin_request_set (request, ADMIN_CHOICE_TYPE, "fence_apc");
  if (action->argument == ADMIN_ARGUMENT_RESOURCE_TYPE)
    admin_request_set (request, ADMIN_CHOICE_TYPE, "acme-sql.so");
  if (action->argument == ADMIN_ARGUMENT_ALERT)
    admin_request_set (request, ADMIN_CHOICE_TYPE, "ops@example.org");
  if (action->argument == ADMIN_ARGUMENT_UPDATE)
    {
      admin_request_set (request, ADMIN_CHOICE_CONTENT, "echo 'two words'");
      admin_request_set (request, ADMIN_CHOICE_TYPE, "never");
    }
  if (action->argument == ADMIN_ARGUMENT_NEW_PROVIDER)
    admin_request_set (request, ADMIN_CHOICE_FLAGS, "optional");
  if (action->argument == ADMIN_ARGUMENT_SURVIVORS)
    {
      g_autoptr(GVariant) local = cluster_object_get_value (find ("cluster"), "LocalNode");

      admin_request_set (request, ADMIN_CHOICE_NODES, g_variant_get_string (local, NULL));
    }
  if (action->fuss == ADMIN_FUSS_GUARD)
    admin_request_set (request, ADMIN_CHOICE_CONFIRM, cluster_object_get_name (find ("cluster")));
}

static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) outcomes = admin_request_send_finish (ADMIN_REQUEST (source), result, &error);

  ck_assert_msg (outcomes != NULL, "%s: %s", admin_request_get_action (ADMIN_REQUEST (source))->name, error != NULL ? error->message : "");
  *(gboolean *) user_data = TRUE;
}

static gboolean
is_possible (const AdminAction *action,
             ClusterObject     *object)
{
  return object != NULL && (action->is_possible == NULL || action->is_possible (object));
}

static void
carry_out (const AdminAction *action,
           const Trial       *trial)
{
  g_autoptr(GPtrArray) targets = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr(AdminRequest) request = NULL;
  g_autofree char *command = NULL, *line = NULL, *output = NULL, *proof = NULL;
  gboolean is_sent = FALSE;
  Sight sight = { trial, NULL, NULL, FALSE };

  if (trial->before != NULL)
    g_free (run (action->name, trial->before));
  if (trial->off != NULL)
    switch_power (trial, "off");
  wait_for (is_possible (action, find (trial->object)), "“%s” does not become possible for %s", action->name, trial->object);
  sight.object = find (trial->object);
  sight.old = trial->effect <= CHANGES ? print (sight.object, trial->what) : NULL;
  wait_for (!is_so (&sight), "before “%s” it is already as afterwards: %s %s", action->name, trial->what, trial->value);

  g_ptr_array_add (targets, g_object_ref (sight.object));
  request = admin_request_new (action, targets);
  choose (request, action, trial);
  ck_assert_msg (admin_request_can_send (request), "%s: something is not chosen", action->name);
  command = admin_request_get_command (request);
  /* Of several lines the next is possible only after the first; a name may stand behind `--`. */
  line = g_strdup_printf ("cluster --plan %.*s%s", (int) (strcspn (command, "\n") - strlen ("cluster ")), command + strlen ("cluster "),
                          action->has_no_plan ? " 2>&1 | grep 'has no dry run'" : "");
  output = run (action->name, line);

  g_signal_connect_swapped (client, "object-changed", G_CALLBACK (look), &sight);
  admin_request_send_async (request, sent_cb, &is_sent);
  wait_for (is_sent, "“%s” is not answered", action->name);
  if (trial->effect == PROVES)
    proof = run (action->name, trial->what);
  else
    wait_for (sight.is_done || is_so (&sight), "after “%s” of %s: not so: %s %s", action->name, trial->object, trial->what, trial->value != NULL ? trial->value : "");
  g_signal_handlers_disconnect_by_data (client, &sight);
  if (trial->off != NULL)
    switch_power (trial, "on");
  g_free (sight.old);
}

static gboolean
is_updated (const char *path)
{
  ClusterObject *node = cluster_client_get_object (client, path);
  g_autofree char *state = node != NULL ? print (node, "State") : NULL, *level = node != NULL ? print (node, "ProtocolLevel") : NULL;
  g_autofree char *spoken = print (find ("cluster"), "ProtocolLevel"), *stale = print (find ("cluster"), "Stale");

  return cluster_client_get_connected (client) && g_str_equal (stale, "false") && g_strcmp0 (state, "'up'") == 0 && g_strcmp0 (level, spoken) > 0;
}

/* What no command brings about. */
static void
set_stage (const AdminAction *action)
{
  if (g_str_equal (action->name, "leave"))
    ck_assert (start_demo ("--nodes=1"));
  if (g_str_equal (action->name, "update"))
    ck_assert (start_demo ("--nodes=3"));
  if (g_str_equal (action->name, "update") || g_str_equal (action->name, "drill"))
    g_free (run (action->name, "cluster group offline builds --yes; cluster group delete builds --destroy --yes")); /* it has failed */
  if (!g_str_equal (action->name, "raise-level"))
    return;
  ck_assert (start_demo ("--nodes=3"));
  for (guint i = G_N_ELEMENTS (machines); i > 0; i--)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", i), *line = g_strdup_printf ("update %s\n", machines[i - 1]);

      ck_assert (!is_possible (action, find ("cluster")));
      tell_demo (line);
      wait_for (is_updated (path), "%s does not come back updated", machines[i - 1]);
    }
}

static void
try_action (const AdminAction *action)
{
  set_stage (action);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      guint n_trials = 0;

      for (guint j = 0; j < G_N_ELEMENTS (trials); j++)
        if ((action->scope & kinds[i].scope) && g_str_equal (trials[j].action, action->name) && g_str_has_prefix (trials[j].object, kinds[i].name))
          {
            carry_out (action, &trials[j]);
            n_trials++;
          }
      ck_assert_msg (n_trials > 0 || !(action->scope & kinds[i].scope),
                     "nobody has tried “%s” on a %s: add a row to the table of trials in " __FILE__, action->name, kinds[i].name);
    }
}

/* The first failure ends the test. A failed trial leaves callbacks behind, which would crash the next one. */
START_TEST (each_action_is_carried_out)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    try_action (&actions[i]);
}
END_TEST

int
main (int    argc,
      char **argv)
{
  g_autofree char *place = g_dir_make_tmp ("trials-XXXXXX", NULL);
  g_autofree char *removal = g_strdup_printf ("rm -rf '%s'", place);
  Suite *suite = suite_create ("trials");
  TCase *tcase = tcase_create ("demo");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  if (place == NULL)
    return EXIT_FAILURE;
  g_setenv ("CLUSTER_COMMAND", argv[2], TRUE);
  g_setenv ("place", place, TRUE);
  demo_program = argv[1];
  if (!start_demo ("--nodes=4"))
    return EXIT_FAILURE;

  tcase_add_test (tcase, each_action_is_carried_out);
  tcase_set_timeout (tcase, 0);
  suite_add_tcase (suite, tcase);
  srunner_set_fork_status (runner, CK_NOFORK); /* one cluster goes through them all */
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  g_clear_object (&client);
  g_clear_object (&demo);
  return g_spawn_command_line_sync (removal, NULL, NULL, NULL, NULL) && n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
