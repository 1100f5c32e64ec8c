/** Shows new reminders as a toast in a browser, where there is no desktop app to notify. */
import { toast } from 'svelte-sonner';
import { reminderText } from '../../../main/shared/due-text.ts';
import { LiveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { t } from './messages.ts';

/** Returns a function that stops watching. */
export function watchReminders(app: Pick<App, 'client' | 'onEvent' | 'onReconnect'>): () => void {
  const show = async (): Promise<void> => {
    // Reminders wait in the member until somebody can see them.
    if (document.hidden) return;
    const fresh = await app.client.takeReminders({});
    if (fresh.count === 0) return;
    const { title, body, route } = reminderText(fresh, true);
    toast.info(title, {
      description: body.replaceAll('\n', '; '),
      // Each reminder is shown only once, so the toast stays until it is closed.
      duration: Number.POSITIVE_INFINITY,
      action: { label: t('open'), onClick: () => window.location.assign(route) },
    });
  };
  const query = new LiveQuery(app, show, { when: ({ type }) => type === 'due' });
  const check = (): void => void query.refresh();
  document.addEventListener('visibilitychange', check);
  return () => {
    document.removeEventListener('visibilitychange', check);
    query.close();
  };
}
