"""What role rendered_files shows of the files that it copies, with -vvv --diff."""
import grp
import os
import pwd

from stage import Row

OWNER = {"owner": pwd.getpwuid(os.getuid()).pw_name, "group": grp.getgrgid(os.getgid()).gr_name}
# As `pgmahout render --json` gives them: tests/unit/model/private_value_test.cpp holds them to more.
PARAMETER = r"^\s*\w*_command\s*=\s*"
OPTION = r"\w*(passw|secret|token|key)\w*="


def copies(name: str, before: str, after: str, wanted: str, hidden: str = "", secret: bool = False) -> Row:
    """A file is copied in the place of one that holds another key."""
    file = dict(OWNER, stage="node", destination="{{ here }}/" + name, mode="0600", secret=secret, on_change="none",
                validate="", content=after, hidden=hidden)
    return Row("rendered_files", wanted, {"rendered_files_stage": "node", "rendered_files_manifest": [file]},
               programs={name: before}, hosts=("p1",), words=("--diff", "-vvv"), never=("0ldK3y", "n3wK3y"))


FILES = (
    copies("postgresql.conf", "port = 1\narchive_command = 'x 0ldK3y'", "port = 2\narchive_command = 'x n3wK3y'\n",
           "+-port = 1 -archive_command = (not shown, before) +port = 2 +archive_command = (not shown, now)",
           PARAMETER),
    copies("pg_hba.conf", "host all all all ldap ldapbindpasswd=0ldK3y",
           "host all all all ldap ldapbindpasswd=n3wK3y\n", "++host all all all ldap ldapbindpasswd=(not shown, now)",
           OPTION),
    copies("pgpass", "0ldK3y", "n3wK3y\n", "+pgpass is secret, and not shown", secret=True),
)
