/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-network-interface.h"
#include "cs-network.h"
#include "cs-touched.h"

const CsFolder cs_folders[CS_N_FOLDERS] = {
  { CS_OBJECT_NODE, "/nodes/" },
  { CS_OBJECT_GROUP, "/groups/" },
  { CS_OBJECT_RESOURCE, "/resources/" },
  { CS_OBJECT_RESOURCE_TYPE, "/types/" },
  { CS_OBJECT_FENCE_DEVICE, "/fence-devices/" },
  { CS_OBJECT_ALERT, "/alerts/" },
  { CS_OBJECT_NETWORK, "/networks/" },          /* these two follow from the nodes, which come before them */
  { CS_OBJECT_NETWORK_INTERFACE, "/interfaces/" },
};

void
cs_touched_init (CsTouched *touched,
              guint64  revision)
{
  memset (touched, 0, sizeof *touched);
  touched->revision = revision;
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      touched->ids[i] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      touched->notify[i] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      touched->added[i] = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
    }
}

void
cs_touched_clear (CsTouched *touched)
{
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      g_hash_table_unref (touched->ids[i]);
      g_hash_table_unref (touched->notify[i]);
      g_hash_table_unref (touched->added[i]);
    }
}

/* Empties it for the next change: most touch one object, and making all the sets anew would cost more than reading that. */
void
cs_touched_reset (CsTouched *touched,
                  guint64    revision)
{
  touched->is_cluster = FALSE;
  touched->revision = revision;
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      GHashTable *sets[] = { touched->ids[i], touched->notify[i], touched->added[i] };

      for (guint j = 0; j < G_N_ELEMENTS (sets); j++)
        if (g_hash_table_size (sets[j]) > 0)
          g_hash_table_remove_all (sets[j]);
    }
}

void
cs_touched_note (CsTouched      *touched,
              CsObjectKind  kind,
              const char   *id)
{
  if (!g_hash_table_contains (touched->notify[kind], id))
    g_hash_table_add (touched->notify[kind], g_strdup (id));
}

/* Networks and interfaces are there because a node has addresses; an interface is called after its node. */
static void
note_networks (CsTouched  *touched,
               const char *node)
{
  for (guint i = 0; i < CS_NETWORKS_MAX; i++)
    {
      g_hash_table_add (touched->ids[CS_OBJECT_NETWORK], g_strdup_printf ("%u", i));
      g_hash_table_add (touched->ids[CS_OBJECT_NETWORK_INTERFACE], cs_network_interface_build_id (node, i));
    }
}

void
cs_touched_note_key (CsTouched    *touched,
          const char *key)
{
  if (g_str_has_prefix (key, "/cluster/"))
    touched->is_cluster = TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (cs_folders); i++)
    {
      gsize length = strlen (cs_folders[i].folder);
      const char *end;
      char *id;

      if (strncmp (key, cs_folders[i].folder, length) != 0 || (end = strchr (key + length, '/')) == NULL)
        continue;
      id = g_strndup (key + length, end - key - length);
      if (cs_folders[i].kind == CS_OBJECT_NODE && (g_str_equal (end, "/Addresses") || g_str_equal (end, "/Name")))
        note_networks (touched, id);
      g_hash_table_add (touched->ids[cs_folders[i].kind], id);
    }
}
