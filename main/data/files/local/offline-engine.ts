/**
 * The step that only clients' commands pass. Files that they read or write get local copies. While the owners of a key
 * are offline, its copy appears in lists, and answers the reads that accept a stale value. Copies of parts complete
 * exports.
 */
import { compareText, getPolicy, isInternalBucket, PARTS_BUCKET } from '../../../../p2p/index.ts';
import type { Command, ListOutcome, Outcome } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import type { EngineStep } from '../../../base/engine/steps.ts';
import { isFileType } from '../../../base/formats/manifest.ts';
import { KEYS_LIMIT_MAX } from '../../../base/formats/schemas.ts';
import { essenceOf, isFile } from '../../../shared/content-type.ts';
import { exportedPart } from '../parts.ts';
import type { LocalCopyFollower } from './follower.ts';
import type { LocalCopies } from './local-copies.ts';
import type { TeamCopies } from './team-copies.ts';

export interface OfflineInit {
  readonly engine: Engine;
  readonly copies: LocalCopies;
  readonly team: TeamCopies;
  readonly follower: LocalCopyFollower;
  readonly partitions: number;
}

type CommandOf<Kind> = Extract<Command, { readonly kind: Kind }>;

export function localCopiesStep(init: OfflineInit): EngineStep {
  return (command, next) => {
    const outcome = next.execute(command);
    if (command.kind === 'export' && command.bucket === PARTS_BUCKET)
      return outcome.then((found) => orCopiedPart(init, command.key, found));
    if ('bucket' in command && command.bucket !== undefined && isInternalBucket(command.bucket)) return outcome;
    switch (command.kind) {
      case 'get':
        return mayUseCopy(command) ? outcome.then((read) => afterGet(init, command, read)) : outcome;
      case 'put':
        return outcome.then((written) => afterPut(init, command, written));
      case 'list':
        return outcome.then((page) =>
          page.kind === 'listed' && page.partial.length > 0 && command.isThorough !== true
            ? withCopiedRows(init, command, page)
            : page,
        );
      case 'buckets':
        return outcome.then((found) =>
          found.kind === 'buckets' && found.partial.length > 0
            ? {
                ...found,
                buckets: [...new Set([...found.buckets, ...init.copies.ledger.buckets])].toSorted(compareText),
              }
            : found,
        );
      default:
        return outcome;
    }
  };
}

/**
 * The policies of bulk operations state whether they accept a miss. Such gets open no file, and must not build on a
 * copy.
 */
function mayUseCopy(get: CommandOf<'get'>): boolean {
  return getPolicy(get.policy).acceptsMiss === undefined;
}

async function orCopiedPart({ team }: OfflineInit, key: string, found: Outcome): Promise<Outcome> {
  const isMissing = found.kind === 'unreachable' || (found.kind === 'exported' && found.siblings.length === 0);
  const bytes = isMissing ? await team.readPart(key) : undefined;
  return bytes === undefined ? found : exportedPart(bytes);
}

/** Programs store untyped bytes under any key, so those count as a file only under a name with an extension. */
function isFileValue(key: string, contentType: string): boolean {
  if (isFileType(contentType)) return true;
  if (essenceOf(contentType) === 'application/octet-stream') return /\.[a-z]\w{0,7}$/i.test(key);
  return contentType !== '' && isFile(contentType);
}

function wantsCopy(
  { follower }: OfflineInit,
  name: KeyName,
  values: readonly { readonly contentType: string }[],
): boolean {
  return values.some(({ contentType }) => isFileValue(name.key, contentType)) && follower.needsCopy(name, values);
}

function afterPut(init: OfflineInit, put: CommandOf<'put'>, outcome: Outcome): Outcome {
  if (outcome.kind !== 'written') return outcome;
  if (wantsCopy(init, put, [put])) init.follower.track(put);
  // A write that reached no owner is reported by nobody.
  else init.follower.changed(put);
  return outcome;
}

function afterGet(init: OfflineInit, get: CommandOf<'get'>, outcome: Outcome): Outcome | Promise<Outcome> {
  const policy = getPolicy(get.policy);
  if (outcome.kind === 'read' && outcome.siblings.length > 0) {
    // The previews of a list do not count as opening a file.
    if (policy.opensFile !== true || !wantsCopy(init, get, outcome.siblings)) return outcome;
    const record = init.copies.ledger.recordOf(get);
    if (record !== undefined) void init.copies.use(record.item);
    if (record?.dots.join() !== outcome.siblings.map(({ dot }) => dot).join()) init.follower.track(get);
    return outcome;
  }
  const isUnanswered = outcome.kind === 'unreachable' || (outcome.kind === 'read' && outcome.isMaybeStale);
  const acceptsStale = policy.prefersLocal === true || get.r === 'one' || get.r === 1;
  return isUnanswered && acceptsStale ? fromCopy(init, get, outcome) : outcome;
}

async function fromCopy({ engine, copies, team }: OfflineInit, name: KeyName, outcome: Outcome): Promise<Outcome> {
  // A running owner knows as much as a keeper, so other misses cost no further request.
  const isOrphan = engine.ownersOf(name.bucket, name.key).length === 0;
  const copy = (await copies.readKey(name)) ?? (isOrphan ? await team.readKey(name) : undefined);
  if (copy === undefined) return outcome;
  const record = copies.ledger.recordOf(name);
  if (record !== undefined) void copies.use(record.item);
  const away = outcome.kind === 'unreachable' ? outcome.silent : 'away' in outcome ? outcome.away : undefined;
  return {
    kind: 'read',
    context: copy.context,
    siblings: copy.siblings,
    base: undefined,
    replies: [],
    needed: 1,
    acks: 0,
    isMaybeStale: true,
    ...(away !== undefined && { away }),
  };
}

/** Adds the copied keys of the partitions that no reachable device owns. */
async function withCopiedRows(
  { team, partitions }: OfflineInit,
  { bucket, prefix, after, limit }: CommandOf<'list'>,
  page: ListOutcome,
): Promise<ListOutcome> {
  const partial = new Set(page.partial);
  const selected = Array.from({ length: partitions }, (_, partition) => Number(partial.has(partition))).join('');
  const rowsMax = Math.min(limit, KEYS_LIMIT_MAX);
  // One further row shows that another page follows.
  const copied = await team.rows({ kind: 'rows', bucket, prefix, after, limit: rowsMax + 1, partitions: selected });
  const rows = new Map([...copied.toReversed().flat(), ...page.entries].map((row) => [row.key, row]));
  const all = [...rows.values()]
    .filter(({ key }) => page.next === undefined || compareText(key, page.next) <= 0)
    .toSorted((a, b) => compareText(a.key, b.key));
  return { ...page, entries: all.slice(0, rowsMax), next: all.length > rowsMax ? all[rowsMax - 1]?.key : page.next };
}
