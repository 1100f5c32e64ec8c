/** The invariants of moves, checked once the faults have ended. */
import { logOf } from '../../../main/data/moves/record/marks.ts';
import { replacedAt } from '../../../main/data/moves/deleted/deleted-records.ts';
import { isLateEdit } from '../../../main/data/records/late-edits.ts';
import { isDeletion, isDeparture, isLive, latestVersions } from '../../../main/base/formats/versions.ts';
import { MOVES_BUCKET, type ReadSibling } from '../../../p2p/index.ts';
import { demand } from '../checkers/violation.ts';
import { textOf, type MoveTeam } from './team.ts';
import { marksIn, nameOf, type Users } from './users.ts';

type State = ReadonlyMap<string, readonly ReadSibling[]>;

/** Covers one periodic scan for conflicts, and the work that it starts. */
const REST_WITHIN_MS = 13 * 60_000;
const SCAN_WITHIN_MS = 11 * 60_000;
/** Longer than a round of repair and the turns of all members. */
const QUIET_MS = 25_000;
const LOOK_MS = 5_000;

/**
 * M3: the team stops writing, with nothing left to follow. Returns the siblings of each title.
 * @param mayLeave Accepts work that is left after a whole scan without a write, unless lists hide it.
 */
export async function awaitRest(team: MoveTeam, users: Users, mayLeave = false): Promise<State> {
  const { queue } = team.sim;
  const healedMs = queue.nowMs;
  for (;;) {
    await team.run(LOOK_MS);
    const isQuiet = users.busy === 0 && queue.nowMs - Math.max(healedMs, team.lastWriteMs) >= QUIET_MS;
    const isLeft = mayLeave && queue.nowMs - Math.max(healedMs, team.lastWriteMs) >= SCAN_WITHIN_MS;
    const found = isQuiet ? await stateOf(team, isLeft) : 'members are still writing';
    if (typeof found !== 'string' && queue.nowMs - team.lastWriteMs >= QUIET_MS) return found;
    demand(queue.nowMs - healedMs < REST_WITHIN_MS + (mayLeave ? SCAN_WITHIN_MS : 0), 'M3', () =>
      typeof found === 'string' ? found : 'a member is still writing',
    );
  }
}

/** Returns a description of any work that is left. */
async function stateOf(team: MoveTeam, isLeft: boolean): Promise<State | string> {
  const state = new Map<string, readonly ReadSibling[]>();
  for (const title of team.titles) {
    const read = await team.readAll(nameOf(title));
    if (read === undefined) return `${title} cannot be read`;
    const { siblings } = read;
    if (siblings.some(isLive) && siblings.some(isDeparture)) {
      if (!isLeft) return `${title} is both moved and present`;
      if (await team.finish(isLateEdit(team.portsOf('ada'), nameOf(title), read))) return `${title} hides an edit`;
    }
    state.set(title, siblings);
  }
  const found = doubled(state);
  if (found === undefined || isLeft) return state;
  // Two copies of a note may still be waiting for the next scan of the log.
  for (const title of team.titles) {
    const log = await team.readAll({ bucket: MOVES_BUCKET, key: logOf(nameOf(title)) });
    if (log?.siblings.length !== 1 && log?.siblings.length !== 0)
      return `${found}, and the log of ${title} is in conflict`;
  }
  return state;
}

/** The last versions of the deleted notes. */
export async function readTrash(team: MoveTeam, state: State): Promise<readonly ReadSibling[]> {
  const [ports, trash] = [team.portsOf('ada'), new Array<ReadSibling>()];
  for (const [title, siblings] of state) {
    const history = await team.finish(ports.history(nameOf(title)));
    if (siblings.some(isDeletion) && !siblings.some(isLive)) trash.push(...latestVersions(history.versions));
    trash.push(...(await team.finish(replacedAt(ports, nameOf(title), history))).map(({ last }) => last));
  }
  return trash;
}

/** M1: no edit is lost. M4: no text mixes two notes. */
export function checkTexts(versions: readonly ReadSibling[], users: Users): void {
  const texts = versions.filter(isLive).map(textOf);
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
}

/** M2: no note is at two titles. */
export function checkOnce(state: State): void {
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
