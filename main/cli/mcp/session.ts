import { inChosenTeam } from '../connection/chosen-team.ts';
import { bucketsNamed } from '../connection/titled-buckets.ts';
import { type Invocation, type Member, memberAt } from '../invocation.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';

/** The chosen team's member, limited to the assistant's folders. */
export interface Session extends Member {
  readonly buckets: readonly string[];
  /** Names the devices that a read is missing. The scope does not cover the list of members. */
  readonly team: Pick<Member['api'], 'members'>;
  /** Maps each value of `--bucket`, which may be a title, to its bucket. */
  readonly bucketOf: ReadonlyMap<string, string | undefined>;
}

/**
 * Returns a function that opens the session, and tries again after a failure. An open session is kept, so that a folder
 * that takes a listed title later stays out of scope.
 */
export function sessionOpener(call: Invocation, folders: readonly string[]): () => Promise<Session> {
  let opening: Promise<Session> | undefined;
  return () =>
    (opening ??= openSession(call, folders).catch((error: unknown) => {
      opening = undefined;
      throw error;
    }));
}

async function openSession(given: Invocation, folders: readonly string[]): Promise<Session> {
  const call = await inChosenTeam(given);
  const named = await bucketsNamed(call, folders);
  const buckets = [...new Set(named)];
  const token = process.env['RINGLEAF_MCP_TOKEN'] || undefined;
  const member = memberAt(call.dataDir, { buckets, write: call.has('write'), token });
  // This fails for an invalid bucket name, and for an outdated member.
  await member.api.buckets({});
  for (const bucket of buckets) await warnOfNoBucket(call, bucket);
  return { ...member, buckets, team: call.api, bucketOf: new Map(folders.map((folder, at) => [folder, named[at]])) };
}
