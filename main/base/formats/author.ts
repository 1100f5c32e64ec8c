/** Formats an author's name for the command line, in the same form as the window. */

interface Writer {
  readonly id: string;
  /** The device's name; empty until its member record arrives. */
  readonly name: string;
  readonly person: string | null;
}

/** Returns "Anna Berg on Front desk laptop", or only the device if it has no user, or the id if it is unknown. */
export function formatAuthor({ id, name, person }: Writer): string {
  if (name === '') return id;
  return person === null ? name : `${person} on ${name}`;
}
