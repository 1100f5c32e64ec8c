/** Groups devices and former names into people. Members with the same input get the same result, in any order. */
import type { Person, PersonDevice } from '../../contract/index.ts';
import { personKey } from '../../shared/people/names.ts';
import type { Alias, Aliases } from './aliases.ts';

export interface UsedDevice {
  readonly device: PersonDevice;
  readonly person: string | undefined;
  /** A phone without a person of its own has its computer's. */
  readonly isInherited?: boolean;
}

/** The name of a user on `member`, who may have corrected it on another device. */
export function correctedName(name: string, member: string, aliases: Aliases): string {
  const alias = aliases.get(personKey(name));
  return alias?.members?.includes(member) === true ? alias.to : name;
}

export function groupPeople(used: readonly UsedDevice[], aliases: Aliases): readonly Person[] {
  const devices = used.map(({ device, person }) => ({
    device,
    person: person && correctedName(person, device.memberId, aliases),
  }));
  const people = new Map<string, { name: string; aliases: string[]; devices: PersonDevice[] }>();
  const personCalled = (name: string) => {
    return people.getOrInsert(personKey(name), { name, aliases: [], devices: [] });
  };
  // Of several spellings, the first in code point order is shown: "Ada" rather than "ada".
  for (const name of devices.flatMap(({ person }) => person ?? []).sort()) personCalled(name);
  for (const { person, device } of devices) if (person !== undefined) personCalled(person).devices.push(device);

  // A name that a device uses is no alias.
  const former = new Map([...aliases].filter(([key, { to }]) => !people.has(key) && personKey(to) !== key).sort(byKey));
  for (const [key, alias] of former) {
    const name = follow(alias, former);
    if (personKey(name) !== key) personCalled(name).aliases.push(alias.name);
  }
  return [...people].sort(byKey).map(([, person]) => person);
}

/** Returns the last name of a chain. Changes that were made apart can form a cycle, whose latest change wins. */
function follow(first: Alias, aliases: Aliases): string {
  const seen = new Set<Alias>();
  let alias = first;
  while (!seen.has(alias)) {
    seen.add(alias);
    const next = aliases.get(personKey(alias.to));
    if (next === undefined) return alias.to;
    alias = next;
  }
  const chain = [...seen];
  const cycle = chain.slice(chain.indexOf(alias));
  return cycle.reduce((a, b) => (a.stamp > b.stamp || (a.stamp === b.stamp && a.to > b.to) ? a : b)).to;
}

function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
