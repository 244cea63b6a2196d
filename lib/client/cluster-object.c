/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client.h"
#include "cluster-object-private.h"

/**
 * ClusterObject:
 *
 * The client's cached copy of a cluster object, such as a node, a group or a resource.
 *
 * Only a client creates these objects, and it updates them from the service's signals. Each D-Bus property is also
 * a GObject property with change notification, named in lowercase with dashes: `OwnerNode` is
 * [property@Cluster.Group:owner-node]. To use the D-Bus names, call [method@Cluster.Object.get_value] and connect
 * to [signal@Cluster.Object::changed].
 *
 * A deleted object keeps its last values as long as you hold a reference. Calls on it fail with
 * %CLUSTER_ERROR_NOT_FOUND.
 *
 * Use a client and its objects only in the thread whose main context dispatches the client's signals. Strings and
 * arrays returned by getters are valid until that context runs again.
 */
typedef struct
{
  ClusterClient *client;   /* not owned; NULL once the client is gone */
  char *path;              /* (owned) */
  GVariant *values;        /* (owned): see ClusterLayout */
  GVariant *unknown;       /* (owned) (nullable): a{sv} that this library's contract does not have */
} ClusterObjectPrivate;

enum
{
  PROP_PATH = 1,
  PROP_INTERFACE,
  PROP_ID,
  PROP_NAME,
  PROP_DESCRIPTION,
  PROP_REVISION,
  N_PROPS
};

enum
{
  SIGNAL_CHANGED,
  N_SIGNALS
};

static GParamSpec *specs[N_PROPS];
static guint signals[N_SIGNALS];

G_DEFINE_ABSTRACT_TYPE_WITH_PRIVATE (ClusterObject, cluster_object, G_TYPE_OBJECT)

static ClusterObjectPrivate *
get_private (ClusterObject *self)
{
  return cluster_object_get_instance_private (self);
}

const ClusterLayout *
cluster_object_get_layout (ClusterObject *self)
{
  return CLUSTER_OBJECT_GET_CLASS (self)->layout;
}

/* The properties of the contract: installed by the layout, whose index is the id less one. */
static void
get_contract_property (GObject    *object,
                       guint       prop_id,
                       GValue     *value,
                       GParamSpec *pspec)
{
  g_autoptr(GVariant) variant = cluster_layout_get (get_private (CLUSTER_OBJECT (object))->values, prop_id - 1);

  cluster_layout_to_value (variant, value);
}

/*
 * cluster_object_class_set_interface:
 * @klass: class of a kind of objects, in its class_init
 * @info: the interface they have
 */
void
cluster_object_class_set_interface (ClusterObjectClass       *klass,
                                    const GDBusInterfaceInfo *info)
{
  G_OBJECT_CLASS (klass)->get_property = get_contract_property;
  klass->layout = cluster_layout_new (info, G_OBJECT_CLASS (klass));
}

/*
 * cluster_object_new:
 * @type: a class below #ClusterObject
 * @client: the client that keeps it; not reffed
 * @properties: a{sv}
 *
 * Returns: (transfer full): the object
 */
ClusterObject *
cluster_object_new (GType          type,
                    ClusterClient *client,
                    const char    *path,
                    GVariant      *properties)
{
  ClusterObject *self = g_object_new (type, NULL);
  ClusterObjectPrivate *priv = get_private (self);

  priv->client = client;
  priv->path = g_strdup (path);
  g_strfreev (cluster_object_update (self, properties, TRUE));
  return self;
}

/* The client is gone: the object stays readable, calls fail. */
void
cluster_object_detach (ClusterObject *self)
{
  get_private (self)->client = NULL;
}

static GVariant *
pack_unknown (GVariantDict *dict)
{
  g_autoptr(GVariant) unknown = g_variant_ref_sink (g_variant_dict_end (dict));

  /* Serialized, it no longer holds on to the message that its values came with, which may be the list of everything. */
  g_variant_get_data (unknown);
  return g_variant_n_children (unknown) > 0 ? g_steal_pointer (&unknown) : NULL;
}

/* Appends the names of what differs between two a{sv}, of which each may be NULL. */
static void
compare_unknown (GVariant  *before,
                 GVariant  *after,
                 GPtrArray *changed)
{
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (after == NULL)
    return;
  g_variant_iter_init (&iter, after);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autoptr(GVariant) old = before != NULL ? g_variant_lookup_value (before, name, NULL) : NULL;

      if (old == NULL || !g_variant_equal (old, value))
        g_ptr_array_add (changed, g_strdup (name));
    }
}

static void
tell_changes (ClusterObject *self,
              GPtrArray     *changed)
{
  const ClusterLayout *layout = cluster_object_get_layout (self);

  g_object_freeze_notify (G_OBJECT (self));
  for (guint i = 0; i < changed->len; i++)
    {
      int index = cluster_layout_find (layout, changed->pdata[i]);

      if (index >= 0)
        g_object_notify_by_pspec (G_OBJECT (self), layout->specs[index]);
    }
  g_object_thaw_notify (G_OBJECT (self));
  for (guint i = 0; i < changed->len; i++)
    g_signal_emit (self, signals[SIGNAL_CHANGED], g_quark_from_string (changed->pdata[i]), changed->pdata[i]);
}

/*
 * cluster_object_update:
 * @properties: a{sv}
 * @replace: whether @properties is all there is; else the others stay
 *
 * Takes new values in, then tells of those that differ.
 *
 * Returns: (transfer full): names on the bus of what changed; may be empty
 */
char **
cluster_object_update (ClusterObject *self,
                       GVariant      *properties,
                       gboolean       replace)
{
  ClusterObjectPrivate *priv = get_private (self);
  const ClusterLayout *layout = cluster_object_get_layout (self);
  g_autoptr(GVariant) old_values = g_steal_pointer (&priv->values);
  g_autoptr(GVariant) old_unknown = g_steal_pointer (&priv->unknown);
  g_autoptr(GPtrArray) changed = g_ptr_array_new_with_free_func (g_free);
  GVariantDict unknown;

  g_variant_dict_init (&unknown, replace ? NULL : old_unknown);
  priv->values = cluster_layout_pack (layout, replace ? NULL : old_values, properties, &unknown);
  priv->unknown = pack_unknown (&unknown);

  if (old_values != NULL)
    {
      for (guint i = 0; i < layout->n_properties; i++)
        {
          g_autoptr(GVariant) before = g_variant_get_child_value (old_values, i);
          g_autoptr(GVariant) after = g_variant_get_child_value (priv->values, i);

          if (!g_variant_equal (before, after))
            g_ptr_array_add (changed, g_strdup (layout->info->properties[i]->name));
        }
      compare_unknown (old_unknown, priv->unknown, changed);
      tell_changes (self, changed);
    }
  g_ptr_array_add (changed, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&changed), FALSE);
}

/*
 * cluster_object_peek_string:
 * @name: name on the bus of a property with a string or a path
 *
 * Returns: (transfer none) (nullable): valid until the object changes; %NULL when the service did not say it
 */
const char *
cluster_object_peek_string (ClusterObject *self,
                            const char    *name)
{
  int index = cluster_layout_find (cluster_object_get_layout (self), name);
  g_autoptr(GVariant) value = index >= 0 ? cluster_layout_get (get_private (self)->values, index) : NULL;

  /* The text is in the buffer of the tuple, which outlives the value. */
  return value != NULL ? g_variant_get_string (value, NULL) : NULL;
}

/*
 * cluster_object_peek_object:
 * @name: name on the bus of a property with a path
 * @type: the class that the object there must have
 *
 * Returns: (transfer none) (nullable): the object; %NULL for `/` and for one that the client does not know
 */
ClusterObject *
cluster_object_peek_object (ClusterObject *self,
                            const char    *name,
                            GType          type)
{
  ClusterObjectPrivate *priv = get_private (self);
  const char *path = cluster_object_peek_string (self, name);
  ClusterObject *object;

  if (path == NULL || priv->client == NULL)
    return NULL;
  object = cluster_client_get_object (priv->client, path);
  return object != NULL && g_type_is_a (G_OBJECT_TYPE (object), type) ? object : NULL;
}

static void
cluster_object_get_property (GObject    *object,
                             guint       prop_id,
                             GValue     *value,
                             GParamSpec *pspec)
{
  ClusterObject *self = CLUSTER_OBJECT (object);

  switch (prop_id)
    {
    case PROP_PATH:
      g_value_set_string (value, cluster_object_get_path (self));
      break;
    case PROP_INTERFACE:
      g_value_set_string (value, cluster_object_get_interface (self));
      break;
    case PROP_ID:
      g_value_set_string (value, cluster_object_get_id (self));
      break;
    case PROP_NAME:
      g_value_set_string (value, cluster_object_get_name (self));
      break;
    case PROP_DESCRIPTION:
      g_value_set_string (value, cluster_object_get_description (self));
      break;
    case PROP_REVISION:
      g_value_set_uint64 (value, cluster_object_get_revision (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

static void
cluster_object_finalize (GObject *object)
{
  ClusterObjectPrivate *priv = get_private (CLUSTER_OBJECT (object));

  g_free (priv->path);
  g_clear_pointer (&priv->values, g_variant_unref);
  g_clear_pointer (&priv->unknown, g_variant_unref);
  G_OBJECT_CLASS (cluster_object_parent_class)->finalize (object);
}

static void
cluster_object_class_init (ClusterObjectClass *klass)
{
  const GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS | G_PARAM_EXPLICIT_NOTIFY;
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->get_property = cluster_object_get_property;
  object_class->finalize = cluster_object_finalize;

  /**
   * ClusterObject:path:
   *
   * The D-Bus object path, which never changes.
   */
  specs[PROP_PATH] = g_param_spec_string ("path", NULL, NULL, NULL, flags);
  /**
   * ClusterObject:interface:
   *
   * The name of the D-Bus interface that the object represents.
   */
  specs[PROP_INTERFACE] = g_param_spec_string ("interface", NULL, NULL, NULL, flags);
  /**
   * ClusterObject:id:
   *
   * The ID, which never changes.
   */
  specs[PROP_ID] = g_param_spec_string ("id", NULL, NULL, NULL, flags);
  /**
   * ClusterObject:name:
   *
   * The name, or the ID if the object has no name.
   */
  specs[PROP_NAME] = g_param_spec_string ("name", NULL, NULL, NULL, flags);
  /**
   * ClusterObject:description:
   *
   * The administrator's description of the object.
   */
  specs[PROP_DESCRIPTION] = g_param_spec_string ("description", NULL, NULL, NULL, flags);
  /**
   * ClusterObject:revision:
   *
   * The revision that last changed the object, for use with the option `expect-revision`.
   */
  specs[PROP_REVISION] = g_param_spec_uint64 ("revision", NULL, NULL, 0, G_MAXUINT64, 0, flags);
  g_object_class_install_properties (object_class, N_PROPS, specs);

  /**
   * ClusterObject::changed:
   * @self: the object
   * @property: the D-Bus name of the property that changed
   *
   * Emitted when a property has changed. The signal detail is the property name, as in `changed::OwnerNode`.
   * Properties that change together are all updated before the first signal.
   */
  signals[SIGNAL_CHANGED] = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST | G_SIGNAL_DETAILED, 0, NULL, NULL, NULL,
                                          G_TYPE_NONE, 1, G_TYPE_STRING);
}

static void
cluster_object_init (ClusterObject *self)
{
}

/**
 * cluster_object_get_path:
 * @self: an object
 *
 * Gets the object path.
 *
 * Returns: (transfer none): the D-Bus object path, which never changes
 */
const char *
cluster_object_get_path (ClusterObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  return get_private (self)->path;
}

/**
 * cluster_object_get_interface:
 * @self: an object
 *
 * Gets the name of the D-Bus interface.
 *
 * Returns: (transfer none): the name, such as `org.cluster.Group`
 */
const char *
cluster_object_get_interface (ClusterObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  return cluster_object_get_layout (self)->info->name;
}

/**
 * cluster_object_get_client:
 * @self: an object
 *
 * Gets the client that the object belongs to.
 *
 * Returns: (transfer none) (nullable): the client, or %NULL if it has been destroyed
 */
ClusterClient *
cluster_object_get_client (ClusterObject *self)
{
  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  return get_private (self)->client;
}

/**
 * cluster_object_get_value:
 * @self: an object
 * @name: the D-Bus name of a property, such as `FailoverThreshold`; it may be newer than this library
 *
 * Gets a property from the cache, with its D-Bus type. Never blocks.
 *
 * Returns: (transfer full) (nullable): the value, or %NULL if the object has no such property
 */
GVariant *
cluster_object_get_value (ClusterObject *self,
                          const char    *name)
{
  ClusterObjectPrivate *priv;
  int index;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);
  g_return_val_if_fail (name != NULL, NULL);

  priv = get_private (self);
  index = cluster_layout_find (cluster_object_get_layout (self), name);
  if (index >= 0)
    return cluster_layout_get (priv->values, index);
  return priv->unknown != NULL ? g_variant_lookup_value (priv->unknown, name, NULL) : NULL;
}

/**
 * cluster_object_get_values:
 * @self: an object
 *
 * Gets all properties from the cache, by their D-Bus names. Never blocks.
 *
 * Returns: (transfer full): a dictionary of type `a{sv}`
 */
GVariant *
cluster_object_get_values (ClusterObject *self)
{
  ClusterObjectPrivate *priv;
  const ClusterLayout *layout;
  GVariantDict dict;

  g_return_val_if_fail (CLUSTER_IS_OBJECT (self), NULL);

  priv = get_private (self);
  layout = cluster_object_get_layout (self);
  g_variant_dict_init (&dict, priv->unknown);
  for (guint i = 0; i < layout->n_properties; i++)
    {
      g_autoptr(GVariant) value = cluster_layout_get (priv->values, i);

      if (value != NULL)
        g_variant_dict_insert_value (&dict, layout->info->properties[i]->name, value);
    }
  return g_variant_ref_sink (g_variant_dict_end (&dict));
}
