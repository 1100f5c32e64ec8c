/** Tests the page view of an earlier version and its change marks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Sibling } from '../../../../../main/contract/index.ts';
import { pageDiff } from '../../../../../renderer/content/notes/page-diff.ts';
import { pageThen } from '../../../../../renderer/workspace/history/page-then.ts';
import { piecesOf, type Piece } from '../../../../../renderer/content/notes/pieces.ts';

type Part = Piece | string;

const version = (value: string | null, contentType = 'text/markdown'): Sibling => ({
  value,
  encoding: 'utf8',
  contentType,
  deleted: value === null,
  dot: 'a:1',
  writtenBy: 'ada',
  writtenByName: 'Desk',
  writtenByPerson: null,
  writtenAt: '2026-11-20T14:02:00.000Z',
});

/** Renders one line per block, with `[-removed-]` and `{+added+}` marks. */
function written(part: Part): string {
  if (typeof part === 'string') return part;
  const inside = part.in.map(written).join('');
  const text = part.change === 'gone' ? `[-${inside}-]` : part.change === 'new' ? `{+${inside}+}` : inside;
  const box = part.isDone === undefined ? '' : part.isDone ? '☑' : '☐';
  return ['p', 'li', 'h1', 'h2', 'td', 'th', 'pre'].includes(part.tag) ? `${box}${text}\n` : text;
}
const shown = (then: Sibling, now: Sibling | null): string | null => pageThen(then, now)?.map(written).join('') ?? null;

test('a page shows which of its words have changed', () => {
  const then = '# Plan\n\nAsk **Ben** about the freezer on Monday.\n\nOrder oil.\n\n- lamps\n- cable';
  const now = '# Plan\n\nAsk **Cleo** about the freezer on Friday.\n\nWash the van twice.\n\n- lamps\n- plugs\n- cable';
  assert.equal(
    shown(version(then), version(now)),
    'Plan\nAsk [-Ben-]{+Cleo+} about the freezer on [-Monday-]{+Friday+}.\n[-Order oil.-]\n{+Wash the van twice.+}\nlamps\n{+plugs+}\ncable\n',
  );
  assert.equal(
    shown(version(then), version(then)),
    'Plan\nAsk Ben about the freezer on Monday.\nOrder oil.\nlamps\ncable\n',
    'an unchanged page must be shown in full',
  );
});

test('tables are compared by cells, checklists by items', () => {
  const table = (count: number): string => `| Item | Count |\n| --- | --- |\n| Lamp | ${count} |`;
  assert.equal(shown(version(table(12)), version(table(14))), 'Item\nCount\nLamp\n[-12-]{+14+}\n');
  const list = (done: boolean): Sibling =>
    version(
      JSON.stringify({
        items: [
          { id: 'a', text: 'Milk', done },
          { id: 'b', text: 'Tea', done: false },
        ],
      }),
      'application/json',
    );
  assert.equal(shown(list(false), list(true)), '☐[-Milk-]\n☑{+Milk+}\n☐Tea\n');
});

test('a link or picture that only shifts is unchanged', () => {
  const rest = 'See [[plan]] and ![Valve](valve.png), or https://example.org.';
  assert.equal(
    shown(version(rest), version(`New above.\n\n${rest}`)),
    '{+New above.+}\nSee plan and Valve, or https://example.org.\n',
  );
});

test('deletions, records and other texts have no marks', () => {
  assert.equal(shown(version('Was here.'), version(null)), 'Was here.\n');
  assert.equal(shown(version(null), version('Is here.')), 'Is here.\n');
  assert.equal(shown(version('Was here.'), null), 'Was here.\n');
  assert.equal(
    shown(version('{"room": "Lab"}', 'application/json'), version('{"room": "A2"}', 'application/json')),
    null,
  );
  assert.equal(shown(version('x', 'text/plain'), version('y', 'text/plain')), null);
});

// @tier ci, portable
test('dropping either kind of mark yields the other version', async () => {
  const line = fc.constantFrom(
    '',
    '# Plan',
    'Ask Ben about it.',
    'Ask Cleo about it, and soon.',
    '- lamps',
    '- [ ] cable',
    '- [x] cable',
    '> so he said',
    '| a | b |\n| - | - |\n| 1 | 2 |',
    'Two **bold** words',
  );
  const text = fc.array(line, { maxLength: 8 }).map((lines) => lines.join('\n'));
  const textOf = (parts: readonly Part[], without: Piece['change']): string =>
    parts
      .map((part) =>
        typeof part === 'string'
          ? part
          : part.change !== undefined && part.change === without
            ? ''
            : textOf(part.in, without),
      )
      .join('');
  await fc.assert(
    fc.property(text, text, (then, now) => {
      const diff = pageDiff(piecesOf(then), piecesOf(now));
      assert.equal(textOf(diff, 'new'), textOf(piecesOf(then), undefined));
      assert.equal(textOf(diff, 'gone'), textOf(piecesOf(now), undefined));
    }),
    { seed: 20_261_221, numRuns: 300 },
  );
});
