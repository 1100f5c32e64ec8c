/**
 * Keeps the notifications that the system did not show, for the tray's menu.
 *
 * The member reports a reminder, a comment or a conflict only once, so these are saved for the next run. The file is
 * not encrypted, and therefore holds only counts. A paused mirror notifies again in each run, and an unstored file is a
 * problem in the tray.
 */
import * as v from 'valibot';
import { replaceFileSync } from '../base/disk/durable.ts';
import { readTextOrEmpty } from '../base/disk/local-file.ts';
import { parseJsonOrNull } from '../base/formats/parse.ts';
import { t as inboxText } from '../shared/messages/due.ts';
import type { NotificationText } from './conflict-notifications.ts';
import { t } from './messages.ts';

const COUNTED_KINDS = ['reminders', 'comments', 'conflicts'] as const;
type CountedKind = (typeof COUNTED_KINDS)[number];
type NamedKind = 'unstored' | 'mirrors' | 'openElsewhere';
export type NotificationKind = CountedKind | NamedKind;

/** The items of a counted kind share one line. `ids` may identify fewer than `count` items. */
interface Counted {
  readonly kind: CountedKind;
  readonly count: number;
  readonly ids: readonly string[];
}

/** A file or a mirror, which has a line of its own. */
interface Named {
  readonly kind: NamedKind;
  readonly id: string;
}

export type Subject = Counted | Named;
/** Renders a notification in the current language. */
export type RenderText = (showsNames: boolean) => NotificationText;

type Entry = { readonly team: string } & (Counted | (Named & { readonly render: RenderText }));

export interface MissedLine {
  /** The argument of `take`. */
  readonly id: string;
  readonly team: string;
  readonly label: string;
}

export interface MissedNotificationsParts {
  readonly file: string;
  readonly onChange: () => void;
  /** Called if the file cannot be written. The lines then stay until the app exits. */
  readonly onError: (error: unknown) => void;
}

/** Further lines appear as earlier ones are removed. */
export const LINES_MAX = 10;
/** The most files and mirrors, and the most ids of one counted kind. */
const KEPT_MAX = 200;
/** No event reports that a teammate has closed a file. */
export const OPEN_ELSEWHERE_MS = 60 * 60_000;

const COUNTED_LINES: Readonly<Record<CountedKind, { route: string; title: (count: number) => string }>> = {
  reminders: { route: '#/due', title: (count) => inboxText('count', { count }) },
  comments: { route: '#/inbox', title: (count) => inboxText('noticeCount', { count }) },
  conflicts: { route: '#/conflicts', title: (count) => t('conflictTitle', { count }) },
};

const fileSchema = v.object({
  version: v.literal(1),
  counts: v.array(
    v.object({
      team: v.string(),
      kind: v.picklist(COUNTED_KINDS),
      count: v.pipe(v.number(), v.integer(), v.minValue(1)),
    }),
  ),
});

export class MissedNotifications {
  readonly #parts: MissedNotificationsParts;
  /** By line id, oldest first. */
  readonly #entries = new Map<string, Entry>();
  /** The subject that was added last, by team and kind. */
  readonly #latest = new Map<string, Subject>();
  #saved: string;

  constructor(parts: MissedNotificationsParts) {
    this.#parts = parts;
    for (const saved of parseJsonOrNull(fileSchema, readTextOrEmpty(parts.file))?.counts ?? []) {
      const entry = { ...saved, ids: [] };
      this.#entries.set(lineIdOf(entry), entry);
    }
    this.#saved = this.#encode();
  }

  /** The counted kinds come first, and then the newest files and mirrors. */
  lines(showsNames: boolean): readonly MissedLine[] {
    const entries = [...this.#entries.values()];
    return [...entries.filter((entry) => 'count' in entry), ...entries.filter((entry) => 'id' in entry).reverse()]
      .slice(0, LINES_MAX)
      .map((entry) => ({ id: lineIdOf(entry), team: entry.team, label: textOf(entry, showsNames).title }));
  }

  add(team: string, subject: Subject, render: RenderText): void {
    this.#latest.set(`${team} ${subject.kind}`, subject);
    if ('count' in subject) this.#addCounted({ team, ...subject });
    else this.#addNamed({ team, ...subject, render });
    this.#commit();
  }

  /** Removes a line that was clicked, and returns its route. Returns `null` if the line is already gone. */
  take(id: string): string | null {
    const entry = this.#entries.get(id);
    if (entry === undefined) return null;
    this.#entries.delete(id);
    this.#commit();
    return textOf(entry, false).route;
  }

  /**
   * Removes the items that no longer apply.
   * @param readIds Returns the ids of all items that apply, or `null` if unknown. It runs only if items are waiting.
   */
  async prune(team: string, kind: NotificationKind, readIds: () => Promise<readonly string[] | null>): Promise<void> {
    const waiting = (): readonly [string, Entry][] =>
      [...this.#entries].filter(([, entry]) => entry.team === team && entry.kind === kind);
    if (waiting().length === 0) return;
    const latest = this.#latest.get(`${team} ${kind}`);
    const current = await readIds();
    // The answer may be older than an item that was added meanwhile.
    if (current === null || latest !== this.#latest.get(`${team} ${kind}`)) return;
    for (const [id, entry] of waiting()) {
      const left = remainderOf(entry, current);
      if (left === undefined) this.#entries.delete(id);
      else this.#entries.set(id, left);
    }
    this.#commit();
  }

  /** Removes the lines of all other teams. */
  retainTeams(teams: readonly string[]): void {
    for (const [id, { team }] of this.#entries) if (!teams.includes(team)) this.#entries.delete(id);
    this.#commit();
  }

  #addCounted(entry: Entry & Counted): void {
    const id = lineIdOf(entry);
    const before = this.#entries.get(id);
    const { count, ids } = before !== undefined && 'count' in before ? before : { count: 0, ids: [] };
    this.#entries.set(id, { ...entry, count: count + entry.count, ids: [...ids, ...entry.ids].slice(-KEPT_MAX) });
  }

  #addNamed(entry: Entry & Named): void {
    const id = lineIdOf(entry);
    this.#entries.delete(id);
    this.#entries.set(id, entry);
    const named = [...this.#entries].filter(([, other]) => 'id' in other);
    for (const [oldest] of named.slice(0, -KEPT_MAX)) this.#entries.delete(oldest);
    if (entry.kind !== 'openElsewhere') return;
    setTimeout(() => {
      if (this.#entries.get(id) === entry) this.take(id);
    }, OPEN_ELSEWHERE_MS).unref();
  }

  #encode(): string {
    const counts = [...this.#entries.values()].flatMap((entry) =>
      'count' in entry ? { team: entry.team, kind: entry.kind, count: entry.count } : [],
    );
    return `${JSON.stringify({ version: 1, counts })}\n`;
  }

  #commit(): void {
    const text = this.#encode();
    try {
      if (text !== this.#saved) replaceFileSync(this.#parts.file, text);
      this.#saved = text;
    } catch (error) {
      this.#parts.onError(error);
    }
    this.#parts.onChange();
  }
}

function lineIdOf(entry: Entry): string {
  return JSON.stringify([entry.team, entry.kind, 'id' in entry ? entry.id : null]);
}

function textOf(entry: Entry, showsNames: boolean): Omit<NotificationText, 'body'> {
  if ('id' in entry) return entry.render(showsNames);
  const { route, title } = COUNTED_LINES[entry.kind];
  return { route, title: title(entry.count) };
}

/** An item without an id may be any current item that no id accounts for. */
function remainderOf(entry: Entry, current: readonly string[]): Entry | undefined {
  if ('id' in entry) return current.includes(entry.id) ? entry : undefined;
  const unmatched = [...current];
  const ids = entry.ids.flatMap((id) => (unmatched.includes(id) ? unmatched.splice(unmatched.indexOf(id), 1) : []));
  const count = ids.length + Math.min(entry.count - entry.ids.length, unmatched.length);
  return count === 0 ? undefined : { ...entry, count, ids };
}
