import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { saveTo } from '../../../../../main/cli/input/files.ts';

test('concurrent exports to one file leave one complete export', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-files-'));
  const file = join(dir, 'backup.jsonl');
  let running = 0;
  /** Each export waits until the other is also writing. */
  async function* lines(who: string, count: number): AsyncGenerator<Buffer> {
    running += 1;
    while (running < 2) await turn();
    for (let line = 0; line < count; line += 1) {
      yield Buffer.from(`${who} ${line}\n`);
      await turn();
    }
  }
  const textOf = (who: string, count: number): string =>
    Array.from({ length: count }, (_, line) => `${who} ${line}\n`).join('');
  try {
    const saved = await Promise.all([
      saveTo(file, Readable.from(lines('short', 40))),
      saveTo(file, Readable.from(lines('a longer one', 400))),
    ]);
    const texts = [textOf('short', 40), textOf('a longer one', 400)];
    assert.deepEqual(
      saved,
      texts.map(({ length }) => length),
    );
    assert.ok(texts.includes(await readFile(file, 'utf8')));
    assert.deepEqual(await readdir(dir), ['backup.jsonl']);
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
});

test('a file that cannot be written is named, although its error also ends the source', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-files-'));
  t.after(() => rm(dir, { recursive: true }));
  const unfinished = new Readable({ read() {} });
  await assert.rejects(saveTo(join(dir, 'missing', 'backup.jsonl'), unfinished), /couldn't write .*no such file/);
});
