/** Words new comments and notices for the window and for the desktop's notification. */
import type { MergeChoice, NewComments } from '../contract/index.ts';
import { columnTypeOf, isEmptyValue } from './fields/column-types.ts';
import { formatValue } from './fields/kinds.ts';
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
  const lines = items.map(lineOf);
  const more = count > items.length ? [t('more', { count: count - items.length })] : [];
  return { title, body: [...lines, ...more].join('\n'), route };
}

function lineOf(item: NewComments['items'][number]): string {
  const { by, key, text, notice = 'comment' as const, title = titleOf(key), choice, moreCount } = item;
  const line =
    choice === undefined
      ? t(LINES[notice], { by: visible(by), title: visible(title), text: visible(excerpt(text)) })
      : t('choiceLine', { title: visible(title), choice: choiceText(by, choice) });
  return moreCount === undefined ? line : t('foldedLine', { line, count: moreCount });
}

/** For example, "Anna chose €12 over your €13 for Price". */
export function choiceText(by: string, { chosen, yours, label, column }: MergeChoice): string {
  const show = (value: unknown): string => {
    if (isEmptyValue(value)) return t('emptyValue');
    if (typeof value === 'boolean') return t(value ? 'checkedValue' : 'uncheckedValue');
    const text = visible(excerpt(column === undefined ? formatValue(value) : columnTypeOf(column).format(value)));
    return typeof value === 'number' ? text : t('quotedValue', { text });
  };
  const values = { by: visible(by), chosen: show(chosen), yours: show(yours) };
  return label === undefined ? t('chose', values) : t('choseFor', { ...values, column: visible(label) });
}

function excerpt(text: string): string {
  const chars = Array.from(text.trim().replaceAll(/\s+/g, ' '));
  return chars.slice(0, EXCERPT_CHARS).join('') + (chars.length > EXCERPT_CHARS ? '…' : '');
}
