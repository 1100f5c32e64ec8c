/** Checks stored notices against the present state of their records. */
import { covers, type ReadSibling } from '../../../p2p/index.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { ColumnSpec, InboxNotice, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { dotOf, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { hasCode } from '../../shared/reads.ts';
import { readSchema } from '../columns/schemas.ts';
import { decodeNotice, type NoticeCause } from '../comments/notice-format.ts';
import { Registry } from '../ids/registry.ts';
import { locate } from '../moves/index.ts';
import type { People } from '../people/people.ts';
import type { NoticeRow } from '../search/protocol.ts';
import { addresseesOf } from './addressees.ts';
import { findChoice } from './chosen-value.ts';
import { isRestored } from './overruled.ts';

interface ReaderInit {
  readonly engine: Engine;
  readonly people: Pick<People, 'all' | 'resolve'>;
  /** Adds `choice` to the notices of merges. */
  readonly withChoices: boolean;
  /** Receives each key whose change may change the result. */
  readonly watch: (name: KeyName) => void;
  /** Called for each notice that is omitted because its record's owners did not reply. */
  readonly onUnreachable: () => void;
}

const LINE_CHARS_MAX = 500;
const LINE_MARKS = /^(?:(?:[-*+>]|#+|\d+[.)]|\[[ xX]\])\s+)+/;

/** Serves one request, during which it caches columns. */
export class NoticeReader {
  readonly #init: ReaderInit;
  readonly #keys: Keys;
  readonly #columns = new Map<string, readonly ColumnSpec[]>();

  constructor(init: ReaderInit) {
    this.#init = init;
    this.#keys = new Registry(init.engine).ports;
  }

  /** The first `most` notices that still hold. */
  async read(rows: readonly NoticeRow[], most: number): Promise<readonly InboxNotice[]> {
    const notices: InboxNotice[] = [];
    for (const row of rows) {
      if (notices.length >= most) break;
      const notice = await this.#check(row).catch((error: unknown) => {
        if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
        this.#init.onUnreachable();
        return undefined;
      });
      if (notice !== undefined) notices.push(notice);
    }
    return notices;
  }

  async #check({ id, json, isRead }: NoticeRow): Promise<InboxNotice | undefined> {
    const stored = decodeNotice(json);
    if (stored === undefined) return undefined;
    const { record, cause, by, at } = stored;
    this.#init.watch(record);
    const found = await locate(this.#keys, record);
    if (found.state === 'unknown' || found.state === 'departed') return undefined;
    const { bucket, key } = found.name;
    this.#init.watch(found.name);
    const notice = { id, bucket, key, reason: cause.reason, by, at, isRead: isRead === 1 };
    if (cause.reason !== 'overruled') {
      const text = await this.#readNoticeText(cause, bucket, found.siblings.filter(isLive));
      return text === undefined ? undefined : { ...notice, text };
    }
    const { siblings, versions } = await this.#keys.history({ bucket: record.bucket, key: record.key });
    const isApart = ({ origin, past }: ReadSibling): boolean =>
      origin === 'apart' && covers(past, dotOf(cause.sibling));
    // Edits may have pushed the restored versions out of the history.
    const isUndone =
      [...siblings, ...versions].filter(isRestored).some(isApart) || (siblings.length > 1 && siblings.some(isApart));
    const isGone = found.state === 'deleted' && !versions.some(({ dot }) => dot === cause.dot);
    // The notice may arrive before the merge.
    if (isUndone || isGone || siblings.some(({ dot }) => dot === cause.sibling)) return undefined;
    const columns =
      this.#init.withChoices && found.state !== 'deleted'
        ? await unlessUnreachable(this.#readColumns(record.bucket))
        : undefined;
    const choice = columns && findChoice({ siblings, versions }, cause, columns);
    return { ...notice, text: '', ...(cause.dot !== undefined && { version: cause.dot }), ...(choice && { choice }) };
  }

  async #readColumns(bucket: string): Promise<readonly ColumnSpec[]> {
    const columns = this.#columns.get(bucket) ?? (await readSchema(this.#init.engine, bucket)).columns;
    this.#columns.set(bucket, columns);
    return columns;
  }

  /** Returns `undefined` if the record does not assign or mention the person. */
  async #readNoticeText(
    cause: Exclude<NoticeCause, { reason: 'overruled' }>,
    bucket: string,
    siblings: readonly ReadSibling[],
  ): Promise<string | undefined> {
    const { people } = this.#init;
    const columns = await this.#readColumns(bucket);
    const person = people.resolve(cause.to);
    const all = siblings.map((one) => addresseesOf(one, columns, people.all));
    if (cause.reason === 'assigned') {
      const holds = all.some(({ cells }) => cells.some(({ field, to }) => field === cause.field && to === person));
      return holds ? columns.find(({ field }) => field === cause.field)?.label : undefined;
    }
    const lines = all.flatMap(({ mentions }) => mentions.get(person) ?? []);
    const line =
      [...new Set(lines)].find((one) => hashOfParts(one) === cause.line) ?? lines.at(cause.position) ?? lines.at(-1);
    return line?.slice(0, LINE_CHARS_MAX).replace(LINE_MARKS, '');
  }
}
