/**
 * Finds members in the local network by multicast DNS (RFC 6762), on each interface, over IPv4 and IPv6. A socket
 * hears an interface only once it has joined the group there, and the system ends that in silence when
 * an adapter goes, or the machine sleeps. So it listens to itself: each question comes back by every
 * interface on which it can hear, and where one does not, or the interfaces have changed, the socket
 * is made anew.
 *
 *     every 10 s   question ──▶ group ──▶ others answer to the group
 *                       ▲─────────┘ heard by itself, or deaf there
 */
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import type { RemoteInfo, Socket } from 'node:dgram';
import { isDeepStrictEqual } from 'node:util';
import { addressesToTell } from '../membership/listen-addresses.ts';
import type { MemberId } from '../types.ts';
import { reasonOf } from './log.ts';
import type { NetLog } from './log.ts';
import { currentEndpoints } from './mdns-endpoints.ts';
import type { Endpoint } from './mdns-endpoints.ts';
import { decodeSpoken, encodeAnswer, encodeQuestion } from './mdns-message.ts';

export interface MdnsInit {
  readonly service: string;
  /** Where this member listens; none: it asks and tells nothing of itself. */
  readonly addresses: () => readonly string[];
  /** What is told beside the addresses. */
  readonly texts?: readonly string[];
  readonly onFound: (member: MemberId, addresses: readonly string[], texts: readonly string[]) => void;
  /** Every 10 s unless given; more than what `HEARD_WITHIN_MS` says. */
  readonly askEveryMs?: number;
  readonly log: NetLog;
}

const GROUPS = { udp4: '224.0.0.251', udp6: 'ff02::fb' } as const;
const PORT = 5_353;
const ASK_EVERY_MS = 10_000;
/** How soon a cable that was put in is noticed. */
const LOOK_EVERY_MS = 1_000;
/** A question comes back within a millisecond; a busy machine needs longer to take it. */
const HEARD_WITHIN_MS = 2_000;
/** RFC 6762, 6: nothing is told to the group more often. */
const TELL_EVERY_MS = 1_000;
/** A tunnel carries no multicast, and a firewall may keep it out: then a new socket is as deaf. */
const REOPEN_EVERY_MS = 30_000;
const TTL = 255;

export class Mdns {
  readonly #init: MdnsInit;
  readonly #name = randomBytes(8).toString('hex');
  readonly #timer: NodeJS.Timeout;
  readonly #sockets = new Map<Endpoint['type'], Socket>();
  #endpoints: readonly Endpoint[] = [];
  #asked: Question = { atMs: Number.NEGATIVE_INFINITY, isChecked: true, heard: new Set() };
  #deaf: readonly Endpoint[] = [];
  #openedMs = 0;
  #toldMs = Number.NEGATIVE_INFINITY;
  #telling: NodeJS.Timeout | undefined;
  /** The last message of the socket: by which interface one leaves is set for all, so they go one by one. */
  #sending: Promise<unknown> = Promise.resolve();

  constructor(init: MdnsInit) {
    this.#init = init;
    this.#timer = setInterval(() => this.#look(), LOOK_EVERY_MS);
    this.#timer.unref();
    this.#look();
  }

  /** Addresses of this machine's interfaces on which nothing can be heard by either IP version. */
  get deaf(): readonly string[] {
    const hearing = new Set(
      this.#endpoints.filter((endpoint) => !this.#isDeaf(endpoint)).map(({ adapter }) => adapter),
    );
    return this.#deaf.filter(({ adapter }) => !hearing.has(adapter)).map(({ address }) => address);
  }

  stop(): void {
    clearInterval(this.#timer);
    clearTimeout(this.#telling);
    this.#close();
  }

  #look(): void {
    const present = currentEndpoints();
    const agoMs = performance.now() - this.#asked.atMs;
    if (!isDeepStrictEqual(present, this.#endpoints)) {
      this.#open(present);
      this.#ask();
    } else if (!this.#asked.isChecked && agoMs >= HEARD_WITHIN_MS) {
      this.#check();
    } else if (agoMs >= (this.#init.askEveryMs ?? ASK_EVERY_MS)) {
      const isOld = performance.now() - this.#openedMs >= REOPEN_EVERY_MS;
      const hasFailed = present.some(({ type }) => !this.#sockets.has(type));
      if (hasFailed || (this.#deaf.length > 0 && isOld)) this.#open(present);
      this.#ask();
    }
  }

  #check(): void {
    const deaf = this.#endpoints.filter(({ address }) => !this.#asked.heard.has(address));
    const isKnown = deaf.every((endpoint) => this.#isDeaf(endpoint));
    this.#asked.isChecked = true;
    this.#deaf = deaf;
    if (isKnown) return;
    this.#init.log.info(
      { deaf: deaf.map(({ address }) => address) },
      'mDNS hears nothing on an interface: its socket is made anew.',
    );
    this.#open(this.#endpoints);
    this.#ask();
  }

  #isDeaf({ address }: Endpoint): boolean {
    return this.#deaf.some((endpoint) => endpoint.address === address);
  }

  #ask(): void {
    this.#asked = { atMs: performance.now(), isChecked: false, heard: new Set() };
    this.#send(encodeQuestion(this.#init.service, this.#name));
  }

  #receive(message: Uint8Array, from: RemoteInfo): void {
    const spoken = decodeSpoken(this.#init.service, message);
    if (spoken === undefined) return;
    if (spoken.by === this.#name) this.#asked.heard.add(from.address.replace(/%.*/, ''));
    else if (spoken.kind === 'question') this.#tellSoon();
    else if (spoken.member !== undefined) this.#init.onFound(spoken.member, spoken.addresses, spoken.texts);
  }

  /** One answer is for all who ask within a second. */
  #tellSoon(): void {
    const waitMs = Math.max(0, this.#toldMs + TELL_EVERY_MS - performance.now());
    this.#telling ??= setTimeout(() => {
      this.#telling = undefined;
      this.#toldMs = performance.now();
      const addresses = addressesToTell(this.#init.addresses());
      if (addresses.length > 0) this.#send(encodeAnswer(this.#init.service, this.#name, addresses, this.#init.texts));
    }, waitMs).unref();
  }

  #open(endpoints: readonly Endpoint[]): void {
    this.#close();
    this.#endpoints = endpoints;
    this.#openedMs = performance.now();
    const types = new Set(endpoints.map(({ type }) => type));
    this.#sending = Promise.all(
      [...types].map((type) =>
        this.#bind(
          type,
          endpoints.filter((endpoint) => endpoint.type === type),
        ),
      ),
    );
  }

  /** Resolves when the socket has joined its group on these endpoints, or has failed. */
  #bind(type: Endpoint['type'], endpoints: readonly Endpoint[]): Promise<void> {
    const socket = createSocket({ type, reuseAddr: true, ipv6Only: type === 'udp6' });
    this.#sockets.set(type, socket);
    socket.on('message', (message, from) => this.#receive(message, from));
    return new Promise((resolve) => {
      socket.on('error', (error) => {
        this.#init.log.info({ reason: reasonOf(error) }, 'mDNS failed; it is tried again.');
        if (this.#sockets.get(type) === socket && this.#sockets.delete(type)) socket.close();
        resolve();
      });
      socket.bind(PORT, () => {
        for (const endpoint of endpoints) this.#join(socket, endpoint);
        resolve();
      });
    });
  }

  #join(socket: Socket, { type, address, selector }: Endpoint): void {
    try {
      socket.setMulticastTTL(TTL);
      socket.addMembership(GROUPS[type], selector);
    } catch (error) {
      this.#init.log.info({ address, reason: reasonOf(error) }, 'mDNS cannot be heard on an interface.');
    }
  }

  #send(message: Uint8Array): void {
    const [sockets, endpoints] = [new Map(this.#sockets), this.#endpoints];
    this.#sending = this.#sending.then(async () => {
      for (const endpoint of endpoints) {
        const socket = sockets.get(endpoint.type);
        if (socket !== undefined && socket === this.#sockets.get(endpoint.type))
          await sendBy(socket, endpoint, message);
      }
    });
  }

  #close(): void {
    for (const socket of this.#sockets.values()) socket.close();
    this.#sockets.clear();
  }
}

/** The latest one, and the interfaces on which it came back. */
interface Question {
  readonly atMs: number;
  readonly heard: Set<string>;
  isChecked: boolean;
}

/** An interface that cannot send now is passed over: that it hears nothing is noticed. */
async function sendBy(socket: Socket, { type, selector }: Endpoint, message: Uint8Array): Promise<void> {
  try {
    socket.setMulticastInterface(selector);
    await new Promise((resolve) => socket.send(message, PORT, GROUPS[type], resolve));
  } catch {
    // The adapter went a moment ago.
  }
}
