/** Remote saves that race with local ones. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NAME, open, ROW, settle, TEXT, WITH_ROW } from '../open-entry.ts';

/** The user chooses "Keep mine" and continues typing during the save. */
async function decide({ entry, theirs, holdWrites }: Awaited<ReturnType<typeof open>>): Promise<void> {
  entry.edit(ROW.replace('two', 'mine'), 'source', true);
  await theirs(ROW.replace('two', 'theirs'));
  const goOn = holdWrites();
  entry.keepMine();
  await settle();
  entry.edit(ROW.replace('two', 'mine, more'), 'source', true);
  await goOn();
  await settle();
}

test('"Keep mine" also covers text typed during the save', async (context) => {
  const opened = await open(context, WITH_ROW);
  const { entry, api, after } = opened;
  await decide(opened);
  assert.equal(entry.remoteVersion, null, 'the conflict prompt must not reappear');
  await after(10_000);
  assert.deepEqual(
    [api.values(), entry.inConflict],
    [[ROW.replace('two', 'theirs'), ROW.replace('two', 'mine, more')], true],
  );
});

test('a decision does not hold for what others write later', async (context) => {
  const opened = await open(context, WITH_ROW);
  const { entry, api, after, tell } = opened;
  await decide(opened);
  api.intrude(ROW.replace('two', 'others'));
  await tell();
  await after(10_000);
  assert.deepEqual(
    [entry.remoteVersion !== null, api.values().includes(ROW.replace('two', 'mine, more'))],
    [true, false],
  );
});

test('a stale copy with the saved text is not the next base', async (context) => {
  const { app, entry, api, after } = await open(context);
  const [first, { get }] = [api.read, app.client];
  entry.edit('other\n', 'source', true);
  await after(1_000);
  Object.assign(app.client, {
    get: (params: Parameters<typeof get>[0]) =>
      params.here === true ? Promise.resolve({ ...first, maybeStale: true }) : get(params),
  });
  entry.edit(TEXT, 'source', true);
  await after(1_000);
  entry.edit('last\n', 'source', true);
  await after(1_000);
  assert.deepEqual(api.values(), ['last\n']);
});

for (const isHeardFirst of [false, true]) {
  test(`a save whose reply was lost does not undo a deletion${isHeardFirst ? ' that arrives first' : ''}`, async (context) => {
    const { app, entry, api, after, moves, tell } = await open(context, { earlier: [] });
    api.lost = 1;
    entry.edit('A\n', 'source', true);
    await after(1_000);
    entry.edit('A B\n', 'source', true);
    let answer = (): void => undefined;
    const answered = new Promise<void>((resolve) => (answer = resolve));
    Object.assign(app.client, {
      history: () => answered.then(() => ({ versions: [{ value: 'A\n' }, { value: TEXT }] })),
    });
    entry.invalidReason = 'no number';
    await moves.settle(NAME);
    await api.delete({ ...NAME, context: api.read.context });
    if (!isHeardFirst) moves.abandon(NAME);
    await tell();
    if (isHeardFirst) moves.abandon(NAME);
    answer();
    await settle();
    entry.close();
    await after(10_000);
    assert.deepEqual(api.values(), [null]);
  });
}
