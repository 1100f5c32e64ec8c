/** The marks of a conflict in an open note, and its merge there. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Sibling } from '../../../../../main/contract/index.ts';
import type { ChecklistItem } from '../../../../../renderer/content/forms/checklist.ts';
import { sibling } from '../conflicts/support.ts';
import { open, settle } from './open-entry.ts';

const { NoteConflict } = await import('../../../../../renderer/workspace/editor/conflict/note-conflict.svelte.ts');

const BASE = 'Meet on Monday.\n\nDoors open at nine.\n\n- Posters\n- Ladder\n\nThe end.\n';
const MINE = BASE.replace('Monday', 'Tuesday');
const THEIRS = BASE.replace('Monday', 'Friday').replace('nine', 'ten').replace('- Ladder\n', '');
const contentType = 'text/markdown';

/** Opens `mine`, and lets the other versions arrive. */
async function openConflict(context: TestContext, mine: string, others: readonly string[], base = BASE) {
  const root = sibling('root:1', base, { contentType });
  const page = await open(context, { there: [root] });
  page.entry.edit(mine, 'source', true);
  await page.after(1_000);
  for (const other of others) page.api.intrude(other, root);
  await page.tell();
  return { ...(await withConflict(page)), root };
}

async function withConflict(page: Awaited<ReturnType<typeof open>>) {
  const conflict = new NoteConflict(page.app, page.entry);
  await conflict.follow();
  const { merge } = conflict;
  return {
    ...page,
    conflict,
    /** Each mark's state and passage, and each edit as removed and inserted text. */
    drawn: () => {
      const { text, marks } = conflict.text;
      return marks.map(({ state, from, to, edits }) => [
        `${state} ${text.slice(from, to)}`,
        ...edits.map((edit) => `${text.slice(edit.from, edit.to)}→${edit.insert}`),
      ]);
    },
    choose: (words: string) => {
      const options = merge.questions.flatMap((question) => merge.optionsOf(question));
      merge.chooseAll(
        options.find(({ cells }) => JSON.stringify(cells).includes(words))?.choices ?? assert.fail(words),
      );
    },
  };
}

test('a disputed passage is marked, and others’ changes are suggestions', async (context) => {
  const { drawn } = await openConflict(context, `${MINE}Mine alone.\n`, [THEIRS]);
  assert.deepEqual(drawn(), [
    ['conflict Meet on Tuesday.\n'],
    ['suggestion Doors open at nine.\n', 'nine→ten'],
    ['suggestion - Ladder\n', '- Ladder\n→'],
  ]);
});

test('offsets fit the editor’s text despite CRLF and a byte order mark', async (context) => {
  const stored = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
  const { conflict, drawn } = await openConflict(context, stored(MINE).slice(1), [stored(THEIRS)], stored(BASE));
  assert.equal(conflict.text.text, MINE);
  assert.deepEqual(drawn()[1], ['suggestion Doors open at nine.\n', 'nine→ten']);
});

test('an added sentence is suggested with its own full stop', async (context) => {
  const { drawn } = await openConflict(context, MINE, [THEIRS.replace('ten.', 'nine. Be early.')]);
  assert.deepEqual(drawn()[1]?.slice(1), ['→ Be early.']);
});

test('a change that formatting hides replaces its whole line', async (context) => {
  const note = (day: string, address: string): string => `${day}\n\nSee [the plan](https://${address}.test) first.\n`;
  const { drawn } = await openConflict(context, note('Tue', 'a'), [note('Fri', 'b')], note('Mon', 'a'));
  assert.equal(drawn()[1]?.[1], 'See [the plan](https://a.test) first.\n→See [the plan](https://b.test) first.\n');
});

test('nothing is merged while a passage is open, and typing saves no choice', async (context) => {
  const versions = [THEIRS.replace('The end', 'Fin'), BASE.replace('Monday', 'Sunday')];
  const mine = MINE.replace('The end', 'Done');
  const { conflict, entry, api, choose, after, drawn } = await openConflict(context, mine, versions);
  choose('Sunday');
  await conflict.save();
  assert.deepEqual(drawn()[0], ['resolved Meet on Tuesday.\n', 'Tuesday→Sunday']);
  entry.edit(mine.replace('Posters', 'Big posters'), 'source', true);
  await after(1_000);
  assert.deepEqual(api.values(), [...versions, mine.replace('Posters', 'Big posters')]);
  await conflict.follow();
  assert.equal(conflict.merge.openCount, 1);
});

test('a keystroke computes no merge', async (context) => {
  const { conflict, entry } = await openConflict(context, MINE, [THEIRS]);
  const { text } = conflict;
  entry.edit(`${MINE}a`, 'source', true);
  await conflict.follow();
  assert.equal(conflict.text, text);
});

test('a merge includes unsaved typing', async (context) => {
  const { conflict, entry, api, choose } = await openConflict(context, MINE, [THEIRS]);
  choose('Friday');
  entry.edit(`${MINE}More.\n`, 'source', true);
  assert.equal(await conflict.save(), true);
  assert.deepEqual([api.values(), entry.text], [[`${THEIRS}More.\n`], `${THEIRS}More.\n`]);
});

test('undoing a merge returns to the version that was on screen', async (context) => {
  const { conflict, entry, app, choose, tell } = await openConflict(context, MINE, [THEIRS]);
  choose('Friday');
  await conflict.save();
  await app.undo.undoLast();
  await tell();
  assert.deepEqual([entry.editsSibling, entry.text], [true, MINE]);
});

test('typing in a chosen passage reopens it, and is not merged away', async (context) => {
  const { conflict, entry, api, choose } = await openConflict(context, MINE, [THEIRS]);
  choose('Friday');
  entry.edit(MINE.replace('Tuesday', 'Tuesday at six'), 'source', true);
  assert.equal(await conflict.save(), false);
  assert.deepEqual([api.values(), conflict.merge.openCount], [[THEIRS, entry.text], 1]);
});

for (const isTyping of [false, true])
  test(`a version that was not shown outlives a merge ${isTyping ? 'with' : 'without'} typing`, async (context) => {
    const { conflict, entry, api, choose, root } = await openConflict(context, MINE, [THEIRS]);
    const late = BASE.replace('The end', 'Fin');
    choose('Friday');
    if (isTyping) entry.edit(MINE.replace('Posters', 'Big posters'), 'source', true);
    api.intrude(late, root);
    assert.equal(await conflict.save(), !isTyping);
    assert.ok(api.values().includes(late));
  });

test('a version that is first drawn while Merge saves the typing stops the merge', async (context) => {
  const { conflict, entry, api, choose, root, tell, holdWrites } = await openConflict(context, MINE, [THEIRS]);
  const late = BASE.replace('The end', 'Fin');
  choose('Friday');
  entry.edit(MINE.replace('Posters', 'Big posters'), 'source', true);
  api.intrude(late, root);
  await tell();
  const release = holdWrites();
  const merged = conflict.save();
  await conflict.follow();
  await release();
  assert.equal(await merged, false);
  assert.ok(api.values().includes(late));
});

test('typing that resets a rejected suggestion stops the merge', async (context) => {
  const other = BASE.replace('Monday', 'Friday').replace('- Ladder\n', '- Ladder\n- Coffee\n');
  const { conflict, entry, api, choose } = await openConflict(context, MINE, [other]);
  choose('Friday');
  conflict.merge.choose([...conflict.marks.keys()].at(-1) ?? '', { take: 'base' });
  entry.edit(MINE.replace('- Ladder\n', '- Ladder\n- Tea\n'), 'source', true);
  assert.equal(await conflict.save(), false);
  assert.deepEqual(api.values(), [other, entry.text]);
});

test('a further version reopens only the passages that it changes', async (context) => {
  const { conflict, api, choose, tell, root } = await openConflict(context, MINE, [THEIRS]);
  choose('Friday');
  for (const [version, openCount] of [
    [BASE.replace('The end', 'Fin'), 0],
    [BASE.replace('Monday', 'Sunday'), 1],
  ] as const) {
    api.intrude(version, root);
    await tell();
    await conflict.follow();
    assert.equal(conflict.merge.openCount, openCount);
  }
});

test('a typed choice is offered for copying if a teammate resolves the conflict', async (context) => {
  const { conflict, theirs } = await openConflict(context, MINE, [THEIRS]);
  conflict.merge.choose(conflict.merge.questions[0]!.id, { take: 'edit', text: 'Any day.' });
  await theirs(THEIRS, contentType);
  await conflict.follow();
  assert.deepEqual([conflict.marks.size, conflict.merge.unplaced.map(({ text }) => text)], [0, ['Any day.']]);
});

test('a checklist shows a new order and a changed field above its items', async (context) => {
  const list = (title: string, ...texts: string[]): string =>
    JSON.stringify({ title, items: texts.map((text) => ({ id: text[0], text, done: false })) });
  const root = sibling('root:1', list('Shop', 'Milk', 'Tea', 'Rice'), { contentType: 'application/json' });
  const page = await open(context, { there: [root] });
  page.entry.edit(list('Shop', 'Milk, oat', 'Tea', 'Rice'), 'source', true);
  await page.after(1_000);
  page.api.intrude(list('Market', 'Rice', 'Milk, soy', 'Tea'), root);
  await page.tell();
  const { conflict } = await withConflict(page);
  const below = conflict.marksBelow([{ key: '"M"' } as ChecklistItem]);
  assert.deepEqual(
    new Set([...below].map(([key, ids]) => [key, ...ids.map((id) => conflict.marks.get(id)?.state)])),
    new Set([
      [null, 'suggestion', 'suggestion'],
      ['"M"', 'conflict'],
    ]),
  );
});

const LATER: Partial<Sibling> = { writtenAt: '2026-11-20T15:00:00.000Z' };

test('without an original, somebody who wrote no version sees each difference as a conflict', async (context) => {
  const { drawn } = await withConflict(
    await open(context, { there: [sibling('a:1', MINE), sibling('b:1', THEIRS, LATER)] }),
  );
  assert.deepEqual(drawn(), [['conflict Meet on Friday.\n'], ['conflict Doors open at ten.\n'], ['conflict ']]);
});

test('a reader sees the marks, and can neither choose nor merge', async (context) => {
  const page = await open(context, { there: [sibling('a:1', MINE), sibling('b:1', BASE, LATER)] });
  Object.assign(page.app, { isReader: true });
  const { conflict, api, choose, drawn } = await withConflict(page);
  choose('Tuesday');
  await conflict.save();
  assert.deepEqual([drawn(), api.writes], [[['conflict Meet on Monday.\n']], []]);
});

test('choosing a deletion deletes the note without a further question', async (context) => {
  const page = await open(context, { there: [sibling('a:1', MINE), sibling('b:1', null)] });
  const { conflict, entry, api, choose } = await withConflict(page);
  choose('deleted');
  await conflict.save();
  await settle();
  assert.deepEqual([api.values(), entry.needsDecision], [[null], false]);
});
