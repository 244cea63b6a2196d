/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "ocf-container.h"
#include "ocf-engine.h"
#include "ocf-program.h"
#include "ocf-run-options.h"
#include "ocf-storage.h"

/*
 * By default, the agents podman and docker remove their container at each stop, and its data with it. So they always
 * get reuse=true, and this file replaces a container when its settings have changed. The successor gets the anonymous
 * volumes. In between, a container that never runs, the holder, remembers them. No volume is ever removed.
 */

#define LABEL "org.cluster.settings"
#define HOLDER_SUFFIX "-volumes"
#define COMMAND_TIMEOUT_MS 60000

typedef struct
{
  const char *engine;
  const char *name;
  char *holder;
  JsonNode *state; /* (nullable): there is no such container */
} Container;

static void
container_clear (Container *self)
{
  g_free (self->holder);
  g_clear_pointer (&self->state, json_node_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Container, container_clear)

/* Returns FALSE for another agent, and with @error if the engine does not answer. */
static gboolean
container_read (Container *self, const OcfSetup *setup, GError **error)
{
  GError *problem = NULL;

  self->engine = ocf_engine_find (setup->identity);
  if (self->engine == NULL)
    return FALSE;
  self->name = ocf_engine_get_container_name (setup->parameters, setup->instance);
  self->holder = g_strconcat (self->name, HOLDER_SUFFIX, NULL);
  self->state = ocf_engine_inspect (self->engine, "container", self->name, &problem);
  if (problem != NULL)
    g_propagate_error (error, problem);
  return problem == NULL;
}

static gboolean
run (const Container *self, const char *verb, const char *name, GError **error)
{
  const char *const argv[] = { self->engine, verb, "--", name, NULL };
  g_autofree char *output = ocf_program_ask (argv, COMMAND_TIMEOUT_MS, error);

  return output != NULL;
}

/* With this parameter, the user takes care of the container. */
static gboolean
is_reused (const OcfSetup *setup)
{
  return ocf_storage_is_true (ocf_storage_get_parameter (setup->parameters, "reuse", ""));
}

/* Returns NULL unless a holder exists. A container of that name without the label is the user's. */
static JsonNode *
read_holder (const Container *self, GError **error)
{
  g_autoptr (JsonNode) holder = ocf_engine_inspect (self->engine, "container", self->holder, error);

  return g_str_equal (ocf_engine_get_text (holder, "Config/Labels/" LABEL), "holder") ? g_steal_pointer (&holder)
                                                                                      : NULL;
}

static gboolean
remove_holder (const Container *self, GError **error)
{
  g_autoptr (JsonNode) holder = read_holder (self, NULL);

  return holder == NULL || run (self, "rm", self->holder, error);
}

static char *
format_volume (JsonNode *mount)
{
  return g_strdup_printf ("--volume=%s:%s", ocf_engine_get_text (mount, "Name"),
                          ocf_engine_get_text (mount, "Destination"));
}

/* Gives the anonymous volumes of the container to a new holder, if it has any. */
static gboolean
create_holder (const Container *self, GError **error)
{
  g_autoptr (GList) mounts = ocf_engine_list (self->state, "Mounts");
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *output = NULL;
  g_auto (GStrv) argv = NULL;
  gboolean has_volume = FALSE;

  g_strv_builder_add_many (builder, self->engine, "create", "--name", self->holder, "--network=none",
                           "--label=" LABEL "=holder", NULL);
  for (GList *link = mounts; link != NULL; link = link->next)
    if (ocf_engine_is_anonymous (link->data))
      {
        g_autofree char *option = format_volume (link->data);

        g_strv_builder_add (builder, option);
        has_volume = TRUE;
      }
  g_strv_builder_add_many (builder, ocf_engine_get_text (self->state, "Image"), "true", NULL);
  argv = g_strv_builder_end (builder);
  if (has_volume && remove_holder (self, error))
    output = ocf_program_ask ((const char *const *) argv, COMMAND_TIMEOUT_MS, error);
  return !has_volume || output != NULL;
}

static gboolean
retire (const Container *self, GError **error)
{
  return create_holder (self, error) && run (self, "rm", self->name, error);
}

/* Returns a digest of all that the engine reads when it creates the container, or NULL if @words ask for a new one at
 * every start. */
static char *
digest_settings (const OcfSetup *setup, char **words)
{
  g_autoptr (GString) text = g_string_new (ocf_storage_get_parameter (setup->parameters, "run_cmd", ""));

  for (guint i = 0, count; words[i] != NULL; i++)
    {
      const char *path = ocf_run_options_get (words + i, "--env-file", &count);
      g_autofree char *variables = NULL;

      if (g_regex_match_simple ("^--(rm(=true)?$|pull|secret)", words[i], 0, 0))
        return NULL;
      g_string_append_printf (text, "\n%s", words[i]);
      if (path != NULL && g_file_get_contents (path, &variables, NULL, NULL))
        g_string_append (text, variables);
    }
  return g_compute_checksum_for_string (G_CHECKSUM_SHA256, text->str, -1);
}

static gboolean
is_current (const Container *self, const OcfSetup *setup, const char *digest)
{
  g_autoptr (JsonNode) image = NULL;

  if (g_strcmp0 (ocf_engine_get_text (self->state, "Config/Labels/" LABEL), digest) != 0)
    return FALSE;
  image = ocf_engine_inspect (self->engine, "image", ocf_storage_get_parameter (setup->parameters, "image", ""), NULL);
  return g_str_equal (ocf_engine_get_text (image, "Id"), ocf_engine_get_text (self->state, "Image"));
}

/* Returns whether @destination is left to an anonymous volume. If so, blanks the words that would create a new one. */
static gboolean
make_room (char **words, const GArray *asked, const char *destination)
{
  g_autofree char *path = g_canonicalize_filename (destination, "/");

  for (guint i = 0; i < asked->len; i++)
    {
      const OcfRunMount *mount = &g_array_index (asked, OcfRunMount, i);

      if (!g_str_equal (mount->destination, path))
        continue;
      if (g_strcmp0 (mount->source, "") != 0)
        return FALSE;
      for (guint j = 0; j < mount->count; j++)
        *words[mount->first + j] = '\0';
    }
  return TRUE;
}

/* The last of two options counts. Only the cluster may start the container, or else a standby would at its boot. */
static char *
build_options (char **words, JsonNode *predecessor, const char *digest)
{
  g_autoptr (GList) mounts = ocf_engine_list (predecessor, "Mounts");
  g_autoptr (GArray) asked = ocf_run_options_list_mounts (words);
  g_autoptr (GString) volumes = g_string_new (NULL);
  g_autofree char *given = NULL;

  for (GList *link = mounts; link != NULL; link = link->next)
    if (ocf_engine_is_anonymous (link->data)
        && make_room (words, asked, ocf_engine_get_text (link->data, "Destination")))
      {
        g_autofree char *option = format_volume (link->data);

        g_string_append_printf (volumes, " %s", option);
      }
  given = g_strjoinv (" ", words);
  return g_strdup_printf ("%s%s --rm=false --restart=no --label=" LABEL "=%s", given, volumes->str,
                          digest != NULL ? digest : "");
}

static GVariant *
replace_options (GVariant *parameters, const char *options)
{
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  const char *name, *value;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, parameters); g_variant_iter_next (&iter, "{&s&s}", &name, &value);)
    if (!g_str_equal (name, "run_opts"))
      g_variant_builder_add (&all, "{ss}", name, value);
  g_variant_builder_add (&all, "{ss}", "run_opts", options);
  return g_variant_ref_sink (g_variant_builder_end (&all));
}

/* Returns the parameters for the action `start` of any agent. A container that runs already was started without the
 * group's storage, and its mounts would not follow. */
GVariant *
ocf_container_prepare (const OcfSetup *setup, GError **error)
{
  g_auto (GStrv) words = ocf_run_options_split (ocf_storage_get_parameter (setup->parameters, "run_opts", ""));
  g_autofree char *digest = NULL, *options = NULL;
  g_autoptr (JsonNode) holder = NULL;
  g_auto (Container) self = { 0 };
  GError *problem = NULL;

  if (!container_read (&self, setup, error))
    return self.engine == NULL ? g_variant_ref (setup->parameters) : NULL;
  if (ocf_engine_is_running (self.state))
    {
      if (!ocf_container_finish_stop (setup, FALSE, error))
        return NULL;
      container_clear (&self);
      if (!container_read (&self, setup, error))
        return NULL;
    }
  if (is_reused (setup))
    return g_variant_ref (setup->parameters);
  digest = digest_settings (setup, words);
  if (self.state == NULL)
    holder = read_holder (&self, &problem);
  else if (!is_current (&self, setup, digest))
    retire (&self, &problem);
  if (problem != NULL)
    {
      g_propagate_error (error, problem);
      return NULL;
    }
  options = build_options (words, self.state != NULL ? self.state : holder, digest);
  return replace_options (setup->parameters, options);
}

/* The container runs. One that somebody else has started with --rm takes its volumes with it when it stops. */
void
ocf_container_note_start (ClusterResource *resource, const OcfSetup *setup)
{
  g_auto (Container) self = { 0 };
  g_autoptr (GError) error = NULL;

  if (container_read (&self, setup, &error) && ocf_engine_get_number (self.state, "HostConfig/AutoRemove"))
    create_holder (&self, &error);
  else if (self.state != NULL)
    remove_holder (&self, &error);
  if (error != NULL)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", error->message);
}

/* Follows a successful `stop` of any agent. The agent podman takes a container for stopped if its monitor command
 * fails. A container that its engine would start at boot is removed. */
gboolean
ocf_container_finish_stop (const OcfSetup *setup, gboolean is_forced, GError **error)
{
  g_auto (Container) self = { 0 };
  g_autoptr (GError) problem = NULL;
  const char *policy;

  if (!container_read (&self, setup, &problem))
    {
      if (!g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
        return TRUE;
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (ocf_engine_is_running (self.state) && !run (&self, is_forced ? "kill" : "stop", self.name, error))
    return FALSE;
  policy = ocf_engine_get_text (self.state, "HostConfig/RestartPolicy/Name");
  if (*policy != '\0' && !g_str_equal (policy, "no") && !is_reused (setup))
    retire (&self, NULL); /* the next start tries again */
  return TRUE;
}

/* Describes the container if it runs, whatever the agent says. Returns NULL otherwise, and for any other agent. */
char *
ocf_container_find_copy (const OcfSetup *setup)
{
  g_auto (Container) self = { 0 };

  if (!container_read (&self, setup, NULL) || !ocf_engine_is_running (self.state))
    return NULL;
  return g_strdup_printf (_ ("the container '%s' is %s"), self.name, ocf_engine_get_text (self.state, "State/Status"));
}
