/** Draws the calendar of an office in which the whole team never meets. */
import { SeededRandom } from '../world/random.ts';

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus'];
const DAYS = 28;
/** Longer than the absence after which standbys pull. */
const AWAY_DAYS = 11;
export const JOINER = 'new';

export interface Day {
  /** Counts the days off too. */
  readonly date: number;
  /** The devices that are switched on, unless they have left or died. */
  readonly on: readonly string[];
}

export interface Schedule {
  readonly founders: readonly string[];
  readonly days: readonly Day[];
  /** Each of these devices begins to leave on its first working day from that date. */
  readonly leaves: ReadonlyMap<string, number>;
  /** This device dies in the night after the first departure. */
  readonly dies: string | undefined;
  /** Whether a fully replicated bucket is used too. */
  readonly hasFolder: boolean;
}

export function drawSchedule(seed: number): Schedule {
  const random = new SeededRandom(seed, 'schedule');
  const founders = NAMES.slice(0, random.between(6, 7));
  const [laptop, traveller, first, second, victim] = shuffled(founders, random);
  const [cupboard, holiday, joins] = [random.between(1, 14), random.between(1, 14), random.between(1, 12)];
  const isAway = (name: string, date: number): boolean => {
    const from = name === laptop ? cupboard : holiday;
    return (name === laptop || name === traveller) && date >= from && date < from + AWAY_DAYS;
  };
  const shift = random.between(3, founders.length - 1);
  const isRota = random.chance(0.5);
  const dates = Array.from({ length: DAYS }, (_, date) => date).filter((date) => date % 7 < 5);
  const days = dates.map((date): Day => {
    const turn = date % founders.length;
    const order = isRota ? [...founders.slice(turn), ...founders.slice(0, turn)] : shuffled(founders, random);
    const on = order.filter((name) => !isAway(name, date)).slice(0, shift);
    return { date, on: date >= joins && random.chance(0.8) ? [...on, JOINER] : on };
  });
  const leavesAt = random.between(1, 20);
  const leaves = new Map([[first!, leavesAt]]);
  if (random.chance(0.5)) leaves.set(second!, leavesAt + random.pick([0, 0, 2, 7]));
  return { founders, days, leaves, dies: random.chance(0.5) ? victim : undefined, hasFolder: random.chance(0.5) };
}

function shuffled(names: readonly string[], random: SeededRandom): readonly string[] {
  return names
    .map((name) => ({ name, rank: random.unit() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => name);
}
