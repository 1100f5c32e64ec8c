/**
 * The stored form of notices: the keys `notice/ID` in the bucket of comments. A notice points to a record and copies
 * none of its content, so emptying the Trash leaves no text behind.
 */
import * as v from 'valibot';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { commentTime } from './format.ts';

const KEY = /^notice\/([0-9a-f]{32})$/;
const to = v.string();

/** The recipient of a notice, and its reason. */
export const noticeCause = v.variant('reason', [
  v.object({ reason: v.literal('assigned'), to, field: v.string() }),
  // The mention is at `position` among the `count` mentions of the person. `line` is the hash of its line.
  v.object({ reason: v.literal('mentioned'), to, line: v.string(), position: v.number(), count: v.number() }),
  // `dot` names the person's version, and is absent for a deletion. `sibling` names the version that was replaced.
  v.object({ reason: v.literal('overruled'), to, dot: v.exactOptional(v.string()), sibling: v.string() }),
]);
const stored = v.object({
  version: v.literal(1),
  record: v.object({ bucket: v.string(), key: v.string(), origin: v.string() }),
  by: v.string(),
  at: commentTime,
  cause: noticeCause,
});

export type NoticeCause = v.InferOutput<typeof noticeCause>;
export type StoredNotice = v.InferOutput<typeof stored>;

export function noticeKey(id: string): string {
  return `notice/${id}`;
}

export function parseNoticeKey(key: string): string | undefined {
  return KEY.exec(key)?.[1];
}

export function decodeNotice(json: string): StoredNotice | undefined {
  return parseJsonOrNull(stored, json) ?? undefined;
}

/** An inbox shows only the newest notice of each topic. */
export function topicOf({ record, cause }: StoredNotice): string {
  return JSON.stringify([
    record.origin,
    cause.reason,
    'field' in cause && cause.field,
    'sibling' in cause && cause.sibling,
  ]);
}
