/**
 * The move log: one replicated record for each key that notes were moved away from. A move adds its entry as a sibling,
 * without reading. Two moves from one key therefore cause a conflict, which makes a member compare them (`rivals.ts`).
 * An entry has no effect until the old key's context carries its departure mark.
 */
import * as v from 'valibot';
import { type CausalContext, MOVES_BUCKET, parseDot, type ReadSibling } from '../../../../p2p/index.ts';
import { createWriteId, isMoveLogOverwrite } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { expectWithRetry } from '../../../base/engine/backoff.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { isSetUp } from '../../../base/engine/internal-buckets.ts';
import { hashOfParts, storedContext, contextJsonReplacer } from '../../../base/formats/versions.ts';
import { type Arrival, logOf } from './marks.ts';

export interface Move {
  readonly id: string;
  readonly from: KeyName;
  readonly to: KeyName;
  /** The start of the record's stay at `to`. */
  readonly arrival: Arrival;
  /** Covers the versions that moved and their ancestors. */
  readonly context: CausalContext;
  /** The dots of the versions that moved. */
  readonly versions: readonly string[];
  /** The context of each version, if there were several. They may be different records that met at the old key. */
  readonly parts?: readonly CausalContext[];
  /**
   * `lastChangeOf` the only version that a forward took. The log outlasts the history, so it still
   * shows that nobody has edited the copy. Absent in logs from below level 4.
   */
  readonly lastChange?: string;
  /** With `lastChange`, if that version only rewrote links: the dot of the version that made the change. */
  readonly lastEdit?: string;
  /** The mover's member id. */
  readonly by?: string;
  /** The mover's wall time in ms. */
  readonly at: number;
  /**
   * Present if this move is a join (`rivals.ts`). A join copies nothing itself: the versions at `from` are carried like
   * late edits. `at` is the key that both rival moves left, and `context` the history that both copies share.
   */
  readonly fork?: {
    readonly at: KeyName;
    readonly context: CausalContext;
    /** The ids of the moves that took the two copies from the old key. */
    readonly rivals?: { readonly from: string; readonly to: string };
    /** Whether each copy moved only with its folder. */
    readonly withFolder?: { readonly from: boolean; readonly to: boolean };
  };
  /** The id of the folder move that this move is part of, or `NO_JOB`. Such a move asks no title question. */
  readonly folder?: string;
  /** The record was already deleted, and usually another record has taken its key. The move copies nothing itself. */
  readonly isDeleted?: true;
}

export interface MoveLog {
  /** Oldest first. */
  readonly moves: readonly Move[];
  /** The ids of moves whose entries an overwrite has destroyed. */
  readonly lost: readonly string[];
  /**
   * A release up to 0.3 has overwritten the log from a backup, and `lost` has not been recorded yet. Every missing entry
   * then counts as lost.
   */
  readonly isOverwritten: boolean;
  /** False if a sibling is damaged or has a later format. */
  readonly isWhole: boolean;
}

/** The `folder` of an automatic move that is not part of a folder move, such as one to a numbered key. */
export const NO_JOB = '';

export const EMPTY_LOG: MoveLog = { moves: [], lost: [], isOverwritten: false, isWhole: true };

/** A move whose write is still missing after this long was abandoned, or that write's key has been collected. */
export const ABANDONED_MS = 30 * 24 * 3_600_000;

const FORMAT = 1;
/** The most moves kept per key. Each stores a context, which grows with every move. */
const MOVES_MAX = 32;
/** The most context entries kept in one log, summed over its moves: about 6 MB. */
const ENTRIES_MAX = 300_000;
/** The last parsed log above this size is cached, because following a move reads its log many times. */
const LARGE_BYTES = 64 * 1024;

const name = v.object({ bucket: v.string(), key: v.string() });
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
const dot = v.pipe(
  v.string(),
  v.check((text) => parseDot(text) !== undefined),
);
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.literal(FORMAT),
    moves: v.array(
      v.object({
        id: v.string(),
        from: name,
        to: name,
        arrival: v.object({ log: v.string(), id: v.string(), depth: count }),
        context: storedContext,
        versions: v.array(dot),
        parts: v.exactOptional(v.array(storedContext)),
        lastChange: v.exactOptional(v.string()),
        lastEdit: v.exactOptional(dot),
        by: v.exactOptional(v.string()),
        at: v.number(),
        fork: v.exactOptional(
          v.object({
            at: name,
            context: storedContext,
            rivals: v.exactOptional(v.object({ from: v.string(), to: v.string() })),
            withFolder: v.exactOptional(v.object({ from: v.boolean(), to: v.boolean() })),
          }),
        ),
        folder: v.exactOptional(v.string()),
        isDeleted: v.exactOptional(v.literal(true)),
      }),
    ),
    lost: v.exactOptional(v.array(v.string())),
  }),
);

let lastLarge: { readonly bytes: Buffer; readonly result: v.SafeParseResult<typeof stored> } | undefined;

export async function readLog(keys: Keys, log: string): Promise<MoveLog> {
  const reading = keys.read({ bucket: MOVES_BUCKET, key: log });
  // Before the team's first move, the bucket has the default owners, which may all be offline.
  const read = await (isSetUp(keys, MOVES_BUCKET) ? reading : unlessUnreachable(reading));
  return read === undefined ? EMPTY_LOG : logIn(read);
}

/** Returns `undefined` unless every device replies. */
export async function readLogEverywhere(keys: Keys, log: string): Promise<MoveLog | undefined> {
  const command = { kind: 'get', bucket: MOVES_BUCKET, key: log, r: 'all', sloppy: false } as const;
  const read = await unlessUnreachable(expectWithRetry(keys.engine, command, 'read'));
  return read && logIn(read);
}

export async function readMoves(keys: Keys, log: string): Promise<readonly Move[]> {
  return (await readLog(keys, log)).moves;
}

export function logIn({ siblings }: { readonly siblings: readonly Pick<ReadSibling, 'value' | 'writeId'>[] }): MoveLog {
  const parsed = siblings.flatMap(({ value }) => (value ? [parse(value)] : []));
  const records = parsed.flatMap((result) => (result.success ? [result.output] : []));
  const all = records.flatMap(({ moves }) => moves);
  return {
    moves: [...new Map(all.map((move) => [move.id, move])).values()].sort((a, b) => a.at - b.at),
    lost: records.flatMap(({ lost = [] }) => lost),
    isOverwritten: siblings.some(isMoveLogOverwrite),
    isWhole: records.length === parsed.length,
  };
}

function parse(value: Uint8Array): v.SafeParseResult<typeof stored> {
  if (lastLarge?.bytes.equals(value) === true) return lastLarge.result;
  const bytes = Buffer.from(value);
  const result = v.safeParse(stored, bytes.toString());
  if (bytes.length > LARGE_BYTES) lastLarge = { bytes, result };
  return result;
}

/** The newest moves that fit the log's limits. The last move is always kept. */
function keptOf(moves: readonly Move[]): readonly Move[] {
  let entries = 0;
  return moves
    .slice(-MOVES_MAX)
    .toReversed()
    .filter(({ context, parts = [] }, at) => {
      entries += context.upper.size * (1 + parts.length);
      return at === 0 || entries <= ENTRIES_MAX;
    })
    .toReversed();
}

export function addMove(keys: Keys, move: Move): Promise<void> {
  return writeLog(keys, logOf(move.from), { moves: [move], lost: [] }, '');
}

/** Replaces the siblings that `token` covers by one record. */
export async function writeLog(
  keys: Keys,
  log: string,
  { moves, lost }: Pick<MoveLog, 'moves' | 'lost'>,
  token: string,
): Promise<void> {
  const record = { version: FORMAT, moves: keptOf(moves), ...(lost.length > 0 && { lost }) };
  const text = JSON.stringify(record, contextJsonReplacer);
  await keys.write({
    bucket: MOVES_BUCKET,
    key: log,
    value: Buffer.from(text),
    contentType: 'application/json',
    context: token,
    writeId: createWriteId('moveLog', hashOfParts(text, token)),
  });
}
