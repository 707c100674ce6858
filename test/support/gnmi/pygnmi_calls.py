"""Runs pygnmi calls against a loopback server. The argument is JSON: port, ca, login, and calls as [method, arguments].

Prints the list of results; a call that fails yields {"error": text}.
"""
import json
import sys
import tempfile

from pygnmi.client import gNMIclient, gNMIException, telemetryParser


def run(client, method, arguments):
    for name in arguments.keys() & {"update", "replace"}:
        arguments[name] = [tuple(each) for each in arguments[name]]
    try:
        result = getattr(client, method)(**arguments)
        return [telemetryParser(each) for each in result] if method == "subscribe" else result
    except gNMIException as error:
        return {"error": str(error)}


task = json.loads(sys.argv[1])
with tempfile.NamedTemporaryFile("w") as ca:
    ca.write(task["ca"])
    ca.flush()
    settings = {"path_cert": ca.name, "gnmi_timeout": 60, "grpc_options": [("grpc.enable_http_proxy", 0)]}
    with gNMIclient(("127.0.0.1", task["port"]), **task["login"], **settings) as client:
        print(json.dumps([run(client, *call) for call in task["calls"]]))
