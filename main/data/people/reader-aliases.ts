/**
 * The former names that readers report. A reader cannot write, so these are never stored, their stamps are ignored, and
 * they last only while the reader is a member.
 */
import { personKey } from '../../shared/people/names.ts';
import type { Alias, Aliases } from './aliases.ts';

interface Reporter {
  readonly isReader: boolean;
  /** The users of the computer and of its phones. */
  readonly users: readonly string[];
  readonly aliases: readonly Alias[];
}

/**
 * Accepts an alias that leads to one of the reader's own users, if its name belongs to nobody else: no present or
 * former member has the name, no writer has assigned or separated it, and no reader reports it for another person.
 */
export function readerAliases(members: readonly Reporter[], written: Aliases): readonly Alias[] {
  const taken = new Set([...written.keys(), ...members.flatMap(({ users }) => users.map(personKey))]);
  const claims = members
    .filter(({ isReader }) => isReader)
    .flatMap(({ users, aliases }) => aliases.filter(({ to }) => users.map(personKey).includes(personKey(to))));
  const targets = new Map(claims.map(({ name, to }) => [personKey(name), personKey(to)]));
  for (const { name, to } of claims) if (targets.get(personKey(name)) !== personKey(to)) taken.add(personKey(name));
  return claims.filter(({ name }) => !taken.has(personKey(name))).map(({ name, to }) => ({ name, to, stamp: 0 }));
}
