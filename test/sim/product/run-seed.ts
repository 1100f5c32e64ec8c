/** Draws or replays the steps of a run, and shrinks a run that fails. */
import { ApiError } from '../../../main/contract/api-error.ts';
import { replaceRandomness } from '../../members/randomness.ts';
import { SeededRandom } from '../world/random.ts';
import { Violation } from '../checkers/violation.ts';
import { ALL_OPERATIONS, TEXT_OPERATIONS } from './all-operations.ts';
import { Choices } from './choices.ts';
import { Consumers } from './consumers.ts';
import { injectDefect } from './defects.ts';
import type { ExemptionCount } from './exemptions.ts';
import { checkSearch } from './index-answers.ts';
import { checkAtRest, checkBackup } from './laws.ts';
import { operationsOf } from './mixes.ts';
import { type Model, titleOf } from './model.ts';
import { isPredictable } from './partitioned.ts';
import { Person, Skip } from './person.ts';
import { formatStep, type Step } from './step.ts';
import { apiOf, describe, trashOf, viewOf } from './view.ts';
import { NAMES, World } from './world.ts';

export interface Plan {
  /** Decides the team's size, the members' randomness and, without `steps`, the steps. */
  readonly seed: number;
  readonly steps?: readonly Step[];
  /** The operations to draw. */
  readonly only?: readonly string[] | undefined;
  /** An entry of `MIXES`. */
  readonly mix?: string | undefined;
  /** Draws steps for a team with more members than copies. A list of steps begins with `limit-copies` instead. */
  readonly partitioned?: boolean;
  /** Uses twelve devices, eight of which are off during the steps. */
  readonly evening?: boolean;
  /** The law that is expected to fail. */
  readonly law?: string;
  /** Leaves out the final restore of a backup into a new team. */
  readonly skipsBackup?: boolean;
  /** The name of an entry of `DEFECTS`. */
  readonly defect?: string;
  readonly trace?: boolean;
  readonly shrink?: boolean;
}

export interface Run {
  readonly seed: number;
  readonly evening: boolean;
  readonly steps: readonly Step[];
  readonly exemptions: readonly ExemptionCount[];
  readonly failure?: {
    readonly law: string;
    readonly message: string;
    /** The steps without those that changed only things that the message does not name. */
    readonly suspects: readonly Step[];
  };
}

/** The steps up to this one create things without births, as releases before 0.4 did. */
const OLD_STEPS = 3;
const STEPS = 40;
const DRAWS_MAX = 50;
const STEP_MS = 500;
const RUN_MS_MAX = 365 * 86_400_000;

export async function runPlan(plan: Plan): Promise<Run> {
  const run = await runOnce(plan);
  return plan.shrink === true && run.failure !== undefined ? shrink(run, plan) : run;
}

async function runOnce(plan: Plan): Promise<Run> {
  const { seed, evening = false, trace = false } = plan;
  const removeDefect = injectDefect(plan.defect);
  const restoreRandomness = replaceRandomness(new SeededRandom(seed, 'members'));
  const world = new World(seed, hasOpening(plan, 'limit-copies'), evening);
  const steps: Step[] = [];
  try {
    await world.open();
    await world.team.run(play(world, plan, steps), RUN_MS_MAX);
    return { seed, evening, steps, exemptions: world.exemptions.counts() };
  } catch (error) {
    if (trace) console.log(error);
    const law = error instanceof Violation ? error.invariant : error instanceof ApiError ? error.code : 'exception';
    const message = error instanceof Violation ? error.message : `${law}: ${String(error)}`;
    const failure = { law, message, suspects: suspectsOf(world.model, steps, message) };
    return { seed, evening, steps, exemptions: world.exemptions.counts(), failure };
  } finally {
    removeDefect();
    if (trace) await world.team.run(printEnd(world));
    await world.close().finally(restoreRandomness);
  }
}

/** The operation of the first drawn step. */
function openingOf({ partitioned }: Plan): string {
  return partitioned === true ? 'limit-copies' : 'create';
}

function hasOpening(plan: Plan, name: string): boolean {
  return plan.steps?.some(({ operation }) => operation === name) ?? openingOf(plan) === name;
}

/** Appends each step to `done` before it runs. */
async function play(world: World, plan: Plan, done: Step[]): Promise<void> {
  const { seed, steps, trace, only, mix, law, skipsBackup = law !== undefined && law !== 'backup' } = plan;
  const random = new SeededRandom(seed, 'product');
  const operations = operationsOf(ALL_OPERATIONS, seed, mix, only);
  const consumers = new Consumers();
  for (let number = 1; number <= (steps?.at(-1)?.number ?? STEPS); number += 1) {
    if (number === OLD_STEPS + 1) await beginLwwBucket(world);
    if (number > OLD_STEPS) await world.beginEvening();
    world.team.writesBirths = number > OLD_STEPS;
    const given = steps?.find((step) => step.number === number);
    const device = steps ? world.devices.find(({ name }) => name === given?.device) : random.pick(world.attended);
    if (device === undefined) continue;
    const canWrite = device.isRunning && !world.readers.has(device);
    const person = new Person(world, device, number, canWrite ? await viewOf(apiOf(device)) : []);
    if (world.isPartitioned && canWrite) await checkSearch(person);
    for (let draws = given ? 1 : DRAWS_MAX; draws > 0; draws -= 1) {
      const opening = number === 1 ? openingOf(plan) : 'create';
      const name = given?.operation ?? (number <= OLD_STEPS + 1 ? opening : random.pick(operations));
      const operation = ALL_OPERATIONS[name];
      if (operation === undefined) throw new Error(`there is no operation ${name}`);
      if ((!canWrite && operation.isForAll !== true) || !isPredictable(world, device, name)) continue;
      const { length } = done;
      try {
        const step = given ?? drawStep(name, person, random);
        if (TEXT_OPERATIONS.has(name) && world.largeFiles.has(step.args[0]!)) continue;
        done.push(step);
        person.crash = step.crash;
        await operation.run(person, ...step.args);
        if (trace === true) printStep(step, person);
        break;
      } catch (error) {
        if (!(error instanceof Skip)) throw error;
        done.length = length;
      }
    }
    world.spread(device, [number]);
    await world.team.pass(STEP_MS);
    await consumers.check(world.devices);
    world.times.set(number, new Date(world.team.clock.wallMs() - 1).toISOString());
  }
  world.team.writesBirths = true;
  await checkAtRest(world);
  await consumers.check(world.devices);
  if (!skipsBackup) await checkBackup(world);
}

/** All devices learn of the bucket, and have the things without births, before any are separated. */
async function beginLwwBucket(world: World): Promise<void> {
  const api = apiOf(world.devices[0]!);
  const name = { bucket: 'lww', key: 'first' };
  await api.beginBucket({ bucket: name.bucket });
  await api.put({ ...name, value: '', encoding: 'utf8', contentType: 'text/plain' });
  await api.deleteRecord(name);
  await api.setBucket({ bucket: name.bucket, resolution: 'lww' });
  await world.settle();
}

function drawStep(operation: string, person: Person, random: SeededRandom): Step {
  const { draw, isJob } = ALL_OPERATIONS[operation]!;
  const args = draw?.(new Choices(person, random)) ?? [];
  const crashes = isJob === true && random.chance(0.25);
  // A device without a network could not finish its job if it lacks keys.
  const mayBeAlone = !person.world.isPartitioned;
  const crash = crashes ? { afterWrites: random.between(1, 5), isAlone: mayBeAlone && random.chance(0.3) } : undefined;
  return { number: person.now.step, device: person.device.name, operation, args, crash };
}

function suspectsOf(model: Model, steps: readonly Step[], message: string): readonly Step[] {
  const all = [...model.things].flatMap(([thing, events]) => events.map((event) => ({ ...event, thing })));
  const named = all.filter(({ thing, place }) => message.split(/\W/).includes(thing) || message.includes(place));
  const things = new Set(
    all.filter((one) => named.some(({ place }) => titleOf(place) === titleOf(one.place))).map(({ thing }) => thing),
  );
  return steps.filter(({ number, args }) => {
    const changed = all.filter(({ step }) => step === number);
    const isForFolder = args.some((arg) => arg.endsWith('/'));
    return things.size === 0 || isForFolder || changed.length === 0 || changed.some(({ thing }) => things.has(thing));
  });
}

/** Drops devices, ever shorter ranges of steps, and then crashes, as long as the same law fails. */
async function shrink(failed: Run, plan: Plan): Promise<Run> {
  let best = failed;
  const tried = new Set([JSON.stringify([failed.seed, failed.steps])]);
  const attempt = async (steps: readonly Step[], seed = best.seed): Promise<void> => {
    const id = JSON.stringify([seed, steps]);
    if (tried.has(id)) return;
    tried.add(id);
    const run = await runOnce({ ...plan, trace: false, seed, steps, law: failed.failure!.law });
    if (run.failure?.law === failed.failure?.law) best = run;
  };
  await attempt(failed.failure!.suspects);
  for (const size of [6, 2, 1]) {
    const smaller = onThreeDevices(best.steps);
    if (smaller !== undefined) await attempt(smaller, 1);
    for (let end = best.steps.length; end > 0; end = Math.min(end - size, best.steps.length)) {
      const rest = best.steps.filter((_, at) => at < end - size || at >= end);
      // The creation of a thing is needed while a step names the thing.
      const named = new Set(rest.flatMap(({ args }) => args));
      await attempt(best.steps.filter((step) => rest.includes(step) || named.has(`t${step.number}`)));
    }
  }
  for (const { number } of best.steps.filter(({ crash }) => crash))
    await attempt(best.steps.map((step) => (step.number === number ? { ...step, crash: undefined } : step)));
  return best;
}

/** Renames the devices for the smallest team, which runs fastest. Returns nothing if the steps need more. */
function onThreeDevices(steps: readonly Step[]): Step[] | undefined {
  const words = steps.flatMap(({ device, args }) => [device, ...args]);
  const used: string[] = NAMES.filter((name) => words.includes(name));
  if (used.length > 3 || steps[0]?.operation === 'limit-copies') return undefined;
  const rename = (word: string): string => NAMES[used.indexOf(word)] ?? word;
  return steps.map((step) => ({ ...step, device: rename(step.device), args: step.args.map(rename) }));
}

/** Prints without calling a member, so that the trace does not change the run. */
function printStep(step: Step, { view, model }: Person): void {
  console.log(`${formatStep(step)}\n     sees ${view.map(describe).join(', ')}`);
  for (const [thing, events] of model.things)
    for (const { kind, place } of events.filter((event) => event.step === step.number))
      console.log(`     ${kind} ${thing} ${place}`);
}

async function printEnd({ devices }: World): Promise<void> {
  for (const device of devices.filter(({ isRunning }) => isRunning)) {
    const [view, trash] = [await viewOf(apiOf(device)), await trashOf(apiOf(device))];
    console.log(`${device.name} has ${view.map(describe).join(', ')}; Trash: ${trash.map(describe).join(', ')}`);
  }
}
