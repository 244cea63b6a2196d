/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "service-compose.h"
#include "service-unit.h"
#include "service-wrapper.h"

/* Returns: (nullable): the member of @node at @path, whose steps are separated by slashes, if it has @type */
static JsonNode *
find_node (JsonNode *node, const char *path, JsonNodeType type)
{
  g_auto (GStrv) steps = g_strsplit (path, "/", -1);

  for (guint i = 0; node != NULL && steps[i] != NULL; i++)
    node = JSON_NODE_HOLDS_OBJECT (node) ? json_object_get_member (json_node_get_object (node), steps[i]) : NULL;
  return node != NULL && JSON_NODE_HOLDS (node, type) ? node : NULL;
}

static GList *
list_elements (JsonNode *node, const char *path)
{
  JsonNode *array = find_node (node, path, JSON_NODE_ARRAY);

  return array != NULL ? json_array_get_elements (json_node_get_array (array)) : NULL;
}

/* Takes the command that @argv runs, if that is like `docker compose … up`. */
static gboolean
take_command (ServiceCompose *self, char **argv)
{
  guint verb = 0;

  self->command = service_wrapper_find_compose (argv, &self->context.directory, &self->context.environment, &verb);
  if (self->command == NULL)
    return FALSE;
  self->selection = g_strdupv (self->command + verb + 1);
  for (guint i = verb; self->command[i] != NULL; i++)
    g_clear_pointer (&self->command[i], g_free);
  return TRUE;
}

static gboolean
find_command (ServiceCompose *self, const ServiceMember *unit)
{
  g_autoptr (GVariant) commands = g_str_has_suffix (unit->name, ".service")
                                    ? service_unit_get_own (unit->name, unit->path, "ExecStart", "a(sasbttttuii)", NULL)
                                    : NULL;

  for (gsize i = 0; commands != NULL && i < g_variant_n_children (commands); i++)
    {
      g_autoptr (GVariant) command = g_variant_get_child_value (commands, i);
      g_auto (GStrv) argv = NULL;

      g_variant_get_child (command, 1, "^as", &argv);
      if (!service_wrapper_is_candidate (argv))
        continue;
      service_context_init (&self->context, unit);
      if (take_command (self, argv))
        return TRUE;
      service_context_clear (&self->context);
    }
  return FALSE;
}

/* Returns: (nullable): the value, if @words begin with the option @name or its @letter (nullable) */
static const char *
get_option (char **words, const char *name, const char *letter)
{
  if (g_str_equal (words[0], name) || g_strcmp0 (words[0], letter) == 0)
    return words[1];
  return g_str_has_prefix (words[0], name) && words[0][strlen (name)] == '=' ? words[0] + strlen (name) + 1 : NULL;
}

/* The project's directory may be on storage that another node has. */
static gboolean
is_same_directory (const char *one, const char *other)
{
  GStatBuf first, second;

  return g_str_equal (one, other)
         || (g_stat (one, &first) == 0 && g_stat (other, &second) == 0 && first.st_dev == second.st_dev
             && first.st_ino == second.st_ino);
}

static void
add_file (ServiceCompose *self, const char *name, const char *directory)
{
  g_autofree char *path = g_canonicalize_filename (name, directory);

  if (g_file_test (path, G_FILE_TEST_EXISTS))
    g_ptr_array_add (self->files, g_steal_pointer (&path));
}

static void
read_options (ServiceCompose *self)
{
  const char *list = g_environ_getenv (self->context.environment, "COMPOSE_FILE"), *directory = NULL;
  const char *project = g_environ_getenv (self->context.environment, "COMPOSE_PROJECT_NAME");
  g_auto (GStrv) defaults = NULL;
  g_autofree char *first = NULL;

  for (char **word = self->command; *word != NULL; word++)
    if (get_option (word, "--file", "-f") != NULL)
      {
        add_file (self, get_option (word, "--file", "-f"), self->context.directory);
        if (first == NULL)
          first = g_canonicalize_filename (get_option (word, "--file", "-f"), self->context.directory);
      }
    else if (get_option (word, "--project-directory", NULL) != NULL)
      directory = get_option (word, "--project-directory", NULL);
    else if (get_option (word, "--project-name", "-p") != NULL)
      project = get_option (word, "--project-name", "-p");
  self->project = g_strdup (project);
  self->directory = g_canonicalize_filename (directory != NULL ? directory : ".", self->context.directory);
  if (list == NULL)
    list = "compose.yaml:compose.yml:docker-compose.yaml:docker-compose.yml:compose.override.yaml:compose.override.yml:"
           "docker-compose.override.yaml:docker-compose.override.yml";
  defaults = g_strsplit (self->files->len == 0 ? list : "", ":", -1);
  for (guint i = 0; defaults[i] != NULL; i++)
    add_file (self, defaults[i], self->directory);
  if (directory == NULL && (first != NULL || self->files->len > 0))
    {
      g_free (self->directory);
      self->directory = g_path_get_dirname (first != NULL ? first : self->files->pdata[0]);
    }
  add_file (self, ".env", self->directory);
}

static const char *
choose_engine (ServiceCompose *self)
{
  const char *host = g_environ_getenv (self->context.environment, "DOCKER_HOST");
  g_autofree char *docker = g_find_program_in_path ("docker");

  return docker == NULL || strstr (self->command[0], "podman") != NULL
             || (host != NULL && strstr (host, "podman") != NULL)
           ? "podman"
           : "docker";
}

/* `compose run` makes one-off containers. */
static gboolean
belongs_to_stack (ServiceCompose *self, JsonNode *container)
{
  if (g_ascii_strcasecmp (service_compose_get_text (container, SERVICE_COMPOSE_LABEL "oneoff"), "true") == 0)
    return FALSE;
  if (self->project != NULL)
    return g_ascii_strcasecmp (service_compose_get_text (container, SERVICE_COMPOSE_LABEL "project"), self->project)
           == 0;
  return is_same_directory (service_compose_get_text (container, SERVICE_COMPOSE_LABEL "project.working_dir"),
                            self->directory);
}

static void
add_port_cb (JsonObject *ports, const char *name, JsonNode *node, gpointer user_data)
{
  ServiceCompose *self = user_data;
  g_autoptr (GList) bindings = list_elements (node, "");
  guint16 port =
    bindings != NULL ? (guint16) g_ascii_strtoull (service_compose_get_text (bindings->data, "HostPort"), NULL, 10) : 0;

  if (port != 0 && g_str_has_suffix (name, "/tcp"))
    g_array_append_val (self->ports, port);
}

/* Stacks often mount system files such as /etc/localtime without `ro`. */
static gboolean
may_be_data (const char *source)
{
  return g_file_test (source, G_FILE_TEST_IS_DIR)
         || (g_file_test (source, G_FILE_TEST_IS_REGULAR)
             && !g_regex_match_simple ("^/(dev|etc|proc|run|sys|usr|var/log|var/run)/", source, 0, 0));
}

static void
add_container (ServiceCompose *self, JsonNode *container)
{
  JsonNode *ports = find_node (container, "HostConfig/PortBindings", JSON_NODE_OBJECT);
  g_autoptr (GList) mounts = list_elements (container, "Mounts");
  int pid = (int) service_compose_get_number (container, "State/Pid");

  g_ptr_array_add (self->containers, json_node_copy (container));
  if (pid > 0)
    g_array_append_val (self->pids, pid);
  if (ports != NULL && pid > 0)
    json_object_foreach_member (json_node_get_object (ports), add_port_cb, self);
  for (GList *link = mounts; link != NULL; link = link->next)
    {
      const char *source = service_compose_get_text (link->data, "Source");

      if (service_compose_get_number (link->data, "RW") && may_be_data (source)
          && !g_ptr_array_find_with_equal_func (self->data, source, g_str_equal, NULL))
        g_ptr_array_add (self->data, g_strdup (source));
    }
}

static void
read_containers (ServiceCompose *self)
{
  const char *const list[] = {
    self->engine, "ps", "--all", "--quiet", "--filter=label=com.docker.compose.project", NULL
  };
  g_autofree char *ids = service_compose_ask (self, list, &self->error), *command = NULL, *text = NULL;
  g_autoptr (JsonNode) root = NULL;
  g_autoptr (GList) containers = NULL;
  g_auto (GStrv) argv = NULL;

  if (ids == NULL || *g_strstrip (ids) == '\0')
    return;
  command = g_strjoin ("\n", self->engine, "container", "inspect", ids, NULL);
  argv = g_strsplit (command, "\n", -1);
  text = service_compose_ask (self, (const char *const *) argv, &self->error);
  root = text != NULL ? json_from_string (text, &self->error) : NULL;
  containers = list_elements (root, "");
  for (GList *link = containers; link != NULL; link = link->next)
    if (belongs_to_stack (self, link->data))
      add_container (self, link->data);
}

/* Returns NULL if @unit starts no stack. Otherwise it blocks while it asks the container engine. */
ServiceCompose *
service_compose_read (const ServiceMember *unit)
{
  g_autofree ServiceCompose *self = g_new0 (ServiceCompose, 1);

  if (!find_command (self, unit))
    return NULL;
  self->files = g_ptr_array_new_with_free_func (g_free);
  self->data = g_ptr_array_new_with_free_func (g_free);
  self->containers = g_ptr_array_new_with_free_func ((GDestroyNotify) json_node_unref);
  self->pids = g_array_new (FALSE, FALSE, sizeof (int));
  self->ports = g_array_new (FALSE, FALSE, sizeof (guint16));
  read_options (self);
  self->engine = choose_engine (self);
  read_containers (self);
  return g_steal_pointer (&self);
}

void
service_compose_free (ServiceCompose *self)
{
  service_context_clear (&self->context);
  g_strfreev (self->command);
  g_strfreev (self->selection);
  g_free (self->directory);
  g_free (self->project);
  g_ptr_array_unref (self->files);
  g_clear_error (&self->error);
  g_ptr_array_unref (self->containers);
  g_array_unref (self->pids);
  g_array_unref (self->ports);
  g_ptr_array_unref (self->data);
  g_free (self);
}

/* Runs the container engine as the unit would, but needs no working directory. See service_context_ask(). */
char *
service_compose_ask (const ServiceCompose *self, const char *const *argv, GError **error)
{
  ServiceContext context = self->context;

  context.directory = NULL;
  return service_context_ask (&context, argv, error);
}

/* Whether the unit's command names @service, or no service. Another unit may start the project's other services. */
gboolean
service_compose_is_selected (const ServiceCompose *stack, const char *service)
{
  static const char *const with_value[] = { "-t",      "--attach",  "--exit-code-from", "--no-attach", "--pull",
                                            "--scale", "--timeout", "--wait-timeout",   NULL };
  gboolean has_selection = FALSE;

  for (char **word = stack->selection; *word != NULL; word++)
    if (g_strv_contains (with_value, *word) && word[1] != NULL)
      word++;
    else if (g_str_equal (*word, service))
      return TRUE;
    else
      has_selection |= g_ascii_isalnum (**word) && strchr (*word, '>') == NULL;
  return !has_selection;
}

/* @path is like "State/Status". Returns an empty string if there is no such text. */
const char *
service_compose_get_text (JsonNode *container, const char *path)
{
  JsonNode *node = find_node (container, path, JSON_NODE_VALUE);

  return node != NULL && json_node_get_string (node) != NULL ? json_node_get_string (node) : "";
}

/* Returns 0 if there is no such number or boolean. */
gint64
service_compose_get_number (JsonNode *container, const char *path)
{
  JsonNode *node = find_node (container, path, JSON_NODE_VALUE);

  return node != NULL ? json_node_get_int (node) : 0;
}
