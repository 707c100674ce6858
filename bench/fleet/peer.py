"""Changes one leaf on every device with ncclient: lock, edit, commit, read back. Usage: peer.py threads|nornir TASK_JSON"""
import json
import sys
from concurrent.futures import ThreadPoolExecutor

from ncclient import manager

THREADS = 50


def change(task, port):
    with manager.connect(
        host="127.0.0.1", port=port, username=task["username"], password=task["password"],
        hostkey_verify=False, allow_agent=False, look_for_keys=False,
    ) as session:
        session.timeout = 600
        session.huge_tree = True
        with session.locked("candidate"):
            config = f'<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">{task["edit"]}</config>'
            session.edit_config(config, target="candidate")
            session.commit()
        if task["expected"] not in session.get_config("running").data_xml:
            raise RuntimeError(f"the device at port {port} does not have the change")


def threads(task):
    with ThreadPoolExecutor(THREADS) as pool:
        list(pool.map(lambda port: change(task, port), task["ports"]))


def nornir(task):
    from nornir.core import Nornir
    from nornir.core.inventory import Host, Hosts, Inventory
    from nornir.plugins.runners import ThreadedRunner

    hosts = Hosts({str(port): Host(name=str(port), port=port) for port in task["ports"]})
    fleet = Nornir(inventory=Inventory(hosts=hosts), runner=ThreadedRunner())
    fleet.run(lambda step: change(task, step.host.port), raise_on_error=True)


{"threads": threads, "nornir": nornir}[sys.argv[1]](json.loads(sys.argv[2]))
