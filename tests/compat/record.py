#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Records what a release offers and stores, using its own binaries. Run it once per release, as root:

    unshare --pid --fork --kill-child --mount-proc tests/compat/record.py COMMIT INSTALLED-TREE tests/compat/X.Y

INSTALLED-TREE is a DESTDIR of that commit, built with the Administrator. Then run record-units.sh.
"""
import contextlib
import json
import pathlib
import re
import shlex
import shutil
import sys
import tempfile

import interfaces
from interfaces import output_of
from programs import CHECKPOINT_DIR, GUEST_DIR, SOURCE, Tree, copy_database, describe_files, fixed_directory
from witness_server import Server, block

# The acknowledgement must not expire while the fixture is in use.
CONFIGURATION = """
group create web Priority=3000 AutoFailback=yes 'Description=Web shop, "Zürich"'
resource create app --group=web --type=generic-application 'CommandLine=sleep 100000'
resource create worker --group=web --type=generic-application 'CommandLine=sleep 100001' RestartThreshold=5
resource depend worker app
group create files AntiAffinity=storage
resource create address --group=files --type=ip-address Address=192.0.2.10 PrefixLength=24
resource create disk --group=files --type=file-system Device=/dev/vdz1 MountPoint=/srv/files
group create deleted
group delete deleted --yes
database set /applications/shop/motto 'always open'
database set /applications/shop/count 42 --signature=u
attribute set site east --node=n1
attribute set tier gold
group create cache --clone 'PlacementRules=require site = east'
resource create cache-server --group=cache --type=generic-application 'CommandLine=sleep 100002'
group create db --clone --primaries=1 'PrimaryRules=forbid site = backup'
resource create db-server --group=db --type=ocf-agent Agent=ocf:heartbeat:Stateful
resource create db-address --group=db --type=ip-address Address=192.0.2.11 PrefixLength=24 PrimaryOnly=yes
group depend db cache --same-node
group create reports
group depend reports db --optional
maintenance on reports --reason=audit
alert create ops --mail=ops@example.org --kind=node-lost
alert create chat --webhook=http://127.0.0.1:9/hook --kind=failover,quorum-lost
alert create pager --program=/bin/true --severity=error
node set n1 Capacity=memory=4G,licenses=3
group set web Demands=memory=64M,licenses=1
resource set app CheckCommand=/bin/true
resource set worker HealthCheck=/bin/true HealthCheckInterval=10s OnStrayCopy=ignore
resource set address OutsideCheck=none SafeWithoutFencing=no
resource set disk ConfigurationPaths=/etc/fstab Users=root
group create mail --clone --primaries=1
resource create mail-volume --group=mail --type=replicated-volume VolumeName=mail Size=64M Directories=/srv/mail
acknowledge maintenance:reports --reason=planned --until=2126-01-01T00:00:00Z
group online web
"""
# libvirt's test driver forgets the guest with the process, so only the saved state can bring it back.
GUEST = """<domain type='test'><name>guest</name><memory unit='MiB'>32</memory><os><type>hvm</type>
<loader readonly='yes' type='pflash'>/dev/null</loader><nvram>/run/guest/variables</nvram></os></domain>
"""
OUTAGES = """
group create web
resource create app --group=web --type=generic-application 'CommandLine=sleep 100000' RestartAction=none
online web
resource restart app --yes
resource fail app --yes
online web
offline web
"""
NOUNS = ("group", "resource", "node", "type", "network", "interface", "fence", "template")
# The output of a command with -g must stay the same. Of JSON, the keys and their types must.
STORED_SAMPLES = """
group list -g Name,State,OwnerNode,Priority,AutoFailback,AntiAffinity,Description
resource list -g Name,Type,Group,State,RestartThreshold
resource show address --json
events web --json
node list -g Name,State
cluster show -g Name,ProtocolLevel,Coordinator
database get /applications/shop/motto /applications/shop/count --json
database show --json
database list /applications/shop --json
config log --json
group show web --json
resource show worker --json
group offline web --plan --json
group show missing --json
group create web --json
group frobnicate web
group delete files
group list -g Name,DependsOn,PlacementRules,PrimaryRules
group show db --json
resource list -g Name,PrimaryOnly
alert list --json
alert show chat --json
attribute list --json
attribute get site --node=n1 --json
maintenance off reports --plan --json
type show postgresql-replicated --json
type show redis-replicated --json
promote web n1 --json
node list -g Name,Capacity
group list -g Name,Demands
resource show app --json
capacity --json
problems --json
drill web --plan --json
update --status --json
resource show worker -g HealthCheck,OnStrayCopy
outages --json
resource show mail-volume --json
attribute get volume.mail -g Value
"""
DEMO_SAMPLES = "".join(f"{noun} list --json\n" for noun in NOUNS) + """
status --json
cluster show --json
quorum show --json
node show oak --json
group show database --json
type show ip-address --json
explain database --json
move database oak --plan --json
node list -g Name,State
network list -g Name,State
check
problems --json
capacity --json
drill mail sessions --plan --json
acknowledge group-down:builds --reason=accepted
drill --fence elm --plan --json
outages --json
"""


def commands(text):
    return [shlex.split(line) for line in text.splitlines() if line]


def write_json(path, value):
    path.write_text(json.dumps(value, indent=1, ensure_ascii=False) + "\n")


def samples(cluster, text):
    recorded = []
    for words in commands(text):
        done = cluster(*words, check=False)
        sample = {"command": words, "exit": done.returncode}
        if "--json" in words:
            sample["json"] = json.loads(done.stdout or done.stderr)
        elif "-g" in words:
            sample["output"] = done.stdout
        recorded.append(sample)
    return recorded


def record_interfaces(source, tree, target):
    shutil.copytree(source / "introspection", target / "introspection", ignore=lambda _, names: [
        name for name in names if not name.endswith(".xml")])
    shutil.copytree(tree.find("cluster.h").parent, target / "include")
    for example in ("resource-type", "promotable-type", "administrator-extension"):
        shutil.copytree(source / "docs/examples" / example, target / "examples", dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("Makefile"))
    declared = set(re.findall(r"\w+", " ".join(interfaces.declarations(
        target / "include", sorted((target / "include").iterdir())))))
    write_json(target / "symbols.json", {library: sorted(declared & symbols.keys())
                                         for library, symbols in interfaces.exported_symbols(tree.root).items()})


def record_frames(source, work, target):
    (work / "config.h").write_text('#define GETTEXT_PACKAGE "cluster-server"\n')
    replication = source / "service/replication"
    output_of("gcc", "-o", work / "write-frames", SOURCE / "tests/compat/write-frames.c", replication / "cs-message.c",
              replication / "cs-checksum.c", source / "lib/error/cluster-error.c", f"-I{work}", f"-I{replication}",
              f"-I{source}/lib/error", *output_of("pkg-config", "--cflags", "--libs", "gio-2.0").split())
    (target / "frames.txt").write_text(output_of(work / "write-frames"))


def record_volume(source: pathlib.Path, work: pathlib.Path, target: pathlib.Path) -> None:
    """The release's control loop writes the records, over the fake DRBD of its simulation."""
    plugin, fakes = source / "plugins/replicated-volume", source / "tests/volumes"
    loop = re.findall(r"'(.+\.c)'", (plugin / "meson.build").read_text().partition("module_sources")[0])
    folders = [work, plugin, plugin / "storage", fakes, source / "lib/error", source / "lib/resource"]
    output_of("gcc", "-D_GNU_SOURCE", "-o", work / "write-records", SOURCE / "tests/compat/write-volume-records.c",
              *(plugin / name for name in loop), *fakes.glob("fake-*.c"), fakes / "volume-world.c",
              source / "lib/error/cluster-error.c", "-Wl,--wrap=g_get_monotonic_time",
              *(f"-I{folder}" for folder in folders), *output_of("pkg-config", "--cflags", "--libs", "gio-2.0").split())
    (target / "volume-records.txt").write_text(output_of(work / "write-records"))


def record_data(tree, work, target):
    state = work / "state"
    state.mkdir(mode=0o700)
    with tree.service(state) as address:
        cluster = tree.client(address)
        for words in commands(CONFIGURATION):
            cluster(*words)
        cluster("attribute", "set", "volume.mail", (target / "volume-records.txt").read_text().splitlines()[-1])
        cluster("update", "--yes", "--allow-downtime", "--command=false", check=False)
        cluster("node", "resume", "n1")
        write_json(target / "commands.json", interfaces.command_words(cluster))
        stored = json.dumps(samples(cluster, STORED_SAMPLES)).replace(str(state), "/var/lib/cluster")
        write_json(target / "stored-samples.json", json.loads(stored))
        (target / "export.txt").write_text(cluster("config", "export").stdout)
        for number in (2, 3):
            (target / f"export-{number}.txt").write_text(cluster("config", "export", f"--format={number}").stdout)
        cluster("database", "backup", work)
        shutil.copy(next(work.glob("cluster-*.db")), target / "backup.db")
    copy_database(state, target / "state")

    with tree.demo() as address:
        cluster = tree.client(address)
        write_json(target / "demo-samples.json", samples(cluster, DEMO_SAMPLES))
        cluster("snapshot", "save", target / "demo.snapshot")
        write_json(target / "snapshot-samples.json", samples(
            lambda *words, check: cluster("snapshot", "show", target / "demo.snapshot", *words, check=check),
            "".join(f"{noun} list -g Name,State\n" for noun in ("group", "resource", "node"))))


def record_guest(tree, work, target):
    state = work / "guest-state"
    state.mkdir(mode=0o700)
    with fixed_directory(GUEST_DIR) as directory, tree.service(state) as address:
        cluster = tree.client(address)
        (directory / "guest.xml").write_text(GUEST)
        (directory / "variables").write_text("boot order")
        cluster("group", "create", "vm")
        cluster("resource", "create", "guest", "--group=vm", "--type=virtual-machine", "Hypervisor=test:///default",
                f"ConfigFile={directory}/guest.xml")
        cluster("online", "vm")
        cluster("offline", "vm")
    copy_database(state, target / "guest-state")


def record_checkpoint(tree: Tree, work: pathlib.Path, target: pathlib.Path) -> None:
    state = work / "checkpoint-state"
    state.mkdir(mode=0o700)
    with fixed_directory(CHECKPOINT_DIR) as directory, tree.service(state) as address:
        cluster = tree.client(address)
        files = directory / "app"
        (files / "sites").mkdir(parents=True)
        # A chunk has at most 256 KiB.
        (files / "sites/large").write_text("".join(f"{line:99}\n" for line in range(6000)))
        (files / "enabled").symlink_to("sites/large")
        (files / "key").write_text("first version")
        (files / "key").chmod(0o640)
        shutil.chown(files / "key", "daemon", "nogroup")
        cluster("group", "create", "web")
        cluster("resource", "create", "app", "--group=web", "--type=generic-application", "CommandLine=sleep 100000")
        cluster("resource", "add-checkpoint", "app", files)
        cluster("online", "web")
        (files / "key").write_text("second version")
        cluster("offline", "web")
        write_json(target / "checkpoint.json", describe_files(files))
    copy_database(state, target / "checkpoint-state")


def record_outages(tree, work, target):
    state = work / "outages"
    state.mkdir(mode=0o700)
    with tree.service(state) as address:
        cluster = tree.client(address)
        for words in commands(OUTAGES):
            cluster(*words)
    shutil.copytree(state, target / "outages", ignore=lambda _, names: set(names) - {"outages"})


def record_witness(tree, target):
    with contextlib.closing(Server(tree.find("cluster-witness-server"))) as server:
        node = server.enroll()
        node.ask(block(1, 2, 7))
        _, blocks = server.connect(node.key).ask(block(2, 3, 8))
        shutil.copy(server.record(node.key), target)
        write_json(target / "witness.json", {"key": node.key, "blocks": blocks})


def main():
    commit, tree, target = sys.argv[1], Tree(sys.argv[2]), pathlib.Path(sys.argv[3]).resolve()
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        source = work / "source"
        source.mkdir()
        output_of("git", "-C", SOURCE, "archive", "--output", work / "source.tar", commit)
        output_of("tar", "-xf", work / "source.tar", "-C", source)
        record_interfaces(source, tree, target)
        record_frames(source, work, target)
        record_volume(source, work, target)
        record_data(tree, work, target)
        record_guest(tree, work, target)
        record_checkpoint(tree, work, target)
        record_outages(tree, work, target)
        record_witness(tree, target)


if __name__ == "__main__":
    main()
