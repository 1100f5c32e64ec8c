/** A set of last-writer-wins registers, each named by a path. Columns, titles, rules of expiry and former names use it. */
import * as v from 'valibot';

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
const PROPERTIES_MAX = 64;
const DEPTH_MAX = 8;
const PROTOTYPE_KEYS: ReadonlySet<string> = new Set(['__proto__', 'constructor', 'prototype']);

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
export function joinRegisters(versions: readonly Registers[]): Registers {
  const joined = new Map<string, Register>();
  for (const [key, register] of versions.flatMap((registers) => [...registers])) {
    const other = joined.get(key);
    if (other === undefined || isLater(register, other)) joined.set(key, register);
  }
  return joined;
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
export function parseRegisters(text: string): Registers | 'later' | undefined {
  const record = v.safeParse(versioned, text);
  if (!record.success) return undefined;
  if (record.output.version > FORMAT) return 'later';
  const parsed = v.safeParse(stored, record.output);
  if (!parsed.success) return undefined;
  return new Map(parsed.output.registers.map(([path, stamp, value]) => [pathKey(path), { path, stamp, value }]));
}

/** Checks a property of an unknown meaning, and returns the reason why it cannot be stored. */
export function problemIn(input: unknown, depth = 0): string | undefined {
  if (typeof input === 'number' && !Number.isFinite(input)) return 'a number is too large';
  if (typeof input !== 'object' || input === null) return undefined;
  if (depth === DEPTH_MAX) return `nested more than ${DEPTH_MAX} levels deep`;
  const entries: [string, unknown][] = Object.entries(input);
  if (!Array.isArray(input) && entries.length > PROPERTIES_MAX) return `more than ${PROPERTIES_MAX} properties`;
  for (const [key, value] of entries) {
    const problem = PROTOTYPE_KEYS.has(key) ? `"${key}" is not allowed as a property` : problemIn(value, depth + 1);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
