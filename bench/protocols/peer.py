"""Reads a device's configuration into an untyped tree and prints a WorkReport. Usage: peer.py CLIENT TASK_JSON

Each client connects, which is not timed, and returns a function that reads and one that counts the leafs read.
"""
import json
import sys
import tempfile
import time


def ncclient(endpoint, login, _ca_file):
    from ncclient import manager

    session = manager.connect(
        host=endpoint["host"], port=endpoint["port"], **login,
        hostkey_verify=False, allow_agent=False, look_for_keys=False,
    )
    session.timeout = 600
    session.huge_tree = True
    return lambda: session.get_config("running").data_ele, lambda data: sum(len(each) == 0 for each in data.iter())


def pygnmi(endpoint, login, ca_file):
    from pygnmi.client import gNMIclient

    options = [("grpc.max_receive_message_length", -1), ("grpc.enable_http_proxy", 0)]
    client = gNMIclient(
        (endpoint["host"], endpoint["port"]), **login, path_cert=ca_file, grpc_options=options, gnmi_timeout=60
    ).connect()
    return (
        lambda: client.get(path=["/"], datatype="config", encoding="json_ietf"),
        lambda reply: json_leafs(reply["notification"][0]["update"][0]["val"]),
    )


def requests(endpoint, login, ca_file):
    from requests import Session

    session = Session()
    session.trust_env = False
    session.verify = ca_file
    session.auth = (login["username"], login["password"])
    session.headers["Accept"] = "application/yang-data+json"
    root = f"https://{endpoint['host']}:{endpoint['port']}/restconf"
    session.get(root).raise_for_status()
    return lambda: session.get(f"{root}/data?content=config").json(), json_leafs


def json_leafs(value):
    if isinstance(value, dict):
        value = list(value.values())
    return sum(map(json_leafs, value)) if isinstance(value, list) else 1


def main():
    task = json.loads(sys.argv[2])
    login = {"username": task["username"], "password": task["password"]}
    samples = []
    with tempfile.NamedTemporaryFile("w") as ca:
        ca.write(task["endpoint"].get("ca", ""))
        ca.flush()
        read, count = globals()[sys.argv[1]](task["endpoint"], login, ca.name)
        for _ in range(task["reads"]):
            wall, cpu = time.perf_counter(), time.process_time()
            data = read()
            samples.append({"wall": time.perf_counter() - wall, "cpu": time.process_time() - cpu})
    print(json.dumps({"samples": samples, "facts": {"leafs": count(data)}}))


main()
