/**
 * Applies and undoes each kind of fault. Faults never destroy the last copy of any data, since no system could recover
 * it.
 */
import type { SimMember } from './member.ts';
import type { Undo } from './network.ts';
import { isForgotten, isHeldElsewhere, isOwnedElsewhere, isRepairable } from './other-copies.ts';
import type { Simulator } from './simulator.ts';
import type { FaultStep } from '../plans/step.ts';
import type { FaultKind } from '../plans/fault-kinds.ts';

type Cause = (sim: Simulator, step: FaultStep) => Undo;
type Pair = readonly [string, string];

const NOTHING: Undo = () => undefined;
/** A hung process loses its connections after this time, because it does not answer pings. */
const PING_TIMEOUT_MS = 4_000;
const FLAP_MS = 500;
const LINK_DELAY_MS = 50;
/** Longer than a probe's timeout, so that a full queue causes suspicion. */
const LINK_QUEUE_MS = 1_500;

const CAUSES: Readonly<Record<FaultKind, Cause>> = {
  crash: (sim, step) => down(sim, step, (member) => member.crash()),
  'power-loss': (sim, step) => down(sim, step, (member) => member.losePower()),
  stop: (sim, step) => down(sim, step, (member) => member.stop()),
  /** Several members are offline together for a long time. */
  absence: (sim, { who }) => {
    const members = who.map((name) => sim.member(name));
    for (const member of members) member.crash();
    return () => members.forEach((member) => member.start());
  },
  wipe: (sim, step) =>
    down(sim, step, (member) => {
      if (isHeldElsewhere(sim, member)) member.restore(undefined);
    }),
  backup: oldBackup,
  clone: (sim, { who: [name = ''] }) => {
    sim.startClone(name);
    return () => sim.endClone(name);
  },
  partition: (sim, { who }) => sim.network.block(across(groupsOf(who))),
  /** A reaches B and B reaches C, but A does not reach C. */
  bridge: (sim, { who }) => {
    const [left = [], , right = []] = groupsOf(who);
    return sim.network.block(across([left, right]));
  },
  majorities: (sim, { who }) => sim.network.block(distant(who)),
  cut: (sim, { who: [from = '', to = ''] }) => sim.network.mute(from, to),
  clog: (sim, { who: [from = '', to = ''] }) => sim.network.clog(from, to),
  'slow-peer': (sim, { who: [name = ''], amount = 1 }) => sim.network.slow(name, amount),
  'slow-link': (sim, { who: [name = ''], amount = 4_000 }) =>
    sim.network.shape(name, { bytesPerSecond: amount, delayMs: LINK_DELAY_MS, queueMs: LINK_QUEUE_MS }),
  flap,
  'slow-disk': (sim, { who: [name = ''], amount = 20 }) => {
    const { disk } = sim.member(name);
    disk.slowness = amount;
    return () => void (disk.slowness = 1);
  },
  'disk-full': (sim, { who: [name = ''] }) => {
    const { disk } = sim.member(name);
    disk.isFull = true;
    return () => void (disk.isFull = false);
  },
  'read-errors': (sim, { who: [name = ''], amount = 1 }) => {
    const { disk } = sim.member(name);
    disk.readErrors = amount;
    return () => void (disk.readErrors = 0);
  },
  flip: (sim, { who: [name = ''], amount = 1 }) => {
    const member = sim.member(name);
    const keys = [...member.disk.objects.keys()];
    const random = sim.random.fork('flip');
    for (let turn = 0; turn < amount && keys.length > 0; turn += 1) {
      const key = random.pick(keys);
      // Damage only keys that can be repaired. A key restored from a backup may already be gone from all other members.
      if (isRepairable(sim, member, key) && !isForgotten(sim, member, key)) member.disk.flip(key);
    }
    return NOTHING;
  },
  'lost-block': (sim, { who: [name = ''], amount = 1 }) => {
    const member = sim.member(name);
    const random = sim.random.fork(`lost-block ${sim.queue.nowMs}`);
    const { keyIds } = member.disk;
    member.feed({ kind: 'rows-lost' });
    for (let turn = 0; turn < amount && keyIds.length > 0; turn += 1) {
      const key = random.pick(keyIds);
      if (!member.disk.objects.has(key) || isOwnedElsewhere(sim, member, key)) member.disk.lose(key, random);
    }
    return NOTHING;
  },
  pause: (sim, { who: [name = ''] }) => {
    const member = sim.member(name);
    member.freeze();
    sim.queue.after(PING_TIMEOUT_MS, () => {
      if (member.isFrozen) sim.network.lost(name);
    });
    return () => member.thaw(false);
  },
  suspend: (sim, { who: [name = ''], amount = 0 }) => {
    const member = sim.member(name);
    member.freeze();
    sim.network.lost(name);
    return () => {
      member.jump(amount);
      member.thaw(true);
    };
  },
  'clock-jump': (sim, { who: [name = ''], amount = 0 }) => {
    sim.member(name).jump(amount);
    return NOTHING;
  },
};

const LOSSES: ReadonlySet<FaultKind> = new Set(['flip', 'lost-block', 'wipe', 'clone', 'backup']);

/** Tracks the active faults and the time of the last change. */
export class Faults {
  active = 0;
  /** Incremented whenever a fault starts or ends. */
  changes = 0;
  lastChangeMs = 0;
  /** True if any disk has lost rows. */
  hadLosses = false;
  readonly #sim: Simulator;
  readonly #undo = new Set<Undo>();
  #isOver = false;

  constructor(sim: Simulator) {
    this.#sim = sim;
  }

  begin(step: FaultStep): void {
    if (this.#isOver || step.who.some((name) => name !== '/' && !this.#sim.members.has(name))) return;
    this.#sim.trace.add(step.who[0] ?? '', `suffers ${step.kind} ${step.who.join(' ')}`);
    this.#change(1);
    this.hadLosses ||= LOSSES.has(step.kind);
    const undo = CAUSES[step.kind](this.#sim, step);
    this.#undo.add(undo);
    if (step.forMs !== undefined) this.#sim.queue.after(step.forMs, () => this.#end(undo));
  }

  /** Records a change that is not a fault but also takes time to settle. */
  noticeChange(): void {
    this.#change(0);
  }

  /** Ends all active faults. New faults may still start. */
  mend(): void {
    for (const undo of this.#undo) this.#end(undo);
  }

  /** Ends all faults and prevents new ones. */
  heal(): void {
    this.#isOver = true;
    this.#sim.trace.add('', 'heal');
    this.mend();
    this.#sim.network.heal();
    this.#sim.startAll();
  }

  #end(undo: Undo): void {
    if (!this.#undo.delete(undo)) return;
    this.#change(-1);
    undo();
  }

  #change(by: number): void {
    this.active += by;
    this.changes += 1;
    this.lastChangeMs = this.#sim.queue.nowMs;
  }
}

function down(sim: Simulator, { who: [name = ''] }: FaultStep, end: (member: SimMember) => void): Undo {
  const member = sim.member(name);
  end(member);
  return () => member.start();
}

/** Takes a snapshot of the disk and restores it `amount` ms later. */
function oldBackup(sim: Simulator, { who: [name = ''], amount = 0 }: FaultStep): Undo {
  const member = sim.member(name);
  const image = member.disk.image();
  let isOver = false;
  sim.queue.after(amount, () => {
    if (!isOver && isHeldElsewhere(sim, member)) member.restore(image);
  });
  return () => {
    isOver = true;
    member.start();
  };
}

function flap(sim: Simulator, { who: [a = '', b = ''], amount = FLAP_MS }: FaultStep): Undo {
  let undo: Undo | undefined;
  let isOver = false;
  const turn = (): void => {
    if (isOver) return;
    if (undefined === undo) undo = sim.network.block([[a, b]]);
    else {
      undo();
      undo = undefined;
    }
    sim.queue.after(amount, turn);
  };
  turn();
  return () => {
    isOver = true;
    undo?.();
  };
}

/** Splits a list of members into groups at each slash. */
function groupsOf(who: readonly string[]): readonly (readonly string[])[] {
  const groups: string[][] = [[]];
  for (const name of who) {
    if (name === '/') groups.push([]);
    else groups.at(-1)?.push(name);
  }
  return groups;
}

function across(groups: readonly (readonly string[])[]): readonly Pair[] {
  return groups.flatMap((group, index) =>
    group.flatMap((a) => groups.slice(index + 1).flatMap((other) => other.map((b): Pair => [a, b]))),
  );
}

/**
 * The pairs to block so that each member of a circle reaches a different bare majority (Kingsbury's majorities ring).
 */
function distant(circle: readonly string[]): readonly Pair[] {
  const reach = Math.ceil(Math.floor(circle.length / 2) / 2);
  return circle.flatMap((a, i) =>
    circle.slice(i + 1).flatMap((b, ahead): readonly Pair[] => {
      const distance = Math.min(ahead + 1, circle.length - ahead - 1);
      return distance > reach ? [[a, b]] : [];
    }),
  );
}
