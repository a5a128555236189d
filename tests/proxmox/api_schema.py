"""Holds requests and answers to Proxmox's own description of its API.

That description has another licence, so it is not in this project. $PGMAHOUT_PROXMOX_SCHEMA names a JSON file made from
the apidata.js of pve-docs: {"endpoints": {PATH: {METHOD: its entry there}}}. Without it only the formats below are checked.
"""
import base64
import ipaddress
import json
import os
import re
from pathlib import Path
from urllib.parse import unquote

FILE = os.environ.get("PGMAHOUT_PROXMOX_SCHEMA")
WHOLE = json.loads(Path(FILE).read_text("utf-8")) if FILE else {}
ENDPOINTS = WHOLE.get("endpoints")
NAME = r"[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?"
STORAGE = r"[a-z][a-z0-9\-_.]*[a-z0-9]"


def fields(value):
    """Of a value like "local:0,cache=none". The one without a name has the key None."""
    return {(part.partition("=")[0] if "=" in part else None): part.split("=", 1)[-1] for part in value.split(",")}


def is_ip_config(value):
    given = fields(value)
    for ip, gateway, version in (("ip", "gw", 4), ("ip6", "gw6", 6)):
        if gateway in given and (ip not in given or ipaddress.ip_address(given[gateway]).version != version):
            return False
        if ip in given and ("/" not in given[ip] or ipaddress.ip_interface(given[ip]).version != version):
            return False
    return set(given) <= {"ip", "gw", "ip6", "gw6"}


def is_smbios(value):
    given = fields(value)
    base64.b64decode(given.get("serial", ""), validate=True)
    return set(given) <= {"uuid", "base64", "serial"} and re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", given["uuid"])


def is_keys(value):
    return re.fullmatch(r"[-%a-zA-Z0-9_.!~*'()]*", value) and re.fullmatch(r"ssh-\S+ [A-Za-z0-9+/=]+", unquote(value))


# The description only names these.
FORMATS = {
    "address-list": lambda value: [ipaddress.ip_address(each) for each in re.split("[ ,;]", value)],
    "dns-name": rf"(?:{NAME}\.)*{NAME}",
    "pve-bridge-id": r"[-_.\w]+",
    "pve-node": NAME,
    "pve-poolid": r"[A-Za-z0-9.\-_]+",
    "pve-qm-boot": r"order=[a-z]+\d+(;[a-z]+\d+)*",
    "pve-qm-ipconfig": is_ip_config,
    "pve-qm-smbios1": is_smbios,
    "pve-storage-content": "images|import|iso|rootdir|vztmpl|backup|snippets",
    "pve-storage-id": STORAGE,
    "pve-vm-cpu-conf": "host|x86-64-v2|x86-64-v2-AES|x86-64-v3",
    "pve-vmid": r"[1-9]\d{2,8}",
    "pve-volume-id-or-absolute-path": rf"{STORAGE}:.+",  # a token may name no path
    "pve-volume-id-or-qm-path": rf"{STORAGE}:.+",
    "urlencoded": is_keys}


def fits(form, value):
    rule = FORMATS[form]
    try:
        return bool(re.fullmatch(rule, value) if isinstance(rule, str) else rule(value))
    except (ValueError, KeyError):
        return False


def wrong_value(rule, value):
    """Why the value breaks the rule, or nothing."""
    kind, form = rule.get("type"), rule.get("format")
    if kind == "boolean" and value not in ("0", "1"):
        return "type check ('boolean') failed"
    if kind == "integer" and not (re.fullmatch(r"-?\d+", value)
                                  and int(rule.get("minimum", value)) <= int(value) <= int(rule.get("maximum", value))):
        return "no integer of the range"
    if rule.get("enum") and value not in rule["enum"]:
        return "value is not in the enumeration"
    if not rule.get("minLength", 0) <= len(value) <= rule.get("maxLength", len(value)):
        return "value has a wrong length"
    if "pattern" in rule and not re.fullmatch(rule["pattern"].replace("(?^:", "(?:"), value):
        return "value does not match the regex pattern"
    if isinstance(form, dict):
        default = next((name for name, part in form.items() if part.get("default_key")), None)
        return str(wrong(form, {name or default: part for name, part in fields(value).items()}) or "")
    return "invalid format" if form and not fits(form, value) else ""


def wrong(rules, given):
    """The complaint about each parameter."""
    found = {name: "property is missing and it is not optional" for name, rule in rules.items()
             if not rule.get("optional") and "alias" not in rule and name not in given}
    for name, value in given.items():
        rule = rules.get(name) or rules.get(re.sub(r"\d+$", "[n]", name or ""))
        if rule is None:
            found[name] = "property is not defined in schema and the schema does not allow additional properties"
        elif rule.get("requires", name) not in given:
            found[name] = f"missing property - '{rule['requires']}' required"
        elif why := wrong_value(rule, value):
            found[name] = why
    return found


def wrong_request(method, pattern, parameters):
    """What Proxmox 9 or 8.4 would refuse."""
    if ENDPOINTS is None:
        named = {"sshkeys": "urlencoded", "ipconfig0": "pve-qm-ipconfig", "smbios1": "pve-qm-smbios1", "name": "dns-name"}
        return {name: "invalid format" for name in named if name in parameters and not fits(named[name], parameters[name])}
    entry = ENDPOINTS[pattern][method]
    assert entry["allowtoken"]
    newer = WHOLE.get("differences_in_8_4", {}).get(f"{method} {pattern}", {}).get("parameters_missing", [])
    return wrong(entry["parameters"].get("properties", {}), parameters) | {
        name: "8.4 lacks it" for name in parameters if name in newer}


def invented(method, pattern, answer):
    """The fields of the stand-in's answer that Proxmox does not describe."""
    if ENDPOINTS is None or pattern.endswith("/config"):
        return set()
    returns = ENDPOINTS[pattern][method]["returns"]
    known = returns.get("items", returns).get("properties")
    objects = answer if isinstance(answer, list) else [answer]
    return {name for each in objects for name in each if name not in known} if known else set()


def lacking_right(method, pattern, parameters, rights_on):
    """The path and rights of a failed check, or nothing."""
    def lacking(check):
        if check[0] in ("and", "or"):
            found = [lacking(part) for part in check[1:]]
            return None if check[0] == "or" and None in found else next(filter(None, found), None)
        path = re.sub(r"\{(\w+)\}", lambda name: parameters.get(name[1], "?"), check[1])
        enough = any if "any" in check[3:] else all
        return None if enough(right in rights_on(path) for right in check[2]) else (path, "|".join(check[2]))
    check = ENDPOINTS and ENDPOINTS[pattern][method]["permissions"].get("check")
    return lacking(check) if check else None
