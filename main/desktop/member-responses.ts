/** Validates and reads the member's responses, which come from another process. */
import * as v from 'valibot';
import { parseJsonOrNull, parseOrNull } from '../base/formats/parse.ts';
import { titleOfRow } from '../shared/meaning/rows.ts';
import { autoMerge } from '../shared/merge/auto-merge.ts';
import { multiValueColumns } from '../shared/merge/cell-values.ts';
import { periodsOf } from '../shared/merge/periods.ts';
import type { Waiting } from './quit-plan.ts';
import type { DesktopFacts, MemberPhase } from './tray-model.ts';
import { t } from './messages.ts';
import type { ColumnSpec, NewComments, NewReminders } from '../contract/index.ts';
import type { Phrase } from '../contract/phrase.ts';
import { closingText } from '../shared/phrases.ts';
import type { FolderTitles } from '../shared/folder-titles.ts';

const count = v.pipe(v.number(), v.minValue(0));
const phraseSchema: v.GenericSchema<Phrase> = v.object({
  catalog: v.string(),
  id: v.string(),
  values: v.record(v.string(), v.union([v.string(), v.number(), v.lazy(() => phraseSchema)])),
  text: v.string(),
});
const statusSchema = v.object({
  memberId: v.string(),
  team: v.nullable(v.object({ name: v.string(), title: v.optional(v.string()) })),
  membership: v.nullish(v.object({ status: v.string() })),
  counts: v.object({ members: count, alive: count }),
  hints: v.record(v.string(), count),
  disk: v.object({ readOnly: v.nullable(v.string()) }),
  quarantine: v.nullish(v.string()),
  converting: v.optional(v.object({})),
  windowKeys: v.optional(v.object({ current: v.nullable(v.string()) })),
  closing: v.optional(v.object({ isSafe: v.boolean() })),
  safety: v.object({
    verdict: v.string(),
    isSafe: v.boolean(),
    words: v.string(),
    detail: v.string(),
    phrases: v.exactOptional(v.object({ words: phraseSchema, detail: v.exactOptional(phraseSchema) })),
    underWay: count,
    isReceiving: v.optional(v.literal(true)),
  }),
});

export type ParsedStatus = v.InferOutput<typeof statusSchema>;

/** Returns `null` if the response does not match the schema. */
export function parseStatus(answer: unknown): ParsedStatus | null {
  return parseOrNull(statusSchema, answer);
}

const titlesSchema = v.object({
  folders: v.array(v.object({ bucket: v.string(), title: v.string(), formerTitles: v.array(v.string()) })),
});

export function parseFolderTitles(answer: unknown): FolderTitles | null {
  return parseOrNull(titlesSchema, answer)?.folders ?? null;
}

export interface MemberSnapshot {
  readonly phase: MemberPhase;
  readonly status: ParsedStatus | null;
  readonly conflicts: number;
  readonly safeModeReason: string | null;
}

export function toDesktopFacts({ phase, status, conflicts, safeModeReason }: MemberSnapshot): DesktopFacts {
  return {
    phase,
    team: teamTitleOf(status),
    conflicts,
    members: status?.counts.members ?? 0,
    alive: status?.counts.alive ?? 0,
    waiting: hintsOf(status),
    isFetching: status?.membership?.status === 'joining',
    notSafe: status === null || status.safety.isSafe ? null : closingText(status.safety).words,
    ...(status?.converting && { isConverting: true }),
    problem: problemOf(status, safeModeReason),
  };
}

function teamTitleOf(status: ParsedStatus | null): string | null {
  return status?.team?.title ?? status?.team?.name ?? null;
}

function problemOf(status: ParsedStatus | null, safeModeReason: string | null): string | null {
  if (safeModeReason !== null) return t('cannotStart');
  if (status?.membership?.status === 'removed') return t('removed');
  if (status !== null && (status.disk.readOnly ?? status.quarantine ?? null) !== null) return t('readOnly');
  if (status?.safety.verdict === 'unstored') return closingText(status.safety).words;
  return null;
}

const memberSchema = v.object({ memberId: v.string(), liveness: v.string(), self: v.boolean() });

/** @param members The result of the `members` call. */
export function waitingOf(status: ParsedStatus, members: unknown): Waiting {
  const known = parseOrNull(v.array(memberSchema), members) ?? [];
  const reachable = known.some(({ memberId, liveness }) => liveness === 'alive' && (status.hints[memberId] ?? 0) > 0);
  const { verdict, isSafe, underWay, isReceiving } = status.safety;
  const { words, detail } = closingText(status.safety);
  const waiting = {
    underWay,
    ...(isReceiving && { isReceiving }),
    // `one-copy` hides whether other records still wait for a copy, such as hints from before the start.
    isSafe: isSafe || (verdict === 'one-copy' && status.closing?.isSafe === true),
    isReadOnly: verdict === 'read-only',
    hints: hintsOf(status),
    reachable,
    words,
    detail,
  };
  return status.converting ? { ...waiting, isConverting: true } : waiting;
}

function hintsOf(status: ParsedStatus | null): number {
  return Object.values(status?.hints ?? {}).reduce((sum, hints) => sum + hints, 0);
}

const readSchema = v.object({ siblings: v.array(v.object({ writtenBy: v.string(), writtenAt: v.string() })) });

export function parseSiblings(answer: unknown): readonly { writtenBy: string; writtenAtMs: number }[] {
  const siblings = parseOrNull(readSchema, answer)?.siblings ?? [];
  return siblings.map(({ writtenBy, writtenAt }) => ({ writtenBy, writtenAtMs: Date.parse(writtenAt) }));
}

const versionSchema = v.object({
  dot: v.string(),
  deleted: v.boolean(),
  value: v.nullable(v.string()),
  encoding: v.picklist(['utf8', 'base64']),
  contentType: v.string(),
});
const versionsSchema = v.object({
  siblings: v.array(versionSchema),
  base: v.optional(versionSchema),
  baseIsOld: v.optional(v.boolean()),
  movedTo: v.optional(v.unknown()),
});

const calendarsSchema = v.object({
  columns: v.array(
    v.object({
      field: v.string(),
      kind: v.string(),
      deleted: v.exactOptional(v.boolean()),
      multiple: v.optional(v.unknown()),
    }),
  ),
  views: v.array(v.looseObject({ layout: v.string() })),
});

/** Whether a conflict needs manual merging, given the results of `get` and `schema`. An unreadable conflict does. */
export function needsManualMerge(answer: unknown, schema: unknown, key?: string): boolean {
  const parsed = v.safeParse(versionsSchema, answer);
  if (!parsed.success) return true;
  const { siblings, base, baseIsOld, movedTo } = parsed.output;
  // The member carries a late edit over to the moved note.
  if (movedTo !== undefined) return false;
  const table = parseOrNull(calendarsSchema, schema) ?? undefined;
  const [specs, periods] = [multiValueColumns(table?.columns ?? []), periodsOf(table)];
  return (
    siblings.length > 1 && autoMerge(siblings, baseIsOld === true ? undefined : base, specs, periods, key) === undefined
  );
}

const columnsSchema = v.object({ columns: v.array(v.unknown()) });
const titleColumnSchema = v.object({
  field: v.string(),
  label: v.string(),
  kind: v.literal('text'),
  role: v.literal('title'),
  deleted: v.exactOptional(v.literal(true)),
});
const valuesSchema = v.record(v.string(), v.unknown());

/** The title of a record's first live version, given the results of `schema` and `get`. */
export function parseTitle(key: string, schema: unknown, read: unknown): string {
  const columns = parseOrNull(columnsSchema, schema)?.columns.filter((one) => v.is(titleColumnSchema, one)) ?? [];
  const live = parseOrNull(versionsSchema, read)?.siblings.find(({ deleted }) => !deleted);
  return titleOfRow(key, columns, parseJsonOrNull(valuesSchema, live?.value ?? '') ?? {});
}

/** Whether auto-merge is on, given the result of `getBucket`. */
export function isAutoMergeOn(answer: unknown): boolean {
  return v.safeParse(v.object({ merging: v.literal('auto') }), answer).success;
}

/** The number of conflicts in the result of the `conflicts` call. */
export function parseConflictCount(answer: unknown): number | null {
  return parseOrNull(v.object({ conflicts: v.array(v.unknown()) }), answer)?.conflicts.length ?? null;
}

const reminders = v.object({
  count: v.number(),
  items: v.array(
    v.object({
      bucket: v.string(),
      key: v.string(),
      field: v.string(),
      date: v.string(),
      time: v.exactOptional(v.string()),
      label: v.string(),
      title: v.exactOptional(v.string()),
      inDays: v.number(),
      person: v.nullable(v.string()),
    }),
  ),
});

const column = v.object({ field: v.string(), label: v.string(), kind: v.string() });
const choice = v.object({
  chosen: v.unknown(),
  yours: v.unknown(),
  label: v.exactOptional(v.string()),
  column: v.exactOptional(v.custom<ColumnSpec>((spec) => v.is(column, spec))),
});

const comments = v.object({
  count: v.number(),
  items: v.array(
    v.object({
      id: v.string(),
      bucket: v.string(),
      key: v.string(),
      by: v.string(),
      text: v.string(),
      notice: v.exactOptional(v.picklist(['assigned', 'mentioned', 'overruled'])),
      choice: v.exactOptional(choice),
      moreCount: v.exactOptional(v.number()),
      title: v.exactOptional(v.string()),
    }),
  ),
});

export function parseComments(answer: unknown): NewComments | null {
  return parseOrNull(comments, answer);
}

export function parseReminders(answer: unknown): NewReminders | null {
  return parseOrNull(reminders, answer);
}
