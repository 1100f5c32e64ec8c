/** Runs one seed of moves. The team, its network and its faults are drawn as in the other simulations. */
import { drawFaults } from '../plans/fault-draws.ts';
import { Faults } from '../world/faults.ts';
import { NAMES, QUIET } from '../plans/options.ts';
import { SeededRandom } from '../world/random.ts';
import { drawSwarm } from '../plans/swarm.ts';
import { Violation } from '../checkers/violation.ts';
import { awaitRest, checkOnce, checkTexts, readTrash } from './checker.ts';
import { type Inference, Sabotage } from './sabotage.ts';
import { MoveTeam, type TeamOptions } from './team.ts';
import { nameOf, TITLES, Users, type Action } from './users.ts';

export interface MoveRun {
  readonly violation: Violation | undefined;
  readonly moves: number;
  /** The titles that hold a note at the end, and those among them that have a conflict. */
  readonly notes: number;
  readonly conflicts: number;
  readonly wrongAnswers: number;
  readonly failedProofs: readonly string[];
}

export interface RunOptions extends Pick<TeamOptions, 'defect' | 'print'> {
  /** The inference to falsify. Notes may then be doubled or in the Trash. */
  readonly sabotage?: Inference | undefined;
  readonly wrongAnswersMax?: number;
}

/** These destroy the only record of an unfinished move, or replace a data folder by a copy that repeats its journal. */
const WITHOUT = ['wipe', 'clone', 'backup', 'flip', 'lost-block'] as const;
const START_MS = 2_000;

export async function runMoves(
  seed: number,
  { sabotage, wrongAnswersMax, ...options }: RunOptions = {},
): Promise<MoveRun> {
  const drawn = drawSwarm(seed, {
    without: WITHOUT,
    joins: false,
    papers: false,
    devices: false,
    folders: false,
    batches: false,
    slowLinks: false,
  });
  const random = new SeededRandom(seed, 'moves');
  // Most conflicts need members that are apart, so every run has partitions.
  const faults = { ...drawn.faults, partition: random.between(2_000, 8_000) };
  const swarm = { ...drawn, members: Math.max(2, drawn.members), faults, collectionDayMs: QUIET.collectionDayMs };
  const team = new MoveTeam({ ...swarm, partitions: 8, ...options });
  const users = new Users(team);
  const { queue } = team.sim;
  const saboteur = sabotage && new Sabotage(sabotage, new SeededRandom(seed, sabotage), wrongAnswersMax);
  const counts = () => ({
    moves: users.moves,
    wrongAnswers: saboteur?.wrongAnswers ?? 0,
    failedProofs: team.failedProofs,
  });
  try {
    await team.run(START_MS);
    for (const title of TITLES.slice(0, 3)) team.spawn(users.create('ada', nameOf(title), true));
    await team.run(START_MS);
    const active = new Faults(team.sim);
    for (const step of drawFaults(swarm)) queue.after(step.atMs, () => active.begin(step));
    const actions = drawActions(random);
    for (let left = random.between(8, 40); left > 0; left -= 1) {
      const [action, member, own] = [
        random.pick(actions),
        random.pick(NAMES.slice(0, swarm.members)),
        random.fork(`${left}`),
      ];
      queue.after(random.between(0, swarm.safetyMs), () => team.spawn(users.perform(action, member, own)));
    }
    await team.run(swarm.safetyMs);
    active.heal();
    const state = await awaitRest(team, users, saboteur !== undefined);
    saboteur?.stop();
    const isSabotaged = counts().wrongAnswers > 0;
    checkTexts([...[...state.values()].flat(), ...(isSabotaged ? await readTrash(team, state) : [])], users);
    if (!isSabotaged) checkOnce(state);
    const notes = [...state.values()].filter((siblings) => siblings.some(({ value }) => value !== undefined));
    const conflicts = notes.filter(({ length }) => length > 1).length;
    return { violation: undefined, ...counts(), notes: notes.length, conflicts };
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    return { violation: error, ...counts(), notes: 0, conflicts: 0 };
  } finally {
    saboteur?.stop();
  }
}

/** Each seed omits some kinds of action. */
function drawActions(random: SeededRandom): readonly Action[] {
  const optional = (['create', 'swap', 'delete'] as const).filter(() => random.chance(0.5));
  return ['edit', 'edit', 'edit', 'move', 'move', ...optional];
}
