# SPDX-License-Identifier: GPL-2.0-or-later
"""Judges what the clients of a replicated database have seen. Its input is the log of tests/lab/row_client.py."""
import itertools
import time

ADDRESS = "10.77.1.100"


def format_time(seconds):
    return time.strftime("%H:%M:%S", time.localtime(seconds))


class Commits:
    def __init__(self, is_fenced=True):
        self.is_fenced = is_fenced  # otherwise a deposed primary may be writable, but must acknowledge nothing
        self.last_commit = {}  # address of a node: when its last commit began
        self.acknowledged = {}  # row: time
        self.last_served = 0  # when the last commit through the virtual IP address began
        self.terms = {}  # (address of a node, timeline): (end of its first answer, start of its last one)
        self.partial = ""

    def feed(self, text):
        *lines, self.partial = (self.partial + text).split("\n")
        for address, timeline, began, ended, row in map(str.split, lines):
            if row != "0":
                self.acknowledged[row] = float(ended)
            if address != ADDRESS and row != "0":
                self.last_commit[address] = float(began)
            if address != ADDRESS and (self.is_fenced or row != "0"):
                first, _last = self.terms.get((address, timeline), (float(ended), None))
                self.terms[address, timeline] = first, float(began)
            elif address == ADDRESS and row != "0":
                self.last_served = float(began)

    def find_loss(self, rows):
        """ROWS must have been read after the last call of feed()."""
        times = sorted(self.acknowledged[row] for row in self.acknowledged.keys() - set(rows))
        if not times:
            return None
        return f"{len(times)} acknowledged rows are lost, from {format_time(times[0])} to {format_time(times[-1])}"

    def find_overlap(self):
        """Two servers overlap if each was writable after the other had been. They may be on the same timeline."""
        for (one, (first, last)), (other, (other_first, other_last)) in itertools.combinations(self.terms.items(), 2):
            if one[0] != other[0] and last > other_first and other_last > first:
                return (f"{one[0]} (timeline {one[1]}) and {other[0]} (timeline {other[1]}) were both writable at "
                        f"{format_time(max(first, other_first))}")
        return None
