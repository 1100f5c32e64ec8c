/** The phases that a run with access adds once the team has converged. */
import { keyRef } from '../../../p2p/ring/position.ts';
import { checkOffline, findOtherCopy, readersOf } from '../checkers/access.ts';
import { checkUnforged } from '../checkers/forged.ts';
import type { Clients } from '../clients/clients.ts';
import type { History } from '../checkers/history.ts';
import { QUIET } from '../plans/options.ts';
import type { Simulator } from '../world/simulator.ts';
import { parseStep, wordsOf } from '../plans/step-text.ts';
import type { Forgers } from './forgers.ts';
import type { Grants } from './grants.ts';

/** The parts of a run that these phases use. */
interface Run {
  readonly sim: Simulator;
  readonly history: History;
  readonly clients: Clients;
  readonly grants: Grants;
  readonly forgers: Forgers;
  waitUntil(invariant: string, find: () => string | undefined): void;
  agree(sinceMs: number, how: string): void;
}

const KEY = 'while-away';
/** Time for a forgery or a grant to reach every disk. */
const SPREAD_MS = 1_000;

export function judgeAccess(run: Run): void {
  const { sim, history, forgers } = run;
  forgers.isStopped = false;
  forgers.attackAll();
  sim.run(forgers.delivered.size > 0 ? SPREAD_MS : 0);
  forgers.isStopped = true;
  checkUnforged(sim);
  if (readersOf(sim).length === 0) return;
  const settle = (how: string): void => {
    run.agree(sim.queue.nowMs, how);
    run.waitUntil('A4', () => findOtherCopy(sim, history));
  };
  settle('the replicas diverged after forgeries: ');
  checkOffline(sim, history);
  settle('the replicas diverged after offline reads: ');
  // A clock that jumped delays collection by design.
  const isCollecting =
    sim.options.collectionDayMs < QUIET.collectionDayMs && sim.running().every(({ strayedMs }) => strayedMs === 0);
  // So do clocks that differ, if the latest write wins.
  const bucket = [...history.settings.keys()].find((name) => !history.wasLatestOnly(name));
  if (isCollecting && bucket !== undefined) collectWithoutReaders(run, bucket, settle);
}

/**
 * A5: the team collects a tombstone while its readers are off. They still hold the value, and one of them is promoted
 * before it starts again, so I3 has to hold against its copy.
 */
function collectWithoutReaders(run: Run, bucket: string, settle: (how: string) => void): void {
  const { sim, history, grants } = run;
  const readers = readersOf(sim);
  const admin = sim.running().find(({ access }) => access === 'admin')?.name;
  const write = (verb: string, id: string): void => {
    const step = parseStep(0, wordsOf(`${verb} ${admin} ${bucket}/${KEY} ${id} id=${id} as=${KEY} seen=${KEY} w=all`));
    if (step?.type === 'operation') run.clients.perform(step);
    run.waitUntil('I7', () => (history.writes.get(id)?.isAcknowledged ? undefined : `${id} is not acknowledged`));
  };
  write('put', 'read-by-all');
  settle('the replicas diverged after a write: ');
  for (const reader of readers) reader.stop();
  write('delete', 'missed-by-readers');
  const { id } = keyRef(bucket, KEY, sim.options.partitions);
  run.waitUntil('A5', () =>
    sim.forgotten.has(id) ? undefined : 'a tombstone is not collected while readers are offline',
  );
  const promoted = readers.find(({ name }) => !grants.forgers.has(name));
  if (promoted !== undefined)
    grants.perform({
      type: 'access',
      atMs: 0,
      kind: 'grant',
      member: promoted.name,
      by: admin,
      access: 'editor',
      force: false,
    });
  sim.run(SPREAD_MS);
  for (const reader of readers) reader.start();
  settle('the replicas diverged after a promotion: ');
}
