#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster service with canned objects, made from the contract's XML.

usage: fake_service.py ADDRESS INTROSPECTION_DIRECTORY LOG [--volume]

Prints "ready" once it has its name on the bus. Each call is a line of JSON in LOG. What it answers depends on names: the
group Slow never finishes, Bad fails, Locked is not permitted, and so on; see ERRORS.
"""
import json
import pathlib
import sys
import time
import zlib

from gi.repository import Gio, GLib

ERRORS = {"Locked": "NotAuthorized", "Minority": "NoQuorum", "Changed": "Conflict", "Guarded": "ConfirmationNeeded",
          "Refused": "NotPossibleOwner", "Doubtful": "InDoubt", "Newer": "Unsupported"}
SETUP_STATES = {"Create": "running", "Join": "running", "Remove": "none"}
SEQUENCES = {"Drill": "drill", "DrillFence": "fence-drill", "Update": "update"}
CHANGE = "(oa{sv})"
NOW = int(time.time() * 1000000)


def variant(signature, value):
    return GLib.Variant(signature, value)


def default(signature):
    if signature == "(ii)":
        return variant(signature, (-1, -1))
    if signature == "d":
        return variant(signature, 0.0)
    return variant(signature, {"s": "", "o": "/", "b": False}.get(signature, {} if signature.startswith("a{") else
                   [] if signature.startswith("a") else 0))


def path_of(kind, identity):
    return f"/org/cluster/{kind}/{identity}"


class Service:
    """The objects, and the answers."""

    def __init__(self, directory, log):
        self.log = open(log, "a", buffering=1)
        self.infos = {}
        for file in pathlib.Path(directory).glob("org.cluster.*.xml"):
            info = Gio.DBusNodeInfo.new_for_xml(file.read_text()).interfaces[0]
            self.infos[info.name.removeprefix("org.cluster.")] = info
        self.objects = {}
        self.cached = None
        self.jobs = 0
        self.sequence = None
        self.make_objects()

    def add(self, path, interface, **properties):
        values = {}
        for info in self.infos[interface].properties:
            values[info.name] = variant(info.signature, properties.pop(info.name)) if info.name in properties \
                else default(info.signature)
        assert not properties, properties
        self.objects.setdefault(path, {})[interface] = values
        self.cached = None
        return path

    def set_version(self, version):
        for name in ("Cluster", "Setup"):
            values = self.objects["/org/cluster/" + name][name]
            if values["Version"].unpack() != version:
                values["Version"] = variant("s", version)
                self.cached = None

    def make_objects(self):
        cluster = "/org/cluster/Cluster"
        node = {name: path_of("node", number) for number, name in enumerate("ABC", 1)}
        self.add(cluster, "Cluster", Name="Finance", Id="0b7c", LocalNode=node["A"], Coordinator=node["A"],
                 FencingState="not-protected", Revision=214,
                 Settings={"EventsKept": variant("u", 100000), "BackupIntervalMs": variant("u", 86400000)})
        del self.objects[cluster]["Cluster"]["Problems"]  # as in a past state, so the client derives them
        self.add(cluster, "Quorum", Quorate=True, Votes=3, ExpectedVotes=3, NeededVotes=2, Members=list(node.values()))
        self.add("/org/cluster/Database", "Database", Revision=214, Path="/var/lib/cluster/cluster.db", Digest="00ff")
        self.add("/org/cluster/Setup", "Setup", State="running")
        for name, path in node.items():
            self.add(path, "Node", Id=path[-1], Name=name, State="paused" if name == "B" else "up", Drain="none",
                     CanHost=True, Votes=1, Watchdog="none", StatusInformation=["paused by anna"] if name == "B" else [])
        groups = ["SQL", "Files", "Web", "SQL Server", "Slow", "Bad", "Twin", *ERRORS]
        for number, name in enumerate(groups, 1):
            online = name == "SQL"
            self.add(path_of("group", f"{number:016x}"), "Group", Id=f"{number:016x}", Name=name, Revision=100 + number,
                     State="online" if online else "failed" if name == "Bad" else "offline", PersistentState=online,
                     OwnerNode=node["A"], Priority=2000, FailoverPeriodMs=21600000, FailoverThreshold=4294967295,
                     Reason="the disk is gone" if name == "Bad" else "",
                     Hold={"by": variant("s", "anna"), "reason": variant("s", "end of month"), "until": variant("t", 0)}
                     if name == "Files" else {})
        self.make_types()
        self.make_resources(node)
        self.make_rest(node)

    def make_types(self):
        def declared(name, kind, unit="", flags=(), choices=(), fallback=None):
            return {"name": variant("s", name), "type": variant("s", kind), "unit": variant("s", unit),
                    "default": fallback or default(kind), "minimum": variant("x", 0), "maximum": variant("x", 0),
                    "choices": variant("as", choices), "flags": variant("as", flags),
                    "description": variant("s", f"What {name} is for.")}
        declarations = {
            "generic-application": [declared("CommandLine", "s", flags=["required"]),
                                    declared("StopTimeoutMs", "u", "ms", fallback=variant("u", 30000)),
                                    declared("Password", "s", flags=["secret"]),
                                    declared("Mode", "s", choices=["fast", "safe"]), declared("Deep", "b")],
            "ip-address": [declared("Address", "s", flags=["required"]), declared("PrefixLength", "u"),
                           declared("Interface", "s")],
            "generic-service": [declared("Unit", "s"), declared("ServiceName", "s"), declared("Password", "s", flags=["secret"])],
            "acme-sql": [],
        }
        for name, properties in declarations.items():
            self.add(path_of("resource_type", name.replace("-", "_2d")), "ResourceType", Name=name, DisplayName=name.title(),
                     Module=f"{name}.so", Class="application", RunAs="cluster", Version="1", Properties=properties)

    def make_resources(self, node):
        for number, (name, kind, group, state) in enumerate([
                ("db", "generic-service", 1, "online"), ("disk", "generic-application", 1, "online"),
                ("web", "generic-application", 3, "offline"), ("web-ip", "ip-address", 3, "offline"),
                ("ip1", "ip-address", 1, "blocked"), ("ip2", "ip-address", 1, "blocked"),
                ("broken", "generic-application", 6, "failed"), ("Twin", "generic-application", 2, "offline")], 1):
            identity = f"a{number:015x}"
            self.add(path_of("resource", identity), "Resource", Id=identity, Name=name, State=state,
                     Type=kind, Group=path_of("group", f"{group:016x}"),
                     OwnerNode=node["A"], RestartThreshold=3, RestartPeriodMs=900000, PendingTimeoutMs=180000,
                     Maintenance=name == "db", DependencyExpression="web-ip" if name == "web" else "",
                     Reason="esc \033[31m and\nline" if state == "failed" else "node C is unclean" if state == "blocked" else "",
                     PrivateProperties={"CommandLine": variant("s", "it's a 'test'"), "Password": variant("b", True)}
                     if name == "web" else {})

    def make_volume(self):
        self.add(path_of("resource_type", "replicated_2dvolume"), "ResourceType", Name="replicated-volume",
                 Properties=[{"name": variant("s", name), "type": variant("s", kind)}
                             for name, kind in [("VolumeName", "s"), ("Size", "s"), ("Directories", "as")]])
        self.add(path_of("resource", "b" * 16), "Resource", Id="b" * 16, Name="files-volume", State="offline",
                 Type="replicated-volume", Group=path_of("group", f"{2:016x}"),
                 PrivateProperties={"VolumeName": variant("s", "Files"), "Size": variant("s", "20G")})

    def make_backup(self):
        self.add(path_of("resource_type", "backup"), "ResourceType", Name="backup")
        for number in 1, 2:
            group, path = path_of("group", f"{number:016x}"), path_of("resource", f"c{number:015x}")
            self.add(path, "Resource", Id=path[-16:], Name=f"backup-{number}", State="online", Type="backup", Group=group)
            resources = self.objects[group]["Group"].get("Resources", variant("ao", [])).unpack()
            self.objects[group]["Group"]["Resources"] = variant("ao", [*resources, path])

    def make_rest(self, node):
        network, adapter = path_of("network", "1"), path_of("network_interface", "1")
        self.add(network, "Network", Id="1", Name="client", State="up", Address="10.1.0.0/16", Role="both", Interfaces=[adapter])
        self.add(path_of("network", "2"), "Network", Id="2", Name="network-0", State="up")
        self.add(adapter, "NetworkInterface", Id="1", Name="A:0", State="up", Node=node["A"], Network=network)
        self.add(path_of("network_interface", "2"), "NetworkInterface", Id="2", Name="a0", State="up", Node=node["A"], Address="192.0.2.1")
        self.add(path_of("fence_device", "1"), "FenceDevice", Id="1", Name="ipmi-b", Agent="fence_ipmilan", State="ok")
        self.add(path_of("alert", "1"), "Alert", Id="1", Name="ops", Mail="ops@example.org", Method="mail", State="ready")
        self.add(path_of("job", "12"), "Job", Kind="online", State="done", Started=NOW, Progress=1.0, Phase="done")

    def managed(self):
        if self.cached is None:
            self.cached = self.pack()
        return self.cached

    def pack(self):
        return variant("(a{oa{sa{sv}}})", ({path: {f"org.cluster.{name}": values for name, values in interfaces.items()}
                                            for path, interfaces in self.objects.items()},))

    def change(self, path, interface, **properties):
        values = {name: variant(self.signature(interface, name), value) for name, value in properties.items()}
        self.objects[path][interface].update(values)
        self.cached = None
        self.bus.emit_signal(None, path, "org.freedesktop.DBus.Properties", "PropertiesChanged",
                             variant("(sa{sv}as)", (f"org.cluster.{interface}", values, [])))

    def signature(self, interface, name):
        return next(info.signature for info in self.infos[interface].properties if info.name == name)

    def start_job(self, path, interface, method, name):
        self.jobs += 1
        job = self.add(path_of("job", 100 + self.jobs), "Job", Kind=method.lower(), Target=path, State="running", Started=NOW)
        if name == "Slow":
            return job

        def finish():
            ok = name != "Bad"
            if ok:
                self.change(path, interface, State={"Online": "online", "Offline": "offline", "Pause": "paused",
                                                    "Resume": "up"}.get(method, "online"))
            self.change(job, "Job", State="done" if ok else "failed", Progress=1.0)
            self.bus.emit_signal(None, job, "org.cluster.Job", "Finished", variant(
                "(bss)", (ok, "" if ok else "org.cluster.Error.ModuleFailed", "" if ok else "the disk is gone: put it back")))
            return False
        GLib.idle_add(finish)
        return job

    def answer(self, path, interface, method, arguments, options):
        """The reply of a method, or ValueError with the name of an error."""
        name = self.objects[path][interface].get("Name", variant("s", "")).unpack() if path in self.objects else ""
        info = next(one for one in self.infos[interface].methods if one.name == method)
        signature = "(" + "".join(one.signature for one in info.out_args) + ")"
        if name in ERRORS and interface == "Group":
            raise ValueError(ERRORS[name], f"“{name}” says {ERRORS[name]}; ask somebody")
        if method == "Control" and name.startswith("backup"):
            return variant(signature, ({"job": variant("s", "0" * 12), "done": variant("b", True)},))
        if method in SEQUENCES:
            return variant(CHANGE, ("/", {"sequence": variant("a{sv}", self.start_sequence(SEQUENCES[method], options))}))
        if method == "CancelSequence":
            self.show_sequence("cancelled")
        if options.get("plan"):
            losses = {"losses": variant("as", ["B is paused"])} if options.get("reason") == "lossy" else {}
            return variant(CHANGE, ("/", {"plan": variant("a{sv}", self.plan() | losses)}))
        if signature == CHANGE:
            state = self.objects[path][interface].get("State", variant("s", "")).unpack()
            wanted = {"Online": "online", "Offline": "offline", "Pause": "paused", "Resume": "up"}.get(method)
            result = {"revision": variant("t", 215)}
            if method == "Online" and name == "SQL Server" and state == wanted:  # it fails its health check, and moves
                self.change(path, interface, OwnerNode=path_of("node", 2))
                state = "pending"
            if wanted is not None and state != wanted:
                return variant(CHANGE, (self.start_job(path, interface, method, name), result))
            if method.startswith("Create") and interface != "Setup":
                result["object"] = variant("o", path_of("group", f"{1:016x}"))
            if interface == "Setup" and method in SETUP_STATES:
                self.change(path, interface, State=SETUP_STATES[method])
            if method == "Backup":
                result["path"] = variant("s", "/var/lib/cluster/backup/214.db")
            return variant(CHANGE, ("/", result))
        special = getattr(self, f"answer_{method}", None)
        if method == "ReadLog" and interface.endswith("Resource"):
            return variant(signature, (["2026-01-31T18:00:00.000001Z app: one line", "another"],
                                       {"truncated": variant("b", "since" in arguments[0])}))
        if method == "StateAt":
            return self.managed()
        if special is not None:
            return variant(signature, special(arguments))
        return GLib.Variant.new_tuple(*[default(one.signature) for one in info.out_args])

    @staticmethod
    def render_sequence(kind, identity, state):
        def texts(values):
            message = "no disk \033[31m" if state == "failed" else ""
            return {key: variant("s", text) for key, text in (values | {"state": state, "message": message}).items()}
        move = texts({"action": "move", "group-name": "SQL", "node-name": "B"}) | {"node": variant("o", path_of("node", 2))}
        move["group"] = variant("o", path_of("group", f"{1:016x}"))
        reboot = texts({"action": "reboot", "node-name": "A"}) | {"node": variant("o", path_of("node", 1))}
        if state == "done":
            move["outage-ms"] = variant("u", 250)
        return texts({"id": identity, "kind": kind, "user": "anna"}) | {"started": variant("t", NOW), "steps": variant("aa{sv}", [move, reboot])}

    def show_sequence(self, state):
        name = "LastUpdate" if self.sequence[0] == "update" else "LastDrill"
        self.objects["/org/cluster/Cluster"]["Cluster"][name] = variant("a{sv}", self.render_sequence(*self.sequence, state))
        self.cached = None

    def start_sequence(self, kind, options):
        """The reason is the state that the sequence has after the reply."""
        identity = str(time.monotonic_ns())
        if not options.get("plan"):
            self.sequence = (kind, identity)
            self.show_sequence(options.get("reason", "done"))
        return self.render_sequence(kind, identity, "running")

    @staticmethod
    def answer_ReadUpdateLog(arguments):
        return ("one\ttwo\n\033[2J\n",)

    @staticmethod
    def answer_GetUsage(arguments):
        return ({"cpu": variant("d", 0.25), "cpus": variant("u", 4)},)

    @staticmethod
    def answer_CheckReadiness(arguments):
        return ([] if arguments[0].get("allow-downtime") else ["“SQL” would stop"],)

    @staticmethod
    def plan():
        step = ("offline", path_of("resource", "a" + "0" * 14 + "1"), "db", "A", 2000)
        return {"steps": variant("a(sossu)", [step]), "duration-ms": variant("u", 2000),
                "interruption-ms": variant("a{su}", {"SQL": 4294967295}), "warnings": variant("as", ["B is paused"]),
                "revision": variant("t", 214)}

    def answer_Plan(self, arguments):
        if any(call[1].endswith(".Delete") for call in arguments[0]):
            raise ValueError("NotEmpty", "the group has resources")
        return (self.plan(),)

    @staticmethod
    def answer_Explain(arguments):
        return ({"text": variant("s", "It is so. \033[31m"), "state": variant("s", "online"), "since": variant("t", NOW),
                 "rule": variant("s", "operator"), "inputs": variant("a{sv}", {"who": variant("s", "anna")}),
                 "advice": variant("as", ["Leave it alone."]), "steps": variant("aa{sv}", [])},)

    @staticmethod
    def answer_Events(arguments):
        after = arguments[0].get("after", 0)
        return ([{"id": variant("t", number), "time": variant("t", NOW), "severity": variant("s", "warning"),
                  "kind": variant("s", "resource-failed"), "object": variant("o", path_of("group", f"{1:016x}")),
                  "name": variant("s", "SQL"), "message": variant("s", "it failed")} for number in ([1, 2] if not after else [3] if after == 2 else [])],)

    @staticmethod
    def answer_History(arguments):
        return ([{"revision": variant("t", 214), "time": variant("t", NOW), "author": variant("s", "anna"), "host": variant("s", "ws7"),
                  "reason": variant("s", "why not"), "changes": variant("aa{sv}", [
                      {"key": variant("s", "/groups/1/Priority"), "before": variant("u", 2000), "after": variant("u", 3000)}])}],)

    @staticmethod
    def answer_ListAttributes(arguments):
        texts = {"node": "fin-a", "name": "site", "value": "east", "lifetime": "permanent", "effective": "east"}
        return ([{key: variant("s", text) for key, text in texts.items()} | {"configured": variant("b", True)}],)

    @staticmethod
    def answer_ListBackups(arguments):
        return ([{"path": variant("s", "/var/lib/cluster/backup/cluster-20260102T030405Z-r214.db"), "time": variant("t", NOW),
                  "revision": variant("t", 214)}],)

    @staticmethod
    def answer_Validate(arguments):
        return ([{"object": variant("o", path_of("group", f"{1:016x}")), "severity": variant("s", "warning"),
                  "what": variant("s", "one node only"), "advice": variant("s", "add one")}],)

    def answer_Export(self, arguments):
        if "proposed" in arguments[0]:
            return (arguments[0]["proposed"],)
        keys = [(*key.rsplit("/", 1), value) for key, value in self.answer_Snapshot(arguments)[0].items()]
        return ("".join(f"[{section}]\n{name} = {value.print_(True)}\n" for section, name, value in keys),)

    @staticmethod
    def answer_Get(arguments):
        if arguments[0] == "/none":
            raise ValueError("NotFound", "there is no key /none")
        return (variant("u", 12) if arguments[0] == "/number" else variant("s", "blue"), 214)

    @staticmethod
    def answer_GetMany(arguments):
        return ({key: variant("s", "blue") for key in arguments[0] if key != "/none"}, 214)

    @staticmethod
    def answer_List(arguments):
        return (["/a", "/b"], {"/a": variant("s", "1")} if arguments[1].get("values") else {}, 214)

    @staticmethod
    def answer_Snapshot(arguments):
        web, group = f"/resources/a{3:015x}", f"/groups/{1:016x}"
        return ({"/cluster/EventsKept": variant("u", 100000), f"{group}/Name": variant("s", "SQL"), f"{group}/Priority": variant("u", 2000),
                 f"{group}/FailoverPeriodMs": variant("t", 21600000), f"{web}/Name": variant("s", "web"),
                 f"{web}/private/CommandLine": variant("s", "it's a 'test'"), f"{web}/private/Password": variant("s", "hidden")}, 214)

    @staticmethod
    def answer_ChangesSince(arguments):
        return ([(214, ["/a", "/b"])],)

    def answer_Find(self, arguments):
        for key in ("Name", "Id"):
            for path, interfaces in self.objects.items():
                for values in interfaces.values():
                    word = values[key].unpack() if key in values else path.rsplit("/", 1)[1]
                    if path.startswith(path_of(arguments[0], "")) and word == arguments[1]:
                        return (path,)
        raise ValueError("NotFound", f"there is no {arguments[0]} {arguments[1]}")

    def answer_GetCompressedObjects(self, arguments):
        return (zlib.compress(self.managed().get_child_value(0).get_data_as_bytes().get_data()),)

    def answer_GetObjects(self, arguments):
        if pathlib.Path(self.log.name).with_name("too-large").exists():
            raise ValueError("Unsupported", "the objects do not fit a reply")
        return (self.managed().get_child_value(0).get_data_as_bytes().get_data(),)

    @staticmethod
    def answer_GetRequest(arguments):
        return ("committed", 214)

    @staticmethod
    def answer_CheckAccess(arguments):
        return ({action: True for action in arguments[0]},)

    @staticmethod
    def answer_ReadLog(arguments):
        return (["one line", "another"],)

    @staticmethod
    def answer_CanDependOn(arguments):
        return (False, "it would be a circle")

    @staticmethod
    def answer_WhatIfDown(arguments):
        return ({"quorate": variant("b", False), "text": variant("s", "no majority")},)

    @staticmethod
    def answer_ValidatePrivateProperties(arguments):
        return ([{"property": variant("s", "Address"), "what": variant("s", "is taken"), "advice": variant("s", "choose another")}],)

    def called(self, bus, sender, path, interface, method, parameters, invocation):
        interface = interface.removeprefix("org.cluster.")
        arguments = parameters.unpack()
        options = arguments[-1] if arguments and isinstance(arguments[-1], dict) else {}
        if method not in ("Find", "GetObjects"):  # these come before everything
            self.log.write(json.dumps({"path": path, "call": f"{interface}.{method}", "arguments": parameters.print_(True)}) + "\n")
        try:
            invocation.return_value(self.answer(path, interface, method, arguments, options))
        except ValueError as error:
            invocation.return_dbus_error(f"org.cluster.Error.{error.args[0]}", error.args[1])

    def standard(self, bus, sender, path, interface, method, parameters, invocation):
        if method == "GetManagedObjects":
            invocation.return_value(self.managed())
        elif method == "GetAll" and path in self.objects:
            name = parameters.unpack()[0].removeprefix("org.cluster.")
            invocation.return_value(variant("(a{sv})", (self.objects[path][name],)))
        else:
            invocation.return_dbus_error("org.freedesktop.DBus.Error.UnknownObject", path)

    def filter(self, bus, message, incoming):
        """Every call to us, whatever the path: objects come and go."""
        if not incoming or message.get_message_type() != Gio.DBusMessageType.METHOD_CALL:
            return message
        if (message.get_interface() or "").startswith(("org.cluster.", "org.freedesktop.DBus.Properties", "org.freedesktop.DBus.ObjectManager")):
            GLib.idle_add(self.dispatch, message.copy())
            return None
        return message

    def dispatch(self, message):
        interface = message.get_interface()
        self.set_version("0.4.0" if pathlib.Path(self.log.name).with_name("too-old").exists() else "0.5.0")
        handler = self.called if interface.startswith("org.cluster.") else self.standard
        handler(self.bus, message.get_sender(), message.get_path(), interface, message.get_member(),
                message.get_body() or GLib.Variant.new_tuple(), Reply(self.bus, message))
        return False

    def run(self, address):
        flags = Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION
        self.bus = Gio.DBusConnection.new_for_address_sync(address, flags, None, None)
        self.bus.add_filter(self.filter)
        self.bus.call_sync("org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "RequestName",
                           variant("(su)", ("org.cluster.Service", 4)), None, 0, -1, None)
        print("ready", flush=True)
        GLib.MainLoop().run()


class Reply:
    """Answers a message that was taken out of GDBus's hands."""

    def __init__(self, bus, message):
        self.bus = bus
        self.message = message

    def send(self, reply):
        self.bus.send_message(reply, Gio.DBusSendMessageFlags.NONE)

    def return_value(self, body):
        reply = Gio.DBusMessage.new_method_reply(self.message)
        reply.set_body(body)
        self.send(reply)

    def return_dbus_error(self, name, text):
        self.send(Gio.DBusMessage.new_method_error_literal(self.message, name, text))


if __name__ == "__main__":
    service = Service(sys.argv[2], sys.argv[3])
    if "--volume" in sys.argv[4:]:
        service.make_volume()
        service.make_backup()
    service.run(sys.argv[1])
