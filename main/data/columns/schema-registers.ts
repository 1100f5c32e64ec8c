/**
 * The stored form of a folder's schema: a set of last-writer-wins registers, each named by a path.
 *
 *     column FIELD                  true while the column is declared
 *     column FIELD declared STAMP   true from one declaration until a removal that has seen it
 *     column FIELD undone           stamped like a removal that only undid a declaration
 *     column FIELD place            its position among the columns
 *     column FIELD property NAME    one property
 *     column FIELD choice VALUE     the position of one choice; choice-registers.ts has the other paths of choices
 *     carried FIELD                 the properties of a column that a move has taken away, stamped like that removal
 *
 * Views have the same paths under `view`, except `declared` and `undone`. `null` marks a removal. Registers with other paths are kept.
 */
import { COLUMNS_BUCKET } from '../../../p2p/index.ts';
import { RegisterBucket } from '../../base/engine/register-bucket.ts';
import { type Path, pathKey, type Registers } from '../../base/formats/registers.ts';

export const CARRIED_COLUMN = 'carried';
export const SCHEMAS = new RegisterBucket(COLUMNS_BUCKET, withUnseenDeclarations);

/** Declares the columns again whose removal was an undo that had not seen another declaration. */
export function withUnseenDeclarations(registers: Registers): Registers {
  const restored = [...registers.values()].flatMap(({ path: [list, field = '', part], value }) => {
    if (list !== 'column' || part !== 'declared' || value !== true) return [];
    const path = [list, field];
    const removal = registers.get(pathKey(path));
    if (removal?.value !== null || removal.stamp !== registers.get(pathKey([...path, 'undone']))?.stamp) return [];
    return [[pathKey(path), { path, stamp: removal.stamp + 1, value: true }] as const];
  });
  return restored.length === 0 ? registers : new Map([...registers, ...restored]);
}

/** Drops the registers of removed columns, views, properties and choices, and the colours of choices. */
export function withoutRemoved(registers: Registers): Registers {
  const isRemoved = (path: Path): boolean =>
    path[0] === CARRIED_COLUMN || path[2] === 'colour' || registers.get(pathKey(path))?.value === null;
  return new Map([...registers].filter(([, { path }]) => !isRemoved(path) && !isRemoved(path.slice(0, 2))));
}
