/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-witness-record.h"

/* The rules and the file format of a record. No I/O. */

/* The file is a line with the SHA-256 of the rest, and then this in GVariant's text form: format, cluster ID, witness
 * ID, whether it was rolled back, and the blocks. */
#define FILE_TYPE G_VARIANT_TYPE ("(ussba(utstttt))")
#define FILE_FORMAT 1

/* Returns n_blocks if @node has no block. */
static guint
find_block (const CsWitnessRecord *self, guint32 node)
{
  guint i = 0;

  while (i < self->n_blocks && self->blocks[i].node != node)
    i++;
  return i;
}

static gboolean
is_valid_block (const CsWitnessBlock *block)
{
  return block->node != 0 && g_str_is_ascii (block->lineage);
}

static gboolean
set_identity (CsWitnessRecord *self, const char *cluster, const char *witness)
{
  if (strlen (cluster) >= sizeof self->cluster || strlen (witness) >= sizeof self->witness)
    return FALSE;
  g_strlcpy (self->cluster, cluster, sizeof self->cluster);
  g_strlcpy (self->witness, witness, sizeof self->witness);
  return TRUE;
}

/* A cluster may try a token again until one of its nodes has written. */
static CsWitnessStatus
create (CsWitnessRecord *self, const char *cluster, const char *witness)
{
  if (self->n_blocks > 0 || (self->cluster[0] != '\0' && !g_str_equal (self->cluster, cluster)))
    return CS_WITNESS_STATUS_TOKEN_USED;
  return set_identity (self, cluster, witness) ? CS_WITNESS_STATUS_OK : CS_WITNESS_STATUS_INVALID;
}

static gboolean
has_forgotten (const CsWitnessRecord *self, GVariant *seen)
{
  g_autoptr (GArray) blocks = cs_witness_wire_to_blocks (seen);

  for (guint i = 0; i < blocks->len; i++)
    {
      const CsWitnessBlock *earlier = &g_array_index (blocks, CsWitnessBlock, i);
      guint at = find_block (self, earlier->node);

      if (at == self->n_blocks || !cs_witness_block_covers (&self->blocks[at], earlier))
        return TRUE;
    }
  return FALSE;
}

static CsWitnessStatus
write_block (CsWitnessRecord *self, GVariant *value, guint64 connection)
{
  CsWitnessBlock block = { 0 };
  guint at;

  cs_witness_wire_to_block (value, &block);
  if (!is_valid_block (&block))
    return CS_WITNESS_STATUS_INVALID;
  at = find_block (self, block.node);
  if (at == CS_WITNESS_RECORD_NODES_MAX)
    return CS_WITNESS_STATUS_LIMIT;
  if (!cs_witness_block_accept (&self->blocks[at], &self->writers[at], &block, connection))
    return CS_WITNESS_STATUS_LATE;
  self->n_blocks = MAX (self->n_blocks, at + 1);
  return CS_WITNESS_STATUS_OK;
}

/* Applies a CS_WITNESS_REQUEST from an authenticated @connection. A refusal can change the record too. */
CsWitnessStatus
cs_witness_record_apply (CsWitnessRecord *self, GVariant *request, guint64 connection)
{
  g_autoptr (GVariant) seen = NULL, block = NULL;
  const char *operation, *cluster, *witness;
  gboolean is_same;
  guint version;

  g_variant_get (request, "(u&s&s&s&s*m*)", &version, &operation, NULL, &cluster, &witness, &seen, &block);
  if (version != CS_WITNESS_PROTOCOL || *cluster == '\0' || *witness == '\0')
    return CS_WITNESS_STATUS_INVALID;
  is_same = g_str_equal (self->cluster, cluster) && g_str_equal (self->witness, witness);
  self->is_revoked = is_same && g_str_equal (operation, "revoke");
  if (self->is_revoked)
    return CS_WITNESS_STATUS_OK;
  if (self->is_rolled_back)
    return CS_WITNESS_STATUS_ROLLED_BACK;
  if (g_str_equal (operation, "create"))
    return create (self, cluster, witness);
  if (!is_same)
    return CS_WITNESS_STATUS_OTHER_WITNESS;
  if (g_str_equal (operation, "look"))
    return CS_WITNESS_STATUS_OK;
  if (!g_str_equal (operation, "exchange"))
    return CS_WITNESS_STATUS_INVALID;
  self->is_rolled_back = has_forgotten (self, seen);
  if (self->is_rolled_back)
    return CS_WITNESS_STATUS_ROLLED_BACK;
  return block != NULL ? write_block (self, block, connection) : CS_WITNESS_STATUS_OK;
}

/* Returns a floating CS_WITNESS_REPLY. A refusal has no blocks and needs no record. */
GVariant *
cs_witness_record_reply (const CsWitnessRecord *self, CsWitnessStatus status)
{
  g_autoptr (GArray) blocks = g_array_new (FALSE, FALSE, sizeof (CsWitnessBlock));

  if (status == CS_WITNESS_STATUS_OK)
    g_array_append_vals (blocks, self->blocks, self->n_blocks);
  return g_variant_new ("(u*)", status, cs_witness_wire_from_blocks (blocks));
}

/* Returns the file's contents. They say only whether a node beats, so a heartbeat needs no disk write. */
char *
cs_witness_record_format (const CsWitnessRecord *self)
{
  g_autoptr (GArray) blocks = g_array_new (FALSE, FALSE, sizeof (CsWitnessBlock));
  g_autoptr (GVariant) value = NULL;
  g_autofree char *text = NULL, *line = NULL, *checksum = NULL;

  g_array_append_vals (blocks, self->blocks, self->n_blocks);
  for (guint i = 0; i < blocks->len; i++)
    g_array_index (blocks, CsWitnessBlock, i).beat = self->blocks[i].beat != 0;
  value = g_variant_ref_sink (g_variant_new ("(ussb*)", FILE_FORMAT, self->cluster, self->witness, self->is_rolled_back,
                                             cs_witness_wire_from_blocks (blocks)));
  text = g_variant_print (value, FALSE);
  line = g_strconcat (text, "\n", NULL);
  checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, line, -1);
  return g_strconcat (checksum, "\n", line, NULL);
}

/* Nodes that were beating get @beat. It must differ from earlier beats, or a live coordinator could appear silent. */
gboolean
cs_witness_record_parse (CsWitnessRecord *self, const char *text, guint64 beat)
{
  const char *end = strchr (text, '\n'), *cluster, *witness;
  g_autofree char *checksum = end != NULL ? g_compute_checksum_for_string (G_CHECKSUM_SHA256, end + 1, -1) : NULL;
  g_autoptr (GVariant) value = NULL, list = NULL;
  g_autoptr (GArray) blocks = NULL;
  guint format;

  *self = (CsWitnessRecord){ 0 };
  if (checksum != NULL && g_str_has_prefix (text, checksum) && g_utf8_validate (text, -1, NULL))
    value = g_variant_parse (FILE_TYPE, end + 1, NULL, NULL, NULL);
  if (value == NULL)
    return FALSE;
  g_variant_get (value, "(u&s&sb*)", &format, &cluster, &witness, &self->is_rolled_back, &list);
  blocks = cs_witness_wire_to_blocks (list);
  if (format != FILE_FORMAT || blocks->len > CS_WITNESS_RECORD_NODES_MAX)
    return FALSE;
  for (guint i = 0; i < blocks->len; i++)
    {
      CsWitnessBlock *block = &g_array_index (blocks, CsWitnessBlock, i);

      if (!is_valid_block (block))
        return FALSE;
      block->beat = block->beat != 0 ? beat : 0;
      self->blocks[self->n_blocks++] = *block;
    }
  return set_identity (self, cluster, witness);
}
