/** Groups a history into sittings: the versions that one person saved without a long break. */
import type { Sibling } from '../../../main/contract/index.ts';
import { canonical } from '../../../main/shared/merge/json-value.ts';
import { currentPerson } from '../../client/people.ts';
import type { RecordSave, SavedField } from './record-saves.ts';

/** Newest first. */
export type Sitting = readonly [Sibling, ...Sibling[]];

const BREAK_MS = 30 * 60_000;

/**
 * People who edit together get one sitting each, and their automatic merges get another.
 * @param versions Newest first.
 * @param moves The labelled versions by dot. Like a deletion, each stands alone and ends all sittings.
 */
export function sittingsOf(versions: readonly Sibling[], moves: ReadonlyMap<string, string>): readonly Sitting[] {
  const sittings: Sitting[] = [];
  const open = new Map<string, [Sibling, ...Sibling[]]>();
  for (const version of versions) {
    const author = authorOf(version);
    const sitting = open.get(author);
    const pauseMs = Math.abs(Date.parse(sitting?.at(-1)?.writtenAt ?? '') - Date.parse(version.writtenAt));
    if (version.deleted || moves.has(version.dot)) {
      open.clear();
      sittings.push([version]);
    } else if (sitting !== undefined && pauseMs <= BREAK_MS) sitting.push(version);
    else {
      const begun: [Sibling, ...Sibling[]] = [version];
      open.set(author, begun);
      sittings.push(begun);
    }
  }
  return sittings;
}

/**
 * Sums up the saves of a sitting. Two changes of a field become one only if the second continues the first, because
 * a teammate may have changed it in between.
 */
export function sittingSave(sitting: Sitting, saves: ReadonlyMap<string, RecordSave>): RecordSave | undefined {
  const own = sitting.toReversed().flatMap(({ dot }) => saves.get(dot) ?? []);
  const listed = own.filter(({ isRepeat }) => isRepeat !== true);
  if (listed.length === 0) return own[0];
  const fields: SavedField[] = [];
  for (const field of listed.flatMap((save) => save.fields)) {
    const at = fields.findLastIndex(({ path }) => path === field.path);
    const earlier = fields[at];
    if (earlier !== undefined && continues(earlier, field)) fields[at] = { ...field, before: earlier.before };
    else fields.push(field);
  }
  return {
    fields,
    cut: Math.max(...listed.map(({ cut }) => cut)),
    spansSeveralSaves: listed.some(({ spansSeveralSaves }) => spansSeveralSaves),
  };
}

function authorOf({ origin, writtenBy, writtenByPerson }: Sibling): string {
  if (origin === 'merged') return origin;
  return JSON.stringify(writtenByPerson === null ? { writtenBy } : currentPerson(writtenByPerson));
}

/** A change that takes the earlier one back is listed too, so that the sitting does not look empty. */
function continues(earlier: SavedField, later: SavedField): boolean {
  const [first, reached, found, last] = [earlier.before, earlier.after, later.before, later.after].map((value) =>
    value === undefined ? '' : canonical(value),
  );
  return earlier.isMerged === later.isMerged && reached === found && first !== last;
}
