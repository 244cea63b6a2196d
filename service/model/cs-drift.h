/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/*
 * Facts are an a{ss} of names and values that must agree between nodes. The monitor host adds these:
 *
 *   file:PATH      "f:MODE:OWNER:GROUP:DIGEST", "d:MODE:OWNER:GROUP" or "l:TARGET". DIGEST may be CS_FACT_UNKNOWN
 *   file:          the digest of all files, in a review that cannot name them all
 *   mention:PATH   a file that these name: "DIGEST:CHECKPOINT" with the path that would carry it, or CS_FACT_MISSING.
 *                  It counts only if both nodes name the file
 *   package:NAME   the version
 *   user:NAME      its IDs
 *   group:NAME     its ID
 *   needed-user:NAME  a local user that a unit runs as, whose IDs may differ
 *   account:NAME   like user:NAME, but it counts only if another node has user:NAME or needed-user:NAME
 *   declarations   identifies the properties and the digest key that the facts above were made with
 *
 * Such a fact is absent if the node lacks the object. Any other fact is a module's, and absent means unknown.
 */
#define CS_FACT_FILE "file:"
#define CS_FACT_MENTION "mention:"
#define CS_FACT_PACKAGE "package:"
#define CS_FACT_USER "user:"
#define CS_FACT_GROUP "group:"
#define CS_FACT_NEEDED_USER "needed-user:"
#define CS_FACT_ACCOUNT "account:"
#define CS_FACT_DECLARATIONS "declarations"

/* data:PATH is a directory that would stay behind in a move. Only the owner has this fact, with one of these values. */
#define CS_FACT_DATA "data:"
#define CS_DATA_WRITTEN "written"   /* the service writes there */
#define CS_DATA_NAMED "named"       /* it may only read there, as in a document root */
#define CS_DATA_DOUBTFUL "doubtful" /* a cache, or a mount that may be shared */
#define CS_FACT_ALL_DATA "data:*"   /* in AcceptedDifferences */
/* standby-data:PATH is such a directory, with the same values, on a node that does not run the resource. */
#define CS_FACT_STANDBY_DATA "standby-data:"
/* size:PATH is a file or a tree that a unit reads, and that is too large to compare by its contents. */
#define CS_FACT_SIZE "size:"

/* The value of a fact that could not be read. A name that is only a prefix marks all facts with that prefix. */
#define CS_FACT_UNKNOWN "?"
#define CS_FACT_MISSING "-"

/* Notes are an a{ss} by the name of a file's fact, and are not compared. The files that changed last have their time in
 * milliseconds. A file that no sync can write has this value; with the name CS_FACT_FILE, it marks all files. */
#define CS_NOTE_FIXED "fixed"
/* A file or directory that is as a package has installed it has this value, and no time. */
#define CS_NOTE_DEFAULT "default"
/* Notes with these names say that the node's present files do not load. */
#define CS_NOTE_TEST_FAILED "test-failed"
#define CS_NOTE_RELOAD_FAILED "reload-failed"
/* learned:PATH is a path that the running unit uses, and that the other nodes do not know yet; see cs-learned.c. */
#define CS_NOTE_LEARNED "learned:"

/* The strings belong to the facts that were compared. */
typedef struct
{
  const char *name;
  const char *expected; /* (nullable): on the reference node */
  const char *found;    /* (nullable): on the other node */
  gboolean is_implied;  /* its directory is already missing or of another type */
} CsDifference;

gboolean cs_drift_is_from_host (const char *name);
gboolean cs_drift_is_accepted (GVariant *accepted, const char *name);
gboolean cs_drift_can_compare (GVariant *reference, GVariant *other);
gboolean cs_drift_has_all_files (GVariant *facts);
GHashTable *cs_drift_index (GVariant *texts);
GArray *cs_drift_compare (GVariant *reference, GVariant *other, GVariant *accepted);
guint cs_drift_find_majority (GVariant *const *facts, guint count, GVariant *accepted);
gboolean cs_drift_can_copy (GVariant *notes, const char *name);
gint64 cs_drift_find_last_edit (const GArray *differences, GVariant *facts, GVariant *notes);
gboolean cs_drift_spreads_defaults (const GArray *differences, GVariant *facts, GVariant *notes);
gboolean cs_drift_lacks_account (const char *name, const char *expected, const char *found);
const char *cs_drift_get_subject (const char *name);
gboolean cs_drift_has_other_content (const CsDifference *difference);
const char *cs_drift_get_checkpoint (const CsDifference *difference);
char *cs_drift_describe (const CsDifference *difference, const char *reference, const char *node);

G_END_DECLS
