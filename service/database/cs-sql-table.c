/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-sql-table.h"

/* Each is executed in the transaction that makes a new file. No NULLs, no BLOB, no STRICT: see CsSql. */
const char *const cs_sql_schema[] = {
  "CREATE TABLE meta (id INTEGER PRIMARY KEY, format INT64 NOT NULL, value BINARY NOT NULL, checksum BINARY NOT NULL)",
  "CREATE TABLE log ("
  "  idx INTEGER PRIMARY KEY, epoch INT64 NOT NULL, kind INT64 NOT NULL, origin TEXT NOT NULL, reqseq INT64 NOT NULL,"
  "  time INT64 NOT NULL, payload BINARY NOT NULL, hash BINARY NOT NULL)",
  "CREATE TABLE dedup (idx INTEGER PRIMARY KEY, request_id TEXT NOT NULL, status INT64 NOT NULL, time INT64 NOT NULL)",
  "CREATE TABLE tree (key TEXT NOT NULL PRIMARY KEY, value BINARY NOT NULL, revision INT64 NOT NULL)",
  "CREATE TABLE history ("
  "  revision INTEGER PRIMARY KEY, time INT64 NOT NULL, author TEXT NOT NULL, host TEXT NOT NULL, reason TEXT NOT NULL,"
  "  summary TEXT NOT NULL, difference BINARY NOT NULL)",
  "CREATE TABLE event ("
  "  id INTEGER PRIMARY KEY, time INT64 NOT NULL, severity INT64 NOT NULL, kind TEXT NOT NULL, object TEXT NOT NULL,"
  "  event BINARY NOT NULL)",
  NULL
};

#define EVENT_FILTER \
  "SELECT id, event FROM event WHERE id > ##p0::gint64 AND time >= ##p1::gint64 AND time <= ##p2::gint64" \
  " AND severity >= ##p3::gint64 AND (##p4::string = '' OR kind = ##p4::string)" \
  " AND (##p5::string = '' OR instr(##p5::string, ' ' || object || ' ') > 0) AND id < ##p7::gint64"

/* The names of the transactions keep libgda from keeping a list of every statement in them. */
const CsSqlText cs_sql_table[CS_N_SQL] = {
  [CS_SQL_BEGIN] = { "BEGIN IMMEDIATE TRANSACTION [x]", "", "" },
  [CS_SQL_BEGIN_READ] = { "BEGIN DEFERRED TRANSACTION [x]", "", "" },
  [CS_SQL_COMMIT] = { "COMMIT TRANSACTION [x]", "", "" },
  [CS_SQL_ROLLBACK] = { "ROLLBACK TRANSACTION [x]", "", "" },
  [CS_SQL_META_READ] = { "SELECT format, value, checksum FROM meta WHERE id = 1", "", "ibb" },
  [CS_SQL_META_WRITE] = {
    "INSERT INTO meta (id, format, value, checksum) VALUES (1, ##p0::gint64, ##p1::binary, ##p2::binary)"
    " ON CONFLICT (id) DO UPDATE SET format = excluded.format, value = excluded.value, checksum = excluded.checksum",
    "ibb", "" },
  [CS_SQL_LOG_INSERT] = {
    "INSERT INTO log (idx, epoch, kind, origin, reqseq, time, payload, hash) VALUES (##p0::gint64, ##p1::gint64, ##p2::gint64,"
    " ##p3::string, ##p4::gint64, ##p5::gint64, ##p6::binary, ##p7::binary)",
    "iiisiibb", "" },
  [CS_SQL_LOG_READ] = {
    "SELECT idx, epoch, kind, origin, reqseq, time, payload, hash FROM log WHERE idx > ##p0::gint64 ORDER BY idx LIMIT 256",
    "i", "iiisiibb" },
  [CS_SQL_LOG_READ_ONE] = {
    "SELECT idx, epoch, kind, origin, reqseq, time, payload, hash FROM log WHERE idx = ##p0::gint64", "i", "iiisiibb" },
  [CS_SQL_LOG_TRUNCATE] = { "DELETE FROM log WHERE idx >= ##p0::gint64", "i", "" },
  [CS_SQL_LOG_DROP] = { "DELETE FROM log WHERE idx <= ##p0::gint64", "i", "" },
  [CS_SQL_LOG_STATUS] = {
    "SELECT count(*), coalesce(max(idx), 0), coalesce(sum(length(payload)), 0) FROM log", "", "iii" },
  [CS_SQL_LOG_SIZE_TO] = {
    "SELECT count(*), coalesce(sum(length(payload)), 0) FROM log WHERE idx <= ##p0::gint64", "i", "ii" },
  [CS_SQL_DEDUP_INSERT] = {
    "INSERT INTO dedup (idx, request_id, status, time) VALUES (##p0::gint64, ##p1::string, ##p2::gint64, ##p3::gint64)", "isii", "" },
  [CS_SQL_DEDUP_FORGET] = { "DELETE FROM dedup WHERE idx <= ##p0::gint64", "i", "" },
  [CS_SQL_DEDUP_READ] = {
    "SELECT idx, request_id, status, time FROM dedup WHERE idx > ##p0::gint64 ORDER BY idx LIMIT 1000", "i", "isii" },
  [CS_SQL_TREE_SET] = {
    "INSERT INTO tree (key, value, revision) VALUES (##p0::string, ##p1::binary, ##p2::gint64)"
    " ON CONFLICT (key) DO UPDATE SET value = excluded.value, revision = excluded.revision",
    "sbi", "" },
  [CS_SQL_TREE_DELETE] = { "DELETE FROM tree WHERE key = ##p0::string", "s", "" },
  [CS_SQL_TREE_READ] = {
    "SELECT key, value, revision FROM tree WHERE key > ##p0::string ORDER BY key LIMIT 1000", "s", "sbi" },
  [CS_SQL_HISTORY_INSERT] = {
    "INSERT INTO history (revision, time, author, host, reason, summary, difference) VALUES (##p0::gint64, ##p1::gint64,"
    " ##p2::string, ##p3::string, ##p4::string, ##p5::string, ##p6::binary)",
    "iissssb", "" },
  [CS_SQL_HISTORY_DROP] = { "DELETE FROM history WHERE revision > ##p0::gint64 AND revision <= ##p1::gint64 AND summary = ''", "ii", "" },
  [CS_SQL_HISTORY_READ] = {
    "SELECT revision, time, author, host, reason, summary, difference FROM history WHERE revision = ##p0::gint64", "i", "iissssb" },
  [CS_SQL_HISTORY_CONFIGURATION] = {
    "SELECT revision, time, author, host, reason, summary, difference FROM history WHERE revision < ##p0::gint64"
    " AND revision > ##p1::gint64 AND time >= ##p2::gint64 AND time <= ##p3::gint64 AND summary <> ''"
    " ORDER BY revision DESC LIMIT 100",
    "iiii", "iissssb" },
  [CS_SQL_HISTORY_CHANGES] = {
    "SELECT revision, difference FROM history WHERE revision > ##p0::gint64 ORDER BY revision LIMIT 256", "i", "ib" },
  [CS_SQL_HISTORY_AT_TIME] = {
    "SELECT coalesce(max(revision), 0) FROM history WHERE time <= ##p0::gint64", "i", "i" },
  [CS_SQL_HISTORY_FROM] = {
    "SELECT coalesce(max(revision), 0) FROM (SELECT revision FROM history WHERE summary <> '' ORDER BY revision DESC"
    " LIMIT 1 OFFSET ##p0::gint64)", "i", "i" },
  [CS_SQL_HISTORY_NEXT] = {
    "SELECT revision, time, author, host, reason, summary, difference FROM history WHERE revision > ##p0::gint64 AND summary <> ''"
    " ORDER BY revision LIMIT 500", "i", "iissssb" },
  [CS_SQL_EVENT_INSERT] = {
    "INSERT INTO event (id, time, severity, kind, object, event) VALUES (##p0::gint64, ##p1::gint64, ##p2::gint64, ##p3::string,"
    " ##p4::string, ##p5::binary)",
    "iiissb", "" },
  [CS_SQL_EVENT_DROP] = { "DELETE FROM event WHERE id <= ##p0::gint64", "i", "" },
  [CS_SQL_EVENT_FIRST] = { EVENT_FILTER " ORDER BY id LIMIT ##p6::gint64", "iiiissii", "ib" },
  [CS_SQL_EVENT_LAST] = { "SELECT id, event FROM (" EVENT_FILTER " ORDER BY id DESC LIMIT ##p6::gint64) ORDER BY id", "iiiissii", "ib" },
  [CS_SQL_EVENT_NEXT] = {
    "SELECT id, time, severity, kind, object, event FROM event WHERE id > ##p0::gint64 ORDER BY id LIMIT 1000", "i", "iiissb" },
};
