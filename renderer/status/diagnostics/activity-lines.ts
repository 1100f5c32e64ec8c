/**
 * Formats activity entries as lines, newest first. Consecutive writes by one member to one bucket share a line, so that
 * an import does not flood the list.
 */
import type { ActivityEntry, KeyName } from '../../../main/contract/index.ts';
import { dateFormat } from '../../ui/format/date-format.ts';
import { t } from './messages.ts';
import { isDepartureEntry, isSameBatch, movesOnce, moveText } from './move-lines.ts';
import { folderName, visibleFolder } from '../../client/folder-names.ts';
import { itemPlace } from '../../client/key-place.ts';
import { keyId } from '../../../main/shared/same-key.ts';

export type Topic = 'writes' | 'conflicts' | 'members' | 'copies' | 'trouble';

export const TOPICS: readonly Topic[] = ['writes', 'conflicts', 'members', 'copies', 'trouble'];

export interface KeyLink {
  readonly bucket: string;
  /** Empty for the folder itself. */
  readonly key: string;
  /** The row's text in its table's title column. */
  readonly title?: string;
  /** Opens the merge view instead of the editor. */
  readonly merges: boolean;
  /** Present if a person wrote the key, or if it was merged. */
  readonly saves?: Saves;
}

/** The last `count` saves of a key by the member `by`, up to the one written at `until`. */
export interface Saves {
  readonly by: string;
  readonly until: string;
  readonly count: number;
  /** The last save resolved a conflict. */
  readonly isMerge?: true;
}

export interface Line {
  /** The id of the line's oldest entry, which is stable as the line grows. */
  readonly id: number;
  readonly kind: ActivityEntry['kind'] | 'moved';
  readonly topic: Topic;
  /** Time of the newest entry, in ISO 8601. */
  readonly at: string;
  readonly words: string;
  /** Secondary text, or an empty string. */
  readonly detail: string;
  readonly keys: readonly KeyLink[];
}

export interface Names {
  /** The name of a device. */
  readonly nameOf: (member: string) => string;
  /** The name of a device's user, or else of the device. */
  readonly personOf: (member: string) => string;
  /** Both names, for permissions, which can differ between a person's devices. */
  readonly writerOf: (member: string) => string;
  readonly titleOf?: (name: KeyName) => KeyLink['title'];
  readonly self: string;
}

/** Writes further apart than this get separate lines. */
const TOGETHER_MS = 10 * 60_000;
/** Moves further apart than this get separate lines. */
const BATCH_MS = 5_000;
/** A write that arrives this long after it was made is shown as delayed. */
const LATE_MS = 10 * 60_000;

const TOPIC_OF: Readonly<Record<ActivityEntry['kind'], Topic>> = {
  put: 'writes',
  delete: 'writes',
  columns: 'writes',
  conflict: 'conflicts',
  resolved: 'conflicts',
  away: 'members',
  back: 'members',
  status: 'members',
  access: 'members',
  hints: 'copies',
  repair: 'copies',
  transfer: 'copies',
  dropped: 'copies',
  damaged: 'trouble',
  mended: 'copies',
  reaped: 'copies',
  trouble: 'trouble',
};

/** Merges new and updated entries into the known ones. Returns the newest `max`. */
export function joinEntries(
  known: readonly ActivityEntry[],
  news: readonly ActivityEntry[],
  max: number,
): readonly ActivityEntry[] {
  const renewed = new Set(news.map(({ id }) => id));
  return [...news, ...known.filter(({ id }) => !renewed.has(id))].sort((a, b) => b.revision - a.revision).slice(0, max);
}

/**
 * @param entries Newest first.
 * @param sought Search terms, all of which must match.
 */
export function buildActivityLines(
  entries: readonly ActivityEntry[],
  names: Names,
  topics: ReadonlySet<Topic>,
  sought = '',
): readonly Line[] {
  const words = sought.toLowerCase().split(/\s+/).filter(Boolean);
  return bundles(movesOnce(unsettled(entries)).filter((entry) => topics.size === 0 || topics.has(topicOf(entry))))
    .map((bundle) => lineOf(bundle, names))
    .filter((line) => {
      const text =
        `${line.words} ${line.detail} ${line.keys.map(({ bucket, key, title = key }) => `${folderName(bucket)}/${title}`).join(' ')}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
}

/** Whether the entry reports synchronization, and not something that a person did or must attend to. */
export function isRoutine({ kind }: ActivityEntry): boolean {
  return kind === 'away' || kind === 'back' || TOPIC_OF[kind] === 'copies';
}

/** Counts the distinct records that were merged automatically. */
export function countAutoMerged(entries: readonly ActivityEntry[]): number {
  return new Set(entries.flatMap((entry) => (isMerged(entry) ? [keyId(entry)] : []))).size;
}

/** Keeps a conflict, or a join or leave in progress, only until a later entry settles or repeats it. */
function unsettled(entries: readonly ActivityEntry[]): readonly ActivityEntry[] {
  const written = new Set<string>();
  const members = new Set<string>();
  return entries.filter((entry) => {
    if (entry.kind === 'status') {
      const isOutdated = members.has(entry.member) && (entry.status === 'joining' || entry.status === 'leaving');
      members.add(entry.member);
      return !isOutdated;
    }
    if (!('key' in entry)) return true;
    const isLast = !written.has(keyId(entry));
    written.add(keyId(entry));
    return isLast || entry.kind !== 'conflict';
  });
}

function isMerged(entry: ActivityEntry): entry is Write & { readonly byItself: true } {
  return 'byItself' in entry;
}

function topicOf(entry: ActivityEntry): Topic {
  if (isDepartureEntry(entry)) return entry.move?.joins === true ? 'conflicts' : 'writes';
  return isMerged(entry) ? 'conflicts' : TOPIC_OF[entry.kind];
}

type Bundle = readonly [ActivityEntry, ...ActivityEntry[]];

function bundles(entries: readonly ActivityEntry[]): readonly Bundle[] {
  const found: [ActivityEntry, ...ActivityEntry[]][] = [];
  for (const entry of entries) {
    // Auto-merges are interleaved with other events, so group this one with the last auto-merge rather than the last
    // event.
    const last = isMerged(entry)
      ? found.findLast(([first]) => isMerged(first))
      : (batchOf(entry, found) ?? found.at(-1));
    const before = isDepartureEntry(entry) ? last?.[0] : last?.at(-1);
    if (last !== undefined && before !== undefined && belong(before, entry)) last.push(entry);
    else found.push([entry]);
  }
  return found;
}

/** The moves of a folder are interleaved with the rewriting of links. */
function batchOf<One extends Bundle>(entry: ActivityEntry, found: readonly One[]): One | undefined {
  return isDepartureEntry(entry) ? found.findLast(([first]) => belong(first, entry)) : undefined;
}

function belong(later: ActivityEntry, earlier: ActivityEntry): boolean {
  if (isDepartureEntry(later) || isDepartureEntry(earlier)) {
    const pauseMs = Date.parse(later.since) - Date.parse(earlier.at);
    return isDepartureEntry(later) && isDepartureEntry(earlier) && pauseMs <= BATCH_MS && isSameBatch(later, earlier);
  }
  if (isMerged(later) || isMerged(earlier))
    return isMerged(later) && isMerged(earlier) && Date.parse(later.at) - Date.parse(earlier.at) <= TOGETHER_MS;
  if (TOPIC_OF[later.kind] !== 'writes' || later.kind !== earlier.kind || !('by' in later) || !('by' in earlier))
    return false;
  const isSameCause = later.expired === earlier.expired && (later.expired === true || later.by === earlier.by);
  const isSameHand = later.bucket === earlier.bucket && isSameCause && isLate(later) === isLate(earlier);
  return isSameHand && Date.parse(later.at) - Date.parse(earlier.at) <= TOGETHER_MS;
}

function isLate(entry: ActivityEntry): boolean {
  return 'writtenAt' in entry && Date.parse(entry.at) - Date.parse(entry.writtenAt) > LATE_MS;
}

function lineOf(bundle: Bundle, names: Names): Line {
  const [latest] = bundle;
  const oldest = bundle.at(-1) ?? latest;
  const { at } = latest;
  const kind = 'deleted' in latest ? 'delete' : latest.kind;
  const savesByKey = savesIn(bundle);
  const keys = [
    ...new Map(
      bundle.flatMap((entry): (readonly [string, KeyLink])[] => {
        if (entry.kind === 'columns') return [['', { bucket: entry.folder, key: '', merges: false }]];
        if (!('key' in entry)) return [];
        const { bucket, key } = entry.move?.to ?? entry;
        const title = names.titleOf?.({ bucket, key });
        const saves = savesByKey.get(keyId(entry));
        return [
          [
            keyId(entry),
            {
              bucket,
              key,
              ...(title !== undefined && { title }),
              merges: entry.kind === 'conflict',
              ...(saves && { saves }),
            },
          ] as const,
        ];
      }),
    ).values(),
  ];
  return {
    id: oldest.id,
    kind: isDepartureEntry(latest) ? 'moved' : isMerged(latest) ? 'resolved' : kind,
    topic: topicOf(latest),
    at,
    keys,
    ...textOf(bundle, names),
  };
}

function savesIn(bundle: Bundle): ReadonlyMap<string, Saves> {
  const found = new Map<string, Saves>();
  for (const entry of bundle) {
    if ((entry.kind !== 'put' && entry.kind !== 'resolved') || entry.moved === true || entry.deleted === true) continue;
    const isMerge = entry.kind === 'resolved' || entry.byItself === true;
    const later = found.get(keyId(entry)) ?? { by: entry.by, until: entry.writtenAt, count: 0 };
    found.set(keyId(entry), { ...later, count: later.count + entry.count, ...(isMerge && { isMerge }) });
  }
  return found;
}

type LineText = Pick<Line, 'words' | 'detail'>;

function textOf(bundle: Bundle, names: Names): LineText {
  const [entry, ...others] = bundle;
  if (isDepartureEntry(entry))
    return moveText(
      [entry, ...others.filter(isDepartureEntry)],
      (by) => (by === names.self ? null : names.personOf(by)),
      (name) => names.titleOf?.(name) !== undefined,
    );
  return 'by' in entry ? writeText(entry, bundle, names) : eventText(entry, names);
}

function eventText(entry: Exclude<ActivityEntry, Write>, names: Names): LineText {
  const name = 'member' in entry ? memberName(entry.member, names) : '';
  switch (entry.kind) {
    case 'columns':
    case 'access': {
      const person = authorOf(entry.member, names);
      return entry.kind === 'access'
        ? { words: t(`${entry.access}Now`, { ...person, name: names.writerOf(entry.member) }), detail: '' }
        : { words: t('columnsChanged', { ...person, folder: visibleFolder(entry.folder) }), detail: lateText(entry) };
    }
    case 'away':
      return { words: repeated(t('wentOffline', { name }), entry.count), detail: t('wentOfflineDetail') };
    case 'back':
      return { words: repeated(t('cameBack', { name }), entry.count), detail: '' };
    case 'status': {
      // A person joins, but may stay when one of their devices leaves.
      const who = ['joining', 'up'].includes(entry.status) ? names.personOf(entry.member) : name;
      return { words: t('status', { name: who, status: entry.status }), detail: who === name ? '' : name };
    }
    case 'trouble':
      return { words: repeated(t('diskError'), entry.count), detail: entry.message };
    case 'hints':
    case 'repair':
    case 'transfer':
    case 'dropped':
    case 'damaged':
    case 'mended':
    case 'reaped': {
      const values = { name, count: entry.keys, records: t('records', { count: entry.keys }) };
      return { words: t(entry.kind, values), detail: t(`${entry.kind}Detail`, values) };
    }
  }
}

type Write = Extract<ActivityEntry, { readonly by: string }>;

function writeText(entry: Write, bundle: Bundle, names: Names): LineText {
  const { by } = entry;
  const kind = entry.deleted === true ? 'delete' : entry.kind;
  const key = t('itemIn', itemPlace(entry, names.titleOf?.(entry)));
  if (isMerged(entry))
    return { words: t('autoMerged', { key, count: countAutoMerged(bundle) }), detail: t('autoMergedDetail') };
  const count = new Set(bundle.flatMap((part) => ('key' in part ? [part.key] : []))).size;
  const what = count === 1 ? key : t('recordsIn', { count, folder: visibleFolder(entry.bucket) });
  if (entry.expired === true) return { words: t('expired', { what }), detail: '' };
  const { who, name } = authorOf(by, names);
  if (kind === 'conflict') return { words: t('conflict', { what }), detail: t('conflictDetail', { who, name }) };
  return {
    words: who === 'you' ? t('youChanged', { kind, what }) : t('otherChanged', { kind, what, name }),
    detail: kind === 'resolved' ? '' : lateText(entry),
  };
}

function lateText(entry: ActivityEntry): string {
  return isLate(entry) ? t('arrivedDetail') : '';
}

function memberName(member: string, { nameOf, self }: Names): string {
  return member === self ? t('thisDevice') : nameOf(member);
}

function authorOf(member: string, { personOf, self }: Names): { readonly who: string; readonly name: string } {
  return { who: member === self ? 'you' : 'other', name: member === '' ? t('somebody') : personOf(member) };
}

function repeated(event: string, count: number): string {
  return count > 1 ? t('repeated', { event, count }) : event;
}

/** Groups lines by day: "Today", "Yesterday", "Monday 23 November". */
export function daysOf(
  lines: readonly Line[],
  nowMs: number,
): readonly { readonly day: string; readonly lines: readonly Line[] }[] {
  const days = new Map<string, Line[]>();
  for (const line of lines) {
    const day = dayLabel(new Date(line.at), new Date(nowMs));
    const known = days.get(day);
    if (known === undefined) days.set(day, [line]);
    else known.push(line);
  }
  return [...days].map(([day, of]) => ({ day, lines: of }));
}

const LONG_DAY = { weekday: 'long', day: 'numeric', month: 'long' } as const;

function dayLabel(date: Date, now: Date): string {
  const yesterday = new Date(now);
  yesterday.setDate(now.getDate() - 1);
  if (date.toDateString() === now.toDateString()) return t('today');
  return date.toDateString() === yesterday.toDateString() ? t('yesterday') : dateFormat(LONG_DAY).format(date);
}

/** Exports the entries as JSON Lines, oldest first. */
export function toJsonLines(entries: readonly ActivityEntry[]): string {
  return [...entries]
    .reverse()
    .map((entry) => `${JSON.stringify(entry)}\n`)
    .join('');
}
