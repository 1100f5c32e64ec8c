/** Plays histories side by side in one team, because forming and settling a team costs more than a history. */
import assert from 'node:assert/strict';
import { openKeys } from '../../../main/base/engine/keys.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import { replaceRandomness } from '../../members/randomness.ts';
import type { Device } from '../../members/virtual-team.ts';
import { valueOf } from '../product/content.ts';
import { apiOf } from '../product/view.ts';
import { World } from '../product/world.ts';
import { SeededRandom } from '../world/random.ts';
import { History, type Outcome } from './history.ts';
import { actsOf, type Part } from './names.ts';
import { BUCKET as bucket } from './screen.ts';

export interface Options {
  /** Decides the members' ids and randomness, and thereby the winners of rival moves. */
  readonly seed: number;
  /** History expires before everybody meets. */
  readonly month?: boolean;
  /** The number of saves of each edit. */
  readonly saves?: number;
  readonly trace?: boolean;
}

export interface Batch extends Options {
  readonly names: readonly string[];
}

export interface Report {
  readonly batch: Batch;
  /** Empty if the batch crashed. */
  readonly outcomes: readonly Outcome[];
  /** The errors that members logged, and the cause of a crash. */
  readonly errors: readonly string[];
}

/** A world has three devices if its seed is a multiple of this number. */
const SEED_STEP = 4;
const DELIVERY_MS = 500;
/** Lets postponed work run before the screens are judged. */
const RETRY_MS = 600_000;
const RUN_MS_MAX = 365 * 86_400_000;

export async function playBatch(batch: Batch): Promise<Report> {
  const restoreRandomness = replaceRandomness(new SeededRandom(batch.seed, 'members'));
  const world = new World(SEED_STEP * batch.seed, false);
  const logged = () =>
    world.devices.flatMap(({ name, errors, member }) => [
      ...errors.map((error) => `${name} logged: ${error}`),
      ...[...(member.backend.activeSession.engine.failedProofs?.counts.keys() ?? [])].map(
        (proof) => `${name} could not prove "${proof}"`,
      ),
    ]);
  try {
    await world.open();
    const outcomes = await world.team.run(play(world, batch), RUN_MS_MAX);
    return { batch, outcomes, errors: logged() };
  } catch (error) {
    if (batch.trace === true) console.log(error);
    return { batch, outcomes: [], errors: [`the batch crashed: ${String(error)}`, ...logged()] };
  } finally {
    await world.close().finally(restoreRandomness);
  }
}

async function play(world: World, { names, month = false, saves = 1, trace = false }: Batch): Promise<Outcome[]> {
  assert.equal(world.devices.length, 3);
  const [ada, ben, cleo] = world.devices as [Device, Device, Device];
  const histories = names.map((name, index) => new History(name, index, saves));
  const hasLatePart = names.some((name) => actsOf(name, 'Q').length > 0);
  const playPart = async (device: Device, part: Part): Promise<void> => {
    for (const history of histories) await history.play(apiOf(device), part);
    await world.team.pass(DELIVERY_MS);
  };

  await prepareTable(world);
  for (const history of histories) await history.create(apiOf(ada));
  await world.team.pass(DELIVERY_MS);
  await world.regroup([cleo]);
  await playPart(ben, 'P');
  await world.regroup([ben]);
  await playPart(ada, 'A');
  await playPart(ben, 'B');
  await playPart(cleo, 'C');
  if (hasLatePart) {
    await world.regroup([ben, cleo]);
    await world.settle();
    await playPart(ben, 'Q');
  }
  if (month) {
    const lastParts: readonly Part[] = hasLatePart ? ['A', 'Q', 'Q'] : ['A', 'B', 'C'];
    for (const history of histories)
      await history.noteExpiry(world.devices.map((device, at) => [apiOf(device), lastParts[at]!]));
    await world.passMonth(1);
  }
  await world.reunite();
  world.team.clock.jump(RETRY_MS);
  await world.settle();

  const outcomes: Outcome[] = [];
  for (const history of histories) outcomes.push(await history.judge(world.devices.map(apiOf)));
  // These reads may repair keys, so they follow all verdicts.
  if (trace)
    for (const [at, outcome] of outcomes.entries())
      outcomes[at] = { ...outcome, trace: [...outcome.trace, ...(await versionsOf(ada, histories[at]!.prefix))] };
  return outcomes;
}

async function prepareTable(world: World): Promise<void> {
  const api = apiOf(world.devices[0]!);
  const key = 'first.json';
  await api.beginBucket({ bucket });
  await api.changeSchema({ bucket, changes: [{ column: 'stock', set: { label: 'stock', kind: 'count' } }] });
  await api.put({ bucket, key, ...valueOf(key, '{}') });
  await api.deleteRecord({ bucket, key });
  await world.settle();
}

/** Describes the stored versions of all keys, including deleted and vacated ones. A star marks the current versions. */
async function versionsOf(device: Device, prefix: string): Promise<string[]> {
  const keys = openKeys(device.member.backend.activeSession.engine);
  const lines: string[] = [];
  for (const { key } of (await apiOf(device).keys({ bucket, prefix, deleted: true })).keys) {
    const { siblings, versions } = await keys.history({ bucket, key });
    lines.push(key);
    for (const version of [...siblings, ...versions]) {
      const star = siblings.includes(version) ? '*' : ' ';
      const text = version.value === undefined ? 'deletion' : Buffer.from(version.value).toString();
      lines.push(`  ${star} ${version.dot} ${writeKind(version)} ${text}`);
    }
  }
  return lines;
}
