"""Imitates a desktop's notification service, tray and file manager on the bus at argv[1].

Prints `ready`, then `notify [ID, TITLE, BODY]`, `tooltip TEXT` and `reveal URI`, with the values in JSON. An id on standard
input clicks that notification.
"""
import itertools
import json
import os
import sys
import threading

from jeepney import DBusAddress, HeaderFields, MatchRule, MessageType, Properties, new_error, new_method_return, new_signal
from jeepney.bus_messages import message_bus
from jeepney.io.blocking import open_dbus_connection

NOTIFICATIONS = DBusAddress('/org/freedesktop/Notifications', interface='org.freedesktop.Notifications')
ITEM = 'org.kde.StatusNotifierItem'
ANSWERS = {
    'GetServerInformation': ('ssss', ('panel', 'Ringleaf', '1', '1.2')),
    'GetCapabilities': ('as', (['actions', 'body', 'body-markup'],)),
    # Chromium asks for IsStatusNotifierHostRegistered.
    'Get': ('v', (('b', True),)),
    'GetAll': ('a{sv}', ({},)),
    'CloseNotification': (None, ()),
    'RegisterStatusNotifierItem': (None, ()),
    'ShowItems': (None, ()),
}


def report(kind, value):
    os.write(1, f'{kind} {json.dumps(value)}\n'.encode())


def click_notifications():
    for line in sys.stdin:
        bus.send(new_signal(NOTIFICATIONS, 'ActionInvoked', 'us', (int(line), 'default')))


def answer(call):
    method = call.header.fields[HeaderFields.member]
    if method == 'Notify':
        number = next(numbers)
        report('notify', [number, call.body[3], call.body[4]])
        return new_method_return(call, 'u', (number,))
    if method == 'ShowItems':
        report('reveal', call.body[0][0])
    if method in ANSWERS:
        return new_method_return(call, *ANSWERS[method])
    return new_error(call, 'org.freedesktop.DBus.Error.UnknownMethod')


numbers = itertools.count(1)
bus = open_dbus_connection(sys.argv[1])
for name in ('org.freedesktop.Notifications', 'org.kde.StatusNotifierWatcher', 'org.freedesktop.FileManager1'):
    bus.send_and_get_reply(message_bus.RequestName(name))
bus.send_and_get_reply(message_bus.AddMatch(MatchRule(type='signal', interface=ITEM, member='NewToolTip')))
threading.Thread(target=click_notifications, daemon=True).start()
os.write(1, b'ready\n')
while True:
    message = bus.receive()
    kind, fields = message.header.message_type, message.header.fields
    if kind == MessageType.method_call:
        bus.send(answer(message))
    elif kind == MessageType.signal and fields[HeaderFields.member] == 'NewToolTip':
        item = DBusAddress(fields[HeaderFields.path], fields[HeaderFields.sender], ITEM)
        bus.send(Properties(item).get('ToolTip'))
    elif kind == MessageType.method_return:
        _signature, (_icon, _pixmaps, title, _text) = message.body[0]
        report('tooltip', title)
