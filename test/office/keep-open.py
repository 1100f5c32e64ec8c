"""Drives a running LibreOffice. Each line of input is a JSON array with a command; each reply is a line of JSON."""
import json
import sys
import time

import uno
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException


def connect(pipe):
    local = uno.getComponentContext()
    resolver = local.ServiceManager.createInstanceWithContext("com.sun.star.bridge.UnoUrlResolver", local)
    for _ in range(1200):
        try:
            context = resolver.resolve(f"uno:pipe,name={pipe};urp;StarOffice.ComponentContext")
            return context.ServiceManager.createInstanceWithContext("com.sun.star.frame.Desktop", context)
        except NoConnectException:
            time.sleep(0.1)
    sys.exit("LibreOffice did not start")


desktop = connect(sys.argv[1])
documents = {}
for line in sys.stdin:
    command, path, *text = json.loads(line)
    url = uno.systemPathToFileUrl(path)
    if command == "open":
        documents[path] = desktop.loadComponentFromURL(url, "_blank", 0, (PropertyValue("Hidden", 0, True, 0),))
    cell = documents[path].Sheets.getByIndex(0).getCellByPosition(0, 0)
    if command == "save":
        cell.String = text[0]
        documents[path].store()
    reply = cell.String
    if command == "close":
        documents.pop(path).close(True)
    print(json.dumps(reply), flush=True)
