"""Saves the running configuration of each device to a file, with Netmiko in 50 threads."""

import json
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from netmiko import ConnectHandler

TASK = json.loads(sys.argv[1])


def back_up(port: int) -> None:
    login = {"username": TASK["username"], "password": TASK["password"]}
    with ConnectHandler(device_type="cisco_ios", host="127.0.0.1", port=port, **login) as device:
        text = device.send_command("show running-config")
    assert text.rstrip().endswith("end")
    Path(TASK["folder"], f"{port}.cfg").write_text(text)


with ThreadPoolExecutor(50) as pool:
    list(pool.map(back_up, TASK["ports"]))
