/**
 * Replaces Erlang's port mapper, `epmd`, which listens on ::1 whatever address it is given. Nodes register their ports
 * here, and look up those of others. Each request begins with its length in two bytes, followed by its kind.
 */
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';

const KINDS = { register: 120, registered: 118, lookUp: 122, found: 119 };
const LENGTH_BYTES = 2;
/** The offset of the name's length in a registration. */
const NAME_AT = 8;

export async function startPortMapper(port: number): Promise<Server> {
  const registrations = new Map<string, Buffer>();
  /** Distinguishes a restarted node from its predecessor. Erlang reserves the numbers below 4. */
  let creation = 4;
  const answer = (socket: Socket, kind: number | undefined, body: Buffer): void => {
    if (kind === KINDS.register) {
      const nameStart = NAME_AT + LENGTH_BYTES;
      registrations.set(body.toString('utf8', nameStart, nameStart + body.readUInt16BE(NAME_AT)), body);
      const reply = Buffer.of(KINDS.registered, 0, 0, 0, 0, 0);
      reply.writeUInt32BE(creation++, 2);
      socket.write(reply);
    } else if (kind === KINDS.lookUp) {
      const found = registrations.get(String(body));
      socket.end(found === undefined ? Buffer.of(KINDS.found, 1) : Buffer.concat([Buffer.of(KINDS.found, 0), found]));
    } else socket.end();
  };
  const server = createServer((socket) => {
    let request = Buffer.alloc(0);
    // A killed node resets its connection.
    socket.on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      request = Buffer.concat([request, chunk]);
      if (request.length > LENGTH_BYTES && request.length === LENGTH_BYTES + request.readUInt16BE())
        answer(socket, request[LENGTH_BYTES], request.subarray(LENGTH_BYTES + 1));
    });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}
