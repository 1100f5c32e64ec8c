/** Shows new reminders, comments and notices as toasts in a browser, where there is no desktop app to notify. */
import { toast } from 'svelte-sonner';
import type { ApiEvent } from '../../main/contract/index.ts';
import { commentsText } from '../../main/shared/comment-text.ts';
import { reminderText } from '../../main/shared/due-text.ts';
import { LiveQuery } from '../client/live-query.svelte.ts';
import { ITEMS_MAX } from '../content/comments/unread.ts';
import { occurrenceId, DUE_ROWS_MAX } from '../content/due/due-screen.svelte.ts';
import { t } from '../content/due/messages.ts';
import type { App } from '../context/app.svelte.ts';

const TOAST_MS = 12_000;

interface Source<Item> {
  readonly event: ApiEvent['type'];
  /** Returns each item once. */
  readonly take: () => Promise<Fresh<Item>>;
  readonly text: (fresh: Fresh<Item>, showsContent: boolean) => Readonly<Record<'title' | 'body' | 'route', string>>;
  /** Returns a test of whether a shown item still waits in the Inbox. */
  readonly waiting: (shown: readonly Item[]) => Promise<(item: Item) => boolean>;
}

interface Fresh<Item> {
  readonly count: number;
  readonly items: readonly Item[];
}

/** Returns a function that stops watching and closes the toasts. */
export function watchInbox(app: App): () => void {
  const { client } = app;
  const stops = [
    watch(app, {
      event: 'due',
      take: () => client.takeReminders({}),
      text: reminderText,
      async waiting(shown) {
        const days = Math.max(0, ...shown.map(({ inDays }) => inDays));
        const { items, total, complete, partial } = await client.due({ days, limit: DUE_ROWS_MAX });
        const due = new Set(items.map(occurrenceId));
        return (item) =>
          !complete || partial.includes(item.bucket) || total > items.length || due.has(occurrenceId(item));
      },
    }),
    watch(app, {
      event: 'inbox',
      take: () => client.takeComments({ notices: true }),
      text: commentsText,
      async waiting() {
        const {
          items,
          notices = [],
          partial = false,
        } = await client.inbox({ unread: true, limit: ITEMS_MAX, notices: true });
        const unread = new Set([...items, ...notices].map(({ id }) => id));
        return ({ id }) => partial || unread.has(id);
      },
    }),
  ];
  return () => stops.forEach((stop) => stop());
}

function watch<Item>(app: App, source: Source<Item>): () => void {
  /** The items that each open toast names. */
  const shown = new Map<string | number, readonly Item[]>();
  const dismissUnless = (isWaiting: (item: Item) => boolean): void => {
    for (const [id, named] of shown) {
      if (named.every(isWaiting)) continue;
      shown.delete(id);
      toast.dismiss(id);
    }
  };
  // The Inbox lists the same items, and a toast would cover their buttons.
  const isInInbox = (): boolean => app.router.route.screen === 'inbox';
  // A toast would cover the result of a merge. New items wait until the merge is left.
  const isMerging = (): boolean => app.router.route.screen === 'merge';
  let wasMerging = isMerging();
  const onNavigate = (): void => {
    dismissUnless(() => !isInInbox() && !isMerging());
    if (wasMerging) check();
    wasMerging = isMerging();
  };
  const show = async (): Promise<void> => {
    // Items wait in the member until somebody can see them.
    if (document.hidden || isMerging()) return;
    if (shown.size > 0) dismissUnless(await source.waiting([...shown.values()].flat()));
    const fresh = await source.take();
    if (fresh.count === 0 || isInInbox() || isMerging()) return;
    const { title, body, route } = source.text(fresh, true);
    const id = toast.info(title, {
      description: body.replaceAll('\n', '; '),
      duration: TOAST_MS,
      action: { label: t('open'), onClick: () => window.location.assign(route) },
      onAutoClose: (closed) => shown.delete(closed.id),
      onDismiss: (closed) => shown.delete(closed.id),
    });
    shown.set(id, fresh.items);
  };
  const query = new LiveQuery(app, show, { when: ({ type }) => type === source.event });
  const check = (): void => void query.refresh();
  document.addEventListener('visibilitychange', check);
  window.addEventListener('hashchange', onNavigate);
  return () => {
    window.removeEventListener('hashchange', onNavigate);
    document.removeEventListener('visibilitychange', check);
    query.close();
    dismissUnless(() => false);
  };
}
