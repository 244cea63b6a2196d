#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Does on a lab node what dpkg does in a minor upgrade: replaces files while it holds dpkg's lock.

    on n2 python3 - postgresql <tests/lab/replace-server.py
"""

import argparse
import fcntl
import glob
import os
import shutil
import time

FILES = {
    "postgresql": ["/usr/lib/postgresql/*/bin/postgres", "/usr/lib/postgresql/*/lib/plpgsql.so"],
    "redis": ["/usr/bin/redis-server"],
    "library": ["/usr/lib/*/libssl.so.3"],
}


def replace(path: str) -> None:
    shutil.copy2(path, path + ".dpkg-new")
    with open(path + ".dpkg-new", "rb") as new:
        os.fsync(new.fileno())
    os.rename(path + ".dpkg-new", path)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("package", choices=FILES)
    parser.add_argument("--seconds", type=float, default=0, help="how long dpkg goes on after replacing the files")
    arguments = parser.parse_args()
    with open("/var/lib/dpkg/lock", "w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        for pattern in FILES[arguments.package]:
            for path in glob.glob(pattern):
                replace(os.path.realpath(path))
        replace("/var/lib/dpkg/status")
        time.sleep(arguments.seconds)


if __name__ == "__main__":
    main()
