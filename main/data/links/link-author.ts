/** Finds out from a record's history who added one of its links. */
import { covers, type ReadSibling, withoutMarks } from '../../../p2p/index.ts';
import { writeTraits } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { exactNamesOf, titleKey } from '../../shared/links/resolve.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { covering, dotOf } from '../../base/formats/versions.ts';
import { loadHistoryTrail, type TrailVersion } from '../moves/index.ts';
import type { Links } from './links.ts';

/**
 * Returns the edits of `source` that added a link to a file of this name. The list is empty if the history has lost a
 * version by another device that may have added the link.
 */
export async function editsAddingLink(
  { ports, links }: { readonly ports: Keys; readonly links: Pick<Links, 'scan'> },
  source: KeyName,
  file: KeyName,
): Promise<readonly ReadSibling[]> {
  const trail = await loadHistoryTrail(ports, source, await ports.history(source));
  const versions: readonly TrailVersion[] = [...trail.siblings, ...trail.versions];
  const linking = new Set<TrailVersion>();
  for (const version of versions) {
    const { value: bytes, contentType, at = source, otherRecord } = version;
    if (bytes === undefined || otherRecord === true) continue;
    const scanned = await links.scan(at.bucket, [{ bytes, contentType }]);
    const names = scanned.links.flatMap((link) => exactNamesOf(link, at));
    if (names.some(({ key }) => titleKey(key) === titleKey(file.key))) linking.add(version);
  }
  const ancestorsOf = (version: TrailVersion): readonly TrailVersion[] =>
    versions.filter((one) => isSameKey(one.at ?? source, version.at ?? source) && hasSeen(version, one));
  const adding = [...linking].filter(
    (one) => isEdit(one) && !latestOf(ancestorsOf(one)).some((parent) => linking.has(parent)),
  );
  return adding.some((one) => hasForeignGap(one, ancestorsOf(one))) ? [] : adding;
}

export function hasSeen(later: ReadSibling, earlier: ReadSibling): boolean {
  return later.dot !== earlier.dot && covers(later.past, dotOf(earlier.dot));
}

/** The versions that no other version in the list has seen. */
export function latestOf<Version extends ReadSibling>(versions: readonly Version[]): readonly Version[] {
  return versions.filter((one) => !versions.some((other) => hasSeen(other, one)));
}

function isEdit(version: ReadSibling): boolean {
  return writeTraits(version).authorsLinks;
}

/** Whether the version has seen all of `siblings` and nothing later, so that they are its parents. */
export function replacesExactly(version: ReadSibling, siblings: readonly ReadSibling[]): boolean {
  return siblings.every((one) => hasSeen(version, one)) && actorsBeyond(version, siblings).length === 0;
}

/** Whether the version has seen a write by another actor that came after all of `ancestors`. */
function hasForeignGap(version: ReadSibling, ancestors: readonly ReadSibling[]): boolean {
  return actorsBeyond(version, ancestors).some((actor) => actor !== dotOf(version.dot).actor);
}

/** The actors of which the version has seen a write that came after all of `ancestors`. */
function actorsBeyond({ past }: ReadSibling, ancestors: readonly ReadSibling[]): readonly string[] {
  const known = covering(ancestors);
  return [...withoutMarks(past).upper].flatMap(([actor, counter]) => (covers(known, { actor, counter }) ? [] : actor));
}
