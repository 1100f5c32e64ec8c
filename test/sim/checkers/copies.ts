/** I5: when a write is acknowledged, it is durable on as many distinct machines as the reply reports. */
import type { CausalContext } from '../../../p2p/causality/causal-context.ts';
import { covers, union } from '../../../p2p/causality/causal-context.ts';
import { readToken } from '../../../p2p/causality/context-token.ts';
import { parseDot } from '../../../p2p/causality/dot.ts';
import type { Notice, PlacementOutcome, WriteOutcome } from '../../../p2p/kernel/commands.ts';
import type { TeamState } from '../../../p2p/membership/team-state.ts';
import type { Dot, KeyRef, WriteQuorumSpec } from '../../../p2p/types.ts';
import { dotInToken } from '../../../p2p/writes/client-context.ts';
import type { History, WriteRecord } from './history.ts';
import { cloneOf } from '../world/network.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** The requested write quorum, and whether the ring was changing when the write started. */
export interface Asked {
  readonly w: WriteQuorumSpec | undefined;
  readonly wasMoving: boolean;
}

export function checkCopies(
  sim: Simulator,
  history: History,
  write: WriteRecord,
  { w, wasMoving }: Asked,
  outcome: WriteOutcome,
): void {
  const { copies, acks, needed } = outcome;
  const machines = new Set(copies.map(({ member }) => sim.machines.get(member)));
  demand(
    machines.size === acks,
    'I5',
    () => `${write.id} reports ${acks} copies, but they are on ${machines.size} machines`,
  );
  demand(
    new Set(copies.map(({ member }) => member)).size === copies.length,
    'I5',
    () => `${write.id} names a copy twice`,
  );
  const wanted = wantedCopies(sim, history, write.ref, w, wasMoving || isRingMoving(sim));
  demand(
    wanted.has(needed),
    'I5',
    () => `${write.id} needed ${[...wanted].join(' or ')} acknowledgements, but the reply reports ${needed}`,
  );
  demand(acks >= needed, 'I5', () => `${write.id} was acknowledged with ${acks} of ${needed} copies`);
  if (!wasMoving) checkRoles(sim, history, write.ref, outcome);
  const dots = dotsOf(history, write, outcome);
  for (const { member } of copies) {
    demand(hasHeld(history, write.ref, dots, member), 'I5', () => `${member} does not have ${write.id} on disk`);
  }
}

/** A dummy seal function: this checker reads the token's content and does not verify its seal. */
const NO_SEAL = (): Uint8Array => new Uint8Array();

/**
 * Checks a `copies` notice sent after the reply. Each listed member must have the write or its replacement, unless the
 * write is a tombstone that has been collected. A member may lack other writes that the writer had seen.
 */
export function checkNotice(history: History, ref: KeyRef, notice: Extract<Notice, { readonly kind: 'copies' }>): void {
  const reading = readToken(ref, notice.context(), NO_SEAL);
  demand(reading.kind === 'context', 'I5', () => `the context of a notice is ${reading.kind}`);
  const dot = parseDot(notice.dot);
  demand(
    dot !== undefined && covers(reading.context, dot),
    'I5',
    () => `a notice of ${ref.key} names ${notice.dot}, which its context does not cover`,
  );
  for (const { member } of notice.copies) {
    demand(
      covers(seenBy(history, member, ref), dot) || history.isReplacedByCollected(ref, dot),
      'I5',
      () => `${member} is reported to have ${notice.dot} of ${ref.key}, but lacks it`,
    );
  }
}

/** Every reported holder had the siblings on its disk, or has since dropped the key. */
export function checkHolders(history: History, ref: KeyRef, { holders }: PlacementOutcome): void {
  for (const { member, dots, durable } of holders) {
    const seen = seenBy(history, member, ref);
    const lacking = dots.find((text) => {
      const dot = parseDot(text);
      return dot === undefined || !covers(seen, dot);
    });
    demand(
      !durable || lacking === undefined || seen.upper.size === 0,
      'I5',
      () => `${member} is reported to hold ${lacking} of ${ref.key}, but never had it`,
    );
  }
}

/** True if the member's disk ever had the write or its replacement, or if a collected tombstone replaced the write. */
function hasHeld(history: History, ref: KeyRef, dots: readonly Dot[], member: string): boolean {
  const seen = seenBy(history, member, ref);
  return dots.some((dot) => covers(seen, dot) || history.isReplacedByCollected(ref, dot));
}

/**
 * The history learns dots from the disks. If the last writer wins, a write and its replacement can reach their first
 * disk in one commit. Only the reply then names the write's dot, which must belong to no other write.
 */
function dotsOf(history: History, { id, ref, dots }: WriteRecord, { context }: WriteOutcome): readonly Dot[] {
  if (dots.size > 0) return [...dots.values()].map(({ dot }) => dot);
  const name = dotInToken(ref.bucket, ref.key, context, id) ?? '';
  const dot = parseDot(name);
  return dot === undefined || history.writesOf(ref).some((other) => other.dots.has(name)) ? [] : [dot];
}

/** The dots seen by the member or by its running clone. */
function seenBy(history: History, member: string, ref: KeyRef): CausalContext {
  return union(history.seenBy(member, ref), history.seenBy(cloneOf(member), ref));
}

/** While the ring is stable, a copy's role must match its position in the preference list. */
function checkRoles(sim: Simulator, history: History, ref: KeyRef, { copies }: WriteOutcome): void {
  const known = history.settings.get(ref.bucket) ?? [];
  const core = sim.running()[0]?.node?.core;
  if (core === undefined || known.length !== 1 || isRingMoving(sim)) return;
  const { primaries } = core.team.placement.preferenceList(ref.partition, known[0]?.n ?? 3);
  for (const { member, role } of copies) {
    demand(
      (role === 'primary') === primaries.includes(member),
      'I5',
      () => `${member} is wrongly reported as a ${role} of ${ref.key}`,
    );
  }
}

/**
 * Returns the quorum sizes that a reply may report: several while the ring or the settings change, and one at other
 * times.
 */
function wantedCopies(
  sim: Simulator,
  history: History,
  { bucket }: KeyRef,
  w: WriteQuorumSpec | undefined,
  isMoving: boolean,
): ReadonlySet<number> {
  const machines = machinesOf(sim, isMoving);
  const wanted = new Set<number>();
  for (const settings of history.settings.get(bucket) ?? []) {
    const most = settings.n === 'all' ? machines : Math.min(settings.n, machines);
    for (let copies = isMoving ? 1 : most; copies <= most; copies += 1) wanted.add(sizeOf(w ?? settings.w, copies));
  }
  return wanted;
}

/** Counts the machines with a non-zero weight or, while the ring changes, all machines that were ever members. */
function machinesOf(sim: Simulator, isMoving: boolean): number {
  const { weights } = sim.options;
  const all = [...sim.members.keys(), ...sim.gone];
  const keeping = all.filter((name) => weights[name] !== 0);
  return new Set((isMoving || keeping.length === 0 ? all : keeping).map((name) => sim.machines.get(name))).size;
}

export function isRingMoving(sim: Simulator): boolean {
  const running = sim.running();
  const isMoving = ({ roster, placement, pendingPlacement }: TeamState): boolean =>
    placement !== pendingPlacement || roster.all().some(({ status }) => status !== 'up');
  return (
    sim.hasRingChanged ||
    running.some(({ isAfresh, node }) => isAfresh || (node !== undefined && isMoving(node.core.team)))
  );
}

function sizeOf(w: WriteQuorumSpec, copies: number): number {
  if (w === 'any' || w === 'one') return 1;
  if (w === 'quorum') return Math.floor(copies / 2) + 1;
  return w === 'all' ? copies : Math.min(w, copies);
}
