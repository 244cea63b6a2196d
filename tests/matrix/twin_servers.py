# SPDX-License-Identifier: GPL-2.0-or-later
"""How an administrator works on the server of each row of the fault matrix. No command here knows of the cluster."""
import dataclasses
import shlex

from matrix_back_end import SLOW_S, WORKERS
from matrix_clients import TWIN_ADDRESS
from matrix_rows import BACK_END, ROWS, VERSION, Row, write

# These are added to a row's port.
NEW_PORT, ADMIN_PORT, TLS_PORT = 1000, 2000, 3000


@dataclasses.dataclass(frozen=True)
class Server:
    """An event does not apply to a server that leaves its field empty."""

    prepare: str = ""  # on the nodes and the twin, after the row's own preparation
    plain: str = ""  # on the twin only: what the template does for the nodes
    session: tuple[str, ...] = ()  # an SQL client for {address}; the default is a TCP connection
    apply: str = ""  # makes the server use its files, if it runs
    setting: tuple[str, str] | None = None  # a line for the configuration, and a test that it is in effect
    maintenance: tuple[str, str] | None = None  # closes the application, and opens it
    disable: tuple[str, str] | None = None
    port: tuple[str, str] | None = None  # a file, and a script for sed that changes the port in it
    https: str = ""  # a script for sed that leaves only the TLS port
    tls: str = ""  # options for openssl s_client
    library: str = ""
    slow: str = ""  # a request that keeps a worker busy
    workers: int = 0


def certificate(row: Row) -> str:
    return f"/etc/ssl/{row.template}.pem"


def install_certificate(row: Row, user: str = "root") -> str:
    return f"install -m 600 -o {user} /shared/first.pem {certificate(row)}\n"


def web(row: Row) -> Server:
    return Server(apply=f"systemctl try-reload-or-restart {row.unit}" * bool(row.unit),
                  tls=f"-connect 127.0.0.1:{row.port + TLS_PORT}",
                  slow=f"curl -fsS http://127.0.0.1:{row.port}/slow", workers=WORKERS)


def nginx(row: Row) -> Server:
    return dataclasses.replace(
        web(row), prepare=install_certificate(row) + write(row.configuration, f"""server {{
          listen 80;
          listen {80 + TLS_PORT} ssl; ssl_certificate {certificate(row)}; ssl_certificate_key {certificate(row)};
          location / {{
            if (-f /var/www/closed) {{ add_header Retry-After 600 always; return 503; }}
            proxy_pass http://{BACK_END}; proxy_buffering off;
          }}\n}}"""),
        setting=("server { listen 81; return 200; }", "curl -fsS http://127.0.0.1:81/"),
        maintenance=("touch /var/www/closed", "rm /var/www/closed"), library="libcrypt.so",
        port=(row.configuration, f"s/listen 80;/listen {80 + NEW_PORT};/"), https="/listen 80;/d")


def haproxy(row: Row) -> Server:
    def tell(*commands: str) -> tuple[str, ...]:
        return tuple(f"echo '{command}' | socat -t 10 - tcp:127.0.0.1:{row.port + ADMIN_PORT}" for command in commands)
    lines = [" acl closed path_beg -u 7 /closed",
             " http-request return status 503 content-type text/plain string closed hdr Retry-After 600 if closed",
             *[f" bind :{row.port + TLS_PORT} ssl crt {certificate(row)}"] * bool(row.unit)]
    return dataclasses.replace(
        web(row), prepare=install_certificate(row) + f"printf '%s\\n' {shlex.join(lines)} >>{row.configuration}\n"
        f"sed -i '/^global/a stats socket 127.0.0.1:{row.port + ADMIN_PORT} level admin' {row.configuration}",
        setting=(" monitor-uri /new", f"curl -fsS http://127.0.0.1:{row.port}/new | grep 'Service ready'"),
        maintenance=tell("add acl #7 /", "del acl #7 /"),
        disable=tell("disable server web/one", "enable server web/one"),
        port=(row.configuration, f"s/bind :{row.port}$/bind :{row.port + NEW_PORT}/"), https=f"/bind :{row.port}$/d",
        library="liblua5" * (row.template != "container"))


def postgresql(row: Row) -> Server:
    psql = "runuser -u postgres -- env -C / psql -XAtc"
    client = (f"/usr/lib/postgresql/{VERSION}/bin/psql", "-XAtq",
              "host={address} user=app password=secret dbname=postgres")
    return Server(
        prepare=install_certificate(row, "postgres") + f"""echo "max_connections = 20\nssl = on
          ssl_cert_file = '{certificate(row)}'\nssl_key_file = '{certificate(row)}'" >>{row.configuration}""",
        plain=f"""echo "listen_addresses = '*'" >>{row.configuration}
          echo 'host all all samenet scram-sha-256' >>/etc/postgresql/{VERSION}/main/pg_hba.conf""",
        session=client, apply=f"! pg_ctlcluster {VERSION} main status || pg_ctlcluster {VERSION} main reload",
        setting=(row.setting, f"{psql} 'SHOW work_mem' | grep 5MB"),
        disable=(f"{psql} 'ALTER ROLE app NOLOGIN'", f"{psql} 'ALTER ROLE app LOGIN'"),
        port=(row.configuration, f"s/^port = .*/port = {row.port + NEW_PORT}/"),
        tls=f"-starttls postgres -connect 127.0.0.1:{row.port}", library="libxml2.so",
        slow=shlex.join([*client, "-c", f"SELECT pg_sleep({SLOW_S})"]).format(address="127.0.0.1"), workers=20)


def mariadb(row: Row) -> Server:
    client = ("mariadb", "--no-defaults", "--host={address}", "--user=app", "--password=secret", "--unbuffered",
              "--skip-column-names", "--skip-reconnect", "shop")
    return Server(
        prepare=install_certificate(row, "mysql") + "printf '%s\\n' max_connections=20 "
        f"ssl_cert={certificate(row)} ssl_key={certificate(row)} >>{row.configuration}",
        session=client, apply="systemctl try-restart mariadb",
        setting=(row.setting, "mariadb -e 'SELECT @@max_connections' | grep 200"),
        disable=("mariadb -e 'ALTER USER app ACCOUNT LOCK'", "mariadb -e 'ALTER USER app ACCOUNT UNLOCK'"),
        port=(row.configuration, f"$a port = {row.port + NEW_PORT}"),
        tls=f"-starttls mysql -connect 127.0.0.1:{row.port}", library="liburing.so",
        slow=shlex.join([*client, "-e", f"DO SLEEP({SLOW_S})"]).format(address="127.0.0.1"), workers=20)


def redis(row: Row) -> Server:
    return Server(plain=f"printf 'bind *\\nrequirepass secret\\n' >>{row.configuration}",
                  apply="systemctl try-restart redis-server", library="liblzf.so",
                  setting=(row.setting, "REDISCLI_AUTH=secret redis-cli CONFIG GET maxclients | grep -x 500"),
                  port=(row.configuration, f"s/^port .*/port {row.port + NEW_PORT}/"))


def samba(row: Row) -> Server:
    return Server(apply="systemctl try-reload-or-restart smbd", library="libtalloc.so",
                  setting=(row.setting, "smbclient --list=127.0.0.1 --user=anna%secret | grep Texts"),
                  disable=("smbpasswd -d anna", "smbpasswd -e anna"),
                  port=(row.configuration, f"/^.global/a smb ports = {row.port + NEW_PORT}"))


def cups(row: Row) -> Server:
    return Server(apply="systemctl try-restart cups", library="libpaper.so",
                  setting=("AccessLog /var/log/cups/new_log", "test -s /var/log/cups/new_log"),
                  disable=("cupsreject paper", "cupsaccept paper"),
                  port=("/etc/cups/cupsd.conf", f"s/^Port .*/Port {row.port + NEW_PORT}/"))


def kea(row: Row) -> Server:
    tell = """echo '{{"command": "dhcp-{}"}}' | socat -t 10 - /run/kea/kea4-ctrl-socket""".format
    return Server(plain=f"sed -i s/{row.address}/{TWIN_ADDRESS}/ {row.configuration}", library="liblog4cplus",
                  apply=f"systemctl try-restart {row.unit}", disable=(tell("disable"), tell("enable")),
                  setting=(row.setting, f"test /run/kea/kea4-ctrl-socket -nt {row.configuration}"))


def guest(_row: Row) -> Server:
    return Server(plain="ln -f /srv/twin /srv/guest", library="libpixman-1.so")


KINDS = {"web-server": nginx, "postgresql": postgresql, "postgresql-replicated": postgresql, "mariadb": mariadb,
         "redis-replicated": redis, "samba-share": samba, "print-server": cups, "dhcp-server": kea,
         "virtual-machine": guest,
         **dict.fromkeys(["load-balancer", "service", "program", "script", "agent", "container"], haproxy)}
SERVERS = {row: KINDS[row.template](row) if row.process else Server() for row in ROWS}
