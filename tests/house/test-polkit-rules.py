#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks the real polkitd, on a private bus, what the rules that are installed say.

Needs root: for a mount namespace in which only our rules exist, and because only root may ask on behalf of others.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

SKIPPED = 77
BUS = """<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-BUS Bus Configuration 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig><type>system</type><listen>unix:path={place}/bus</listen><auth>EXTERNAL</auth>
<policy context="default"><allow user="*"/><allow own="*"/><allow send_type="method_call"/><allow send_type="signal"/>
<allow send_requested_reply="true"/><allow receive_requested_reply="true"/><allow receive_type="signal"/>
<allow send_destination="*"/></policy></busconfig>
"""
UNIT = "org.freedesktop.systemd1.manage-units"
# People of the test: in the mount namespace /etc/passwd and /etc/group name them.
USERS = {"cluster": 64001, "anna": 64002, "bob": 64003, "mona": 64004}
ADMINISTRATORS = "anna"
# (user, action, details, allowed)
QUESTIONS = [
    ("bob", "org.cluster.operate", {}, False),
    ("bob", "org.cluster.view", {}, False),
    ("mona", "org.cluster.view", {}, True),
    ("mona", "org.cluster.operate", {}, False),
    ("mona", "org.cluster.database", {}, False),
    ("anna", "org.cluster.operate", {}, True),
    ("anna", "org.cluster.force", {}, True),
    ("anna", "org.freedesktop.systemd1.reload-daemon", {}, False),
    ("anna", UNIT, {"unit": "cluster-resource-monitor@1.service", "verb": "start"}, False),
    ("cluster", UNIT, {"unit": "cluster-resource-monitor@1.service", "verb": "start"}, True),
    ("cluster", UNIT, {"unit": "cluster-resource-monitor@12.service", "verb": "kill"}, True),
    ("cluster", UNIT, {"unit": "cluster-resource-monitor@12.service", "verb": "reset-failed"}, True),
    ("cluster", UNIT, {"unit": "cluster-resource-monitor@12.service", "verb": "set-property"}, False),
    ("cluster", UNIT, {"unit": "cluster-resource-monitor@1.service.evil.service", "verb": "start"}, False),
    ("cluster", UNIT, {"unit": "cluster-mount-order@srv-db.target", "verb": "start"}, True),
    ("cluster", UNIT, {"unit": "cluster-mount-order@srv-db.service", "verb": "start"}, False),
    ("cluster", UNIT, {"unit": "ssh.service", "verb": "stop"}, False),
    ("cluster", UNIT, {}, False),
    ("cluster", "org.cluster.operate", {}, False),
]


def prepare(place, build, source):
    """The rules as installed, alone, with systemd's actions beside ours."""
    for folder in ("rules", "actions", "empty"):
        (place / folder).mkdir()
    shutil.copy(source / "data/org.cluster.rules", place / "rules")
    shutil.copy(build / "data/org.cluster.policy", place / "actions")
    shutil.copy("/usr/share/polkit-1/actions/org.freedesktop.systemd1.policy", place / "actions")
    (place / "passwd").write_text(pathlib.Path("/etc/passwd").read_text() + "".join(
        f"{name}:x:{number}:{number}::/:/bin/false\n" for name, number in USERS.items()))
    (place / "group").write_text(pathlib.Path("/etc/group").read_text() + f"cluster-admin:x:64000:{ADMINISTRATORS}\n"
                                 "cluster-monitor:x:64010:mona\n")
    (place / "bus.conf").write_text(BUS.format(place=place))
    subprocess.run(["chmod", "-R", "a+rX", place], check=True)


def start(place, environment):
    bus = subprocess.Popen(["dbus-daemon", f"--config-file={place}/bus.conf", "--nofork", "--nopidfile", "--nosyslog",
                            "--print-address"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    bus.stdout.readline()
    mounts = (f"mount --bind {place}/rules /usr/share/polkit-1/rules.d && mount --bind {place}/empty /etc/polkit-1/rules.d "
              f"&& mount --bind {place}/passwd /etc/passwd && mount --bind {place}/group /etc/group "
              f"&& mount --bind {place}/actions /usr/share/polkit-1/actions && exec /usr/lib/polkit-1/polkitd --no-debug")
    daemon = subprocess.Popen(["unshare", "-m", "sh", "-c", mounts], env=environment, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL)
    deadline = time.monotonic() + 10
    while time.monotonic() < deadline:
        asked = subprocess.run(["gdbus", "call", "--address", environment["DBUS_SYSTEM_BUS_ADDRESS"],
                                "--dest", "org.freedesktop.DBus", "--object-path", "/org/freedesktop/DBus", "--method",
                                "org.freedesktop.DBus.NameHasOwner", "org.freedesktop.PolicyKit1"],
                               capture_output=True, text=True, check=False)
        if "true" in asked.stdout:
            break
    return [daemon, bus]


def is_allowed(environment, user, action, details):
    """What polkit answers to root about a process of that user."""
    subject = subprocess.Popen(["cat"], stdin=subprocess.PIPE, user=USERS[user], group=USERS[user], extra_groups=[])
    try:
        command = ["pkcheck", "--action-id", action, "--process", str(subject.pid)]
        for key, value in details.items():
            command += ["--detail", key, value]
        answer = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        if answer.returncode not in (0, 1, 2, 3):
            sys.exit(f"polkit does not answer about {action}: {answer.stderr}")
        return answer.returncode == 0
    finally:
        subject.stdin.close()
        subject.wait()


def main():
    build, source = (pathlib.Path(argument) for argument in sys.argv[1:3])
    if os.geteuid() != 0:
        print("needs root, for a mount namespace")
        return SKIPPED
    if not pathlib.Path("/usr/lib/polkit-1/polkitd").exists():
        print("polkitd is not installed")
        return SKIPPED
    failed = int(">yes<" in (build / "data/org.cluster.policy").read_text())
    if failed:
        print("an action is open to users without a rule, for example at the console")
    with tempfile.TemporaryDirectory() as name:
        place = pathlib.Path(name)
        environment = dict(os.environ, DBUS_SYSTEM_BUS_ADDRESS=f"unix:path={place}/bus")
        # polkitd 126 logs a critical warning for each missing actions directory, which must not be fatal.
        environment.pop("G_DEBUG", None)
        prepare(place, build, source)
        processes = start(place, environment)
        try:
            for user, action, details, expected in QUESTIONS:
                if is_allowed(environment, user, action, details) != expected:
                    failed = 1
                    print(f"{user} {action} {details}: {'refused' if expected else 'allowed'}")
        finally:
            for process in processes:
                process.terminate()
                process.wait()
    return failed


if __name__ == "__main__":
    sys.exit(main())
