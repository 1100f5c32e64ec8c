/**
 * Former names, in the key `aliases` of the bucket `.ringleaf-people`. Each name has one register, `alias KEY`, with
 * the name that replaced it. A name that points to itself is no alias.
 */
import * as v from 'valibot';
import { isPersonName } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/people.ts';
import { personKey } from '../../shared/people/names.ts';
import { RegisterBucket } from '../../base/engine/register-bucket.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { joinRegisters, pathKey, type Registers } from '../../base/formats/registers.ts';
import { PEOPLE_BUCKET } from '../../base/formats/internal-buckets.ts';

export interface Alias {
  readonly name: string;
  readonly to: string;
  readonly stamp: number;
  /** The members on which the person still used `name` when it was corrected. Their user is now called `to`. */
  readonly members?: readonly string[];
}

/** By `personKey` of the former name. */
export type Aliases = ReadonlyMap<string, Alias>;

export const ALIASES = new RegisterBucket(PEOPLE_BUCKET);
export const ALIASES_KEY = { bucket: PEOPLE_BUCKET, key: 'aliases' };
const ALIASES_MAX = 2_000;

const personName = v.pipe(v.string(), v.check(isPersonName));
const stored = v.object({ name: personName, to: personName, members: v.exactOptional(v.array(v.string())) });

export function hasAliases(engine: Pick<Engine, 'bucketSettings'>): boolean {
  return isSetUp(engine, PEOPLE_BUCKET);
}

/** Reads this device's copy. */
export async function readAliases(engine: KeyEngine): Promise<Aliases> {
  return hasAliases(engine) ? fromRegisters((await ALIASES.read(engine, ALIASES_KEY.key)).registers) : new Map();
}

/** @throws ApiError `NEEDS_UPDATE`, `BAD_REQUEST` at the limit. */
export async function writeAliases(engine: KeyEngine, added: readonly Alias[]): Promise<Aliases> {
  const changed = await ALIASES.update(engine, ALIASES_KEY.key, (registers) => {
    const joined = joinRegisters([registers, ...added.map(toRegisters)]);
    if (joined.size > Math.max(ALIASES_MAX, registers.size))
      throw new ApiError('BAD_REQUEST', t.phrase('tooManyAliases', { max: ALIASES_MAX }));
    return joined;
  });
  return fromRegisters(changed);
}

/** Keeps the latest alias of each name. */
export function joinAliases(aliases: readonly Alias[]): Aliases {
  return fromRegisters(joinRegisters(aliases.map(toRegisters)));
}

function toRegisters({ name, to, stamp, members }: Alias): Registers {
  const path = ['alias', personKey(name)];
  return new Map([[pathKey(path), { path, stamp, value: { name, to, ...(members && { members }) } }]]);
}

function fromRegisters(registers: Registers): Aliases {
  const aliases = new Map<string, Alias>();
  for (const { path, stamp, value } of registers.values())
    if (path[0] === 'alias' && v.is(stored, value))
      aliases.set(personKey(value.name), { ...v.parse(stored, value), stamp });
  return aliases;
}
