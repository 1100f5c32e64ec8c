/**
 * The names of other teams' devices whose writes a backup has brought, in the key `authors` of the bucket
 * `.ringleaf-people`. Each device has one register, `author MEMBER-ID`. Such a name grants nothing, and is no person
 * of the team.
 */
import * as v from 'valibot';
import { MEMBER_NAME_BYTES_MAX } from '../../../p2p/bounds.ts';
import { isPersonName } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { pathKey } from '../../base/formats/registers.ts';
import { memberId } from '../../base/formats/schemas.ts';
import type { BackupAuthor } from '../../contract/index.ts';
import { ALIASES, hasAliases } from './aliases.ts';

/** By member id. */
export type Authors = ReadonlyMap<string, BackupAuthor>;

const KEY = 'authors';
/** Keeps the key within the size of a value. */
const AUTHORS_MAX = 2_000;

export const AUTHOR = v.object({
  memberId,
  name: v.pipe(v.string(), v.nonEmpty(), v.maxBytes(MEMBER_NAME_BYTES_MAX)),
  person: v.nullable(v.pipe(v.string(), v.check(isPersonName, 'not a name'))),
});

/** Reads this device's copy. Most teams have none, and a change of the bucket repeats the read. */
export async function readAuthors(engine: KeyEngine): Promise<Authors> {
  if (!hasAliases(engine)) return new Map();
  const { registers } = await ALIASES.read(engine, KEY, { trustsMiss: true });
  const authors = [...registers.values()].flatMap(({ value }) => (v.is(AUTHOR, value) ? v.parse(AUTHOR, value) : []));
  return new Map(authors.map((author) => [author.memberId, author]));
}

/** Stores the names of the devices that the team does not know. */
export async function addAuthors(
  engine: KeyEngine & Pick<Engine, 'nameOf'>,
  authors: readonly BackupAuthor[],
): Promise<void> {
  const unknown = authors.filter((author) => engine.nameOf(author.memberId) === '');
  if (unknown.length === 0) return;
  await ALIASES.update(engine, KEY, (registers, stampAfter) => {
    const added = new Map(registers);
    for (const value of unknown) {
      const path = ['author', value.memberId];
      if (added.size < AUTHORS_MAX && !added.has(pathKey(path)))
        added.set(pathKey(path), { path, stamp: stampAfter(), value });
    }
    return added;
  });
}
