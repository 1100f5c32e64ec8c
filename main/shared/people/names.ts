/** Resolves the names in cells, comments and filters to people. */
import type { Person } from '../../contract/collaboration/people.ts';

/** Names with the same key are one name. */
export function personKey(name: string): string {
  return name.trim().normalize('NFC').toLowerCase();
}

/** Returns a function that maps any name of a person to the current one. Other text is returned unchanged. */
export function nameResolver(people: readonly Pick<Person, 'name' | 'aliases'>[]): (name: string) => string {
  const current = new Map(
    people.flatMap(({ name, aliases }) => [name, ...aliases].map((one) => [personKey(one), name] as const)),
  );
  return (name) => current.get(personKey(name)) ?? name;
}
