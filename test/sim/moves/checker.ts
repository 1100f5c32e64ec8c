/** The invariants of moves, checked once the faults have ended. */
import { logOf } from '../../../main/data/moves/record/marks.ts';
import { isLive } from '../../../main/base/formats/versions.ts';
import { isDeparture } from '../../../main/data/moves/moving/writes.ts';
import { MOVES_BUCKET, type ReadSibling } from '../../../p2p/index.ts';
import { demand } from '../checkers/violation.ts';
import { textOf, type MoveTeam } from './team.ts';
import { marksIn, nameOf, type Users } from './users.ts';

type State = ReadonlyMap<string, readonly ReadSibling[]>;

/** Covers one periodic scan for conflicts, and the work that it starts. */
const REST_WITHIN_MS = 13 * 60_000;
/** Longer than a round of repair and the turns of all members. */
const QUIET_MS = 25_000;
const LOOK_MS = 5_000;

/** M3: the team stops writing, with nothing left to follow. Returns the siblings of each title. */
export async function awaitRest(team: MoveTeam, users: Users): Promise<State> {
  const { queue } = team.sim;
  const healedMs = queue.nowMs;
  for (;;) {
    await team.run(LOOK_MS);
    const isQuiet = users.busy === 0 && queue.nowMs - Math.max(healedMs, team.lastWriteMs) >= QUIET_MS;
    const found = isQuiet ? await stateOf(team) : 'members are still writing';
    if (typeof found !== 'string' && queue.nowMs - team.lastWriteMs >= QUIET_MS) return found;
    demand(queue.nowMs - healedMs < REST_WITHIN_MS, 'M3', () =>
      typeof found === 'string' ? found : 'a member is still writing',
    );
  }
}

/** Returns a description of any work that is left. */
async function stateOf(team: MoveTeam): Promise<State | string> {
  const state = new Map<string, readonly ReadSibling[]>();
  for (const title of team.titles) {
    const siblings = (await team.readAll(nameOf(title)))?.siblings;
    if (siblings === undefined) return `${title} cannot be read`;
    if (siblings.some(isLive) && siblings.some(isDeparture)) return `${title} is both moved and present`;
    state.set(title, siblings);
  }
  const found = doubled(state);
  if (found === undefined) return state;
  // Two copies of a note may still be waiting for the next scan of the log.
  for (const title of team.titles) {
    const log = await team.readAll({ bucket: MOVES_BUCKET, key: logOf(nameOf(title)) });
    if (log?.siblings.length !== 1 && log?.siblings.length !== 0)
      return `${found}, and the log of ${title} is in conflict`;
  }
  return state;
}

export function checkNotes(state: State, users: Users): void {
  const texts = [...state.values()].flat().filter(isLive).map(textOf);
  const present = new Set(texts.flatMap(marksIn));
  for (const mark of users.acknowledged)
    demand(present.has(mark) || users.deleted.has(mark), 'M1', () => `${mark} was acknowledged and is lost`);
  for (const text of texts) {
    const [id = ''] = marksIn(text);
    const lines = text.split('\n\n');
    const isOwn = lines.every((line) => line === id || line.startsWith(`${id}-`) || line.endsWith(` of ${id}`));
    demand(
      isOwn && new Set(lines).size === lines.length,
      'M4',
      () => `a text mixes notes or repeats a line: ${lines.join()}`,
    );
  }
  const found = doubled(state);
  demand(found === undefined, 'M2', () => found ?? '');
}

function doubled(state: State): string | undefined {
  const titles = new Map<string, string>();
  for (const [title, siblings] of state)
    for (const [id = ''] of siblings.filter(isLive).map((sibling) => marksIn(textOf(sibling)))) {
      const other = titles.get(id) ?? title;
      if (other !== title) return `${id} is at ${other} and at ${title}`;
      titles.set(id, title);
    }
  return undefined;
}
