/** Resolves the names in cells and comments. A page shows one team, so its people are global, like its language. */

type Resolver = (name: string) => string;

interface KnownPeople {
  readonly resolve: Resolver;
  readonly me: string | null;
}

let known: KnownPeople = { resolve: (name) => name, me: null };

/** @param people Has reactive properties, so that texts follow a corrected name. */
export function providePeople(people: KnownPeople): void {
  known = people;
}

/** Returns the same function until a name or an alias changes. */
export function personResolver(): Resolver {
  return known.resolve;
}

/** The current name of the person who was called `name`. An unknown name is returned unchanged. */
export function currentPerson(name: string): string {
  return known.resolve(name);
}

/** The user of this computer or phone, or `null` if they have no name. */
export function ownPerson(): string | null {
  return known.me;
}
