# SPDX-License-Identifier: GPL-2.0-or-later
"""What a database administrator does to the replicated PostgreSQL of the lab, including the mistakes.

Each action begins on a healthy database, where every acknowledged row has two copies, and damages at most one copy.
It may return the arguments of a cluster command, which then runs at the same time as the faults of the round.
"""
import pathlib
import shutil
import subprocess
import time

ACTIONS = ("switchover", "rolling-restart", "offline-online", "restart-by-hand", "restore", "empty", "recovery-target",
           "pause-replay", "alter-system", "max-connections", "rebuild", "pull-cable", "upgrade-package")
AS_POSTGRES = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "env", "-C", "/")
REPLACE_SERVER = pathlib.Path(__file__).resolve().parent.parent / "lab/replace-server.py"
RESTART = ("resource", "restart", "db-server")
RECOVERY_TARGETS = ("recovery_target_time = '2024-01-01 00:00:00+00'", "recovery_target = 'immediate'",
                    "recovery_target_lsn = '0/1000000'", "recovery_target_timeline = 'current'")
SYSTEM_SETTINGS = ("synchronous_standby_names = ''", "primary_conninfo = ''", "primary_slot_name = 'missing'",
                   "default_transaction_isolation = 'serializable'", "max_connections = 170", "hot_standby = off",
                   "max_standby_streaming_delay = -1", "work_mem = '8MB'")


class Failure(Exception):
    """Ends the run."""


class Dba:
    def __init__(self, lab, tell):
        self.lab, self.tell = lab, tell
        self.version = max(path.name for path in self.path("n1", "/etc/postgresql").iterdir())
        self.data = f"/var/lib/postgresql/{self.version}/main"
        self.leftover = f"/etc/postgresql/{self.version}/main/conf.d/leftover.conf"
        self.backup = lab.base / "backup"
        self.paused = None  # the node whose replay was paused
        self.cable = None  # the node and the number of a cable that is out
        self.is_upgraded = False  # this round has replaced files that the servers run
        self.max_connections = None  # what this round has set
        self.primary = self.replica = self.node = self.random = None  # see act()

    def path(self, node, inside):
        return self.lab.base / node / f"root{inside}"

    def sql(self, node, *statements):
        """The output, or None after an error. A replica refuses the isolation level that an action may have set."""
        options = r"PGOPTIONS=-c default_transaction_isolation=read\ committed"
        good, text = self.lab.inside(node, *AS_POSTGRES, options, f"/usr/lib/postgresql/{self.version}/bin/psql",
                                     "-XAtq", "--set=ON_ERROR_STOP=1", *(f"--command={sql}" for sql in statements))
        return text if good else None

    def must_sql(self, node, *statements):
        if self.sql(node, *statements) is None:
            raise Failure(f"{node} does not execute {statements[0]}")

    def must(self, node, *command):
        good, text = self.lab.inside(node, *command, timeout=180)
        if not good:
            raise Failure(f"{' '.join(command)} has failed on {node}: {text}")

    def cluster(self, *words):
        self.must(self.primary, "cluster", *words)

    def take_backup(self, primary):
        self.must(primary, *AS_POSTGRES, "pg_basebackup", "-D", "/var/lib/postgresql/backup", "--checkpoint=fast")
        shutil.rmtree(self.backup, ignore_errors=True)
        subprocess.run(["mv", self.path(primary, "/var/lib/postgresql/backup"), self.backup], check=True)

    def act(self, action, primary, replica, source):
        """An action that suits either role is applied to self.node."""
        self.primary, self.replica, self.random = primary, replica, source
        self.node = source.choice([primary, replica])
        return getattr(self, "do_" + action.replace("-", "_"))()

    def resume_replay(self):
        """This fails if the server has been promoted or is restarting. Both end the pause too."""
        if self.paused:
            self.sql(self.paused, "SELECT pg_wal_replay_resume()")
        self.paused = None

    def check_settings(self):
        for node in self.lab.names if self.max_connections else ():
            if (value := self.sql(node, "SHOW max_connections")) != self.max_connections:
                raise Failure(f"max_connections is {value} on {node}, and should be {self.max_connections}")

    def find_outdated_server(self):
        """Returns a sentence if the cluster has not restarted a server after an upgrade."""
        script = "for pid in $(pgrep -x postgres); do grep -s '/postgres (deleted)' /proc/$pid/maps; done; true"
        for node in self.lab.names if self.is_upgraded else ():
            if self.lab.inside(node, "sh", "-c", script) != (True, ""):
                return f"the server of {node} still runs files that were replaced"
        return None

    def tidy(self):
        """Removes leftover settings and set-aside data. Call it only after the rows have been verified."""
        self.max_connections, self.is_upgraded = None, False
        for node in self.lab.names:
            self.path(node, self.leftover).unlink(missing_ok=True)
            self.must_sql(node, "ALTER SYSTEM RESET ALL", "SELECT pg_reload_conf()")
            for directory in self.path(node, self.data).parent.glob("*.replaced-*"):
                self.tell(f"deleting {directory.name} on {node}")
                shutil.rmtree(directory)

    def do_switchover(self):
        return "promote", "db", self.replica

    def do_rolling_restart(self):
        return RESTART

    def do_offline_online(self):
        self.cluster("offline", "db")
        self.cluster("online", "db", "--no-wait")

    def do_restart_by_hand(self):
        """As root, pg_ctlcluster starts the distribution's unit. As postgres, it starts the server directly."""
        user = self.random.choice([(), AS_POSTGRES])
        self.tell(f"{'postgres' if user else 'root'} restarts {self.node}")
        self.cluster("maintenance", "on", "db")
        for verb in ("stop", "start"):
            good, text = self.lab.inside(self.node, *user, "pg_ctlcluster", self.version, "main", verb, timeout=90)
            if not good:
                self.tell(f"pg_ctlcluster {verb}: {text}")
        time.sleep(self.random.uniform(1, 4))
        return "maintenance", "off", "db"

    def replace_data(self, backup):
        directory = self.path(self.node, self.data)
        subprocess.run(["find", directory, "-mindepth", "1", "-delete"], check=True)
        if backup:
            subprocess.run(["cp", "-a", f"{backup}/.", directory], check=True)

    def replace_while_stopped(self, backup):
        way = self.random.choice(["offline", "offline, and starts first", "drained", "powered off"])
        self.tell(f"the data of {self.node} is replaced while it is {way}")
        if way == "powered off":
            with self.lab.locks[self.node]:  # keeps fencing from booting it too early
                self.lab.lab("kill", self.node)
                self.replace_data(backup)
            self.lab.turn_on(self.node)
        elif way == "drained":
            self.cluster("node", "drain", self.node)
            self.replace_data(backup)
            self.cluster("node", "resume", self.node)
        else:
            late = [node for node in self.lab.names if node != self.node and way != "offline"]
            self.cluster("offline", "db")
            self.replace_data(backup)
            for node in late:
                self.cluster("node", "drain", node)
            self.cluster("online", "db", "--no-wait")
            for node in late:
                time.sleep(4)
                self.cluster("node", "resume", node)

    def do_restore(self):
        self.replace_while_stopped(self.backup)

    def do_empty(self):
        self.replace_while_stopped(None)

    def do_recovery_target(self):
        setting = self.random.choice(RECOVERY_TARGETS)
        file = self.random.choice([self.leftover, f"{self.data}/postgresql.auto.conf"])
        self.tell(f"{setting} in {file} on {self.replica}")
        self.cluster("node", "drain", self.replica)
        with self.path(self.replica, file).open("a") as settings:
            print(setting, file=settings)
        self.cluster("node", "resume", self.replica)
        time.sleep(6)
        return self.do_switchover()

    def do_pause_replay(self):
        self.paused = self.replica
        self.must_sql(self.replica, "SELECT pg_wal_replay_pause()")
        time.sleep(self.random.uniform(1, 4))
        return self.do_switchover()

    def do_alter_system(self):
        setting = self.random.choice(SYSTEM_SETTINGS)
        self.tell(f"{setting} on {self.node}")
        self.must_sql(self.node, f"ALTER SYSTEM SET {setting}", "SELECT pg_reload_conf()")
        # Commits have no second copy until the cluster has noticed that synchronous replication was turned off.
        time.sleep(5)
        return self.random.choice([RESTART, self.do_switchover()])

    def do_max_connections(self):
        current = self.sql(self.primary, "SHOW max_connections")
        self.max_connections = self.random.choice([value for value in ("60", "100", "150", "200") if value != current])
        self.tell(f"from {current} to {self.max_connections}")
        self.cluster("resource", "set", "db-server", f"Settings=max_connections={self.max_connections}")
        return RESTART

    def do_rebuild(self):
        self.cluster("resource", "control", "db-server", "rebuild", f"node={self.replica}")
        time.sleep(2)

    def do_pull_cable(self):
        """The cable stays out until the database is healthy without it. The clients are in network 0."""
        self.cable = self.random.choice([(self.primary, 0), (self.primary, 0), (self.replica, 0), (self.node, 1)])
        self.tell(f"{self.cable[0]} loses cable {self.cable[1]}")
        self.lab.lab("cut", *self.cable)
        time.sleep(8)

    def plug_cable_in(self):
        self.lab.lab("heal", *self.cable)
        self.cable = None

    def do_upgrade_package(self):
        """As unattended-upgrades does, on one node or on all. Only a new program restarts the servers."""
        package = self.random.choice(["postgresql", "postgresql", "library"])
        self.is_upgraded = True
        for node in self.random.choice([[self.node], self.random.sample(self.lab.names, len(self.lab.names))]):
            self.tell(f"{node} upgrades the package {package}")
            seconds = self.random.uniform(0, 3)
            self.must(node, "python3", "-c", REPLACE_SERVER.read_text(), package, f"--seconds={seconds}")
        # The faults of the round strike before or during the restarts.
        time.sleep(self.random.uniform(0, 10))
