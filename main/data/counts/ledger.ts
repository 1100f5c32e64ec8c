/**
 * The ledger: one replicated record for each request that changed counts. It lets any member recognize a retry, and
 * says who took what. Numbers do not depend on it, so old entries can be deleted.
 *
 *     the record's origin / hash of the write id      {version: 1, attempts}
 *
 * A member that cannot see the first attempt makes a second one. The two then conflict in the ledger, and whoever
 * resolves the conflict cancels all attempts but the first.
 */
import * as v from 'valibot';
import { COUNTS_BUCKET } from '../../../p2p/index.ts';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { inverseOf, isLine, type Movement, type Movements, movementsOf } from '../../base/formats/movements.ts';
import { hashOfParts } from '../../base/formats/versions.ts';

export interface Change extends Movement {
  readonly field: string;
  /** A JSON number. */
  readonly amount: string;
}

export interface Attempt {
  /** The record's key, and its stay there, when the attempt was made. */
  readonly name: KeyName;
  readonly stay: string;
  readonly changes: readonly Change[];
  /** A member id. */
  readonly by: string;
  /** Wall time in ms. */
  readonly at: number;
}

const FORMAT = 1;
const size = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.literal(FORMAT),
    attempts: v.array(
      v.object({
        name: v.object({ bucket: v.string(), key: v.string() }),
        stay: v.string(),
        changes: v.pipe(
          v.array(
            v.pipe(
              v.object({
                field: v.string(),
                amount: v.string(),
                line: v.pipe(v.string(), v.check(isLine)),
                from: size,
                size,
              }),
              v.check((change) => change.size > 0 && Number.isSafeInteger(change.from + change.size)),
            ),
          ),
          v.minLength(1),
        ),
        by: v.string(),
        at: v.number(),
      }),
    ),
  }),
);

/** The attempts of an entry, the one that counts first. `isWhole` is false if a sibling has a later format. */
export function attemptsIn({ siblings }: ReadOutcome): {
  readonly attempts: readonly Attempt[];
  readonly isWhole: boolean;
} {
  const parsed = siblings.flatMap(({ value }) => (value ? [v.safeParse(stored, Buffer.from(value).toString())] : []));
  const all = parsed.flatMap((result) => (result.success ? result.output.attempts : []));
  const distinct = [...new Map(all.map((attempt) => [idOf(attempt), attempt])).values()];
  return {
    attempts: distinct.toSorted((a, b) => a.at - b.at || (idOf(a) < idOf(b) ? -1 : 1)),
    isWhole: parsed.every(({ success }) => success),
  };
}

/**
 * All attempts, and the inverses of all but the first. Members that know different attempts never cancel the first of
 * all, so the union of their results is right too.
 */
export function netMovements(attempts: readonly Attempt[]): Movements {
  return movementsOf(
    attempts.flatMap<Movement>(({ changes }, at) => (at === 0 ? changes : [...changes, ...changes.map(inverseOf)])),
  );
}

/** Replaces the siblings that `token` covers by one entry. */
export async function writeEntry(keys: Keys, key: string, attempts: readonly Attempt[], token: string): Promise<void> {
  const text = JSON.stringify({ version: FORMAT, attempts });
  await keys.write({
    bucket: COUNTS_BUCKET,
    key,
    value: Buffer.from(text),
    contentType: 'application/json',
    context: token,
    writeId: createWriteId('ledger', hashOfParts(text, token)),
  });
}

function idOf({ changes }: Attempt): string {
  return changes.map(({ line, from }) => `${line} ${from}`).join();
}
