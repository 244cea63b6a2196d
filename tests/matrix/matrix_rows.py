# SPDX-License-Identifier: GPL-2.0-or-later
"""The rows of the fault matrix: one application for each shipped template, prepared as docs/templates.md says.

The group has the name of its template. Commands are for sh, and run on a node.
"""
import dataclasses
import pathlib

import matrix_clients as clients

# The longest outage that passes. The tests share a busy host, so ./dev bench sickness has the tight targets.
STATELESS_S = 60
STATEFUL_S = 120

BACK_END = f"{clients.CLIENT_ADDRESS}:{clients.BACK_END_PORT}"
PROXY = f"""global
 maxconn 100
 nbthread 1
listen web
 mode http
 timeout connect 5s
 timeout client 5m
 timeout server 5m
 bind :{{port}}
 server one {BACK_END}"""
VERSION = max((path.name for path in pathlib.Path("/usr/lib/postgresql").glob("[0-9]*")), default="15")


@dataclasses.dataclass(frozen=True)
class Row:
    template: str
    site: str = "first"  # rows that need the same port or directory have different sites, each with a lab of its own
    skipped: str = ""  # why the lab cannot run the template
    needs: str = ""  # a program that the host must have
    bound_s: int = STATEFUL_S

    # The client
    request: clients.Request = clients.get_page
    address: str = ""
    port: int = 0
    is_tcp: bool = True

    # Setting up
    prepare: str = ""  # on every node
    directory: str = ""  # the mount point of the shared disk, which starts as a copy of it
    answers: tuple[str, ...] = ()  # "-" stands for the password "secret"
    resource: str = "server"
    declared: tuple[str, ...] = ()  # common properties of the resource that only the program's user can know
    populate: str = ""  # on the owner, when the group is online
    move: str = "cluster move {group} {node}"
    is_clone: bool = False
    tidy: str = ""  # on every node after an event: deletes what the cluster keeps for a person to examine

    # What the events act on. An event does not apply to a row that leaves its field empty.
    process: str = ""  # for pgrep --full
    has_back_end: bool = False
    errors: tuple[str, str] | None = None  # a fault and its repair, without a back end or a shared disk
    unit: str = ""
    start: str = ""  # by hand; the default starts the unit
    stop: str = ""
    configuration: str = ""
    setting: str = "# changed"  # a valid line
    reload: str = "cluster resource reload {group}-{resource}"
    file: str = ""  # needed for a start
    remove: tuple[str, str] | None = None  # a fault and its repair; the default renames the file
    user: str = ""  # owns files that move between nodes
    package: str = ""
    logs: tuple[str, str] | None = None  # the name in /etc/logrotate.d, and a log file

    @property
    def is_balancer(self) -> bool:
        return self.is_clone and self.has_back_end

    @property
    def is_guest(self) -> bool:
        return self.request is clients.watch_guest


def write(path: str, text: str) -> str:
    return f"mkdir -p {pathlib.PurePath(path).parent}; cat >{path} <<'END'\n{text}\nEND\n"


def proxy(name: str) -> str:
    return f"/opt/{name}/proxy -db -f /etc/{name}/proxy.conf"


def generic(template: str, port: int, prepare: str = "", **fields: object) -> Row:
    """A copy of HAProxy stands for the user's own program. The template cannot know its protocol or its files."""
    configuration = f"/etc/{template}/proxy.conf"
    row = Row(template, site="second", bound_s=STATELESS_S, address=f"10.77.1.{port - 7900}", port=port,
              resource=template, process=f"^/opt/{template}/proxy ", needs="haproxy", has_back_end=True,
              prepare=f"install -D /usr/sbin/haproxy /opt/{template}/proxy\n"
              + write(configuration, PROXY.format(port=port)) + prepare,
              declared=(f"HealthCheck=http://:{port}/", f"ConfigurationPaths={configuration}"),
              start=f"systemd-run --collect --unit=stray-{template} {proxy(template)}",
              stop=f"systemctl stop stray-{template}", reload="", file=f"/opt/{template}/proxy",
              configuration=configuration, setting=" maxconn 50")
    return dataclasses.replace(row, **fields)


SCRIPT = f"""#!/bin/sh
daemon="start-stop-daemon --pidfile /run/script.pid"
case $1 in
  online) $daemon --start --background --make-pidfile --startas {proxy("script").replace(" ", " -- ", 1)} ;;
  offline) $daemon --stop --oknodo --retry 5 --remove-pidfile ;;
  is-alive) $daemon --status || exit 1 ;;
  *) exit 3 ;;
esac"""

# In a lab node, Podman can use neither an overlay, nor a key ring, nor cgroups.
IMAGE = write("/etc/containers/storage.conf", '[storage]\ndriver = "vfs"\nrunroot = "/run/podman"\n'
              'graphroot = "/var/lib/podman"') + write("/etc/containers/containers.conf", """[containers]
keyring = false""") + """image=$(mktemp -d)
for file in /opt/container/proxy $(ldd /opt/container/proxy /bin/true | grep --only-matching '/lib[^ ]*'); do
  install -D "$file" "$image$file"
done
install -D /bin/true "$image/bin/true"
tar -C "$image" -c . | podman import --quiet - localhost/web:1
podman tag localhost/web:1 localhost/kept:1"""
CONTAINER = "--network=host --cgroups=disabled --stop-signal=KILL -v /etc/container:/etc/container"

GUEST_CHECK = """#!/bin/sh
count () { od --skip-bytes=516 --read-bytes=4 /shared/guest.img; }
[ "$(count)" != "$(sleep 1; count)" ]"""

POSTGRESQL = Row(
    "postgresql", needs="pg_createcluster", request=clients.insert_postgresql, address="10.77.1.105", port=5432,
    populate="""runuser -u postgres -- env -C / psql -c "CREATE ROLE app LOGIN PASSWORD 'secret';
      CREATE TABLE visits (n int); GRANT ALL ON visits TO app" """,
    process="^(/usr/lib/postgresql/.*/)?postgres[ :]", unit=f"postgresql@{VERSION}-main",
    configuration=f"/etc/postgresql/{VERSION}/main/postgresql.conf", setting="work_mem = 5MB",
    file=f"/usr/lib/postgresql/{VERSION}/bin/postgres", package=f"postgresql-{VERSION}",
    logs=("postgresql-common", f"/var/log/postgresql/postgresql-{VERSION}-main.log"))
NEW_INSTANCE = f"""rm -rf /etc/postgresql/* /var/lib/postgresql/*
pg_createcluster {VERSION} main --start-conf manual -- --no-sync
systemctl daemon-reload
"""
REPLICATED = {"is_clone": True, "move": "cluster promote {group} {node}"}

ROWS = (
    Row("web-server", needs="nginx", bound_s=STATELESS_S, address="10.77.1.100", port=80,
        prepare=write("/etc/nginx/sites-available/default",
                      f"server {{ listen 80; location / {{ proxy_pass http://{BACK_END}; }} }}"),
        process="^nginx: ", has_back_end=True, unit="nginx", configuration="/etc/nginx/sites-available/default",
        setting="server { listen 81; }", file="/usr/sbin/nginx", package="nginx",
        logs=("nginx", "/var/log/nginx/error.log")),
    Row("load-balancer", site="second", needs="haproxy", bound_s=STATELESS_S, address="10.77.1.100", port=80,
        prepare=f"printf 'listen web\\n bind :80\\n server one {BACK_END}\\n' >>/etc/haproxy/haproxy.cfg",
        resource="proxy", move="cluster move {group}-addresses {node}",
        is_clone=True, process="^/usr/sbin/haproxy", has_back_end=True, unit="haproxy",
        configuration="/etc/haproxy/haproxy.cfg", setting=" maxconn 500", file="/usr/sbin/haproxy", package="haproxy",
        logs=("haproxy", "/var/log/haproxy.log")),
    dataclasses.replace(
        POSTGRESQL, directory="/var/lib/postgresql", user="postgres", answers=(f"version={VERSION}",),
        prepare=f"""{NEW_INSTANCE}echo "listen_addresses = '*'" >>{POSTGRESQL.configuration}
          echo 'host all all 10.77.1.0/24 scram-sha-256' >>/etc/postgresql/{VERSION}/main/pg_hba.conf"""),
    dataclasses.replace(
        POSTGRESQL, template="postgresql-replicated", site="second", prepare=NEW_INSTANCE, **REPLICATED,
        tidy=f"rm -rf /var/lib/postgresql/{VERSION}/*.replaced-*",
        reload=f"for node in n1 n2 n3; do ssh $node pg_ctlcluster {VERSION} main reload; done",
        errors=(f"chmod 0 /var/lib/postgresql/{VERSION}/main/base",
                f"chmod 700 /var/lib/postgresql/{VERSION}/main*/base")),
    Row("mariadb", needs="mariadbd", request=clients.insert_mariadb, address="10.77.1.104", port=3306,
        prepare=write("/etc/mysql/mariadb.conf.d/90-cluster.cnf",
                      "[mysqld]\nbind-address = *\nskip-name-resolve\ninnodb-log-file-size = 8M")
        + "rm -rf /var/lib/mysql/*; mariadb-install-db --user=mysql --skip-test-db",
        directory="/var/lib/mysql", user="mysql",
        populate="""mariadb --execute "CREATE DATABASE shop; CREATE TABLE shop.visits (n int);
          GRANT ALL ON shop.* TO app IDENTIFIED BY 'secret'" """,
        process="^/usr/sbin/mariadbd", unit="mariadb", configuration="/etc/mysql/mariadb.conf.d/90-cluster.cnf",
        setting="max_connections = 200", reload="", file="/usr/sbin/mariadbd", package="mariadb-server",
        logs=("mariadb", "/var/lib/mysql/mariadb.log")),
    Row("redis-replicated", site="second", needs="redis-server", request=clients.set_key, address="10.77.1.106",
        port=6379, answers=("password=-", "accept-loss=yes"), **REPLICATED,
        process="^[^ ]*redis-server ", unit="redis-server",
        # After a failed snapshot, Redis answers every write with MISCONF.
        errors=("chmod 500 /var/lib/redis; printf 'CONFIG SET stop-writes-on-bgsave-error yes\\nBGSAVE\\n'"
                "| REDISCLI_AUTH=secret redis-cli",
                "chmod 750 /var/lib/redis; REDISCLI_AUTH=secret redis-cli CONFIG SET stop-writes-on-bgsave-error no"),
        tidy="rm -rf /var/lib/redis/*.replaced-*",
        configuration="/etc/redis/redis.conf", setting="maxclients 500", file="/usr/bin/redis-check-rdb",
        package="redis-server", logs=("redis-server", "/var/log/redis/redis-server.log")),
    # office.sh has prepared the next three.
    Row("samba-share", needs="smbd", request=clients.put_file, address="10.77.1.101", port=445,
        prepare="""printf '[texts]\\n path = /srv/files/texts\\n read only = no\\n' >>/etc/samba/smb.conf
          install -d -m 700 /srv/files/private; install -d -m 700 -o anna /srv/files/texts""",
        directory="/srv/files", user="anna", populate="printf 'secret\\nsecret\\n' | smbpasswd -s -a anna",
        declared=("AcceptedDifferences=data:/var/lib/samba,data:/var/cache/samba",),
        process="^/usr/sbin/smbd", unit="smbd", configuration="/etc/samba/smb.conf", setting=" comment = Texts",
        file="/usr/sbin/smbd", package="samba", logs=("samba", "/var/log/samba/log.smbd")),
    Row("print-server", needs="cupsd", request=clients.print_file, address="10.77.1.102", port=631,
        prepare="mkdir -p /srv/print/etc /srv/print/spool /srv/print/cache", directory="/srv/print",
        populate="lpadmin -p paper -v file:/dev/null -E -o printer-is-shared=true",
        process="^/usr/sbin/cupsd", unit="cups", stop="systemctl stop cups.path cups.socket cups",
        configuration="/etc/cups/cups-files.conf", setting="LogFilePerm 0640", reload="", file="/usr/sbin/cupsd",
        package="cups-daemon", logs=("cups-daemon", "/var/log/cups/error_log")),
    Row("dhcp-server", needs="kea-dhcp4", request=clients.get_lease, address="10.77.1.103", port=67, is_tcp=False,
        prepare="install -d -o _kea -g _kea /var/lib/kea", directory="/var/lib/kea", user="_kea",
        process="^/usr/sbin/kea-dhcp4", unit="kea-dhcp4-server",
        configuration="/etc/kea/kea-dhcp4.conf", reload="", file="/usr/sbin/kea-dhcp4", package="kea-dhcp4-server"),
    Row("nfs-share", skipped="a container cannot run the kernel's NFS server; tests/vm/test-vm-nfs.sh fails it over"),
    generic("service", 8011, write("/etc/systemd/system/pages.service", f"[Service]\nExecStart={proxy('service')}"),
            answers=("unit=pages.service", "check=http://:8011/"),
            declared=("ConfigurationPaths=/etc/service/proxy.conf",), unit="pages", start="", stop=""),
    generic("program", 8012, answers=(f"command={proxy('program')}", "check=http://:8012/"),
            declared=("ConfigurationPaths=/etc/program/proxy.conf",)),
    generic("script", 8013, write("/opt/script/pages", SCRIPT) + "chmod +x /opt/script/pages",
            answers=("script=/opt/script/pages",), file="/opt/script/pages",
            start="systemd-run --collect --unit=stray-script --service-type=forking /opt/script/pages online"),
    generic("agent", 8014, answers=("agent=ocf:heartbeat:anything", "parameters=binfile=/opt/agent/proxy\n"
                                    "pidfile=/run/agent.pid\ncmdline_options=-db -f /etc/agent/proxy.conf"),
            start=f"systemd-run --collect --unit=stray-agent "
            f"sh -c 'echo $$$$ >/run/agent.pid; exec {proxy('agent')}'"),
    generic("container", 8015, IMAGE, needs="podman", bound_s=STATEFUL_S,  # its check allows 25 s, twice
            answers=("image=localhost/web:1", f"command={proxy('container')}", f"options={CONTAINER}"),
            start=f"podman run --detach --replace --name container-container {CONTAINER} localhost/web:1 "
            + proxy("container"), stop="podman rm --force container-container",
            remove=("podman untag localhost/web:1 localhost/web:1", "podman tag localhost/kept:1 localhost/web:1")),
    # This template is for a server that runs on every node, and that the cluster does not know.
    Row("address", site="second", bound_s=STATELESS_S, address="10.77.1.116", port=8016,
        prepare=write("/srv/local/index.html", clients.PAGE.decode().strip())
        + write("/etc/systemd/system/local.service",
                "[Service]\nExecStart=/bin/busybox httpd -f -p 8016 -h /srv/local\n"
                "[Install]\nWantedBy=multi-user.target") + "systemctl enable --now local",
        resource="address", declared=("HealthCheck=http://:8016/", "OutsideCheck=http://:8016/")),
    Row("virtual-machine", site="second", needs="qemu-system-x86_64", request=clients.watch_guest, is_tcp=False,
        prepare=write("/opt/guest-counts", GUEST_CHECK) + "chmod +x /opt/guest-counts; virsh define /shared/guest.xml",
        answers=("domain=guest",), resource="machine",
        declared=("HealthCheck=/opt/guest-counts", "HealthCheckInterval=5s"),
        process="^[^ ]*qemu-system.*guest=guest,", start="virsh start guest", stop="virsh destroy guest",
        remove=("mv /srv/guest /srv/away", "mv /srv/away /srv/guest")),
)
