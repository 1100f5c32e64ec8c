/** Writes versions of a key over HTTP, either in sequence or concurrently from a common base. */
import assert from 'node:assert/strict';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';

/** `null` is a deletion. */
export type Version = string | Uint8Array | null;

export interface Written {
  readonly bucket: string;
  readonly key: string;
  readonly contentType: string;
  readonly versions: readonly Version[];
}

export interface Apart extends Written {
  /** The common ancestor; omit it for versions that have none. */
  readonly base?: Version;
}

export function pathOf(bucket: string, key: string): string {
  return `/v1/buckets/${encodeURIComponent(bucket)}/keys/${encodeURIComponent(key)}`;
}

/** Creates a conflict by writing each version concurrently through the next member. */
export async function writeApart(members: readonly RunningMember[], apart: Apart): Promise<void> {
  const { base, versions } = apart;
  const seen = base === undefined ? undefined : await writeVersion(members, 0, { ...apart, version: base });
  for (const [index, version] of versions.entries())
    await writeVersion(members, index + 1, { ...apart, version, seen });
}

/**
 * Writes the versions in sequence, each through the next member.
 * @returns the context of the last version.
 */
export async function writeInTurn(members: readonly RunningMember[], written: Written): Promise<string> {
  let seen: string | undefined;
  for (const [index, version] of written.versions.entries())
    seen = await writeVersion(members, index, { ...written, version, seen });
  return seen ?? assert.fail('expected at least one write');
}

interface Writing extends Omit<Written, 'versions'> {
  readonly version: Version;
  readonly seen?: string | undefined;
}

async function writeVersion(
  members: readonly RunningMember[],
  index: number,
  { bucket, key, contentType, version, seen }: Writing,
): Promise<string> {
  const member = members[index % members.length] ?? assert.fail('no member is available for the write');
  const headers = { 'content-type': contentType, 'x-causal-context': seen };
  const written =
    version === null
      ? writeToAll(member, pathOf(bucket, key), { headers }, 'DELETE')
      : writeToAll(member, pathOf(bucket, key), { headers, body: version });
  return String((await written).headers['x-causal-context']);
}

/** The sibling values, with `null` for deletions. */
export async function siblingsOf(
  member: RunningMember,
  bucket: string,
  key: string,
): Promise<readonly (string | null)[]> {
  const answer = await answered(() =>
    member.ask('GET', pathOf(bucket, key), { headers: { accept: 'application/json' } }),
  );
  return ((answer.json().siblings ?? []) as { value: string | null }[]).map(({ value }) => value);
}
