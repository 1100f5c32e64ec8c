/** Runs the `largering` benchmark at one size. */
import { join } from 'node:path';
import { removeDir, type RunningMember, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { figure } from '../results.ts';
import { COPIES, Keys, PARTITIONS } from './keys.ts';
import { startMeter, type Usage } from './meter.ts';
import { seedStores, verifyStores } from './stores.ts';
import { type Pending, Team } from './team.ts';
import { IN_FLIGHT_MAX, Writer, type WriteSample } from './writer.ts';

const SEEDED_MEMBERS = 5;
/** Two rounds of anti-entropy. */
const BASELINE_MS = 30_000;
const LOG_TAIL_CHARS = 2_000;

export interface Phase extends Usage, WriteSample {
  readonly name: string;
  /** Absent in the baseline. */
  readonly change?: {
    readonly movedKeys: number;
    /** Until the member is up or has left. */
    readonly doneSeconds: number;
    /** Until no copy is missing or surplus, apart from writes in flight. */
    readonly settledSeconds: number;
  };
}

/**
 * Yields the join, the refill, the leave and the baseline, each as it ends.
 * @throws if an acknowledged write is lost, or a key is not on exactly its owners at the end.
 */
export async function* runPhases(size: number): AsyncGenerator<Phase> {
  const dir = await temporaryDir();
  const abort = new AbortController();
  const interrupt = (): void => abort.abort(new Error('The benchmark was interrupted.'));
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  const team = new Team(dir, new Keys(size), abort.signal);
  try {
    await seed(team);
    const joiner = await team.add();
    const [wiped, leaver] = [team.memberAt(1), team.memberAt(2)];
    const writer = new Writer(team.memberAt(0), team.keys, abort);
    yield await measureChange(team, writer, 'join', joiner);

    await team.stop(wiped);
    for (const folder of ['store', 'search']) await removeDir(join(wiped.dataDir, folder));
    yield await measureChange(team, writer, 'refill', await team.restart(wiped));

    yield await measureChange(team, writer, 'leave', leaver);
    // The baseline comes last, when the code is compiled. A cold one would overstate the cost of the writes.
    yield await measureBaseline(team, writer);
    await writer.stop();
    await team.stop(leaver);
    await verify(team);
  } catch (error) {
    for (const member of team.members) console.error(`${member.dataDir}:\n${member.log().slice(-LOG_TAIL_CHARS)}`);
    throw error;
  } finally {
    abort.abort();
    await Promise.all(team.members.map((member) => member.kill()));
    await removeDir(dir);
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
}

async function seed(team: Team): Promise<void> {
  team.log('Forming the team');
  await team.add(['--create-team', 'Large ring', '--partitions', String(PARTITIONS)]);
  while (team.members.length < SEEDED_MEMBERS) await team.add(['--join', await team.createInvite()]);
  await allSeeAll(team.members);
  const owners = await team.readOwners();
  const stopped = await team.stopAll();
  team.log(`Seeding ${figure(team.keys.count)} keys`);
  await seedStores(stopped, owners, team.keys);
  team.log('Restarting the members');
  // Every start must end before a failure is thrown, or the cleanup would miss a process.
  const starts = stopped.map((member) => team.restart(member));
  await Promise.allSettled(starts);
  await Promise.all(starts);
  await allSeeAll(team.members);
  await team.until(() => team.pendingCopies(owners));
  team.log('Indexing');
  await team.until(team.watchIndexes(owners));
}

async function measureChange(
  team: Team,
  writer: Writer,
  name: 'join' | 'refill' | 'leave',
  subject: RunningMember,
): Promise<Phase> {
  team.log(`Starting the ${name}`);
  const meter = await startMeter(team.members);
  const beganMs = performance.now();
  const secondsUntil = async (pending: Pending): Promise<number> => {
    await team.until(() => meter.sample(name === 'leave' ? subject : undefined).then(pending));
    return (performance.now() - beganMs) / 1_000;
  };
  const before = await team.readOwners();
  writer.takeSample();
  if (name === 'join') await team.request(subject, 'POST', 'join', { invite: await team.createInvite() });
  if (name === 'leave') await team.request(subject, 'POST', 'leave', { timeoutMs: 1_000 });
  const doneSeconds = await secondsUntil(() => team.pendingStatus(subject, name === 'leave' ? 'left' : 'up'));
  const owners = await team.readOwners();
  const receivers = owners.map((ids, at) => ids.filter((id) => id === subject.memberId || !before[at]?.includes(id)));
  // A refill moves only the wiped member's keys.
  const movedKeys = team.keys.countCopies(receivers, name === 'refill' ? subject.memberId : undefined);
  const settledSeconds = await secondsUntil(() => team.pendingCopies(owners, IN_FLIGHT_MAX));
  const writes = writer.takeSample();
  // Indexing is deferred, and would otherwise be charged to the next phase.
  await secondsUntil(team.watchIndexes(owners));
  return { name, ...writes, ...(await meter.stop()), change: { movedKeys, doneSeconds, settledSeconds } };
}

async function measureBaseline(team: Team, writer: Writer): Promise<Phase> {
  const meter = await startMeter(team.members);
  const endMs = performance.now() + BASELINE_MS;
  writer.takeSample();
  await team.until(async () => {
    await meter.sample();
    return performance.now() < endMs ? 'Measuring the baseline' : undefined;
  });
  return { name: 'baseline', ...writer.takeSample(), ...(await meter.stop()) };
}

async function verify(team: Team): Promise<void> {
  const owners = await team.readOwners();
  await team.until(() => team.pendingCopies(owners));
  // Counts cannot show a copy that missed an overwrite, and anti-entropy may not have reached it yet.
  for (const member of team.members) await team.request(member, 'POST', 'repair');
  const stopped = await team.stopAll();
  team.log('Verifying the stores');
  await verifyStores(stopped, owners, team.keys);
  team.log(`All ${figure(team.keys.count)} keys have their last acknowledged value on exactly ${COPIES} members`);
}
