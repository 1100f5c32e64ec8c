"""Imitates logind on the bus at argv[1]. Node cannot do this, because a lock is a file descriptor sent over the bus.

Prints `ready`, then `inhibit WHAT MODE` for each request and `release WHAT` when its descriptor is closed. A line on standard
input announces a shutdown.
"""
import os
import sys
import threading

from jeepney import DBusAddress, HeaderFields, MessageType, new_error, new_method_return, new_signal
from jeepney.bus_messages import message_bus
from jeepney.io.blocking import open_dbus_connection

MANAGER = DBusAddress('/org/freedesktop/login1', interface='org.freedesktop.login1.Manager')


def report(line):
    os.write(1, f'{line}\n'.encode())


def await_release(descriptor, what):
    os.read(descriptor, 1)
    report(f'release {what}')


def announce_shutdown():
    if sys.stdin.readline():
        bus.send(new_signal(MANAGER, 'PrepareForShutdown', 'b', (True,)))


bus = open_dbus_connection(sys.argv[1], enable_fds=True)
bus.send_and_get_reply(message_bus.RequestName('org.freedesktop.login1'))
threading.Thread(target=announce_shutdown, daemon=True).start()
report('ready')
while True:
    call = bus.receive()
    if call.header.message_type != MessageType.method_call:
        continue
    method = call.header.fields[HeaderFields.member]
    if method == 'Inhibit':
        what, _who, _why, mode = call.body
        watched, lock = os.pipe()
        bus.send(new_method_return(call, 'h', (lock,)))
        os.close(lock)
        report(f'inhibit {what} {mode}')
        threading.Thread(target=await_release, args=(watched, what), daemon=True).start()
    else:
        bus.send(new_error(call, 'org.freedesktop.DBus.Error.UnknownMethod'))
