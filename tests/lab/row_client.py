#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits numbered rows to PostgreSQL throughout a test, and logs what was acknowledged.

usage: row_client.py write LOG ADDRESS...    one writer for each address, until it is terminated
       row_client.py verify LOG ADDRESS      exits 1 if a row is lost or two servers were writable at once

The user app, with the password app, must be able to insert into the table numbers (n bigint) of the database postgres.
ROW_CLIENT_PAUSE_S sets the time between two statements of a writer, and ROW_CLIENT_WAIT_S replaces its short timeouts.
"""
import collections
import ctypes
import itertools
import os
import select
import sys
import threading
import time

PAUSE_S = float(os.environ.get("ROW_CLIENT_PAUSE_S", 0.02))
# An address that has moved answers neither a connection attempt nor a statement, so the client gives up early.
CONNECT_S = 0.1
LOGIN_S = 2
STATEMENT_S = 0.5
if "ROW_CLIENT_WAIT_S" in os.environ:
    CONNECT_S = LOGIN_S = STATEMENT_S = float(os.environ["ROW_CLIENT_WAIT_S"])
TIMELINE = "CASE WHEN NOT pg_is_in_recovery() THEN substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END"

# A server was writable between began and ended. number is the acknowledged row, or 0.
Sighting = collections.namedtuple("Sighting", "address timeline began ended number")

PQ = ctypes.CDLL("libpq.so.5")
PQ.PQconnectStart.restype = PQ.PQgetResult.restype = ctypes.c_void_p
PQ.PQgetvalue.restype = ctypes.c_char_p
POLL_FAILED, POLL_READING, POLL_WRITING, POLL_OK = range(4)
TUPLES_OK = 2
IGNORE_NOTICE = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_char_p)(lambda _data, _message: None)


class Connection:
    """Raises OSError when the server fails or does not answer in time."""

    def __init__(self, address):
        conninfo = f"host={address} user=app password=app dbname=postgres gssencmode=disable"
        self.handle = ctypes.c_void_p(PQ.PQconnectStart(conninfo.encode()))
        PQ.PQsetNoticeProcessor(self.handle, IGNORE_NOTICE, None)
        status, seconds = POLL_WRITING, CONNECT_S
        while status != POLL_OK:
            if status == POLL_FAILED:
                self.fail()
            self.wait(status == POLL_READING, seconds)
            status, seconds = PQ.PQconnectPoll(self.handle), LOGIN_S

    def fail(self):
        PQ.PQfinish(self.handle)
        raise OSError("the connection has failed")

    def wait(self, for_reading, seconds):
        socket = [PQ.PQsocket(self.handle)]
        if socket[0] < 0 or not any(select.select(socket * for_reading, socket * (not for_reading), [], seconds)):
            self.fail()

    def query(self, sql, seconds=STATEMENT_S):
        """The first column of the result."""
        values = None
        if not PQ.PQsendQuery(self.handle, sql.encode()):
            self.fail()
        while True:
            while PQ.PQisBusy(self.handle):
                self.wait(True, seconds)
                if not PQ.PQconsumeInput(self.handle):
                    self.fail()
            result = ctypes.c_void_p(PQ.PQgetResult(self.handle))
            if not result:
                return values
            is_well = PQ.PQresultStatus(result) == TUPLES_OK
            values = [PQ.PQgetvalue(result, row, 0).decode() for row in range(PQ.PQntuples(result))]
            PQ.PQclear(result)
            if not is_well:
                self.fail()


def write(address, numbers, log):
    """A primary that cannot commit is still writable, so each connection begins by asking for the role."""
    while True:
        try:
            connection, timeline = Connection(address), ""
            while True:
                began, number = time.time(), next(numbers) if timeline else 0
                sql = f"INSERT INTO numbers VALUES ({number}) RETURNING {TIMELINE}" if number else f"SELECT {TIMELINE}"
                timeline, = connection.query(sql)
                if timeline:
                    log.write(f"{address} {int(timeline, 16)} {began:.4f} {time.time():.4f} {number}\n".encode())
                time.sleep(PAUSE_S)
        except OSError:
            time.sleep(PAUSE_S)


def parse(line):
    address, timeline, began, ended, number = line.split()
    return Sighting(address, int(timeline), float(began), float(ended), int(number))


def count_overlaps(sightings):
    """How often a primary was writable after its successor had been. Each promotion starts a higher timeline."""
    first_seen = {}
    for sighting in sightings:
        first_seen[sighting.timeline] = min(sighting.ended, first_seen.get(sighting.timeline, sighting.ended))
    superseded = {timeline: min((when for later, when in first_seen.items() if later > timeline), default=float("inf"))
                  for timeline in first_seen}
    return len({sighting.timeline for sighting in sightings if sighting.began > superseded[sighting.timeline]})


def read_rows(address):
    """A busy machine may miss the short timeout for connecting."""
    deadline = time.monotonic() + 60
    while True:
        try:
            return set(map(int, Connection(address).query("SELECT n FROM numbers", 60)))
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


def verify(path, address):
    with open(path, encoding="ascii") as log:
        sightings = [parse(line) for line in log if line.endswith("\n")]
    acknowledged = {sighting.number for sighting in sightings} - {0}
    lost, overlaps = acknowledged - read_rows(address), count_overlaps(sightings)
    print(f"acknowledged={len(acknowledged)} lost={len(lost)} overlaps={overlaps}")
    return 0 if acknowledged and not lost and not overlaps else 1


def main():
    verb, path, *addresses = sys.argv[1:]
    if verb == "verify":
        return verify(path, addresses[0])
    numbers = itertools.count(time.time_ns() // 1000)
    log = open(path, "ab", buffering=0)
    for address in addresses:
        threading.Thread(target=write, args=(address, numbers, log)).start()
    return 0


if __name__ == "__main__":
    sys.exit(main())
