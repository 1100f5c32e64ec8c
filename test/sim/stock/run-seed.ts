/** Runs one seed of counts, and checks that at rest each count is the sum of its changes. */
import { aligned, type Counted } from '../../../main/base/formats/aligning.ts';
import { counted } from '../../../main/data/moves/record/counted.ts';
import { isDeparture, isLive } from '../../../main/base/formats/versions.ts';
import { drawFaults } from '../plans/fault-draws.ts';
import { Faults } from '../world/faults.ts';
import { MoveTeam, type TeamOptions } from '../moves/team.ts';
import { nameOf, TITLES } from '../moves/users.ts';
import { NAMES, QUIET } from '../plans/options.ts';
import { SeededRandom } from '../world/random.ts';
import { drawSwarm } from '../plans/swarm.ts';
import { demand, Violation } from '../checkers/violation.ts';
import { type Action, recordIn, StockUsers } from './stock-users.ts';

export interface StockRun {
  readonly violation: Violation | undefined;
  readonly changes: number;
  readonly retries: number;
  readonly failedProofs: readonly string[];
}

/** These destroy acknowledged writes, or the rows of a member's lines, which this simulation keeps in memory. */
const WITHOUT = ['wipe', 'clone', 'backup', 'flip', 'lost-block'] as const;
const START_MS = 2_000;
const QUIET_MS = 25_000;
/** Covers two periodic scans for conflicts, and the work that they start. */
const REST_WITHIN_MS = 23 * 60_000;

export async function runStock(seed: number, options: Pick<TeamOptions, 'defect' | 'print'> = {}): Promise<StockRun> {
  const drawn = drawSwarm(seed, {
    without: WITHOUT,
    joins: false,
    papers: false,
    devices: false,
    folders: false,
    batches: false,
    slowLinks: false,
  });
  const random = new SeededRandom(seed, 'stock');
  const faults = { ...drawn.faults, partition: random.between(2_000, 8_000) };
  const swarm = { ...drawn, members: Math.max(2, drawn.members), faults, collectionDayMs: QUIET.collectionDayMs };
  const team = new MoveTeam({ ...swarm, partitions: 8, ...options });
  const members = NAMES.slice(0, swarm.members);
  const users = new StockUsers(team, members);
  const { queue } = team.sim;
  let violation: Violation | undefined;
  try {
    await team.run(START_MS);
    for (const title of TITLES.slice(0, 2)) team.spawn(users.create('ada', nameOf(title)));
    await team.run(START_MS);
    const active = new Faults(team.sim);
    for (const step of drawFaults(swarm)) queue.after(step.atMs, () => active.begin(step));
    const optional = (['edit', 'create', 'move', 'swap', 'import'] as const).filter(() => random.chance(0.5));
    const actions: readonly Action[] = ['add', 'add', 'add', 'add', ...optional];
    for (let left = random.between(8, 36); left > 0; left -= 1) {
      const [action, member, own] = [random.pick(actions), random.pick(members), random.fork(`${left}`)];
      queue.after(random.between(0, swarm.safetyMs), () => team.spawn(users.perform(action, member, own)));
    }
    await team.run(swarm.safetyMs);
    active.heal();
    for (const healedMs = queue.nowMs; ;) {
      await team.run(QUIET_MS);
      const isQuiet = users.busy === 0 && queue.nowMs - team.lastWriteMs >= QUIET_MS;
      const wrong = isQuiet ? await wrongCount(team, users) : 'members are still writing';
      if (wrong === undefined && queue.nowMs - team.lastWriteMs >= QUIET_MS) break;
      demand(queue.nowMs - healedMs < REST_WITHIN_MS, 'C1', () => wrong ?? 'a member is still writing');
    }
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    violation = error;
  }
  return { violation, changes: users.changes.length, retries: users.retries, failedProofs: team.failedProofs };
}

/** C1: a count includes each acknowledged change of its record once, each other one at most once, and nothing else. */
async function wrongCount(team: MoveTeam, { changes, created }: StockUsers): Promise<string | undefined> {
  const records = new Map<string, Counted[]>();
  for (const name of [...team.titles].map(nameOf)) {
    const siblings = (await team.readAll(name))?.siblings;
    if (siblings === undefined || (siblings.some(isLive) && siblings.some(isDeparture)))
      return `${name.key} has not converged`;
    const versions = await team.finish(
      Promise.all(siblings.filter(isLive).map((one) => counted(team.portsOf('ada'), name, one))),
    );
    for (const one of versions) {
      const id = `${recordIn(one.version).id} at ${name.key}`;
      records.set(id, [...(records.get(id) ?? []), one]);
    }
    const plain = new Set(versions.map(({ version }) => JSON.stringify({ ...recordIn(version), stock: 0 })));
    if (versions.length > 1 && plain.size === 1 && versions.some(({ movements }) => movements.upper.size > 0))
      return `${name.key} has siblings that differ only in their count`;
  }
  const ids = new Set<string>();
  // Readers of a conflict see each sibling with the movements of all.
  for (const [where, versions] of records) {
    for (const { id, stock } of versions.map((one) => recordIn(aligned(one, versions).version))) {
      ids.add(id);
      // Records that were created apart stay two if one moves before they meet. Each change then counts in one of them.
      const twins = [...records]
        .filter(
          ([other]) =>
            other !== where && other.startsWith(`${id} at `) && created.indexOf(id) !== created.lastIndexOf(id),
        )
        .map(([, all]) => recordIn(aligned(all[0]!, all).version).stock);
      const digits = digitsOf(
        twins.reduce((sum, one) => sum + one, stock),
        changes.length + 1,
      );
      for (const [place, digit] of digits.entries()) {
        const change = changes[place];
        const times = digit * (change?.sign ?? 1);
        const allowed = change?.record !== id ? [0] : change.isAcknowledged ? [1] : [0, 1];
        if (!allowed.includes(times + 0))
          return `${where} includes change ${place} of ${change?.record} ${times} times`;
      }
    }
  }
  const lost = changes.find(({ record, isAcknowledged }) => isAcknowledged && !ids.has(record));
  return lost && `${lost.record} is lost`;
}

/** The digits of a number in base 5, from −2 to 2, lowest first. */
function digitsOf(number: number, length: number): readonly number[] {
  let rest = number;
  return Array.from({ length }, () => {
    const digit = ((((rest + 2) % 5) + 5) % 5) - 2;
    rest = (rest - digit) / 5;
    return digit;
  });
}
