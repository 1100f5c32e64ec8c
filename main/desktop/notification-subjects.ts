/** Reads from the member which subjects of notifications still apply. Each reader returns `null` for a partial answer. */
import * as v from 'valibot';
import { parseOrNull } from '../base/formats/parse.ts';
import type { Occurrence } from '../contract/index.ts';
import { keyId } from '../shared/same-key.ts';
import type { MemberLink } from './member-link.ts';

const LISTED_MAX = 1_000;

const absent = v.optional(v.never());
const none = v.optional(v.strictTuple([]));
const withIds = v.array(v.object({ id: v.string() }));
const keyName = { bucket: v.string(), key: v.string() };

const dueSchema = v.object({
  items: v.array(v.object({ field: v.string(), date: v.string() })),
  total: v.pipe(v.number(), v.maxValue(LISTED_MAX)),
  complete: v.literal(true),
  partial: none,
  unindexed: none,
});
const inboxSchema = v.object({
  items: withIds,
  notices: withIds,
  unread: v.pipe(v.number(), v.ltValue(LISTED_MAX)),
  complete: v.literal(true),
  partial: absent,
});
const conflictsSchema = v.object({ conflicts: v.array(v.object(keyName)), next: absent, partial: none });
const editsSchema = v.object({ copies: v.array(v.object({ ...keyName, state: v.string() })) });

/** Omits the key, so that a reminder still applies after its record was renamed or moved. */
export function reminderId({ field, date }: Pick<Occurrence, 'field' | 'date'>): string {
  return JSON.stringify([field, date]);
}

export async function readDueIds(link: MemberLink | null): Promise<readonly string[] | null> {
  const answer = await link?.call('due', { days: 0, limit: LISTED_MAX }).catch(() => null);
  return parseOrNull(dueSchema, answer)?.items.map(reminderId) ?? null;
}

export async function readUnreadIds(link: MemberLink | null): Promise<readonly string[] | null> {
  const answer = await link?.call('inbox', { unread: true, notices: true, limit: LISTED_MAX }).catch(() => null);
  const inbox = parseOrNull(inboxSchema, answer);
  return inbox && [...inbox.items, ...inbox.notices].map(({ id }) => id);
}

export async function readUnstoredIds(link: MemberLink | null): Promise<readonly string[] | null> {
  const copies = parseOrNull(editsSchema, await link?.call('edits', {}).catch(() => null))?.copies;
  return copies?.filter(({ state }) => state !== 'stored').map(keyId) ?? null;
}

/** @param answer The result of the `conflicts` call. */
export function conflictIdsIn(answer: unknown): readonly string[] | null {
  return parseOrNull(conflictsSchema, answer)?.conflicts.map(keyId) ?? null;
}
