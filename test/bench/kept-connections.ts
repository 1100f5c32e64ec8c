/**
 * A minimal HTTP/1.1 client: one request at a time per keep-alive connection, and only responses with a
 * `Content-Length`. The client shares the CPU with the members, and node:http's client costs twice as much.
 */
import { connect, type Socket } from 'node:net';

export interface HttpAnswer {
  readonly status: number;
  /** The status line and the headers. */
  readonly head: string;
  readonly body: Buffer;
}

interface Call {
  readonly request: Buffer;
  /** @param status `undefined` if the connection closed before a response began. */
  readonly answered: (status: number | undefined, head: string, body: Buffer) => void;
}

const STATUS_AT = 'HTTP/1.1 '.length;
const STATUS_CHARS = 3;
const HEAD_END = Buffer.from('\r\n\r\n');

/** Counts the successes in a batch's answer without parsing it, as the client of etcd decodes no answers either. */
export function countIn(body: Buffer, text: string): number {
  const bytes = Buffer.from(text);
  let count = 0;
  for (let at = body.indexOf(bytes); at >= 0; at = body.indexOf(bytes, at + 1)) count += 1;
  return count;
}

/** A pool of keep-alive connections to one member. */
export class KeptConnections {
  readonly #port: number;
  readonly #idle: Connection[] = [];
  readonly #all = new Set<Connection>();

  constructor(port: number) {
    this.#port = port;
  }

  call(request: Buffer): Promise<HttpAnswer> {
    const kept = this.#idle.pop();
    const connection = kept ?? this.#open();
    return new Promise((resolve, reject) => {
      connection.send({
        request,
        answered: (status, head, body) => {
          if (status !== undefined) {
            this.#idle.push(connection);
            resolve({ status, head, body });
          } else if (kept === undefined) reject(new Error('a member closed the connection without an answer'));
          // The server closed the idle connection just as the request was sent, so retry.
          else this.call(request).then(resolve, reject);
        },
      });
    });
  }

  close(): void {
    for (const connection of this.#all) connection.close();
  }

  #open(): Connection {
    const connection = new Connection(connect(this.#port, '127.0.0.1'), () => {
      this.#all.delete(connection);
      const at = this.#idle.indexOf(connection);
      if (at >= 0) this.#idle.splice(at, 1);
    });
    this.#all.add(connection);
    return connection;
  }
}

class Connection {
  readonly #socket: Socket;
  #call: Call | undefined;
  /** The bytes of an incomplete response header. */
  #head: Buffer | undefined;
  #status = 0;
  #headText = '';
  #chunks: Buffer[] = [];
  #missingBytes = 0;

  constructor(socket: Socket, closed: () => void) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#take(chunk));
    // The `close` event that follows handles the failure.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      closed();
      this.#end(undefined);
    });
  }

  send(call: Call): void {
    this.#call = call;
    this.#socket.write(call.request);
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(chunk: Buffer): void {
    if (this.#missingBytes > 0) {
      this.#missingBytes -= chunk.length;
      this.#chunks.push(chunk);
    } else if (!this.#begin(this.#head === undefined ? chunk : Buffer.concat([this.#head, chunk]))) return;
    if (this.#missingBytes === 0) this.#end(this.#status);
  }

  /** @returns whether the header is complete. */
  #begin(bytes: Buffer): boolean {
    const headBytes = bytes.indexOf(HEAD_END);
    this.#head = headBytes < 0 ? bytes : undefined;
    if (headBytes < 0) return false;
    const head = bytes.toString('latin1', 0, headBytes);
    this.#headText = head;
    this.#status = Number(head.slice(STATUS_AT, STATUS_AT + STATUS_CHARS));
    const bodyBytes = Number(/\ncontent-length: *(\d+)/i.exec(head)?.[1]);
    if (Number.isNaN(bodyBytes)) throw new Error(`an answer without a length: ${head}`);
    const start = bytes.subarray(headBytes + HEAD_END.length);
    this.#chunks = [start];
    this.#missingBytes = bodyBytes - start.length;
    return true;
  }

  #end(status: number | undefined): void {
    const call = this.#call;
    this.#call = undefined;
    const [first] = this.#chunks;
    call?.answered(
      status,
      this.#headText,
      first !== undefined && this.#chunks.length === 1 ? first : Buffer.concat(this.#chunks),
    );
  }
}
