/** Lets a file on disk, a working copy or a mirror's, continue its record at the key where `locate` has found it. */
import { union, unionOf, type CausalContext, type ReadSibling } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { counted, marksFor } from '../../data/moves/counted.ts';
import type { Located } from '../../data/moves/locate.ts';
import { contextOf, covering } from '../../base/formats/versions.ts';
import { arrivalMark } from '../../data/moves/marks.ts';
import type { MovePorts } from '../../data/moves/ports.ts';
import { knownLineage, sharesStay } from '../../data/moves/origin.ts';
import { isSameKey } from '../../shared/same-key.ts';

/** The version that a file continues. */
export interface Continued extends KeyName {
  readonly context: CausalContext;
  readonly isBase: (version: ReadSibling) => boolean;
}

/**
 * Returns the file's context at the record's new key. It covers only versions with the very value that the file
 * continues, so a save replaces nothing that the disk has not shown. `undefined` if the record has not moved.
 */
export async function afterMove(
  ports: MovePorts,
  { context, isBase, ...from }: Continued,
  found: Located,
): Promise<{ readonly name: KeyName; readonly past: CausalContext } | undefined> {
  if (found.state === 'unknown' || found.siblings[0] === undefined) return undefined;
  const { name, read, siblings } = found;
  const [current] = found.siblings;
  const lineage = await knownLineage(ports, name, contextOf(read));
  const isOwn = (past: CausalContext): boolean => sharesStay(lineage, past, current.past);
  if (isSameKey(name, from) && isOwn(context)) return undefined;
  const same = siblings.filter(isBase);
  if (same.length > 0) return { name, past: covering(same) };
  const { versions } = await ports.keys.history(name);
  const copy = versions.find((one) => one.origin === 'moved' && isBase(one) && isOwn(one.past));
  if (copy !== undefined) return { name, past: covering([copy]) };
  const record = await counted(ports, from, { ...current, past: context });
  const arrival = unionOf(lineage.arrivalsOf(current.past).map(arrivalMark));
  return { name, past: union(arrival, await marksFor(ports, name, arrival, record)) };
}
