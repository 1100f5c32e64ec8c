/**
 * The part of the index from which inboxes are derived. Names are stored as `personKey` returns them.
 *
 *     comments     one row for each comment; a deleted one has no author
 *     mentioned    the people that a comment mentions
 *     notices      one row for each notice; a deleted one counts as a deleted comment
 *     read_marks   who has read a comment or a notice
 *     pins         the origins of commented ids; ids with a common origin share a thread
 */
import { IDS_BUCKET } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { personKey } from '../../shared/people/names.ts';
import { decodeComment, parseCommentKey, commentTextsOf } from '../comments/format.ts';
import { decodeNotice, parseNoticeKey, topicOf } from '../comments/notice-format.ts';
import { parseReadMark } from '../comments/read-marks.ts';
import type { Sql } from './link-tables.ts';
import type { Document, InboxRow, NoticeRow } from './protocol.ts';

export const COMMENT_TABLES = `
  CREATE TABLE comments(id INTEGER PRIMARY KEY, record TEXT NOT NULL, comment TEXT NOT NULL, author TEXT, at TEXT);
  CREATE INDEX comments_by_record ON comments(record);
  CREATE INDEX comments_by_comment ON comments(comment);
  CREATE INDEX comments_by_author ON comments(author);
  CREATE TABLE mentioned(id INTEGER, person TEXT, PRIMARY KEY(id, person)) WITHOUT ROWID;
  CREATE INDEX mentioned_by_person ON mentioned(person);
  CREATE TABLE notices(id INTEGER PRIMARY KEY, notice TEXT NOT NULL, person TEXT NOT NULL, topic TEXT NOT NULL, at TEXT NOT NULL, json TEXT NOT NULL);
  CREATE INDEX notices_by_person ON notices(person);
  CREATE TABLE read_marks(id INTEGER PRIMARY KEY, person TEXT NOT NULL, comment TEXT NOT NULL);
  CREATE INDEX read_marks_by_person ON read_marks(person, comment);
  CREATE TABLE pins(id INTEGER PRIMARY KEY, origin TEXT NOT NULL, record TEXT NOT NULL);
  CREATE INDEX pins_by_origin ON pins(origin);
  CREATE INDEX pins_by_record ON pins(record);`;

const PIN = /^of\/(.+)\/([A-Z]+)$/;
const WITH_ME = 'WITH me AS (SELECT value FROM json_each(?))';
const INBOX = `${WITH_ME},
  mine AS (SELECT record, min(at) AS since FROM comments WHERE author IN me GROUP BY record),
  threads AS (
    SELECT record, since FROM mine
    UNION SELECT b.record, since FROM mine JOIN pins a ON a.record = mine.record JOIN pins b ON b.origin = a.origin),
  found AS (
    SELECT id, 1 AS isMention FROM mentioned WHERE person IN me
    UNION ALL SELECT id, 0 FROM threads JOIN comments USING (record) WHERE at > since)
  SELECT record, comment AS id, max(isMention) AS isMention,
    EXISTS (SELECT 1 FROM read_marks r WHERE person IN me AND r.comment = c.comment) AS isRead
  FROM found JOIN comments c ON c.id = found.id WHERE author NOT IN me GROUP BY comment ORDER BY at DESC, comment`;
const NOTICES = `${WITH_ME},
  newest AS (SELECT notice, json, max(at || notice) AS rank FROM notices WHERE person IN me GROUP BY topic)
  SELECT notice AS id, json, EXISTS (SELECT 1 FROM read_marks WHERE person IN me AND comment = notice) AS isRead
  FROM newest ORDER BY rank DESC`;
/** A mark whose comment is unknown stays, because the comment may still arrive. */
const OBSOLETE_MARKS = `${WITH_ME}
  SELECT key FROM read_marks r JOIN keys USING (id)
  WHERE person IN me AND (SELECT max(author IS NOT NULL) FROM comments c WHERE c.comment = r.comment) = 0
  UNION ALL SELECT key FROM notices JOIN keys USING (id) WHERE person IN me AND at < ?`;

/** Whether the index needs the value of an internal key: a comment, or a key of the ids that comments and links name. */
export function isIndexedInternalKey({ bucket }: KeyName): boolean {
  return bucket === COMMENTS_BUCKET || bucket === IDS_BUCKET;
}

export class CommentTables {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Returns the searchable text, which only a comment has. */
  add(id: number, { key, values }: Document): string | undefined {
    const { run } = this.#sql;
    const name = parseCommentKey(key);
    if (name === undefined) {
      const notice = parseNoticeKey(key);
      if (notice !== undefined) this.#addNotice(id, notice, values);
      else if (values.length > 0) this.#addMarkOrPin(id, key);
      return undefined;
    }
    if (values.length === 0) run('INSERT INTO comments VALUES (?, ?, ?, NULL, NULL)', id, name.record, name.id);
    const comment = decodeComment(values.map(({ bytes }) => bytes));
    if (comment === undefined) return undefined;
    run('INSERT INTO comments VALUES (?, ?, ?, ?, ?)', id, name.record, name.id, personKey(comment.by), comment.at);
    for (const person of comment.mentions) run('INSERT OR IGNORE INTO mentioned VALUES (?, ?)', id, personKey(person));
    return commentTextsOf(comment).join('\n');
  }

  forget(id: number): void {
    for (const table of ['comments', 'mentioned', 'notices', 'read_marks', 'pins'])
      this.#sql.run(`DELETE FROM ${table} WHERE id = ?`, id);
  }

  inbox(names: readonly string[]): readonly InboxRow[] {
    return this.#sql.all(INBOX, JSON.stringify(names));
  }

  notices(names: readonly string[]): readonly NoticeRow[] {
    return this.#sql.all(NOTICES, JSON.stringify(names));
  }

  obsoleteMarks(names: readonly string[], before: string): readonly string[] {
    return this.#sql.all<{ readonly key: string }>(OBSOLETE_MARKS, JSON.stringify(names), before).map(({ key }) => key);
  }

  #addNotice(id: number, name: string, [first]: Document['values']): void {
    const { run } = this.#sql;
    if (first === undefined) run("INSERT INTO comments VALUES (?, '', ?, NULL, NULL)", id, name);
    const json = new TextDecoder().decode(first?.bytes);
    const notice = decodeNotice(json);
    if (notice === undefined) return;
    run(
      'INSERT INTO notices VALUES (?, ?, ?, ?, ?, ?)',
      id,
      name,
      personKey(notice.cause.to),
      topicOf(notice),
      notice.at,
      json,
    );
  }

  #addMarkOrPin(id: number, key: string): void {
    const mark = parseReadMark(key);
    if (mark !== undefined) this.#sql.run('INSERT INTO read_marks VALUES (?, ?, ?)', id, mark.person, mark.id);
    const [, origin, record] = PIN.exec(key) ?? [];
    if (origin !== undefined && record !== undefined)
      this.#sql.run('INSERT INTO pins VALUES (?, ?, ?)', id, origin, record);
  }
}
