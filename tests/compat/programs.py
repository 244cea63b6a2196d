# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the programs of an installed tree, of any release, on a private bus."""
import contextlib
import hashlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

SOURCE = pathlib.Path(__file__).resolve().parents[2]
TIMEOUT_S = 120
# The fixtures store these paths.
GUEST_DIR = "/run/guest"
CHECKPOINT_DIR = "/var/opt/fixture"
sys.path.append(str(SOURCE / "tests/network"))  # for witness_server


def copy_database(source, target):
    shutil.copytree(source, target, ignore=lambda _, names: set(names) - {"cluster.db", "cluster.mark"})
    target.chmod(0o700)


def describe_files(directory: pathlib.Path) -> dict[str, str]:
    """The mode and owners of everything below DIRECTORY, with a link's target or a file's checksum."""
    def describe(path: pathlib.Path) -> str:
        if path.is_symlink():
            return f"link to {path.readlink()}"
        content = "directory" if path.is_dir() else hashlib.sha256(path.read_bytes()).hexdigest()
        return f"{path.stat().st_mode:o} {path.owner()}:{path.group()} {content}"

    return {str(path.relative_to(directory)): describe(path) for path in sorted(directory.rglob("*"))}


@contextlib.contextmanager
def fixed_directory(path):
    """Yields PATH as an empty directory, and hides the rest of its parent. Needs a mount namespace."""
    assert os.getpid() == 1, "run this as the first process of a namespace, as monitor/contained.sh does"
    directory = pathlib.Path(path)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", directory.parent], check=True)
    try:
        directory.mkdir()
        yield directory
    finally:
        subprocess.run(["umount", "--lazy", directory.parent], check=True)


class Tree:
    """What `meson install` puts below DESTDIR."""

    def __init__(self, root):
        self.root = pathlib.Path(root)
        self.command = self.root / "usr/bin/cluster"
        self.libdir = self.find("libcluster-1.so.0").parent
        # Cgroups are named by resource id, and tests that run side by side open the same database.
        self.env = dict(os.environ, LD_LIBRARY_PATH=str(self.libdir), LC_ALL="C.UTF-8", CLUSTER_PROCESS_TREE="session",
                        CLUSTER_GUEST_DIR=GUEST_DIR,
                        CLUSTER_TEMPLATE_PATH=str(self.find("web-server*").parent))

    def find(self, name):
        return next(path for path in self.root.glob(f"usr/**/{name}") if path.is_file())

    def client(self, address, program=None):
        """A function that runs the command on the bus at ADDRESS. PROGRAM replaces this tree's own command."""
        program = program or self.command

        def cluster(*words, check=True):
            done = subprocess.run([program, *words], env=dict(self.env, CLUSTER_BUS_ADDRESS=address), text=True,
                                  stdin=subprocess.DEVNULL, capture_output=True, timeout=TIMEOUT_S, check=False)
            if check and done.returncode != 0:
                raise AssertionError(f"cluster {words} exited with {done.returncode}: {done.stderr}")
            return done
        return cluster

    @contextlib.contextmanager
    def started(self, *command, **options):
        with subprocess.Popen(command, env=self.env, text=True, **options) as process:
            try:
                yield process
            finally:
                process.terminate()

    @contextlib.contextmanager
    def demo(self):
        """Yields the bus address of a demo cluster."""
        with self.started(self.find("cluster-demo"), "--quiet", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as demo:
            yield demo.stdout.readline().strip()

    @contextlib.contextmanager
    def service(self, state_dir, extra_types=()):
        """Yields the bus address of a one-node cluster whose database is in STATE_DIR."""
        with tempfile.TemporaryDirectory() as folder:
            place = pathlib.Path(folder)
            place.chmod(0o755)
            (place / "run").mkdir()
            shutil.copytree(self.libdir / "cluster/resource-types", place / "types")
            for path in extra_types:
                pathlib.Path(shutil.copy(path, place / "types")).chmod(0o644)
            (place / "bus.conf").write_text((SOURCE / "tests/run/bus.conf.in").read_text().replace("@place@", folder))
            with self.started("dbus-daemon", f"--config-file={place}/bus.conf", "--nofork", "--nopidfile", "--nosyslog",
                              "--print-address", stdout=subprocess.PIPE) as bus:
                address = bus.stdout.readline().strip()
                with self.started(self.find("clusterd"), "--standalone", "--cluster-name=fixture", "--node-name=n1",
                                  f"--bus-address={address}", f"--state-dir={state_dir}", f"--run-dir={place}/run",
                                  f"--resource-type-dir={place}/types",
                                  f"--resource-monitor={self.find('cluster-resource-monitor')}"):
                    subprocess.run(["gdbus", "wait", "--address", address, f"--timeout={TIMEOUT_S}",
                                    "org.cluster.Service"], check=True)
                    self.wait_for_types(address, len(list(place.glob("types/*.type"))))
                    yield address

    def wait_for_types(self, address, count):
        """The service answers before it has loaded the modules."""
        end = time.monotonic() + TIMEOUT_S
        cluster = self.client(address)
        while len(cluster("type", "list", "-g", "Version").stdout.split()) < count:
            if time.monotonic() > end:
                raise AssertionError(f"not all modules were loaded:\n{cluster('type', 'list').stdout}")
            time.sleep(0.1)
