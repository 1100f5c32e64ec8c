/**
 * A firewall that `SampleMember` preloads into a member's process with `--import`. During a cut it destroys every TCP
 * connection except those to the member's HTTP port. It needs no privileges and no support from the member, which sees
 * only failing sockets. A proxy would not do, because members learn each other's direct addresses by gossip.
 */
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { isMainThread } from 'node:worker_threads';

const openPort = Number(process.env['FIREWALL_OPEN_PORT']);
let isCut = process.env['FIREWALL_IS_CUT'] === 'true';
const sockets = new Set<Socket>();

function drop(socket: Socket): void {
  socket.on('error', () => undefined);
  socket.destroy(Object.assign(new Error('The network is unreachable.'), { code: 'ENETUNREACH' }));
}

function filter(socket: Socket): void {
  if (isCut) return drop(socket);
  sockets.add(socket);
  socket.once('close', () => sockets.delete(socket));
}

subscribe('net.server.socket', (message) => {
  const { socket } = message as { socket: Socket };
  // The command line's Unix socket or named pipe has no port.
  if (socket.localPort !== undefined && socket.localPort !== openPort) filter(socket);
});
subscribe('net.client.socket', (message) => {
  const { socket } = message as { socket: Socket };
  // Only TCP sockets emit this event. Node still uses the socket's handle after emitting it.
  socket.once('connectionAttempt', () => process.nextTick(filter, socket));
});

// Worker threads inherit `--import`, but not the channel to the parent.
if (isMainThread) {
  process.on('message', (message) => {
    isCut = message === true;
    if (isCut) for (const socket of sockets) drop(socket);
    process.send?.('applied');
  });
  // A member must not outlive its parent, even if the parent was killed.
  const terminate = (): void => void process.kill(process.pid, 'SIGTERM');
  process.on('disconnect', terminate);
  if (!process.connected) terminate();
  process.channel?.unref();
}
