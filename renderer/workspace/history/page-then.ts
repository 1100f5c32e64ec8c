/** Renders an earlier version as a page, with the changes since then marked. */
import type { Sibling } from '../../../main/contract/index.ts';
import { BYTE_ORDER_MARK } from '../../../main/shared/merge/json-source.ts';
import { shapeOf } from '../../content/forms/shape.ts';
import { piecesOf, type Piece } from '../../content/notes/pieces.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { asText } from '../../client/sibling.ts';
import { pageDiff } from '../../content/notes/page-diff.ts';

/** Longer texts get a line diff instead, which is truncated. */
const CHARS_MAX = 200_000;

/** Returns `null` for values without a page view, such as records and files. */
export function pageThen(older: Sibling, current: Sibling | null): readonly (Piece | string)[] | null {
  const [then, now] = [pageOf(older), current === null ? 'deleted' : pageOf(current)];
  if (then === null || now === null) return null;
  if (then === 'deleted') return now === 'deleted' ? null : now;
  return now === 'deleted' ? then : pageDiff(then, now);
}

function pageOf(sibling: Sibling): readonly Piece[] | 'deleted' | null {
  const { deleted, value, encoding, contentType } = asText(sibling);
  if (deleted) return 'deleted';
  if (value === null || encoding !== 'utf8' || value.length > CHARS_MAX || sibling.file !== undefined) return null;
  const language = languageOf(contentType);
  const text = value.startsWith(BYTE_ORDER_MARK) ? value.slice(BYTE_ORDER_MARK.length) : value;
  if (language === 'markdown') return piecesOf(text.replaceAll(/\r\n?/g, '\n'));
  return language === 'json' ? listOf(text) : null;
}

function listOf(text: string): readonly Piece[] | null {
  const shape = shapeOf(text);
  if (shape.form !== 'checklist' || shape.fields.length > 0) return null;
  return [{ tag: 'ul', in: shape.items.map((item) => ({ tag: 'li', in: [item.text], isDone: item.done })) }];
}
