#!/usr/bin/python
# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Installs a file or directory as root without following symlinks that another user could have created."""
from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
---
module: pgmahout_place
short_description: Install a file or directory without following untrusted symlinks
description:
  - Below a directory that another user may write, a name can change between two uses. So each directory is opened
    relative to its parent, and owner, mode and content are set through the open descriptor.
  - A symlink in the path is followed only if root alone could have created it; otherwise the module fails. A symlink at
    the file's own path is replaced.
  - Missing parent directories are created with the owner of the directory above them.
options:
  path:
    description: Destination path. Either this or I(files) is required.
    type: path
  content:
    description: The file's content in Base64. Without it a directory is made.
    type: str
  owner:
    description: Owning user. If omitted, the owner is unchanged.
    type: str
  group:
    description: Its group.
    type: str
  mode:
    description: Its mode, in octal digits. Required with I(path).
    type: str
  validate:
    description: Command that validates the file before it is installed; C(%s) stands for a copy of the file.
    type: str
  hidden:
    description:
      - Case-insensitive regular expression. In each matching line, the text after the match may be secret and is masked
        in the diff. The markers differ where the lines do.
    type: str
    default: ""
  keep:
    description: >-
      Root-owned directory in which a replaced file is saved under its full path. If omitted, no copy is saved.
    type: path
  files:
    description:
      - Several files, each with the options above. With C(secret), neither its diff nor the words of I(validate) are
        returned.
      - A missing directory gets the owner of its first file.
    type: list
    elements: dict
attributes:
  check_mode:
    support: full
  diff_mode:
    support: full
author:
  - the pgmahout maintainers (@pgmahout)
"""

EXAMPLES = r"""
- name: Write the passwords of the server's user
  pgmahout_place:
    path: /var/lib/postgresql/.pgpass
    content: "{{ passwords | b64encode }}"
    owner: postgres
    group: postgres
    mode: "0600"
  no_log: true
"""

RETURN = r"""
path:
  description: The destination path.
  returned: with I(path)
  type: str
paths:
  description: The files that have changed.
  returned: with I(files)
  type: list
"""

import base64
import errno
import grp
import os
import pwd
import re
import shlex
import stat
import tempfile

from ansible.module_utils.basic import AnsibleModule

DIRECTORY = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW | os.O_CLOEXEC
MOST_LINKS = 40  # as the kernel


class Refused(Exception):
    """A path that root must not touch. The message gives the reason and the remedy."""


def is_roots(fd):
    """Whether only root can have created the directory's entries."""
    status = os.fstat(fd)
    return status.st_uid == 0 and not status.st_mode & 0o022


def make_directory(name, parent):
    """Creates a missing directory with its parent's owner, and returns it open."""
    os.mkdir(name, 0o755, dir_fd=parent)
    status = os.fstat(parent)
    made = os.open(name, DIRECTORY, dir_fd=parent)
    os.fchown(made, status.st_uid, status.st_gid)
    os.fchmod(made, 0o755)
    return made


def open_directory(path, makes):
    """Opens the directory. Raises FileNotFoundError if a part is missing and `makes` is false."""
    fd, trusted, links = os.open("/", DIRECTORY), True, 0
    names = path.split("/")
    while names:
        name = names.pop(0)
        if name in ("", "."):
            continue
        trusted = trusted and is_roots(fd)
        try:
            is_link = stat.S_ISLNK(os.stat(name, dir_fd=fd, follow_symlinks=False).st_mode)
        except FileNotFoundError:
            if not makes:
                raise
            fd = make_directory(name, fd)
            continue
        if not is_link:
            fd = os.open(name, DIRECTORY, dir_fd=fd)
            continue
        links += 1
        if not trusted or links > MOST_LINKS:
            raise Refused("On the way to %s, %s is a symbolic link in a directory that others than root may write, so root "
                          "follows it nowhere. Name the path that it leads to in the inventory, or mount that directory "
                          "there instead of the link." % (path, name))
        target = os.readlink(name, dir_fd=fd)
        names = target.split("/") + names
        if target.startswith("/"):
            fd = os.open("/", DIRECTORY)
    return fd


def ids(params):
    """User and group as numbers; -1 leaves as it is."""
    owner, group = params["owner"], params["group"]
    return pwd.getpwnam(owner).pw_uid if owner else -1, grp.getgrnam(group).gr_gid if group else -1


def give(fd, path, owner, mode):
    """Sets the owner, the mode and the path's default SELinux context."""
    os.fchown(fd, *owner)
    os.fchmod(fd, mode)
    try:
        import selinux
    except ImportError:
        return
    if selinux.is_selinux_enabled():
        context = selinux.matchpathcon(path, os.fstat(fd).st_mode)
        if context[0] == 0:
            selinux.setfilecon("/proc/self/fd/%d" % fd, context[1])


def has(fd, owner, mode):
    """Whether the file has that owner and mode."""
    status = os.fstat(fd)
    return all(want in (-1, now) for want, now in zip(owner, (status.st_uid, status.st_gid))) \
        and stat.S_IMODE(status.st_mode) == mode


def shown(text, other, hidden, mark):
    """The text with possible secrets masked; `mark` is used for lines that `other` lacks."""
    known = set(other.splitlines())
    lines = []
    for line in text.splitlines():
        found = hidden.search(line)
        if found and found.end() < len(line):
            line = line[:found.end()] + ("(not shown)" if line in known else mark)
        lines.append(line + "\n")
    return "".join(lines)


def difference(path, before, after, hidden):
    """The diff in the form that --diff expects."""
    before, after = before.decode("utf-8", "replace"), after.decode("utf-8", "replace")
    if hidden:
        pattern = re.compile(hidden, re.IGNORECASE)
        before, after = (shown(before, after, pattern, "(not shown, before)"),
                         shown(after, before, pattern, "(not shown, now)"))
    return dict(before_header=path, after_header=path, before=before, after=after)


def judge(module, file, content):
    """Raises Refused if the validate command rejects the content."""
    command = file["validate"]
    if not command:
        return
    with tempfile.NamedTemporaryFile() as copy:
        copy.write(content)
        copy.flush()
        code, out, error = module.run_command([copy.name if word == "%s" else word for word in shlex.split(command)])
    if code != 0:
        raise Refused("%s was not installed because %s rejects it: %s" % (
            file["path"], command, "(not shown)" if file.get("secret") else (error or out).strip()))


def look(name, parent, owner, mode):
    """The file's content, and whether it has that owner and mode. A symlink counts as missing."""
    try:
        fd = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK | os.O_CLOEXEC, dir_fd=parent)
    except (IOError, OSError) as error:
        if error.errno in (errno.ENOENT, errno.ELOOP):
            return b"", False
        raise
    with os.fdopen(fd, "rb") as file:
        if not stat.S_ISREG(os.fstat(fd).st_mode):
            raise Refused("%s is not a regular file" % name)
        return file.read(), has(fd, owner, mode)


def write(path, parent, content, owner, mode):
    """Writes the file atomically and durably."""
    name = os.path.basename(path)
    draft = ".%s.%d.pgmahout" % (name, os.getpid())
    sink = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600, dir_fd=parent)
    try:
        with os.fdopen(sink, "wb") as file:
            file.write(content)
            file.flush()
            give(sink, path, owner, mode)
            os.fsync(sink)
        os.rename(draft, name, src_dir_fd=parent, dst_dir_fd=parent)
    except BaseException:
        os.unlink(draft, dir_fd=parent)
        raise
    os.fsync(parent)


def keep(directory, path, content):
    """Saves the replaced content, readable by root only."""
    place = directory + path
    if not os.path.isdir(os.path.dirname(place)):
        os.makedirs(os.path.dirname(place), 0o700)
    with tempfile.NamedTemporaryFile(dir=os.path.dirname(place), delete=False) as copy:
        copy.write(content)
    os.rename(copy.name, place)


def place_file(module, file, owner, mode):
    """Installs the file. Returns whether it changed, and the diff."""
    path, content = file["path"], base64.b64decode(file["content"])
    try:
        parent = open_directory(os.path.dirname(path), not module.check_mode)
    except FileNotFoundError:
        return True, difference(path, b"", content, file["hidden"])
    before, is_given = look(os.path.basename(path), parent, owner, mode)
    if is_given and before == content:
        return False, None
    judge(module, file, content)
    if not module.check_mode:
        if before and file["keep"]:
            keep(file["keep"], path, before)
        write(path, parent, content, owner, mode)
    return True, difference(path, before, content, file["hidden"])


def place_directory(module, path, owner, mode):
    """Like place_file, for a directory."""
    try:
        fd = open_directory(path, not module.check_mode)
    except FileNotFoundError:
        return True, None
    if has(fd, owner, mode):
        return False, None
    if not module.check_mode:
        give(fd, path, owner, mode)
    return True, None


def place(module, file):
    """Installs a file or directory, or fails the module."""
    path, mode = file["path"], int(file["mode"], 8)
    try:
        try:
            owner = ids(file)
        except KeyError as error:
            if not module.check_mode:
                raise Refused("%s is to belong to a user or group that is not there: %s" % (path, error))
            owner = (-2, -2)  # a package will create the user later
        if file["content"] is None:
            return place_directory(module, path, owner, mode)
        return place_file(module, file, owner, mode)
    except Refused as why:
        module.fail_json(msg=str(why))
    except (IOError, OSError) as error:
        module.fail_json(msg="%s cannot be put in place: %s" % (path, error))


def place_all(module, files):
    """Installs the files. Returns the paths of those that changed, and their diffs."""
    firsts = {}
    for file in files:
        firsts.setdefault(os.path.dirname(file["path"]), file)
    for path in [path for path in firsts if not os.path.isdir(path)]:
        place(module, dict(firsts[path], path=path, content=None, mode="0700" if path.endswith("/.ssh") else "0755"))
    paths, diffs = [], []
    for file in files:
        changed, told = place(module, file)
        if changed:
            paths.append(file["path"])
            diffs.append({"prepared": "%s is secret, and not shown\n" % file["path"]} if file["secret"] else told)
    return paths, diffs


def main():
    one = dict(
        path=dict(type="path"),
        content=dict(type="str", no_log=True),
        owner=dict(type="str"),
        group=dict(type="str"),
        mode=dict(type="str"),
        validate=dict(type="str"),
        hidden=dict(type="str", default=""),
        keep=dict(type="path"),
    )
    files = dict(type="list", elements="dict", options=dict(one, secret=dict(type="bool", default=False, no_log=False)))
    module = AnsibleModule(supports_check_mode=True, argument_spec=dict(one, files=files),
                           required_one_of=[("path", "files")], required_together=[("path", "mode")])
    if module.params["files"]:
        paths, diffs = place_all(module, module.params["files"])
        module.exit_json(changed=bool(paths), paths=paths, diff=diffs)
    changed, told = place(module, module.params)
    module.exit_json(changed=changed, path=module.params["path"], **({"diff": told} if told else {}))


if __name__ == "__main__":
    main()
