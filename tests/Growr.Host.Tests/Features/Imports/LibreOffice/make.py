#!/usr/bin/python3
"""Has LibreOffice save each list as xlsx and xls, with both date systems, and writes what it shows to NAME.csv.

Needs Debian's libreoffice-calc and python3-uno. The files here are from LibreOffice 7.4.
"""
import csv
import datetime
import os
import pathlib
import subprocess
import tempfile
import time

import uno
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException
from com.sun.star.lang import Locale
from com.sun.star.sheet import TableFilterField
from com.sun.star.sheet.FilterOperator import NOT_EQUAL
from com.sun.star.table.TableOrientation import ROWS
from com.sun.star.util import Date

HERE = pathlib.Path(__file__).resolve().parent
FILTERS = {"xlsx": "Calc MS Excel 2007 XML", "xls": "MS Excel 97"}
FIRST_DAYS = {"1900": datetime.date(1899, 12, 30), "1904": datetime.date(1904, 1, 1)}
DAY = "YYYY-MM-DD"
MONEY = "#,##0.00"
ACCOUNTING = '_-* #,##0.00_-;-* #,##0.00_-;_-* "-"??_-;_-@_-'
day = datetime.date.fromisoformat

# Each list has its columns with their formats, and five rows. A filter on the first column hides the second row, a
# collapsed group the third, and a person the fourth. A hidden sheet has the fourth row once more.
LISTS = {
    "members": (
        {"Name": "General", "Member number": "00000", "Phone": "0000000000", "Member since": "D MMM YYYY"},
        [
            ['="Amina"&" Otieno"', 105, 722000105, day("2021-05-20")],
            ["Barasa Wafula", 106, 722000106, day("2022-01-31")],
            ["Chebet Rono", 107, 722000107, day("2023-03-04")],
            ["Daudi Mwangi", 108, 722000108, day("2023-04-03")],
            ["Esther Njeri", "=B2+4", 722000109, day("2024-02-29")],
        ],
    ),
    "loans": (
        {
            "Member number": "00000", "Loan number": '"L-"0000', "Loan amount": "[$KES] #,##0", "Paid out on": DAY,
            "Number of instalments": "0", "Principal owed": ACCOUNTING, "Interest rate per year": '0"%"',
            "Next due date": "[$-809]DD MMMM YYYY",
        },
        [
            [105, 1, 13000, day("2026-11-15"), 12, "=C2-C2/12", 7, "=EDATE(D2;2)"],
            [106, 2, 20000, day("2026-10-15"), 12, 15000, 9, day("2027-01-15")],
            [107, 3, 30000, day("2026-09-15"), 12, 25000, 9, day("2027-01-15")],
            [108, 4, 40000, day("2026-08-15"), 12, 35000, 9, day("2027-01-15")],
            [109, 5, 50000, day("2026-02-15"), 12, ("=C6-49166.67", MONEY), (0.185, "0.0%"), day("2027-02-15")],
        ],
    ),
    "repayments": (
        {"Name": "General", "Member number": "0000", "Amount": "#,##0.00;[RED](#,##0.00)"},
        [
            ["Amina Otieno", 12, "=13000/12"],
            ["Chebet Rono", 14, 500],
            ["David Kamau", 15, 700],
            ["Amina Otieno", 12, 1000],
            ["Barasa Wafula", 13, "=1800-1083.33"],
        ],
    ),
    "guarantors": (
        {"Loan number": '"L-"0000', "Guarantor number": "00000", "Amount guaranteed": '#,##0"/="'},
        [[1, 109, "=13000/3"], [2, 105, 5000], [3, 105, 6000], [4, 105, 7000], [5, 105, "=50000*0.35"]],
    ),
    "collateral": (
        {
            "Loan number": '"L-"0000', "Kind": "General", "Identifier": "General", "Value": '"Ksh "#,##0.00',
            "Cover": "0%", "Valued on": "MMM D, YYYY",
        },
        [
            [1, "Vehicle", '=UPPER("kda 123a")', "=250000/3", 0.6, day("2026-11-01")],
            [2, "Land", "KISII/1", 90000, 0.5, day("2026-10-01")],
            [3, "Land", "KISII/2", 90000, 0.5, day("2026-09-01")],
            [4, "Land", "KISII/3", 90000, 0.5, day("2026-08-01")],
            [5, "Equipment", (356938035643809, "0"), 120000, "=2/3", day("2026-02-01")],
        ],
    ),
    "statement": (
        {"Reference": "000000", "Date": DAY, "Amount": "#,##0.00;[RED]-#,##0.00", "Balance": ACCOUNTING},
        [
            [4711, day("2026-12-01"), "=ROUND(13000/12;2)", "=C2"],
            [4712, day("2026-12-02"), -500, "=D2+C3"],
            [4713, day("2026-12-03"), "=50000-49166.67", "=D3+C4"],
            [4714, day("2026-12-04"), 1000, "=D4+C5"],
            [4715, day("2026-12-05"), "=-100/3", "=D5+C6"],
        ],
    ),
}


def options(**values):
    return tuple(PropertyValue(Name=name, Value=value) for name, value in values.items())


def fill(book, sheet, columns, rows, first_day):
    english = Locale("en", "US", "")
    for x, (heading, usual) in enumerate(columns.items()):
        sheet.getCellByPosition(x, 0).String = heading
        sheet.Columns.getByIndex(x).Width = 5000
        for y, row in enumerate(rows, 1):
            value, code = row[x] if isinstance(row[x], tuple) else (row[x], usual)
            cell = sheet.getCellByPosition(x, y)
            cell.NumberFormat = book.NumberFormats.addNewConverted(code, english, english)
            cell.Formula = str((value - first_day).days if isinstance(value, datetime.date) else value)


def hide(sheet, width):
    table = sheet.getCellRangeByPosition(0, 0, width - 1, 5)
    left_out = sheet.getCellByPosition(0, 2)
    condition = TableFilterField()
    condition.Operator = NOT_EQUAL
    condition.IsNumeric = left_out.Value != 0
    condition.NumericValue = left_out.Value
    condition.StringValue = left_out.String
    descriptor = table.createFilterDescriptor(True)
    descriptor.ContainsHeader = True
    descriptor.setFilterFields((condition,))
    table.filter(descriptor)
    group = sheet.getCellRangeByPosition(0, 3, 0, 3).RangeAddress
    sheet.group(group, ROWS)
    sheet.hideDetail(group)
    sheet.Rows.getByIndex(4).IsVisible = False


def save(desktop, path, columns, rows, first_day):
    book = desktop.loadComponentFromURL("private:factory/scalc", "_blank", 0, options(Hidden=True))
    book.NullDate = Date(first_day.day, first_day.month, first_day.year)
    book.Sheets.insertNewByName("Last month", 1)
    sheet, earlier = book.Sheets.getByIndex(0), book.Sheets.getByIndex(1)
    fill(book, sheet, columns, rows, first_day)
    fill(book, earlier, columns, rows[3:4], first_day)
    hide(sheet, len(columns))
    earlier.IsVisible = False
    book.storeToURL(path.as_uri(), options(FilterName=FILTERS[path.suffix[1:]]))
    book.close(True)


def shown(desktop, path, width, with_hidden_rows):
    """The texts of the cells, after LibreOffice has opened the saved file again."""
    book = desktop.loadComponentFromURL(path.as_uri(), "_blank", 0, options(Hidden=True))
    lines = [
        [sheet.getCellByPosition(x, y).String for x in range(width)]
        for sheet in book.Sheets if sheet.IsVisible
        for y in range(6) if with_hidden_rows or sheet.Rows.getByIndex(y).IsVisible
    ]
    book.close(True)
    return lines


def connect(pipe):
    context = uno.getComponentContext()
    resolver = context.ServiceManager.createInstanceWithContext("com.sun.star.bridge.UnoUrlResolver", context)
    for _ in range(120):
        try:
            office = resolver.resolve(f"uno:{pipe};urp;StarOffice.ComponentContext")
            return office.ServiceManager.createInstanceWithContext("com.sun.star.frame.Desktop", office)
        except NoConnectException:
            time.sleep(0.5)
    raise TimeoutError("LibreOffice did not start.")


def make(desktop, name, columns, rows):
    views = []
    for year, first_day in FIRST_DAYS.items():
        for ending in FILTERS:
            path = HERE / f"{name}-{year}.{ending}"
            save(desktop, path, columns, rows, first_day)
            views.append(shown(desktop, path, len(columns), with_hidden_rows=name == "statement"))
    assert all(view == views[0] for view in views), views
    with open(HERE / f"{name}.csv", "w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows(views[0])


def main():
    pipe = f"pipe,name=growr{os.getpid()}"
    with tempfile.TemporaryDirectory() as profile:
        command = ["soffice", "--headless", f"--accept={pipe};urp;", f"-env:UserInstallation=file://{profile}"]
        with subprocess.Popen(command):
            desktop = connect(pipe)
            try:
                for name, (columns, rows) in LISTS.items():
                    make(desktop, name, columns, rows)
            finally:
                desktop.terminate()


main()
