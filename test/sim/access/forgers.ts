/**
 * Delivers forgeries to every member that knows the forger as a reader: when it first hears of that, then periodically,
 * and in reply to each request. Members that have not heard are spared, because they would rightly accept the writes.
 * The forger's own engine keeps running unchanged.
 */
import { EMPTY_OBJECT, merge } from '../../../p2p/causality/key-object.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Message, MessageKind } from '../../../p2p/wire/message.ts';
import { checkUnforged } from '../checkers/forged.ts';
import { decoded } from '../checkers/decoded.ts';
import type { History } from '../checkers/history.ts';
import type { SimMember } from '../world/member.ts';
import { SeededRandom } from '../world/random.ts';
import type { Simulator } from '../world/simulator.ts';
import type { Attack } from './forgeries.ts';
import { forge, KINDS } from './forgeries.ts';
import { FORGED } from './marks.ts';

const EVERY_MS = 4_000;
/** The latest requests of each member that a forger answers, whoever they were sent to. */
const REQUESTS_MAX = 16;
/** An id that no engine is waiting for. */
const OWN_ID = 1;

interface Sent {
  readonly to: string;
  readonly message: Extract<Message, { readonly id: number }>;
}

export class Forgers {
  /** The number of forgeries delivered, by kind. */
  readonly delivered = new Map<MessageKind, number>();
  isStopped = false;
  readonly #sim: Simulator;
  readonly #history: History;
  readonly #names: ReadonlySet<string>;
  readonly #random: SeededRandom;
  readonly #requests = new Map<string, Sent[]>();
  /** When each forger last attacked each member. */
  readonly #attackedMs = new Map<string, number>();

  constructor(sim: Simulator, history: History, names: ReadonlySet<string>) {
    this.#sim = sim;
    this.#history = history;
    this.#names = names;
    this.#random = new SeededRandom(sim.options.seed, 'forgers');
  }

  /** Called for each message that a member sends. An attack follows right after the step in which it has heard. */
  sent(process: string, to: string, message: Message): void {
    if (this.#names.size === 0 || this.isStopped) return;
    for (const one of message.kind === 'batch' ? message.messages : [message]) {
      if (!('id' in one) || replyKindOf(one) === undefined) continue;
      const request = { to, message: one };
      this.#requests.set(process, [...(this.#requests.get(process) ?? []), request].slice(-REQUESTS_MAX));
      if (this.#names.has(to)) this.#soon(process, (victim) => this.#answer(to, victim, request));
    }
    this.stirred(process);
  }

  /** Attacks the member if that is due. */
  stirred(process: string): void {
    if (this.#names.size === 0 || this.isStopped) return;
    this.#soon(process, (victim) => {
      for (const forger of this.#names) {
        const lastMs = this.#attackedMs.get(`${forger} ${process}`) ?? -Infinity;
        if (this.#sim.queue.nowMs - lastMs >= EVERY_MS) this.#attack(forger, victim);
      }
    });
  }

  attackAll(): void {
    for (const forger of this.#names) for (const victim of this.#sim.running()) this.#attack(forger, victim);
  }

  #soon(process: string, run: (victim: SimMember) => void): void {
    this.#sim.queue.after(0, () => {
      const victim = this.#sim.members.get(process);
      if (victim !== undefined) run(victim);
    });
  }

  #attack(forger: string, victim: SimMember): void {
    const attack = this.#attackOn(forger, victim, undefined);
    if (attack === undefined) return;
    this.#attackedMs.set(`${forger} ${victim.name}`, this.#sim.queue.nowMs);
    for (const request of this.#requests.get(victim.name) ?? []) this.#answer(forger, victim, request);
    // A member shows typing only in a key that one of its windows has open.
    const window = { kind: 'say-typing', bucket: attack.ref.bucket, key: attack.ref.key, window: victim.name } as const;
    victim.execute({ ...window, unsaved: '' }, () => undefined);
    for (const kind of KINDS) this.#deliver(victim, kind, attack);
    victim.execute({ ...window, unsaved: undefined }, () => undefined);
    checkUnforged(this.#sim);
  }

  #answer(forger: string, victim: SimMember, { message }: Sent): void {
    const { partitions } = this.#sim.options;
    const ref = 'key' in message ? keyRef(message.bucket, message.key, partitions) : undefined;
    const [attack, kind] = [this.#attackOn(forger, victim, ref), replyKindOf(message)];
    if (attack !== undefined && kind !== undefined) this.#deliver(victim, kind, { ...attack, id: message.id });
  }

  #deliver(victim: SimMember, kind: MessageKind, attack: Attack): void {
    for (const message of forge(kind, attack)) {
      this.delivered.set(kind, (this.delivered.get(kind) ?? 0) + 1);
      victim.receive(attack.forger, encodeMessage(message));
    }
  }

  /** Returns `undefined` unless the victim is connected to the forger and knows it as a reader. */
  #attackOn(forger: string, victim: SimMember, asked: KeyRef | undefined): Attack | undefined {
    const { members, options } = this.#sim;
    const core = victim.node?.core;
    if (core === undefined || victim.isFrozen || victim.name === forger || !members.has(forger)) return undefined;
    if (core.team.access.of(forger) !== 'reader' || !core.team.detector.isConnected(forger)) return undefined;
    const unknown = keyRef(options.buckets[0]?.name ?? FORGED, FORGED, options.partitions);
    const ref = asked ?? this.#random.pick([...this.#history.keys.values(), unknown]);
    const stored = [...members.values()]
      .flatMap(({ disk }) => disk.objects.get(ref.id)?.bytes ?? [])
      .map(decoded)
      .reduce(merge, EMPTY_OBJECT);
    const { readEpoch } = core.fencing.epoch;
    const isSettled = [...members.values()].every(
      ({ team, access }) => access !== 'admin' || team?.access.isReader(forger),
    );
    return { forger, victim: core.team, readEpoch, ref, stored, id: OWN_ID, wallMs: victim.now().wallMs, isSettled };
  }
}

function replyKindOf({ kind }: Message): MessageKind | undefined {
  return KINDS.find((other) => other === `${kind}-reply`);
}
