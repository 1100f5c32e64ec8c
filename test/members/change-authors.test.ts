// @tier ci
/** Three authors on two sides: the merge view names who made a change, and a notice goes to who lost one. */
import '../unit/renderer/svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import * as fc from 'fast-check';
import type { Api, KeyName } from '../../main/contract/index.ts';
import { bothOf } from '../../renderer/workspace/conflicts/model/keep-both.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const { BulkMerge } = await import('../../renderer/workspace/conflicts/list/bulk-merge.svelte.ts');
const { Merge } = await import('../../renderer/workspace/conflicts/merge.svelte.ts');

/** The word at each place; `null` if the place was removed. No two edits write the same word. */
type Words = readonly (string | null)[];

const ORIGINAL = ['WaW', 'WbW', 'WcW', 'WdW'];
const PEOPLE = ['anna', 'ben', 'cleo'] as const;
const present = (words: Words) => [...words.entries()].filter(([, word]) => word !== null);
const lines = (words: Words) =>
  words.map((word, at) => `${word === null ? '' : `- ${word}\n`}- Stays ${'abcd'.charAt(at)}\n`).join('');
const FORMATS = {
  row: (words: Words) => Object.fromEntries(present(words)),
  note: lines,
  sentence: (words: Words) => words.map((word, at) => `${word ?? ''} and${at}, `).join(''),
  body: (words: Words) => ({ ringleaf_body: lines(words) }),
  checklist: (words: Words) => ({ items: present(words).map(([id, text]) => ({ id: `i${id}`, text, done: false })) }),
};
const has = (value: unknown, word: string | undefined): boolean => JSON.stringify(value).includes(word ?? '');
const distinct = (names: readonly string[]): string[] => [...new Set(names)].sort();
const apiOf = (device: Device): Api =>
  new Proxy({} as Api, { get: (_, call: 'get') => (params: KeyName) => device.call(call, params) });

async function setUp(t: TestContext) {
  const formed = await formTeam(t, PEOPLE, { partitions: 8 });
  const { team, anna } = formed;
  for (const person of PEOPLE) await formed[person].call('rename', { person });
  await team.pass(5_000);
  const put = async (device: Device, key: string, content: string | object, context?: string) => {
    const [value, contentType] =
      typeof content === 'string' ? [content, 'text/markdown'] : [JSON.stringify(content), 'application/json'];
    const write = { bucket: 'shop', key, value, contentType, encoding: 'utf8', w: 'one' } as const;
    const written = await device.call('put', { ...write, ...(context !== undefined && { context }) });
    await team.pass(100);
    return written.context;
  };
  const open = async (key: string) => {
    const api = apiOf(anna);
    const storage = { getItem: () => null, setItem() {}, removeItem() {} };
    const merge = new Merge({ bucket: 'shop', key }, { api, storage, onEvent: () => () => {}, team: '', self: '' });
    await merge.load();
    return merge;
  };
  /** Each line is a person and a key. */
  const assertNotified = async (expected: readonly string[]) => {
    await team.pass(10_000);
    await team.until(async () => {
      const found: string[] = [];
      for (const person of PEOPLE) {
        const { notices = [] } = await formed[person].call('inbox', { notices: true });
        found.push(...notices.map(({ key }) => `${person} ${key}`));
      }
      assert.deepEqual(found.sort(), expected.toSorted());
    });
  };
  return { ...formed, put, open, assertNotified };
}

function cardsOf(merge: InstanceType<typeof Merge>) {
  return [...merge.questions, ...merge.automatic].flatMap((question) =>
    merge
      .optionsOf(question)
      .filter(({ isOriginal }) => !isOriginal)
      .map((option) => ({ ...option, question, credits: merge.creditsOf(option.columns, question.decisions) })),
  );
}

const namesOn = (merge: InstanceType<typeof Merge>): string[] =>
  cardsOf(merge).map(({ credits }) => credits.map(({ name }) => name).join());

const edit = fc.record({ by: fc.constantFrom(...PEOPLE), place: fc.nat(ORIGINAL.length - 1), roll: fc.nat(3) });
const side = fc.array(edit, { minLength: 1, maxLength: 4 });
const STORIES = await fc.sample(fc.tuple(side, side, fc.nat(1)), { seed: 1, numRuns: 20 });
const FIRST_STORIES = STORIES.slice(0, 4);

async function checkStories(t: TestContext, kind: keyof typeof FORMATS, stories: typeof STORIES): Promise<void> {
  const format = FORMATS[kind];
  const { put, open, assertNotified, ...devices } = await setUp(t);
  const losers: string[] = [];
  for (const [run, [left, right, answer]] of stories.entries()) {
    const key = `k${run}`;
    const start = await put(devices.anna, key, format(ORIGINAL));
    const sides: { changes: { by: string; place: number; word: string | null }[]; content: unknown }[] = [];
    for (const [index, edits] of [left, right].entries()) {
      let [words, context]: [Words, string] = [ORIGINAL, start];
      const last = new Map<number, { by: string; place: number; word: string | null }>();
      for (const [step, { by, place, roll }] of edits.entries()) {
        // Only one side removes, so that no two people make the same change.
        const removes = roll === 0 && index === 1 && words[place] !== null;
        const word = removes ? null : `W${'lr'.charAt(index)}${'abcd'.charAt(step)}W`;
        words = words.with(place, word);
        context = await put(devices[by], key, format(words), context);
        last.set(place, { by, place, word });
      }
      sides.push({ changes: [...last.values()], content: format(words) });
    }
    const merge = await open(key);
    for (const { question, columns, credits } of cardsOf(merge)) {
      const { value, json } = merge.model?.columns[columns[0] ?? -1] ?? assert.fail();
      const own = sides.find(({ content }) => JSON.stringify(content) === JSON.stringify(json ?? value));
      const bases = question.decisions.map(({ base }) => base);
      const made = own?.changes.filter(({ place }) => has(bases, ORIGINAL[place])) ?? [];
      const named = credits.flatMap(({ authors, at }) => authors.map(({ person }) => (at && person) ?? 'unknown'));
      assert.deepEqual(distinct(named), distinct(made.map(({ by }) => by)), `${key} ${question.id}`);
    }
    merge.takeVersion(answer);
    if (run % 2 === 0) for (const question of merge.automatic) merge.reset(question);
    await merge.save();
    const result = merge.saved?.value?.value ?? assert.fail(key);
    const all = sides.flatMap(({ changes }) => changes);
    // In a text, a removal is lost only if the removed words return.
    const isReplaced = (at: number): boolean =>
      ['row', 'checklist'].includes(kind) &&
      all.some(({ place, word }) => place === at && word !== null && has(result, word));
    for (const { changes } of sides) {
      const lost = changes.filter(({ place, word }) =>
        word === null ? has(result, ORIGINAL[place]) || isReplaced(place) : !has(result, word),
      );
      losers.push(...distinct(lost.filter(({ by }) => by !== 'anna').map(({ by }) => `${by} ${key}`)));
    }
  }
  await assertNotified(losers);
}

for (const kind of Object.keys(FORMATS) as (keyof typeof FORMATS)[]) {
  test(`in a ${kind}, who is named made the change, and who is notified lost one`, TIMEOUT, (t) =>
    checkStories(t, kind, FIRST_STORIES),
  );

  // @tier full
  test(`twenty conflicts in a ${kind} name and notify the right people`, TIMEOUT, (t) =>
    checkStories(t, kind, STORIES),
  );
}

async function checkChecklistCards(t: TestContext, stories: typeof STORIES): Promise<void> {
  const { put, open, assertNotified, ...devices } = await setUp(t);
  const original = [0, 1].map((id) => ({ id, text: ORIGINAL[id]!, done: false }));
  type Item = (typeof original)[number];
  type Change = { by: string; id: number; does: string; isIn: (item: Item | undefined) => boolean };
  const losers: string[] = [];
  for (const [run, [left, right]] of stories.entries()) {
    const key = `k${run}`;
    const start = await put(devices.anna, key, { items: original });
    const sides: { changes: Change[]; value: string }[] = [];
    for (const [index, edits] of [left, right].entries()) {
      let [items, context] = [original, start];
      let changes: Change[] = [];
      for (const [step, { by, place, roll }] of edits.entries()) {
        const id = place % original.length;
        const item = items.find((one) => one.id === id);
        if (item === undefined) continue;
        // One side may tick an item and the other may remove it, so that no two people make the same change.
        const does = roll > 1 || item.done ? 'text' : id === index ? 'done' : 'remove';
        const next =
          does === 'done'
            ? { ...item, done: true }
            : { ...item, text: `W${'lr'.charAt(index)}${'abcd'.charAt(step)}W` };
        items = items.flatMap((one) => (one !== item ? one : does === 'remove' ? [] : next));
        changes = changes.filter((one) => one.id !== id || (does !== 'remove' && one.does !== does));
        changes.push({
          by,
          id,
          does,
          isIn: (one) => (does === 'remove' ? one === undefined : one?.[does] === next[does]),
        });
        context = await put(devices[by], key, { items }, context);
      }
      sides.push({ changes, value: JSON.stringify({ items }) });
    }
    const isUndisputedTick = ({ id, does }: Change): boolean =>
      does === 'done' && sides.every(({ changes }) => changes.some((one) => one.id === id && one.does === 'text'));
    const merge = await open(key);
    for (const { question, columns, credits } of cardsOf(merge)) {
      const own = sides.find(({ value }) => value === merge.model?.columns[columns[0]!]?.value);
      const made =
        own?.changes.filter((one) => question.decisions[0].label === ORIGINAL[one.id] && !isUndisputedTick(one)) ?? [];
      const named = credits.flatMap(({ authors, at }) => authors.map(({ person }) => (at && person) ?? 'unknown'));
      assert.deepEqual(distinct(named), distinct(made.map(({ by }) => by)), `${key} ${question.id}`);
    }
    for (const [at, question] of merge.questions.entries()) {
      const cards = merge.optionsOf(question).map(({ choices }) => choices);
      if (bothOf(question.decisions[0])) cards.push({ [question.id]: { take: 'both' } });
      merge.chooseAll(cards[(run + at) % cards.length]!);
    }
    await merge.save();
    const result = JSON.parse(merge.saved?.value?.value ?? assert.fail(key)) as { items: Item[] };
    for (const { changes } of sides) {
      const lost = changes.filter(({ id, isIn }) => !isIn(result.items.find((one) => one.id === id)));
      assert.ok(!lost.some(isUndisputedTick), key);
      for (const { id } of lost)
        assert.ok(
          sides.every((one) => one.changes.some((change) => change.id === id)),
          key,
        );
      losers.push(...distinct(lost.filter(({ by }) => by !== 'anna').map(({ by }) => `${by} ${key}`)));
    }
  }
  await assertNotified(losers);
}

test('whichever cards of a checklist are chosen, the right people are named and notified', TIMEOUT, (t) =>
  checkChecklistCards(t, FIRST_STORIES),
);

// @tier full
test('twenty choices of checklist cards name and notify the right people', TIMEOUT, (t) =>
  checkChecklistCards(t, STORIES),
);

test('a price keeps its author and time after an offline spell, and after an undo', TIMEOUT, async (t) => {
  const { team, anna, ben, cleo, put, open, assertNotified } = await setUp(t);
  const name = { bucket: 'shop', key: 'Bell' };
  const start = await put(anna, 'Bell', { price: 10, count: 1 });
  await team.separate([anna], [ben, cleo]);
  await put(anna, 'Bell', { price: 12, count: 1 }, start);
  const priced = await put(ben, 'Bell', { price: 13, count: 1 }, start);
  const [version] = (await ben.call('get', name)).siblings;
  await put(cleo, 'Bell', { price: 13, count: 2 }, priced);
  await team.heal();
  await team.until(async () => assert.equal((await anna.call('get', { ...name, r: 'all' })).siblings.length, 2));
  const merge = await open('Bell');
  for (let round = 0; round < 2; round += 1) {
    merge.answerFrom(0);
    await merge.save();
    await assertNotified(['ben Bell']);
    assert.equal((await ben.call('inbox', { notices: true })).notices?.[0]?.version, version?.dot);
    assert.deepEqual(namesOn(merge), ['anna', 'ben', 'cleo']);
    assert.equal(cardsOf(merge)[1]?.credits[0]?.at, version?.writtenAt);
    await merge.undoSave();
  }
});

test('a change in a gap of the history names only its version', TIMEOUT, async (t) => {
  const { anna, ben, cleo, put, open } = await setUp(t);
  const start = await put(anna, 'Bell', { price: 10, count: 0 });
  await put(anna, 'Bell', { price: 12, count: 0 }, start);
  let context = start;
  for (let count = 1; count < 30; count += 1)
    context = await put(count === 5 ? ben : cleo, 'Bell', { price: count < 5 ? 10 : 13, count }, context);
  assert.deepEqual(namesOn(await open('Bell')), ['anna', 'in cleo’s version', 'cleo']);
});

test('an edit of a restored version has its own author', TIMEOUT, async (t) => {
  const { team, anna, ben, cleo, put, open } = await setUp(t);
  const name = { bucket: 'shop', key: 'Plan' };
  const start = await put(anna, 'Plan', lines(['Monday', 'Tea']));
  await put(anna, 'Plan', lines(['Friday', 'Tea']), start);
  await put(ben, 'Plan', lines(['Sunday', 'Tea']), start);
  const merge = await open('Plan');
  merge.answerFrom(0);
  await merge.save();
  await merge.undoSave();
  await team.pass(1_000);
  const { siblings } = await cleo.call('get', { ...name, contexts: true });
  const context = siblings.find(({ value }) => value?.includes('Sunday'))?.context ?? assert.fail();
  const note = { value: lines(['Sunday', 'Rice']), encoding: 'utf8', contentType: 'text/markdown' } as const;
  await cleo.call('put', { ...name, ...note, context, keepApart: true, w: 'all' });
  assert.deepEqual(namesOn(await open('Plan')), ['anna', 'ben', 'cleo']);
});

test('a bulk merge keeps undisputed ticks, and gives one notice', TIMEOUT, async (t) => {
  const { team, anna, ben, cleo, put, assertNotified } = await setUp(t);
  const list = (text: string, done = false) => ({ items: [{ id: 1, text, done }] });
  const keys = Array.from({ length: 9 }, (_, at) => `k${at}`);
  for (const key of keys) {
    const start = await put(anna, key, list('Tea'));
    await put(anna, key, list('Rice'), start);
    await put(ben, key, list('Milk'), start);
    await put(cleo, key, list('Tea', true), start);
  }
  const bulk = new BulkMerge(apiOf(anna), ({ id }) => anna.call('awaitJob', { id }), 'anna');
  await bulk.preview((await anna.call('conflicts', {})).conflicts);
  const discarded = bulk.planned.flatMap(({ changes }) => changes).flatMap((change) => change.discarded);
  assert.deepEqual(
    discarded.flatMap(({ authors }) => authors.map(({ person }) => person)),
    keys.map(() => 'ben'),
  );
  await bulk.save();
  await assertNotified(keys.map((key) => `ben ${key}`));
  const { notices = [], unread } = await ben.call('inbox', { notices: true, fold: true });
  assert.deepEqual(
    [unread, notices.map(({ choice, more }) => [choice, more?.length])],
    [1, [[{ chosen: 'Rice', yours: 'Milk' }, 8]]],
  );
  await team.until(async () => assert.equal((await ben.call('takeComments', { notices: true })).count, 1));
});
