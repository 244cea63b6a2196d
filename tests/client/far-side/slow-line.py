# SPDX-License-Identifier: GPL-2.0-or-later
"""A line that carries 20 kB a second, from standard input to standard output."""
import os
import time

BYTES_PER_SECOND = 20000

while data := os.read(0, 2000):
    os.write(1, data)
    time.sleep(len(data) / BYTES_PER_SECOND)
