# SPDX-License-Identifier: GPL-2.0-or-later
"""Judges what the clients of a replicated database have seen. Its input is the log of tests/lab/row_client.py."""
import itertools
import time

ADDRESS = "10.77.1.100"
# A failover does not wait for the fence device or watchdog, which ends the deposed primary within this time.
FENCED_WITHIN_S = 30


def format_time(seconds):
    return time.strftime("%H:%M:%S", time.localtime(seconds))


def extend(terms: dict[tuple[str, int], tuple[float, float]], server: tuple[str, int], began: float,
           ended: float) -> None:
    terms[server] = terms.get(server, (ended, began))[0], began


class Commits:
    def __init__(self, is_fenced=True):
        self.is_fenced = is_fenced  # a deposed primary acknowledges nothing; without fencing, it may answer forever
        self.last_commit = {}  # address of a node: when its last commit began
        self.acknowledged = {}  # row: time
        self.last_served = 0  # when the last commit through the virtual IP address began
        self.terms = {}  # (address of a node, timeline): (end of its first answer, start of its last one)
        self.committing = {}  # the same for answers that acknowledge a row
        self.partial = ""

    def feed(self, text):
        *lines, self.partial = (self.partial + text).split("\n")
        for address, timeline, began, ended, row in map(str.split, lines):
            if row != "0":
                self.acknowledged[row] = float(ended)
            if address != ADDRESS and row != "0":
                self.last_commit[address] = float(began)
                extend(self.committing, (address, int(timeline)), float(began), float(ended))
            if address != ADDRESS and self.is_fenced:
                extend(self.terms, (address, int(timeline)), float(began), float(ended))
            elif address == ADDRESS and row != "0":
                self.last_served = float(began)

    def find_loss(self, rows):
        """ROWS must have been read after the last call of feed()."""
        times = sorted(self.acknowledged[row] for row in self.acknowledged.keys() - set(rows))
        if not times:
            return None
        return f"{len(times)} acknowledged rows are lost, from {format_time(times[0])} to {format_time(times[-1])}"

    def find_overlap(self):
        """Two servers overlap if each was writable after the other had been. They may be on the same timeline.

        A server on an older timeline that acknowledges nothing counts only once it should have been fenced.
        """
        terms = sorted((self.terms if self.is_fenced else self.committing).items(), key=lambda term: term[0][1])
        for (one, (first, last)), (other, (other_first, other_last)) in itertools.combinations(terms, 2):
            if one[1] < other[1] and first < other_first:
                last = max(last - FENCED_WITHIN_S, self.committing.get(one, (0, 0))[1])
            if one[0] != other[0] and last > other_first and other_last > first:
                return (f"{one[0]} (timeline {one[1]}) and {other[0]} (timeline {other[1]}) were both writable at "
                        f"{format_time(max(first, other_first))}")
        return None
