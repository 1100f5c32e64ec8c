import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import type { Params, TeamCopy } from '../../../../../main/contract/index.ts';
import { decodeManifest } from '../../../../../main/base/formats/manifest.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { Device } from './device.ts';

await useInlineWorkers();

type Call = ReturnType<Device['window']>;

const TYPES: Readonly<Record<string, string>> = { md: 'text/markdown', png: 'image/png', json: 'application/json' };

async function twoTeams(t: TestContext, notes: Readonly<Record<string, string>>) {
  const device = await Device.start(t);
  const office = device.window();
  const { id: team } = await office('addTeam', { name: 'Only me' });
  for (const [key, value] of Object.entries(notes)) await write(office, key, value);
  const ended = async ({ id }: TeamCopy): Promise<TeamCopy> => {
    await office('awaitJob', { id });
    return office('awaitTeamCopy', { id });
  };
  const copy = async (params: Partial<Params<'startTeamCopy'>>): Promise<TeamCopy> =>
    ended(await office('startTeamCopy', { team, bucket: 'notes', ...params }));
  return { device, team, office, mine: device.window(team), copy, ended };
}

async function write(call: Call, key: string, value: string): Promise<void> {
  const { context } = await call('get', { bucket: 'notes', key });
  const contentType = TYPES[key.split('.').at(-1) ?? ''];
  await call('put', { bucket: 'notes', key, value, encoding: 'utf8', contentType, ...(context !== '' && { context }) });
}

async function contents(call: Call, bucket = 'notes'): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  for (const { key } of (await call('keys', { bucket })).keys) {
    const { siblings } = await call('get', { bucket, key });
    found[key] = siblings.map(({ value, encoding }) => Buffer.from(value ?? '', encoding).toString()).join('|');
  }
  return found;
}

function problems({ failures }: TeamCopy): readonly string[] {
  return failures.map(({ key, code }) => `${key}: ${code}`).sort();
}

test('a note moves with its pictures, a shared one stays too, and one undo reverts both teams', async (t) => {
  const plan = { 'Plan.md': '![](own.png) ![[shared.png]] [[Other]]', 'own.png': 'own' };
  const rest = { 'Other.md': '![](shared.png)', 'shared.png': 'shared' };
  const { office, mine, copy, ended } = await twoTeams(t, { ...plan, ...rest });
  const preview = await copy({ keys: ['Plan.md'], move: true, erase: false, dryRun: true });
  assert.deepEqual([preview.state, preview.counts.notes, preview.counts.pictures], ['preview', 1, 2]);
  assert.deepEqual(await contents(mine), {});

  const moved = await ended(await office('runTeamCopy', { id: preview.id }));
  assert.deepEqual([moved.state, moved.written, moved.removed, moved.shared], ['done', 3, 2, 1]);
  assert.deepEqual(await contents(mine), { ...plan, 'shared.png': 'shared' });
  assert.deepEqual(await contents(office), rest);
  assert.deepEqual((await mine('fileImports', {})).imports, []);

  await write(mine, 'own.png', 'retouched');
  const undone = await ended(await office('undoTeamCopy', { id: moved.id }));
  assert.deepEqual([undone.state, undone.kept], ['undone', 1]);
  assert.deepEqual(await contents(office), { ...plan, ...rest });
  assert.deepEqual(await contents(mine), { 'own.png': 'retouched' });
});

// @tier ci
test('a folder takes its columns, ids, counts and large files along', async (t) => {
  const { device, team, office, mine, copy } = await twoTeams(t, {});
  await office('beginBucket', { bucket: 'notes' });
  await write(office, 'Saw.json', '{"stock":5}');
  await office('setColumns', { bucket: 'notes', columns: [{ field: 'stock', kind: 'count' }] });
  await office('patch', { bucket: 'notes', key: 'Saw.json', fields: [], add: [{ field: 'stock', amount: '2' }] });
  const { ids } = await office('recordIds', { bucket: 'notes', keys: ['Saw.json'] });
  const film = { bucket: 'notes', key: 'Film.mp4', contentType: 'video/mp4' };
  const bytes = randomBytes(3 * 1024 * 1024);
  const source = await device.member('first');
  const stored = await source.session().files.uploads.store({ ...film, size: bytes.length }, Readable.from([bytes]));
  await source.engine().execute({ kind: 'put', ...film, ...stored });

  const moved = await copy({ folders: [''], toBucket: 'stock', move: true, erase: false });
  assert.deepEqual([moved.state, moved.removed, problems(moved)], ['done', 2, []]);
  assert.deepEqual(await contents(office), {});
  assert.deepEqual(JSON.parse((await contents(mine, 'stock'))['Saw.json'] ?? ''), { stock: 7 });
  assert.deepEqual(await mine('schema', { bucket: 'stock' }), await office('schema', { bucket: 'notes' }));
  assert.deepEqual(await mine('recordIds', { bucket: 'stock', keys: ['Saw.json'] }), { ids });
  const target = await device.member(team);
  const [version] = (await target.read({ bucket: 'stock', key: film.key })).outcome.siblings;
  const manifest = decodeManifest(version?.value ?? Buffer.of(), version?.contentType ?? '') ?? assert.fail();
  assert.ok(bytes.equals(await buffer(target.session().files.read(manifest))));
});

// @tier full
test('a move overwrites nothing, and deletes only what the other team has', async (t) => {
  const notes = { 'Taken.md': 'ours ![](a.png)', 'a.png': 'a', 'Edited.md': 'one', 'Same.md': 'same', 'Two.md': 'x' };
  const { office, mine, copy, ended } = await twoTeams(t, notes);
  await office('put', { bucket: 'notes', key: 'Two.md', value: 'y', encoding: 'utf8', contentType: TYPES['md'] });
  await write(mine, 'Taken.md', 'theirs');
  await write(mine, 'Same.md', 'same');
  const preview = await copy({ folders: [''], move: true, erase: false, dryRun: true });
  assert.deepEqual(problems(preview), ['Taken.md: KEY_EXISTS', 'Two.md: HAS_SIBLINGS']);
  await write(office, 'Edited.md', 'two');

  const moved = await ended(await office('runTeamCopy', { id: preview.id }));
  assert.deepEqual(problems(moved), ['Edited.md: CHANGED_MEANWHILE', 'Taken.md: KEY_EXISTS', 'Two.md: HAS_SIBLINGS']);
  const there = { 'Taken.md': 'theirs', 'a.png': 'a', 'Edited.md': 'one', 'Same.md': 'same' };
  assert.deepEqual(await contents(mine), there);
  assert.deepEqual(Object.keys(await contents(office)), ['Edited.md', 'Taken.md', 'Two.md', 'a.png']);

  const again = await copy({ folders: [''], move: true, erase: false });
  assert.deepEqual([again.written, again.removed, await contents(mine)], [0, 0, there]);
});

// @tier ci
test('a move goes on after a restart, and a stopped one can be undone', async (t) => {
  const { device, office, mine, copy, ended } = await twoTeams(t, {});
  const keys = Array.from({ length: 600 }, (_, at) => `${at}.md`);
  await office('batch', { bucket: 'notes', puts: keys.map((key) => ({ key, value: key })) });
  const count = async (call: Call): Promise<number> =>
    (await call('keys', { bucket: 'notes', limit: 1_000 })).keys.length;
  const interrupt = async (how: (id: string) => Promise<unknown>): Promise<TeamCopy> => {
    const started = await office('runTeamCopy', {
      id: (await copy({ folders: [''], move: true, erase: false, dryRun: true })).id,
    });
    // Polling would miss the middle of the move, so the first deletion interrupts it.
    const source = await device.member('first');
    await new Promise<void>((resolve) => source.onEvent(({ type }) => type === 'delete' && resolve()));
    await how(started.id);
    return ended(started);
  };

  const stopped = await interrupt((id) => office('stopTeamCopy', { id }));
  assert.deepEqual([stopped.state, await count(office), await count(mine)], ['stopped', 600 - stopped.removed, 600]);
  await ended(await office('undoTeamCopy', { id: stopped.id }));
  assert.deepEqual([await count(office), await count(mine)], [600, 0]);

  const resumed = await interrupt(() => device.restart());
  assert.deepEqual([resumed.state, resumed.removed, await count(office), await count(mine)], ['done', 600, 0, 600]);
  await ended(await office('undoTeamCopy', { id: resumed.id }));
  assert.deepEqual([await count(office), await count(mine)], [600, 0]);
});

// @tier full
test('a copy without a source or a target is refused with its cause', async (t) => {
  const { office, copy } = await twoTeams(t, { 'a.md': 'a' });
  const keys = ['a.md'];
  await assert.rejects(copy({ keys, team: 'Office' }), /different team/);
  await assert.rejects(copy({ keys, team: 'Nobody' }), { code: 'NOT_FOUND' });
  await assert.rejects(copy({ keys, team: (await office('addTeam', {})).id }), { code: 'NO_TEAM' });
  await assert.rejects(copy({}), { code: 'BAD_REQUEST' });
  assert.equal((await copy({ keys: ['missing.md'] })).error?.code, 'NOT_FOUND');
});

// @tier full
test('a reader’s move is refused and loses nothing, and a reader can copy out', async (t) => {
  const { device, office, copy, ended } = await twoTeams(t, { 'Ours.md': 'ours' });
  const boss = (await Device.start(t, 'Owners')).window();
  await write(boss, 'Theirs.md', 'theirs');
  await boss('enableAccess', { enabled: true });
  const { id: team } = await office('addTeam', { invite: (await boss('invite', {})).invite });
  const owners = device.window(team);
  await soon(async () => assert.equal((await owners('status', {})).membership?.status, 'up'));
  const asEditor = await copy({ team, keys: ['Ours.md'], toBucket: 'new' });
  assert.deepEqual([asEditor.state, asEditor.written], ['done', 1]);
  const preview = await copy({ team, keys: ['Ours.md'], move: true, erase: false, dryRun: true });
  await boss('setAccess', { memberId: (await owners('status', {})).memberId, access: 'reader', force: true });
  await soon(async () => assert.equal((await owners('teamAccess', {})).own, 'reader'));

  const late = await ended(await office('runTeamCopy', { id: preview.id }));
  assert.equal((late.error ?? late.failures[0])?.code, 'FORBIDDEN');
  await assert.rejects(copy({ team, keys: ['Ours.md'] }), /read-only access to “Owners”/);
  const out = { team: 'first', bucket: 'notes', keys: ['Theirs.md'] };
  await assert.rejects(owners('startTeamCopy', { ...out, move: true, erase: false }), { code: 'FORBIDDEN' });
  await owners('startTeamCopy', out);
  await soon(async () => assert.deepEqual(await contents(office), { 'Ours.md': 'ours', 'Theirs.md': 'theirs' }));
  assert.deepEqual(await contents(boss), { 'Theirs.md': 'theirs' });
});

// @tier full
test('an undo leaves a key in the other team if this team does not get it back', async (t) => {
  const notes = { 'One.md': '![](both.png)', 'Two.md': '![](both.png) two', 'both.png': 'both', 'Todo.md': 'old' };
  const { office, mine, copy, ended } = await twoTeams(t, notes);
  const first = await copy({ keys: ['One.md', 'Todo.md'], move: true, erase: false });
  await copy({ keys: ['Two.md'], move: true, erase: false });
  await write(office, 'Todo.md', 'new');

  const undone = await ended(await office('undoTeamCopy', { id: first.id }));
  assert.deepEqual(await contents(mine), { 'Two.md': notes['Two.md'], 'both.png': 'both', 'Todo.md': 'old' });
  assert.deepEqual(await contents(office), { 'One.md': notes['One.md'], 'Todo.md': 'new' });
  assert.deepEqual([undone.state, undone.kept], ['undone', 2]);
});

// @tier full
test('a folder’s picture stays for a note outside, and a renamed note is not counted as moved', async (t) => {
  const notes = { 'Trip/a.png': 'a', 'Trip/b.png': 'b', 'Trip/Plan.md': 'plan', 'Other.md': '![](Trip/a.png)' };
  const { office, copy, ended } = await twoTeams(t, notes);
  const preview = await copy({ folders: ['Trip/'], move: true, erase: false, dryRun: true });
  await office('move', { from: { bucket: 'notes', key: 'Trip/Plan.md' }, to: { bucket: 'notes', key: 'Route.md' } });

  const moved = await ended(await office('runTeamCopy', { id: preview.id }));
  assert.deepEqual(Object.keys(await contents(office)), ['Other.md', 'Route.md', 'Trip/a.png']);
  assert.deepEqual([moved.removed, moved.shared, problems(moved)], [1, 1, ['Trip/Plan.md: CHANGED_MEANWHILE']]);
  assert.equal((await copy({ keys: ['Trip/a.png'], move: true, erase: false })).removed, 1);
});
