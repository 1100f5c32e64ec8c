/** A mirror of a folder with `.gitignore` files. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placeholderOf } from '../../../../../main/base/disk/program-files.ts';
import { Mirrored } from './mirrored.ts';

const OWN_RULES = '.ringleafignore';

/** Each file has its path as its text. */
async function checkout(patterns: string, ...paths: readonly string[]): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  mirrored.disk.write('.gitignore', patterns);
  await save(mirrored, ...paths);
  return mirrored;
}

async function save(mirrored: Mirrored, ...paths: readonly string[]): Promise<void> {
  for (const path of paths) mirrored.disk.write(path, path);
  await mirrored.run(3_000);
}

async function benWrites(mirrored: Mirrored, key: string, text: string | undefined): Promise<void> {
  await mirrored.benWrites(key, text, 'text/plain');
  await mirrored.run(3_000);
}

/** The keys other than `.gitignore` files. */
async function shared(mirrored: Mirrored): Promise<readonly string[]> {
  await mirrored.run(4_000);
  return Object.keys(await mirrored.keys()).filter((key) => !key.endsWith('.gitignore'));
}

const problemsOf = ({ report }: Mirrored) => report.problems?.map(({ name, phrase }) => `${phrase?.id} ${name}`);

test('patterns keep new files out, also in subfolders, and ignored folders are not scanned', async () => {
  const mirrored = await checkout('.env\nbuild/\n*.log\n', '.git/HEAD');
  const listed = new Set<string>();
  mirrored.step = (operation, path) => void (operation === 'list' && listed.add(path));
  mirrored.disk.write('web/.gitignore', '/secret.md\n!build/\n!kept.log\n');
  mirrored.disk.write('venv/.gitignore', '*');
  await save(mirrored, '.env', 'secret.md', 'build/a.js', 'venv/python', 'web/.env', 'web/secret.md');
  await save(mirrored, 'web/build/a.js', 'web/build/a.log', 'web/kept.log');
  assert.deepEqual(await shared(mirrored), ['secret.md', 'web/build/a.js', 'web/kept.log']);
  assert.deepEqual([problemsOf(mirrored), listed.has('build')], [[], false]);
  assert.deepEqual(mirrored.sync.unstored, { held: [], writing: [] });
});

test('a file that already syncs goes on in both directions, and is listed', async () => {
  const mirrored = await checkout('', '.env', 'dist/a.js');
  const { disk } = mirrored;
  await benWrites(mirrored, '.gitignore', '.env\ndist/\n');
  await mirrored.restart();
  disk.replace('dist/a.js', 'ada');
  await benWrites(mirrored, '.env', 'ben');
  await save(mirrored, 'dist/new.js', 'dist/deep/new.js');
  assert.deepEqual(await shared(mirrored), ['.env', 'dist/a.js']);
  assert.deepEqual([(await mirrored.keys())['dist/a.js'], disk.texts['.env']], [['ada'], 'ben']);
  assert.deepEqual(problemsOf(mirrored), ['stillShared .env', 'stillShared dist/a.js']);
  disk.remove('dist/a.js');
  disk.write(OWN_RULES, '!.env');
  assert.deepEqual([await shared(mirrored), problemsOf(mirrored)], [['.env'], []]);
});

test('what was kept out stays out without its pattern, until a ! shares it', async () => {
  const mirrored = await checkout('.env\nprivate/\n', '.env', 'app/.env', 'private/a.md');
  const { disk } = mirrored;
  await benWrites(mirrored, '.gitignore', undefined);
  await mirrored.restart();
  disk.remove('.env');
  disk.rename('app', 'web');
  await mirrored.run();
  await save(mirrored, '.env', 'private/b.md', 'new/.env');
  assert.deepEqual(await shared(mirrored), ['new/.env']);
  assert.deepEqual(problemsOf(mirrored), ['keptOut .env', 'keptOut private', 'keptOut web/.env']);
  disk.write(OWN_RULES, '!/.env\n!private/a.md\n');
  assert.deepEqual(await shared(mirrored), ['.env', 'new/.env', 'private/a.md']);
  disk.write(OWN_RULES, '!private/\nweb/.env\n');
  assert.deepEqual(await shared(mirrored), ['.env', 'new/.env', 'private/a.md', 'private/b.md']);
  assert.deepEqual(problemsOf(mirrored), []);
});

test('a renamed file stays out, unless it had a temporary name', async () => {
  const mirrored = await checkout('.env\n*.part\n', '.env', 'film.part');
  mirrored.disk.rename('.env', '.env.old');
  mirrored.disk.rename('film.part', 'film.txt');
  assert.deepEqual([await shared(mirrored), problemsOf(mirrored)], [['film.txt'], ['keptOut .env.old']]);
});

test('a teammate’s ! shares nothing, nor does a wildcard reach into an ignored folder', async () => {
  const mirrored = await checkout('.env\nprivate/\n', '.env', 'private/db.bak');
  mirrored.disk.write(OWN_RULES, '!*.bak');
  await benWrites(mirrored, 'private/ben', 'ben');
  await benWrites(mirrored, '.gitignore', '!.env\n!private/\n');
  assert.deepEqual(await shared(mirrored), ['private/ben']);
});

test('a file that is saved just before its pattern is removed stays out', async () => {
  const mirrored = await checkout('.env');
  mirrored.step = (operation, path) => {
    if (operation === 'rename' && path === '.gitignore') mirrored.disk.write('.env', 'secret');
  };
  await benWrites(mirrored, '.gitignore', undefined);
  assert.deepEqual([await shared(mirrored), mirrored.disk.texts], [[], { '.env': 'secret' }]);
});

test('a new mirror fetches the team’s patterns before it shares a file', async () => {
  const mirrored = await Mirrored.start();
  await mirrored.benWrites('.gitignore', '.env', 'text/plain');
  for (const path of ['.env', 'a.md']) mirrored.disk.write(path, path);
  await mirrored.restart();
  // The survey starts the wait for a finished save, as a slow listing would.
  await mirrored.team.finish(mirrored.sync.surveyHalted());
  await mirrored.team.run(2_000);
  assert.deepEqual(await shared(mirrored), ['a.md']);
});

test('the team’s files reach ignored folders, but never the path of a file that was kept out', async () => {
  const mirrored = await checkout('.env\ndist/\nout/\n', '.env', 'dist/mine', 'dist/deep/mine');
  const { disk } = mirrored;
  for (const key of ['.env', 'dist/mine', 'dist/deep/ben', 'out/ben']) await benWrites(mirrored, key, 'ben');
  disk.remove('.env');
  await mirrored.run();
  await save(mirrored, '.env');
  assert.deepEqual(disk.texts, {
    '.env': '.env',
    '.gitignore': '.env\ndist/\nout/\n',
    'dist/deep/ben': 'ben',
    'dist/deep/mine': 'dist/deep/mine',
    'dist/mine': 'dist/mine',
    'out/ben': 'ben',
  });
  assert.deepEqual(await shared(mirrored), ['.env', 'dist/deep/ben', 'dist/mine', 'out/ben']);
  assert.deepEqual(problemsOf(mirrored)?.slice(0, 2), ['nameTaken .env', 'nameTaken dist/mine']);
  disk.write(OWN_RULES, '!.env');
  await mirrored.run();
  const keys = await mirrored.keys();
  assert.deepEqual([keys['.env'], keys['dist/mine']], [['.env', 'ben'], ['ben']]);
});

test('a file that was kept out stays out although the team gets the same content', async () => {
  const paths = ['.env', 'dist/a'];
  const mirrored = await checkout('.env\ndist/\n', ...paths);
  for (const path of paths) await benWrites(mirrored, path, path);
  for (const path of paths) mirrored.disk.write(path, 'secret');
  await mirrored.run();
  assert.doesNotMatch(JSON.stringify(await mirrored.keys()), /secret/);
});

test('a new mirror links the ignored files that have the team’s content', async () => {
  const mirrored = await Mirrored.start();
  const paths = ['a.log', 'b.log', 'dist/deep/a'];
  for (const path of paths) await mirrored.benWrites(path, path === 'b.log' ? 'other' : path, 'text/plain');
  mirrored.disk.write('.gitignore', '*.log\ndist/\n');
  await save(mirrored, ...paths);
  for (const path of paths) mirrored.disk.write(path, 'ada');
  await mirrored.run();
  const keys = await mirrored.keys();
  assert.deepEqual(
    paths.map((path) => keys[path]),
    [['ada'], ['other'], ['ada']],
  );
});

test('files that sync although they are ignored follow a renamed folder', async () => {
  const mirrored = await checkout('', 'app/.env', 'app/dist/a', 'app/example');
  const { disk } = mirrored;
  disk.write('.gitignore', '.env*\ndist/\n');
  await save(mirrored, 'app/dist/mine');
  disk.rename('app', 'web');
  assert.deepEqual(await shared(mirrored), ['web/.env', 'web/dist/a', 'web/example']);
  disk.rename('web/example', 'web/.env.local');
  assert.deepEqual(await shared(mirrored), ['web/.env', 'web/dist/a', 'web/example'], 'an ignored name is no move');
});

test('a pattern that matched everything for a while leaves the folders open to new files', async () => {
  const mirrored = await checkout('', 'docs/a.md');
  for (const patterns of ['*', '']) await benWrites(mirrored, '.gitignore', patterns);
  await save(mirrored, 'docs/b.md');
  assert.deepEqual([await shared(mirrored), problemsOf(mirrored)], [['docs/a.md', 'docs/b.md'], []]);
});

test('new files wait below an unreadable .gitignore, and the others sync', async () => {
  const mirrored = await checkout('', 'd/a.md', 'd/.gitignore');
  const { disk } = mirrored;
  disk.remove('d/.gitignore');
  disk.write(placeholderOf('d/.gitignore'), 'bplist');
  await save(mirrored, 'b.md', 'd/b.md', 'd/.env');
  await benWrites(mirrored, 'd/a.md', 'ben');
  assert.deepEqual([await shared(mirrored), disk.texts['d/a.md']], [['b.md', 'd/a.md'], 'ben']);
  assert.ok(problemsOf(mirrored)?.includes('unreadableInMirror d/.gitignore'));
  disk.remove(placeholderOf('d/.gitignore'));
  disk.write('d/.gitignore', '.env');
  assert.deepEqual([await shared(mirrored), problemsOf(mirrored)], [['b.md', 'd/a.md', 'd/b.md'], []]);
});

async function running(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  await save(mirrored, 'old.md');
  return mirrored;
}

test('the files of a copy wait for its end, while other saves sync', async () => {
  const mirrored = await running();
  const { disk } = mirrored;
  disk.write('app/.env', 'secret');
  disk.write('old.md', 'saved');
  for (let part = 0; part < 10; part += 1) {
    disk.write('app/film', `part ${part}`);
    await mirrored.run(500);
  }
  // A copy that has taken a while may also stall.
  await mirrored.run(3_000);
  assert.deepEqual(await mirrored.keys(), { 'old.md': ['saved'] });
  disk.write('app/.gitignore', '.env');
  await mirrored.run(10_000);
  assert.deepEqual(await shared(mirrored), ['app/film', 'old.md']);
});

test('a copy into one existing folder holds no new file of another', async () => {
  const mirrored = await running();
  await save(mirrored, 'notes/old.md', 'videos/old');
  for (let part = 0; part < 10; part += 1) {
    mirrored.disk.write('videos/film', `part ${part}`);
    if (part === 2) mirrored.disk.write('notes/new.md', 'new');
    await mirrored.run(500);
  }
  assert.deepEqual(Object.keys(await mirrored.keys()).sort(), ['notes/new.md', 'notes/old.md', 'old.md', 'videos/old']);
});

test('new files wait for a .gitignore that is being written or replaced', async () => {
  const mirrored = await checkout('*.log');
  const { disk } = mirrored;
  disk.write('.gitignore', '');
  await save(mirrored, '.env');
  disk.write('.gitignore', '.env');
  assert.deepEqual(await shared(mirrored), []);
  disk.remove('.gitignore');
  await mirrored.run(250);
  disk.write('app/.env', 'secret');
  await mirrored.run(1_500);
  disk.write('.gitignore', '.env');
  assert.deepEqual(await shared(mirrored), []);
});

test('new files wait while a repository arrives or git works in it, but not for good', async () => {
  const mirrored = await running();
  const { disk } = mirrored;
  await save(mirrored, 'app/.env', 'app/.git/HEAD', 'app/a.md', 'bare/.git/HEAD', 'bare/a.md', 'new.md');
  assert.deepEqual(await shared(mirrored), ['new.md', 'old.md']);
  disk.write('app/.gitignore', '.env');
  assert.deepEqual(await shared(mirrored), ['app/a.md', 'new.md', 'old.md']);
  await save(mirrored, 'app/.git/index.lock', 'app/key.pem');
  disk.write('app/.gitignore', '*.pem');
  disk.remove('app/.git/index.lock');
  await mirrored.run(5 * 60_000);
  await mirrored.restart();
  await save(mirrored, 'bare/b.md');
  assert.deepEqual(await shared(mirrored), ['app/a.md', 'bare/a.md', 'bare/b.md', 'new.md', 'old.md']);
});

test('a .gitignore counts although no event has reported it', async () => {
  const mirrored = await running();
  const { disk } = mirrored;
  disk.write('.env', 'secret');
  await mirrored.run(500);
  disk.onChange = () => undefined;
  disk.write('.gitignore', '.env');
  assert.deepEqual(await shared(mirrored), ['old.md']);
});

test('a teammate’s new pattern is fetched before a file is shared', async () => {
  const mirrored = await checkout('*.log');
  mirrored.disk.write('.env', 'secret');
  await mirrored.run(500);
  await mirrored.benWrites('.gitignore', '.env', 'text/plain');
  await mirrored.team.run(2_000);
  assert.deepEqual(await shared(mirrored), []);
});
