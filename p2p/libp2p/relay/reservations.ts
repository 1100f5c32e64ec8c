/**
 * Keeps a reservation at each relay of the team that is connected directly.
 *
 * The reservation client of @libp2p/circuit-relay-v2 is not used: it schedules renewals by comparing the relay's wall
 * clock with its own, so a wrong clock loses the reservation. This one renews by monotonic time.
 */
import type { Connection, Stream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import { ByteReader } from '../../bytes/byte-reader.ts';
import type { MemberId } from '../../types.ts';
import { DIAL_TIMEOUT_MS, RESERVE_AGAIN_MS } from '../limits.ts';
import { reasonOf } from '../log.ts';
import type { NetLog } from '../log.ts';
import { HOP_PROTOCOL } from './protocols.ts';

/** A length-prefixed `HopMessage { type: RESERVE }`. */
const RESERVE = Uint8Array.of(2, 0x08, 0);
/** The protobuf key of `HopMessage.status`, and its value for success. */
const STATUS_KEY = 0x28;
const STATUS_OK = 100;
const LENGTH_DELIMITED = 2;
const ANSWER_BYTES_MAX = 16 * 1024;
/** A reservation survives two failed renewals. */
const RENEWALS_PER_LIFETIME = 4;

export interface ReservationsInit {
  readonly lifetimeMs: number;
  readonly nowMs: () => number;
  /** Asks for a call of `tick`. */
  readonly requestTick: (delayMs?: number) => void;
  readonly log: NetLog;
  /** Called when a reservation is gained, but not when it is renewed. */
  readonly onReserved: () => void;
}

interface Reservation {
  readonly connection: Connection;
  state: 'asking' | 'held' | 'refused';
  dueMs: number;
}

export class RelayReservations {
  readonly #init: ReservationsInit;
  readonly #byRelay = new Map<MemberId, Reservation>();

  constructor(init: ReservationsInit) {
    this.#init = init;
  }

  stateAt(relay: MemberId): Reservation['state'] | undefined {
    return this.#byRelay.get(relay)?.state;
  }

  /** The connections to the relays that granted a reservation. */
  carriers(): readonly Connection[] {
    return [...this.#byRelay.values()].flatMap(({ state, connection }) => (state === 'held' ? connection : []));
  }

  /** @param connections The current direct connection to each relay. */
  tick(connections: readonly Connection[]): void {
    for (const [relay, { connection }] of this.#byRelay)
      if (!connections.includes(connection)) this.#byRelay.delete(relay);
    for (const connection of connections) {
      const relay = connection.remotePeer.toString();
      const reservation = this.#byRelay.get(relay) ?? { connection, state: 'asking', dueMs: 0 };
      this.#byRelay.set(relay, reservation);
      const waitMs = reservation.dueMs - this.#init.nowMs();
      if (waitMs > 0) this.#init.requestTick(waitMs);
      else void this.#renew(relay, reservation);
    }
  }

  async #renew(relay: MemberId, reservation: Reservation): Promise<void> {
    const { lifetimeMs, nowMs, log, onReserved } = this.#init;
    const before = reservation.state;
    reservation.dueMs = Number.POSITIVE_INFINITY;
    try {
      await requestRelayReservation(reservation.connection);
      reservation.state = 'held';
      reservation.dueMs = nowMs() + lifetimeMs / RENEWALS_PER_LIFETIME;
      log.debug({ relay }, 'A relay granted a reservation.');
      if (before !== 'held') onReserved();
    } catch (error) {
      reservation.state = 'refused';
      reservation.dueMs = nowMs() + RESERVE_AGAIN_MS;
      if (before !== 'refused') log.info({ relay, reason: reasonOf(error) }, 'A relay granted no reservation.');
    }
    this.#init.requestTick(reservation.dueMs - nowMs());
  }
}

/** @throws unless the relay grants a reservation. */
export async function requestRelayReservation(connection: Connection): Promise<void> {
  const signal = AbortSignal.timeout(DIAL_TIMEOUT_MS);
  const stream = await connection.newStream(HOP_PROTOCOL, { signal });
  const abort = (): void => stream.abort(new Error('The relay did not answer.'));
  signal.addEventListener('abort', abort);
  try {
    stream.send(RESERVE);
    const status = statusOf(await readMessage(stream));
    if (status !== STATUS_OK) throw new Error(`The relay answered with status ${status}.`);
  } finally {
    signal.removeEventListener('abort', abort);
    await stream.close({ signal }).catch(abort);
  }
}

async function readMessage(stream: Stream): Promise<Uint8Array> {
  const received = new Uint8ArrayList();
  for await (const chunk of stream) {
    received.append(chunk);
    if (received.byteLength > ANSWER_BYTES_MAX) break;
    try {
      return new ByteReader(received.subarray()).bytes(ANSWER_BYTES_MAX);
    } catch {
      // The message is incomplete.
    }
  }
  throw new Error('The relay sent no answer.');
}

/** Every field of a `HopMessage` is a varint or length-delimited. */
function statusOf(message: Uint8Array): number {
  const reader = new ByteReader(message);
  while (reader.left > 0) {
    const key = reader.varint();
    const value = reader.varint();
    if (key === STATUS_KEY) return value;
    if (key % 8 === LENGTH_DELIMITED) reader.raw(value);
  }
  return 0;
}
