import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyName, Params, ReadResult, Sibling, WriteResult } from '../../../../main/contract/index.ts';
import { begunWords, wordsOf } from '../../../../main/search/words.ts';
import { moveWithAttachments } from '../../../../renderer/context/move-attachments.ts';
import { relinkMoved } from '../../../../renderer/context/relink-moved.ts';
import { linkedNames } from '../../../../main/shared/links/relink.ts';
import { moveRecord } from '../../../../renderer/context/move-record.ts';

/** An in-memory store of notes. Its search matches notes that contain all words of the query. */
function store(notes: Readonly<Record<string, string>>, isComplete = true) {
  const kept = new Map(Object.entries(notes));
  const writes: string[] = [];
  /** `look` is called after every write, to check the intermediate state. */
  const watch: { look: () => void } = { look: () => undefined };
  const idOf = ({ bucket, key }: KeyName): string => `${bucket}:${key}`;
  const typeOf = (id: string): string =>
    id.endsWith('.png') ? 'image/png' : id.endsWith('.json') ? 'application/json' : 'text/markdown';
  const sibling = (value: string, id: string): Sibling => ({
    value,
    encoding: 'utf8',
    contentType: typeOf(id),
    deleted: false,
    dot: 'a:1',
    writtenBy: 'a',
    writtenByName: 'A',
    writtenByPerson: null,
    writtenAt: '2026-12-01T00:00:00.000Z',
  });
  const done = { context: 'c', acks: 1, needed: 1, copies: [], siblings: 1 } as unknown as WriteResult;
  const client = {
    get: (name: Params<'get'>): Promise<ReadResult> => {
      const value = kept.get(idOf(name));
      return Promise.resolve({
        context: value ?? '',
        siblings: value === undefined ? [] : [sibling(value, idOf(name))],
        replies: [],
        needed: 1,
        acks: 1,
      });
    },
    put: ({ value, context = '', ...name }: Params<'put'>): Promise<WriteResult> => {
      assert.equal(context, kept.get(idOf(name)) ?? '', 'it replaces what was read');
      kept.set(idOf(name), value);
      writes.push(idOf(name));
      watch.look();
      return Promise.resolve({ ...done, context: value });
    },
    getBucket: () => assert.fail('only what waits to be merged asks for it'),
    delete: (name: Params<'delete'>): Promise<WriteResult> => {
      assert.equal(name.context, kept.get(idOf(name)));
      kept.delete(idOf(name));
      watch.look();
      return Promise.resolve(done);
    },
    keys: ({ bucket, prefix = '' }: Params<'keys'>) =>
      Promise.resolve({
        keys: [...kept]
          .filter(([id]) => id.startsWith(`${bucket}:${prefix}`))
          .map(([id]) => ({ key: id.slice(bucket.length + 1), contentType: typeOf(id) })),
      }) as never,
    search: ({ q }: Params<'search'>) => {
      const words = wordsOf(q);
      assert.ok(q.length <= 256 && words.length > 0, 'the member refuses it');
      const hits = [...kept].filter(([id, text]) => begunWords(`${id} ${text}`, words).length === words.length);
      return Promise.resolve({
        hits: hits.map(([id]) => ({
          bucket: id.split(':')[0] ?? '',
          key: id.split(':')[1] ?? '',
          contentType: typeOf(id),
          where: 'text' as const,
          snippet: '',
          writtenAt: '',
        })),
        complete: isComplete,
      });
    },
  };
  return { client, kept, writes, watch };
}

const name = (id: string): KeyName => ({ bucket: id.split(':')[0] ?? '', key: id.split(':')[1] ?? '' });

/** The ids of the pictures that a note embeds. */
function picturesOf(text: string, note: KeyName): readonly string[] {
  return linkedNames(text, note)
    .filter(({ key }) => key.endsWith('.png'))
    .map(({ bucket, key }) => `${bucket}:${key}`);
}

test('NT-11 only notes that link to a moved one change', async () => {
  const { client, kept, writes } = store({
    'n:last week.md': 'See [a](a.md).',
    'n:a.md': '[[last week]]',
    'n:b/c.md': '[x](../last%20week.md)',
    'n:d.md': 'the last week',
    'm:e.md': '[[/n/last week]]',
  });
  const moved = { from: name('n:last week.md'), to: name('n:old/week 50.md') };
  await moveRecord(client, moved.from, moved.to);
  writes.length = 0;
  assert.deepEqual(await relinkMoved(client, [moved]), { notes: 4, isPartial: false });
  assert.deepEqual(writes.toSorted(), ['m:e.md', 'n:a.md', 'n:b/c.md', 'n:old/week 50.md']);
  assert.deepEqual(Object.fromEntries(kept), {
    'n:a.md': '[[old/week 50]]',
    'n:b/c.md': '[x](../old/week%2050.md)',
    'n:d.md': 'the last week',
    'm:e.md': '[[/n/old/week 50]]',
    'n:old/week 50.md': 'See [a](../a.md).',
  });
});

test('NT-11 links follow a title in every script, however long', async () => {
  for (const title of [
    'हिन्दी नोट',
    'รายการซื้อของ',
    'வாங்க வேண்டியவை',
    'বাজার তালিকা',
    '⚠️Achtung',
    'कृपया इस सूची को पढ़ें और फिर दूसरों को भेजें',
  ]) {
    const { client, kept } = store({
      'n:list.md': `[[${title}]] [x](${encodeURIComponent(title)}.md)`,
      [`n:${title}.md`]: 'text',
    });
    const moved = { from: name(`n:${title}.md`), to: name('n:new.md') };
    await moveRecord(client, moved.from, moved.to);
    assert.deepEqual(
      [await relinkMoved(client, [moved]), kept.get('n:list.md')],
      [{ notes: 1, isPartial: false }, '[[new]] [x](new.md)'],
    );
  }
});

test('NT-14 a shared picture stays in place, whatever script its name uses', async () => {
  for (const picture of ['नक्शा', 'แผนที่', '⚠️Plan']) {
    const { client, kept } = store({
      'n:a/one.md': `![x](${picture}.png)`,
      'n:a/two.md': `![[a/${picture}.png]]`,
      [`n:a/${picture}.png`]: '1',
    });
    await moveWithAttachments(client, { from: name('n:a/one.md'), to: name('n:b/one.md') });
    assert.ok(kept.has(`n:a/${picture}.png`), picture);
  }
});

test('NT-11 a move and its undo change nothing', async () => {
  const notes = {
    'n:a.md': '[[b]] [c](x/c.md)',
    'n:b.md': 'see [[a]] and [itself](b.md)',
    'n:x/c.md': '[a](../a.md) [b](../b.md)',
  };
  const { client, kept } = store(notes);
  const [from, to] = [name('n:b.md'), name('n:x/y.md')];
  for (const moved of [
    { from, to },
    { from: to, to: from },
  ]) {
    await moveRecord(client, moved.from, moved.to);
    await relinkMoved(client, [moved]);
  }
  assert.deepEqual(Object.fromEntries(kept), notes);
});

test('NT-11 a move overwrites nothing and reports an incomplete search', async () => {
  const { client, kept } = store({ 'n:a': 'one', 'n:b': 'two' }, false);
  await assert.rejects(moveRecord(client, name('n:a'), name('n:b')), /taken/);
  await assert.rejects(moveRecord(client, name('n:gone'), name('n:c')), /not there/);
  assert.equal(kept.size, 2);
  assert.equal((await relinkMoved(client, [{ from: name('n:a'), to: name('n:c') }])).isPartial, true);
});

test('NT-11 a moved folder writes each linking note once', async () => {
  const { client, kept, writes } = store({
    'n:contents.md': '[[x/a]] [b](x/b.md) [[x/c]]',
    'n:x/a.md': '[b](b.md) [[x/c]]',
    'n:x/b.md': '[a](a.md)',
    'n:x/c.md': 'c',
  });
  const moved = ['a', 'b', 'c'].map((key) => ({ from: name(`n:x/${key}.md`), to: name(`n:y/z/${key}.md`) }));
  for (const { from, to } of moved) await moveRecord(client, from, to);
  writes.length = 0;
  assert.equal((await relinkMoved(client, moved)).isPartial, false);
  assert.deepEqual(Object.fromEntries(kept), {
    'n:contents.md': '[[y/z/a]] [b](y/z/b.md) [[y/z/c]]',
    'n:y/z/a.md': '[b](b.md) [[y/z/c]]',
    'n:y/z/b.md': '[a](a.md)',
    'n:y/z/c.md': 'c',
  });
  assert.equal(writes.length, new Set(writes).size);
});

test('NT-11 links among notes that move together stay as written', async () => {
  const { client, kept } = store({ 'n:a.md': '[b](b.md) [[b]]', 'n:b.md': '[a](<a.md>) [other](/n/a.md)' });
  const moved = ['a', 'b'].map((key) => ({ from: name(`n:${key}.md`), to: name(`m:${key}.md`) }));
  for (const { from, to } of moved) await moveRecord(client, from, to);
  await relinkMoved(client, moved);
  assert.deepEqual(Object.fromEntries(kept), { 'm:a.md': '[b](b.md) [[b]]', 'm:b.md': '[a](<a.md>) [other](/m/a.md)' });
});

test("NT-14 a note's own pictures move with it, and undo restores them", async () => {
  for (const to of ['m:b/plan.md', 'n:b/plan.md', 'n:plan.md']) {
    const notes = {
      'n:a/plan.md': '![one](one.png) ![[a/two.png]] ![shared](shared.png) [[other]] ![own](/n/a/own.png)',
      'n:a/one.png': '1',
      'n:a/two.png': '2',
      'n:a/own.png': '3',
      'n:a/shared.png': '4',
      'n:other.md': 'one png ![x](a/shared.png)',
    };
    const { client, kept, watch } = store(notes);
    const shown = (id: string): void => {
      const { bucket, key } = name(id);
      for (const linked of picturesOf(kept.get(id) ?? '', { bucket, key }))
        assert.ok(kept.has(linked), `${id} shows ${linked}`);
    };
    watch.look = () => [...kept.keys()].filter((id) => id.endsWith('plan.md')).forEach(shown);
    const carried = await moveWithAttachments(client, { from: name('n:a/plan.md'), to: name(to) });
    const folder = to.slice(0, -'plan.md'.length);
    assert.deepEqual(
      [...kept.keys()].toSorted(),
      ['n:a/shared.png', 'n:other.md', to, ...['one', 'own', 'two'].map((file) => `${folder}${file}.png`)].toSorted(),
    );
    assert.match(kept.get(to) ?? '', /^!\[one\]\(one\.png\) /);
    await moveWithAttachments(client, { from: name(to), to: name('n:a/plan.md') }, carried);
    assert.deepEqual(Object.fromEntries(kept), notes);
  }
});

test('NT-14 a record takes the picture of its field along, under a free name', async () => {
  const record = '{ "photo": "![Lamp](lamp.png)", "n": 1.50 }';
  const { client, kept } = store({ 'n:lamp.json': record, 'n:lamp.png': '1', 'm:lamp.png': 'another' });
  const carried = await moveWithAttachments(client, { from: name('n:lamp.json'), to: name('m:lamp.json') });
  assert.deepEqual(Object.fromEntries(kept), {
    'm:lamp.png': 'another',
    'm:lamp 2.png': '1',
    'm:lamp.json': record.replace('lamp.png', 'lamp%202.png'),
  });
  await moveWithAttachments(client, { from: name('m:lamp.json'), to: name('n:lamp.json') }, carried);
  assert.deepEqual(Object.fromEntries(kept), { 'n:lamp.json': record, 'n:lamp.png': '1', 'm:lamp.png': 'another' });
});

test('NT-11 links in record fields follow a renamed file', async () => {
  const record =
    '{ "photo": "Plate: ![Plate](plate.png) ![x](other.png)", "manual": "[Manual](/n/plate.png)", "n": 1.50 }';
  const { client, kept } = store({
    'n:boiler.json': record,
    'n:note.md': '![Plate](plate.png)',
    'n:plate.png': '1',
    'm:plate.json': '{"a": "plate.png"}',
  });
  const moved = { from: name('n:plate.png'), to: name('n:boiler 2.png') };
  await moveRecord(client, moved.from, moved.to);
  assert.deepEqual(await relinkMoved(client, [moved]), { notes: 2, isPartial: false });
  assert.equal(
    kept.get('n:boiler.json'),
    record.replace('(plate.png)', '(boiler%202.png)').replace('/n/plate.png', '/n/boiler%202.png'),
  );
  assert.equal(kept.get('m:plate.json'), '{"a": "plate.png"}');
});

test('NT-14 pictures stay in place if the search is incomplete', async () => {
  const { client, kept } = store({ 'n:plan.md': '![one](one.png)', 'n:one.png': '1' }, false);
  await moveWithAttachments(client, { from: name('n:plan.md'), to: name('m:plan.md') });
  assert.deepEqual(Object.fromEntries(kept), { 'n:one.png': '1', 'm:plan.md': '![one](/n/one.png)' });
});

test('NT-14 a refused move leaves no picture behind', async () => {
  const notes = { 'n:plan.md': '![one](one.png)', 'n:one.png': '1', 'm:plan.md': 'taken' };
  const { client, kept, writes } = store(notes);
  await assert.rejects(moveWithAttachments(client, { from: name('n:plan.md'), to: name('m:plan.md') }), /taken/);
  assert.deepEqual([Object.fromEntries(kept), writes], [notes, []]);
});

test('NT-14 a picture with brackets in its name stays', async () => {
  for (const address of ['photo%20%281%29.png', 'photo%20(1).png', '<photo (1).png>']) {
    const { client, kept } = store({
      'n:a.md': '![](photo%20%281%29.png)',
      'n:b.md': `![](${address})`,
      'n:photo (1).png': '1',
    });
    await moveWithAttachments(client, { from: name('n:a.md'), to: name('m:a.md') });
    assert.ok(kept.has('n:photo (1).png'), address);
  }
});

test('NT-14 notes that move concurrently leave their shared picture in place', async () => {
  const { client, kept } = store({ 'n:a.md': '![x](x.png)', 'n:b.md': '![x](x.png)', 'n:x.png': '1' });
  const found = await client.search({ q: 'x png' });
  await moveWithAttachments(client, { from: name('n:a.md'), to: name('m:a.md') });
  // The second move uses search results from before the first.
  await moveWithAttachments(
    { ...client, search: () => Promise.resolve(found) },
    { from: name('n:b.md'), to: name('m:b.md') },
  );
  assert.deepEqual([kept.has('n:x.png'), kept.get('m:a.md')], [true, '![x](/n/x.png)']);
});

test('NT-14 undo links to a picture that cannot move back', async () => {
  const { client, kept } = store({ 'n:plan.md': '![one](one.png)', 'n:one.png': '1' });
  const carried = await moveWithAttachments(client, { from: name('n:plan.md'), to: name('m:plan.md') });
  kept.set('n:one.png', 'another');
  await moveWithAttachments(client, { from: name('m:plan.md'), to: name('n:plan.md') }, carried);
  assert.deepEqual(Object.fromEntries(kept), {
    'n:plan.md': '![one](/m/one.png)',
    'n:one.png': 'another',
    'm:one.png': '1',
  });
});

test('NT-14 a concurrent write under the old title keeps its pictures', async () => {
  const { client, kept } = store({ 'n:a/plan.md': '![one](one.png)', 'n:a/one.png': '1' });
  const remove = client.delete;
  client.delete = async (deletion) => {
    const done = await remove(deletion);
    if (deletion.key === 'a/plan.md') kept.set('n:a/plan.md', '![one](one.png) and a day of work');
    return done;
  };
  await moveWithAttachments(client, { from: name('n:a/plan.md'), to: name('n:b/plan.md') });
  assert.deepEqual([...kept.keys()].toSorted(), ['n:a/one.png', 'n:a/plan.md', 'n:b/one.png', 'n:b/plan.md']);
});

test('NT-14 a note under both titles keeps its pictures', async () => {
  const { client, kept } = store({ 'n:plan.md': '![one](one.png)', 'n:one.png': '1' });
  const isPlan = ({ bucket, key }: KeyName): boolean => bucket === 'n' && key === 'plan.md';
  let isLost = false;
  const losing = {
    ...client,
    get: (params: Params<'get'>) => (isLost && isPlan(params) ? Promise.reject(new Error('lost')) : client.get(params)),
    delete: (params: Params<'delete'>) => {
      isLost ||= isPlan(params);
      return isPlan(params) ? Promise.reject(new Error('lost')) : client.delete(params);
    },
  };
  await assert.rejects(
    moveWithAttachments(losing, { from: name('n:plan.md'), to: name('m:plan.md') }),
    /under both titles/,
  );
  assert.deepEqual(
    [kept.get('m:plan.md'), kept.get('m:one.png'), kept.get('n:one.png')],
    ['![one](one.png)', '1', '1'],
  );
});
