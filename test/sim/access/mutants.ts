/** Deliberate defects of access, for the list in `../mutants.ts`. */
import type { Effect, Event } from '../../../p2p/kernel/events.ts';
import type { Node } from '../../../p2p/node/node.ts';
import type { MessageKind } from '../../../p2p/wire/message.ts';
import { focused } from '../mutants/focused.ts';
import type { Mutant } from '../mutants/mutant.ts';
import type { Swarm } from '../plans/options.ts';
import { drawPlan } from '../plans/plan.ts';

const more = { access: true };

/** Unlike `intercept`, keeps the events of a step together, so that its requests still form groups. */
function wrapSteps(
  node: Node,
  around: (events: readonly Event[], step: () => readonly Effect[]) => readonly Effect[],
): void {
  const stepAll = node.stepAll.bind(node);
  node.stepAll = (events, now) => around(events, () => stepAll(events, now));
}

/** The simulator delivers each frame in a step of its own. */
function senderOf([event]: readonly Event[], kind: MessageKind): string | undefined {
  return event?.kind === 'message' && event.message.kind === kind ? event.from : undefined;
}

/** Defect: messages of this kind are handled as if their sender were no reader. */
function trustsReaders(kind: MessageKind): (node: Node) => void {
  return (node) => {
    const { access } = node.core.team;
    const isReader = access.isReader.bind(access);
    wrapSteps(node, (events, step) => {
      const sender = senderOf(events, kind);
      access.isReader = (member) => member !== sender && isReader(member);
      const effects = step();
      access.isReader = isReader;
      return effects;
    });
  };
}

/** Defect: a handover is open for every reader. */
function takesLateHandovers(node: Node): void {
  const { access } = node.core.team;
  const isHandingOver = access.isHandingOver.bind(access);
  wrapSteps(node, (events, step) => {
    if (senderOf(events, 'hand-over') !== undefined) access.isHandingOver = () => true;
    const effects = step();
    access.isHandingOver = isHandingOver;
    return effects;
  });
}

/** Defect: a demoted device stores no row for the writes that it keeps. */
function keepsNothing(node: Node): void {
  const { self } = node.core.team;
  const without = (effect: Effect): Effect =>
    effect.kind === 'commit'
      ? { ...effect, batch: effect.batch.filter((row) => row.kind !== 'hint' || row.target !== self) }
      : effect;
  wrapSteps(node, (_, step) => step().map(without));
}

/** Defect: every demotion counts as forced. */
function skipsHandovers({ core }: Node): void {
  core.team.access.isHandingOver = () => false;
}

/** Defect: each member takes itself for the most senior. */
function ranksItselfFirst({ core: { team } }: Node): void {
  const seniority = team.roster.seniority.bind(team.roster);
  team.roster.seniority = (a, b) => Number(b === team.self) - Number(a === team.self) || seniority(a, b);
}

/** Defect: a reader takes no keys but those that coordinators send it. */
function neverFetches(node: Node): void {
  wrapSteps(node, (events, step) =>
    senderOf(events, 'fetch-keys-reply') !== undefined && node.core.team.isCopyOnly ? [] : step(),
  );
}

/** Defect: a collection waits for readers. */
function waitsForReaders({ repair: { tombstoneCollector }, core }: Node): void {
  tombstoneCollector.rounds.others = () => core.team.others();
}

/** Defect: a reader raises its epoch without dropping the keys that the team has collected. */
function dropsNothing(node: Node): void {
  const without = (effect: Effect): Effect =>
    effect.kind === 'commit' && node.core.team.isCopyOnly && node.core.fencing.epoch.teamMinEpoch > 0
      ? { ...effect, batch: effect.batch.filter(({ kind }) => kind !== 'drop') }
      : effect;
  wrapSteps(node, (_, step) => step().map(without));
}

/** Leaves out runs with a forger, in which A1 may fail first. */
function switchesOnTwice(swarm: Swarm): boolean {
  const kinds = drawPlan(swarm).steps.flatMap((step) => (step.type === 'access' ? [step.kind] : []));
  return kinds.filter((kind) => kind === 'enable').length > 1 && !kinds.includes('forge');
}

const TRUSTED: readonly (readonly [MessageKind, string])[] = [
  ['replicate', 'a reader replaces and deletes values'],
  ['replicate-group', 'a reader replaces and deletes values'],
  ['batch', 'a reader replaces and deletes values'],
  ['gossip-delta', 'a reader changes settings'],
  ['typing', "a reader's text appears in an editor's window"],
];

export const ACCESS_MUTANTS: readonly Mutant[] = [
  ...TRUSTED.map(([kind, breaks]) => ({
    name: `a reader's ${kind} is trusted`,
    isSample: kind === 'replicate',
    breaks,
    caughtBy: ['A1'],
    atSeed: 2,
    tamper: { node: trustsReaders(kind) },
    more,
  })),
  {
    name: 'a handover never closes',
    breaks: "a reader writes in an editor's name",
    caughtBy: ['A1'],
    atSeed: 2,
    tamper: { node: takesLateHandovers },
    more,
  },
  {
    name: 'a demoted device keeps nothing',
    breaks: "the device's offline writes are lost",
    caughtBy: ['I1', 'I4'],
    atSeed: 4,
    tamper: { node: keepsNothing },
    more,
  },
  {
    name: 'a demoted device hands nothing over',
    breaks: 'the team loses writes that only this device stored',
    caughtBy: ['A2'],
    atSeed: 3,
    tamper: { node: skipsHandovers },
    more,
  },
  {
    name: 'members differ on seniority',
    breaks: 'concurrent grants end differently',
    caughtBy: ['A3'],
    atSeed: 6,
    tamper: { node: ranksItselfFirst },
    more: { ...focused({}), ...more },
    suits: switchesOnTwice,
  },
  {
    name: 'a reader never fetches',
    breaks: "the reader's copy lacks missed writes",
    caughtBy: ['A4'],
    atSeed: 1,
    tamper: { node: neverFetches },
    more,
  },
  {
    name: 'a collection waits for readers',
    breaks: 'tombstones stay forever',
    caughtBy: ['A5'],
    atSeed: 2,
    tamper: { node: waitsForReaders },
    more: { ...focused({ collectionDayMs: 1 }), ...more },
  },
  {
    name: 'a reader keeps the keys that were collected',
    breaks: "the reader's promotion resurrects a deleted value",
    caughtBy: ['I3', 'A4', 'I2'],
    atSeed: 2,
    tamper: { node: dropsNothing },
    more: { ...more, reaping: true },
  },
];
