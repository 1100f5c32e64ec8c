/**
 * Decides when to notify the user of new conflicts. Pure: the caller passes the time.
 *
 *     conflict ──→ gathering ──(GATHER_MS)──→ shown; the next no sooner than QUIET_MS later
 *
 * A device that returns after a week may bring hundreds of conflicts, which become one notification. A key is reported
 * again only after its conflict was resolved.
 */
import type { KeyName } from '../contract/index.ts';
import { isSameKey } from '../shared/same-key.ts';
import { shownTitle } from '../shared/meaning/rows.ts';
import { t } from './messages.ts';
import { titleOfBucket, type FolderTitles } from '../shared/folder-titles.ts';

/** Gives auto-merge time to resolve conflicts before the user is notified. */
export const GATHER_MS = 10_000;
export const NOTIFICATION_COOLDOWN_MS = 60_000;
/** The most reported keys to remember. Older keys may be reported again. */
export const REPORTED_MAX = 1_000;
export const NOTIFIED_KEYS_MAX = 3;
const NAME_CHARS_MAX = 60;

export interface NotificationState {
  /** Conflicts not yet reported, oldest first. */
  readonly gathered: readonly KeyName[];
  /** Reported conflicts that are still unresolved, oldest first. */
  readonly reported: readonly KeyName[];
  readonly dueAt: number | null;
  readonly lastShownAt: number | null;
}

export const INITIAL_NOTIFICATION_STATE: NotificationState = {
  gathered: [],
  reported: [],
  dueAt: null,
  lastShownAt: null,
};

export type NotificationEvent = ({ readonly type: 'conflict' | 'resolved' } & KeyName) | { readonly type: 'timer' };

export interface NotificationStep {
  readonly state: NotificationState;
  /** When to send the next `timer` event, or `null` if none is needed. */
  readonly wakeAt: number | null;
  /** Conflicts to report now. */
  readonly show: readonly KeyName[];
}

/** @param now Milliseconds, monotonic. */
export function notificationStep(state: NotificationState, event: NotificationEvent, now: number): NotificationStep {
  switch (event.type) {
    case 'conflict':
      return onConflict(state, event, now);
    case 'resolved':
      return onResolved(state, event);
    case 'timer':
      return onTimer(state, now);
  }
}

function onConflict(state: NotificationState, { bucket, key }: KeyName, now: number): NotificationStep {
  const one = { bucket, key };
  if (holds(state.reported, one) || holds(state.gathered, one)) return quiet(state);
  const gathered = [...state.gathered, one].slice(-REPORTED_MAX);
  const quietUntil = state.lastShownAt === null ? now : state.lastShownAt + NOTIFICATION_COOLDOWN_MS;
  const dueAt = state.dueAt ?? Math.max(now + GATHER_MS, quietUntil);
  return quiet({ ...state, gathered, dueAt });
}

function onResolved(state: NotificationState, one: KeyName): NotificationStep {
  const others = (keys: readonly KeyName[]): readonly KeyName[] => keys.filter((key) => !isSameKey(key, one));
  const gathered = others(state.gathered);
  return quiet({
    ...state,
    gathered,
    reported: others(state.reported),
    dueAt: gathered.length === 0 ? null : state.dueAt,
  });
}

function onTimer(state: NotificationState, now: number): NotificationStep {
  if (state.dueAt === null || now < state.dueAt) return quiet(state);
  const told = [...state.reported, ...state.gathered].slice(-REPORTED_MAX);
  return { state: { gathered: [], reported: told, dueAt: null, lastShownAt: now }, wakeAt: null, show: state.gathered };
}

function quiet(state: NotificationState): NotificationStep {
  return { state, wakeAt: state.dueAt, show: [] };
}

export interface NotificationText {
  readonly title: string;
  readonly body: string;
  /** The route that a click opens. */
  readonly route: string;
}

export interface TitledKey extends KeyName {
  /** Default: the title in the key. */
  readonly title?: string;
}

/** Clicking opens the conflict if there is only one, and the list of conflicts otherwise. */
export function notificationText(
  keys: readonly TitledKey[],
  showNames: boolean,
  folders: FolderTitles = [],
): NotificationText {
  const [first] = keys;
  const isOne = first !== undefined && keys.length === 1;
  const route = isOne
    ? `#/conflicts/${encodeURIComponent(first.bucket)}/${encodeURIComponent(first.key)}`
    : '#/conflicts';
  const title = t('conflictTitle', { count: keys.length });
  if (!showNames) return { title, body: t('conflictBody'), route };
  const named = keys
    .slice(0, NOTIFIED_KEYS_MAX)
    .map((one) => shortened(`${titleOfBucket(folders, one.bucket)} / ${one.title ?? shownTitle(one.key)}`));
  const more = keys.length > NOTIFIED_KEYS_MAX ? [t('conflictMore', { count: keys.length - NOTIFIED_KEYS_MAX })] : [];
  return { title, body: [...named, ...more].join('\n'), route };
}

/** Reports a save that could not be stored. The user is in another program and would not see the window. */
export function unstoredText(
  { bucket, key }: KeyName,
  showNames: boolean,
  folders: FolderTitles = [],
): NotificationText {
  return {
    title: t('unstoredTitle'),
    body: showNames ? shortened(`${titleOfBucket(folders, bucket)} / ${shownTitle(key)}`) : t('unstoredBody'),
    route: `#/keys/${encodeURIComponent(bucket)}/${encodeURIComponent(key)}`,
  };
}

export function shortened(name: string): string {
  const chars = [...name];
  return chars.length <= NAME_CHARS_MAX ? name : `${chars.slice(0, NAME_CHARS_MAX - 1).join('')}…`;
}

function holds(keys: readonly KeyName[], one: KeyName): boolean {
  return keys.some((key) => isSameKey(key, one));
}

export interface SiblingSeen {
  readonly writtenBy: string;
  /** Milliseconds by the writer's clock. */
  readonly writtenAtMs: number;
}

/** A local write this recent is assumed to have caused the conflict. */
export const LOCAL_CAUSE_MS = 5_000;

/**
 * Whether a local write caused the conflict. Only local siblings are compared with the local clock, so clock skew
 * between devices has no effect.
 */
export function isCausedLocally(siblings: readonly SiblingSeen[], self: string, nowMs: number): boolean {
  const own = siblings.filter(({ writtenBy }) => writtenBy === self);
  if (own.length === siblings.length) return true;
  return own.some(({ writtenAtMs }) => Math.abs(nowMs - writtenAtMs) <= LOCAL_CAUSE_MS);
}
