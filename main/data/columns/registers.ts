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
import * as v from 'valibot';
import { problemIn } from './validation.ts';

export type Path = readonly string[];

export interface Register {
  readonly path: Path;
  /** The writer's wall time in ms, and above the stamp that it replaced. 0 yields to every deliberate change. */
  readonly stamp: number;
  readonly value: unknown;
}

/** By `pathKey`. */
export type Registers = ReadonlyMap<string, Register>;

const FORMAT = 1;
export const CARRIED_COLUMN = 'carried';

const versioned = v.pipe(v.string(), v.parseJson(), v.looseObject({ version: v.number() }));
const stored = v.object({
  version: v.literal(FORMAT),
  registers: v.array(
    v.tuple([
      v.array(v.string()),
      v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(2 ** 52)),
      v.custom<unknown>((value) => value !== undefined && problemIn(value) === undefined),
    ]),
  ),
});

export function pathKey(path: Path): string {
  return JSON.stringify(path);
}

/** The join is commutative, associative and idempotent: the higher stamp wins, and then the higher JSON text. */
export function join(versions: readonly Registers[]): Registers {
  const joined = new Map<string, Register>();
  for (const [key, register] of versions.flatMap((registers) => [...registers])) {
    const other = joined.get(key);
    if (other === undefined || isLater(register, other)) joined.set(key, register);
  }
  return joined;
}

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

function isLater(a: Register, b: Register): boolean {
  return a.stamp === b.stamp ? JSON.stringify(a.value) > JSON.stringify(b.value) : a.stamp > b.stamp;
}

/** Equal registers give equal text. */
export function encode(registers: Registers): string {
  const lines = [...registers]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { path, stamp, value }]) => JSON.stringify([path, stamp, value]));
  return `{"version":${FORMAT},"registers":[\n${lines.join(',\n')}\n]}\n`;
}

/** Returns `'later'` for the format of a later release, and `undefined` for any other value. */
export function decode(text: string): Registers | 'later' | undefined {
  const record = v.safeParse(versioned, text);
  if (!record.success) return undefined;
  if (record.output.version > FORMAT) return 'later';
  const parsed = v.safeParse(stored, record.output);
  if (!parsed.success) return undefined;
  return new Map(parsed.output.registers.map(([path, stamp, value]) => [pathKey(path), { path, stamp, value }]));
}

/** Drops the registers of removed columns, views, properties and choices, and the colours of choices. */
export function withoutRemoved(registers: Registers): Registers {
  const isRemoved = (path: Path): boolean =>
    path[0] === CARRIED_COLUMN || path[2] === 'colour' || registers.get(pathKey(path))?.value === null;
  return new Map([...registers].filter(([, { path }]) => !isRemoved(path) && !isRemoved(path.slice(0, 2))));
}
