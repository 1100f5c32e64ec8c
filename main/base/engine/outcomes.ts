/** Converts the engine's outcomes to the contract's types, and its refusals to `ApiError`s. */
import { asLastChanged, EXPIRED_TYPE, isActive, isInternalBucket, isRelayMark } from '../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../p2p/write-id.ts';
import type {
  Command,
  ConflictsOutcome,
  GetPolicyName,
  HistoryOutcome,
  IndexEntry,
  ListOutcome,
  MemberId,
  Notice,
  Outcome,
  ReadOutcome,
  ReadSibling,
  Refusal,
  Removal,
  WriteOutcome,
} from '../../../p2p/index.ts';
import { unless } from '../disk/local-file.ts';
import { type CountedRead, tagOfRead } from '../formats/entity-tags.ts';
import { decodeManifest, fileFactsOf } from '../formats/manifest.ts';
import type { Engine, MemberSnapshot } from './engine.ts';
import { mayLackWrites } from './away.ts';
import { ApiError } from '../../contract/api-error.ts';
import { readText } from '../formats/charset.ts';
import { toCursor } from '../formats/cursor.ts';
import type {
  Access,
  ApiEvent,
  ConflictPage,
  HistoryResult,
  InviteInfo,
  KeyPage,
  KeyRow,
  MemberInfo,
  Params,
  ReadResult,
  RemovedBy,
  Sibling,
  WriteResult,
} from '../../contract/index.ts';
import { memberWords } from '../formats/member-words.ts';
import { toTypingWindow } from '../formats/unsaved.ts';
import { encodeValue, MOVED_TYPE } from '../formats/values.ts';
import { t as accessText } from '../../shared/messages/access.ts';
import { t } from '../../shared/messages/errors.ts';
import { nameList, sentences } from '../../shared/phrases.ts';

/** A member's device name and user name. Empty until its record arrives. */
export interface Who {
  readonly name: string;
  readonly person: string | null;
}

export type WhoIs = (member: MemberId) => Who;

export function whoIn(engine: Pick<Engine, 'nameOf' | 'personOf'> | undefined): WhoIs {
  return (member) => ({ name: engine?.nameOf(member) ?? '', person: engine?.personOf(member) ?? null });
}

/** Narrows an outcome to `kind`. @throws ApiError if the outcome is a refusal. */
export function expect<K extends Outcome['kind']>(outcome: Outcome, kind: K): Extract<Outcome, { readonly kind: K }> {
  if (outcome.kind === kind) return outcome as Extract<Outcome, { readonly kind: K }>;
  if (outcome.kind === 'no-team') throw new ApiError('NO_TEAM', outcome.message);
  if (outcome.kind === 'not-found') throw new ApiError('NOT_FOUND', outcome.message);
  throw isRefusal(outcome) ? refusalError(outcome) : new Error(`asked for ${kind}, the core answered ${outcome.kind}`);
}

/** Runs a command and returns its outcome. @throws ApiError if the engine refuses the command. */
export async function execute<K extends Outcome['kind']>(
  engine: Pick<Engine, 'execute'>,
  command: Command,
  kind: K,
): Promise<Extract<Outcome, { readonly kind: K }>> {
  return expect(await engine.execute(command), kind);
}

/** Resolves with `undefined` if too few devices replied. */
export function unlessUnreachable<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch(unless('QUORUM_UNREACHABLE'));
}

/** Resolves with `undefined` for every `ApiError`. */
export function unlessRefused<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (error instanceof ApiError) return undefined;
    throw error;
  });
}

export function readKeyOutcome(engine: Engine, params: Params<'get'>): Promise<ReadOutcome> {
  return execute(engine, { kind: 'get', ...params, policy: clientPolicy(engine, params) }, 'read');
}

/** Maps the public options of a get to its policy. */
function clientPolicy(engine: Engine, { bucket, here, ownCopy, skipsSlow }: Params<'get'>): GetPolicyName {
  const local = here === true ? 'client-local' : 'client';
  const name = ownCopy === true ? (`${local}-own` as const) : local;
  // If the last writer wins, creating a key that only a slow owner has would replace its value without a conflict.
  return skipsSlow === true && engine.bucketSettings(bucket).resolution !== 'lww' ? `${name}-prompt` : name;
}

function isRefusal(outcome: Outcome): outcome is Refusal {
  return ['bad-request', 'too-large', 'overloaded', 'read-only', 'forbidden', 'quarantined', 'unreachable'].includes(
    outcome.kind,
  );
}

function refusalError(refusal: Refusal): ApiError {
  switch (refusal.kind) {
    case 'bad-request':
      return new ApiError(refusal.code, refusal.message);
    case 'forbidden':
      return new ApiError('FORBIDDEN', accessText.phrase('forbidden', { reason: refusal.message }));
    case 'too-large':
      return new ApiError('VALUE_TOO_LARGE', t.phrase('writeTooLarge', { reason: refusal.message }));
    case 'overloaded':
      return new ApiError('OVERLOADED', t.phrase('overloaded', { reason: refusal.message }));
    case 'read-only':
      return new ApiError('STORE_READ_ONLY', t.phrase('diskReadOnly', { reason: refusal.message }));
    case 'quarantined':
      return new ApiError('QUARANTINED', t.phrase('quarantined', { reason: refusal.message }));
    case 'unreachable':
      return unreachable(refusal);
  }
}

function unreachable(refusal: Extract<Refusal, { kind: 'unreachable' }>): ApiError {
  const { needed, acks, durable, removable, isDamaged } = refusal;
  const counts = { needed: String(needed), acks: String(acks), durable: String(durable) };
  const message = t.phrase(
    durable > 0 ? 'tooFewAnswersButStored' : isDamaged ? 'recordDamaged' : 'tooFewAnswers',
    counts,
  );
  const advice = removable ? [t.phrase('removeIfLost', { names: nameList(removable), count: removable.length })] : [];
  return new ApiError('QUORUM_UNREACHABLE', sentences(message, ...advice), unreachableFacts(refusal));
}

export function unreachableFacts(refusal: Extract<Refusal, { kind: 'unreachable' }>): ApiError['facts'] {
  const { needed, acks, durable, silent } = refusal;
  return { needed, acks, durable, ...(silent !== undefined && { silent }) };
}

export function toReadResult(outcome: CountedRead, whoIs: WhoIs): ReadResult {
  const { context, siblings, base, isBaseOld, replies, needed, acks, isMaybeStale, away } = outcome;
  const etag = tagOfRead(outcome);
  return {
    context,
    ...(etag !== undefined && { etag }),
    siblings: siblings.map((sibling) => toSibling(sibling, whoIs, asLastChanged(sibling))),
    ...(base === undefined ? {} : { base: toSibling(base, whoIs, asLastChanged(base)) }),
    ...(isBaseOld === true && { baseIsOld: true, ...(outcome.hasResolutions && { hasResolutions: true }) }),
    replies: replies.map(({ member, role }) => ({ member, role })),
    needed,
    acks,
    ...(isMaybeStale && { maybeStale: true }),
    ...(outcome.ownersChanging && { ownersChanging: true }),
    ...(away && { away }),
    ...(outcome.sloppyHolders && { sloppy: true, away: outcome.sloppyHolders }),
  };
}

export function toHistoryResult(
  outcome: HistoryOutcome & { readonly current?: readonly ReadSibling[] },
  whoIs: WhoIs,
): HistoryResult {
  const { context, current, versions, unbroken, replies, silent, isWhole, away, merge } = outcome;
  return {
    context,
    versions: versions.map((version) => toSibling(version, whoIs)),
    ...(current && { current: current.map((version) => toSibling(version, whoIs)) }),
    replies: replies.map(({ member, role }) => ({ member, role })),
    ...(silent.length === 0 && isWhole ? {} : { partial: { silent, cut: !isWhole } }),
    ...(unbroken === 0 && versions.length > 0 && silent.length > 0 && { gap: true }),
    ...(mayLackWrites(outcome) && { maybeStale: true }),
    ...(away && { away }),
    ...(merge && {
      merge: {
        versions: merge.versions.map((version) => toSibling(version, whoIs)),
        base: toSibling(merge.base, whoIs),
        context: merge.context,
        ...(merge.isBaseOld === true && { baseIsOld: true }),
      },
    }),
  };
}

type ShownValue = Pick<Sibling, 'value' | 'encoding' | 'text'>;

const NO_VALUE: ShownValue = { value: null, encoding: 'utf8' };

function toSibling(
  sibling: ReadSibling & Pick<Sibling, 'at' | 'otherRecord' | 'parents' | 'skipsVersions'>,
  whoIs: WhoIs,
  { writtenBy, writtenAt }: ReadSibling = sibling,
): Sibling {
  const { value, contentType, dot, origin, at, otherRecord, parents, skipsVersions } = sibling;
  const { name, person } = whoIs(writtenBy);
  const file = value && decodeManifest(value, contentType);
  const shown = value === undefined ? NO_VALUE : shownValue(value, contentType);
  return {
    value: shown.value,
    encoding: shown.encoding,
    contentType: value === undefined ? '' : contentType,
    deleted: value === undefined,
    dot,
    writtenBy,
    writtenByName: name,
    writtenByPerson: person,
    writtenAt: toIso(writtenAt),
    storedAt: toIso(sibling.writtenAt),
    ...(value === undefined && contentType === EXPIRED_TYPE && { expired: true }),
    ...(shown.text && { text: shown.text }),
    ...(origin && { origin }),
    ...(at && { at }),
    ...(otherRecord && { otherRecord }),
    ...(parents && { parents }),
    ...(skipsVersions && { skipsVersions }),
    ...(parents && isDerived(sibling) && { derived: true }),
    ...(file && { file: { size: file.size, contentType: file.contentType } }),
  };
}

/** Whether the version is a copy whose `origin` does not say so. A user's edit can be `apart` too. */
function isDerived(sibling: ReadSibling): boolean {
  return sibling.origin === undefined ? isByMember(sibling) : writeKind(sibling) === 'apart';
}

function shownValue(bytes: Uint8Array, contentType: string): ShownValue {
  const shown = encodeValue(bytes);
  // Latin text in declared UTF-16 is also valid UTF-8, with a zero byte beside each letter.
  if (shown.encoding === 'utf8' && !shown.value.includes('\0')) return shown;
  const text = readText(bytes, contentType);
  return text === undefined || (shown.encoding === 'utf8' && text.charset === 'utf-8') ? shown : { ...shown, text };
}

export function toWriteResult(outcome: WriteOutcome): WriteResult {
  const { context, acks, needed, copies, siblings, hereOnly } = outcome;
  return { context, acks, needed, copies, siblings, hereOnly };
}

export function toKeyPage(page: ListOutcome): KeyPage {
  const { entries, next, partial, away } = page;
  return {
    keys: entries.map(toKeyRow),
    ...(next === undefined ? {} : { next }),
    ...(partial.length === 0 ? {} : { partial }),
    ...(mayLackWrites(page) && { maybeStale: true }),
    ...(away && { away }),
  };
}

export function toConflictPage({ entries, next, partial, isMaybeStale }: ConflictsOutcome): ConflictPage {
  return {
    conflicts: entries
      .filter(({ bucket }) => !isInternalBucket(bucket))
      .map(({ bucket, entry }) => ({ bucket, ...toKeyRow(entry) })),
    ...(next === undefined ? {} : { next: toCursor(next) }),
    ...(partial.length === 0 ? {} : { partial }),
    ...(isMaybeStale && { maybeStale: true }),
  };
}

export function toKeyRow(
  entry: Pick<IndexEntry, 'live' | Exclude<keyof KeyRow, 'deleted' | 'moved' | 'expired' | 'isFile' | 'storedAt'>> & {
    readonly storedAt?: number | undefined;
  },
): KeyRow {
  const { key, live, siblings, contentType, size, writtenBy, writtenAt, storedAt } = entry;
  const file = fileFactsOf(contentType);
  return {
    key,
    siblings,
    contentType: live === 0 ? '' : (file?.contentType ?? contentType),
    size: file?.size ?? size,
    writtenBy,
    writtenAt: toIso(writtenAt),
    ...(storedAt !== undefined && { storedAt: toIso(storedAt) }),
    ...(live === 0 && { deleted: true }),
    ...(live === 0 && contentType === MOVED_TYPE && { moved: true }),
    ...(live === 0 && contentType === EXPIRED_TYPE && { expired: true }),
    ...(file !== undefined && { isFile: true }),
  };
}

/** The facts about this device and its team that `toMemberInfo` needs. */
export interface Viewer {
  /** The relay that carries each connected member's link, or `null` for a direct link. */
  readonly routes: ReadonlyMap<MemberId, MemberId | null>;
  readonly self: MemberId;
  readonly founder: MemberId | undefined;
  readonly whoIs: WhoIs;
}

export function toMemberInfo(snapshot: MemberSnapshot, { self, founder, whoIs, routes }: Viewer): MemberInfo {
  const { record, liveness, heartbeat, hintsFor, partitionsOwned, roundTripMs } = snapshot;
  const via = routes.get(record.member);
  return {
    memberId: record.member,
    name: record.name,
    person: record.person ?? null,
    words: memberWords(record.member),
    role: record.member === founder ? 'founder' : 'member',
    access: snapshot.access,
    ...(snapshot.isHandingOver && { handingOver: true }),
    ...(record.removal !== undefined && isActive(record.status) && { removalAskedBy: record.removal.by }),
    machine: record.machine,
    zone: record.zone ?? null,
    weight: record.weight,
    status: record.status,
    admittedAt: toIso(record.admission.at),
    ...(record.admission.by !== record.member && { admittedBy: record.admission.by }),
    removed: record.removal === undefined || isActive(record.status) ? null : toRemovedBy(record.removal, whoIs),
    liveness,
    ...(snapshot.isIndirect && { indirect: true }),
    heartbeat,
    lastHeardMs: snapshot.lastSeenMs ?? null,
    incarnation: record.incarnation,
    partitionsOwned,
    hintsFor,
    address: snapshot.address ?? null,
    connection: via === undefined ? null : via === null ? { kind: 'direct' } : { kind: 'relayed', via },
    relay: record.addresses.some(isRelayMark),
    roundTripMs: roundTripMs === undefined ? null : Math.round(roundTripMs * 10) / 10,
    clockOffsetMs: snapshot.clockOffsetMs ?? null,
    release: snapshot.release ?? null,
    self: record.member === self,
  };
}

export function toInviteInfo(
  { inviteId, madeAt, expiresAt, usedBy, usedAt, tooOldAt, access }: InviteRecord,
  whoIs: WhoIs,
  defaultAccess: Access,
): InviteInfo {
  const isoOrNull = (wallMs: number | null): string | null => (wallMs === null ? null : toIso(wallMs));
  return {
    inviteId,
    madeAt: isoOrNull(madeAt),
    expiresAt: toIso(expiresAt),
    access: access ?? defaultAccess,
    used: usedBy === null ? null : { ...toBy(usedBy, whoIs), at: isoOrNull(usedAt) },
    ...(tooOldAt !== undefined && { tooOldAt: toIso(tooOldAt) }),
  };
}

function toRemovedBy({ by, at }: Removal, whoIs: WhoIs): RemovedBy {
  return { ...toBy(by, whoIs), at: toIso(at) };
}

export function toBy(by: MemberId, whoIs: WhoIs): Omit<RemovedBy, 'at'> {
  const { name, person } = whoIs(by);
  return { by, byName: name, byPerson: person };
}

export function toApiEvent(notice: Notice): ApiEvent {
  switch (notice.kind) {
    case 'members':
      return { type: 'members' };
    case 'merging': {
      const { bucket, key, by } = notice;
      return { type: 'merging', bucket, key, by };
    }
    case 'typing': {
      const { bucket, ...window } = notice;
      return {
        type: 'typing',
        bucket,
        ...toTypingWindow(window),
        ...(notice.unsaved === undefined && { unsaved: null }),
      };
    }
    case 'copies': {
      const { bucket, key, dot, context, copies, needed } = notice;
      return { type: 'copies', bucket, key, dot, context: context(), copies, needed };
    }
    case 'put':
    case 'delete':
    case 'conflict':
    case 'resolved': {
      const { bucket, key, context } = notice;
      return { type: notice.kind, bucket, key, context: context() };
    }
  }
}

/** The range of `Date`. */
const DATE_MS_MAX = 8.64e15;
/** Every write formats a time, and `toISOString` is slow, so the text up to the seconds is kept. */
let lastMinute = { startMs: 0, text: '1970-01-01T00:00:' };

/** Formats a time as ISO 8601. A peer may send any number, so an out-of-range time becomes the epoch. */
export function toIso(wallMs: number): string {
  const ms = Math.trunc(wallMs) - lastMinute.startMs;
  if (ms >= 0 && ms < 60_000) {
    const digits = String(ms).padStart(5, '0');
    return `${lastMinute.text}${digits.slice(0, 2)}.${digits.slice(2)}Z`;
  }
  const date = new Date(Math.abs(wallMs) <= DATE_MS_MAX ? wallMs : 0);
  const text = date.toISOString();
  lastMinute = { startMs: Math.floor(date.getTime() / 60_000) * 60_000, text: text.slice(0, -'00.000Z'.length) };
  return text;
}

/** An invite without its secret. Times are Unix milliseconds, or `null` if an earlier release did not store them. */
export interface InviteRecord {
  /** Hex. */
  readonly inviteId: string;
  readonly madeAt: number | null;
  readonly expiresAt: number;
  readonly usedBy: MemberId | null;
  readonly usedAt: number | null;
  /** When a device was last refused because its release is too old. */
  readonly tooOldAt?: number;
  /** Absent if the invite was issued while access was off. */
  readonly access?: Access;
}
