/** Words new comments and notices for the window's toast and for the desktop's notification. */
import type { NewComments } from '../contract/index.ts';
import { titleOf } from './links/targets.ts';
import { t } from './messages/due.ts';
import { visible } from './visible.ts';

const EXCERPT_CHARS = 120;
const LINES = {
  comment: 'commentLine',
  mentioned: 'commentLine',
  assigned: 'assignedLine',
  overruled: 'overruledLine',
} as const;

/** One notification for all new comments. Its route is that of the comment if there is only one, and else the Inbox. */
export function commentsText(
  { count, items }: NewComments,
  showsNames: boolean,
): { readonly title: string; readonly body: string; readonly route: string } {
  const hasNotices = items.some(({ notice }) => notice !== undefined);
  const only = count === 1 && !hasNotices ? items[0] : undefined;
  const route = only
    ? `#/keys/${encodeURIComponent(only.bucket)}/${encodeURIComponent(only.key)}?comment=${only.id}`
    : '#/inbox';
  const title = t(hasNotices ? 'noticeCount' : 'commentCount', { count });
  if (!showsNames) return { title, body: t('commentsWithoutNames'), route };
  const lines = items.map(({ by, key, text, notice = 'comment' as const, title: name = titleOf(key) }) =>
    t(LINES[notice], { by: visible(by), title: visible(name), text: visible(excerpt(text)) }),
  );
  const more = count > items.length ? [t('more', { count: count - items.length })] : [];
  return { title, body: [...lines, ...more].join('\n'), route };
}

function excerpt(text: string): string {
  const chars = Array.from(text.trim().replaceAll(/\s+/g, ' '));
  return chars.slice(0, EXCERPT_CHARS).join('') + (chars.length > EXCERPT_CHARS ? '…' : '');
}
