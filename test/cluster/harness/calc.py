"""Drives LibreOffice Calc for calc.ts. Each line of input is a JSON array: a method of Document, a path, arguments."""
import json
import sys
import time

import uno
import unohelper
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException
from com.sun.star.table import TableSortField
from com.sun.star.task import XInteractionHandler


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


def properties(**values):
    return tuple(PropertyValue(Name=name, Value=value) for name, value in values.items())


class SaveAnyway(unohelper.Base, XInteractionHandler):
    def handle(self, request):
        if not type(request.getRequest()).__name__.endswith("ChangedByOthersRequest"):
            return
        for choice in request.getContinuations():
            if choice.queryInterface(uno.getTypeByName("com.sun.star.task.XInteractionApprove")):
                choice.select()


class Document:
    def open(self, path, options):
        url = uno.systemPathToFileUrl(path)
        self.file = desktop.loadComponentFromURL(url, "_blank", 0, properties(Hidden=True, **options))
        self.sheet = self.file.Sheets.getByIndex(0) if hasattr(self.file, "Sheets") else None

    def select(self, name):
        self.sheet = self.file.Sheets.getByName(name)

    def insert_row(self, number):
        self.sheet.Rows.insertByIndex(number - 1, 1)

    def replace(self, pattern, text):
        search = self.file.createReplaceDescriptor()
        search.SearchString, search.ReplaceString, search.SearchRegularExpression = pattern, text, True
        assert self.file.replaceAll(search) == 1

    def contents(self):
        if self.sheet is None:
            return self.file.Text.String.splitlines()
        areas = [sheet.createCursor() for sheet in self.file.Sheets]
        for area in areas:
            area.gotoStartOfUsedArea(False)
            area.gotoEndOfUsedArea(True)
        return ["|".join(row) for area in areas for row in area.FormulaArray]

    def read(self):
        used = self.sheet.createCursor()
        used.gotoEndOfUsedArea(False)
        rows, columns = range(used.RangeAddress.EndRow + 1), range(used.RangeAddress.EndColumn + 1)
        return [[self.sheet.getCellByPosition(column, row).String for column in columns] for row in rows]

    def describe(self):
        is_bold = self.sheet.getCellByPosition(0, 0).CharWeight > 100
        ranges = self.file.getPropertyValue("UnnamedDatabaseRanges")
        has_filter = ranges.hasByTable(0) and ranges.getByTable(0).AutoFilter
        filtered = ranges.getByTable(0).ReferredCells.AbsoluteName.split(".")[-1] if has_filter else ""
        return {"name": self.sheet.Name, "isHeadingBold": is_bold, "filter": filtered.replace("$", "")}

    def type(self, inputs):
        for cell, text in inputs.items():
            self.sheet.getCellRangeByName(cell).FormulaLocal = text

    def sort(self, cells, column):
        fields = uno.Any("[]com.sun.star.table.TableSortField", (TableSortField(Field=column, IsAscending=True),))
        self.sheet.getCellRangeByName(cells).sort(properties(SortFields=fields, ContainsHeader=True))

    def save(self):
        self.file.store()

    def save_anyway(self):
        self.file.storeSelf(properties(InteractionHandler=SaveAnyway()))

    def save_as(self, path, options):
        self.file.storeToURL(uno.systemPathToFileUrl(path), properties(**options))

    def print(self, path):
        page = self.file.StyleFamilies.getByName("PageStyles").getByName(self.sheet.PageStyle)
        page.Width, page.Height, page.PrintGrid, page.PrintHeaders = 70000, 12000, True, True
        self.save_as(path, {"FilterName": "calc_pdf_Export"})

    def close(self):
        self.file.close(True)


desktop = connect(sys.argv[1])
documents = {}
for line in sys.stdin:
    method, path, *arguments = json.loads(line)
    try:
        reply = {"result": getattr(documents.setdefault(path, Document()), method)(*arguments)}
    except Exception as error:
        reply = {"error": repr(error)}
    print(json.dumps(reply), flush=True)
