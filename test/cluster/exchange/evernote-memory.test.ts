// @tier full: unusual networks, load or rare administration
/** A real member imports large ENEX files. `ENEX_MIB=1024` sets the size of the larger one. */
import assert from 'node:assert/strict';
import { createHash, randomBytes, type Hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { FileImport } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { ENEX_HEAD, note } from '../../unit/main/exchange/imports/readers/documents.ts';
import { removeDir, startMember, temporaryDir, type RunningMember } from '../harness/member-harness.ts';

const MIB = 1024 ** 2;
const LARGE_MIB = Number(process.env['ENEX_MIB'] ?? 600);
/** A smaller file does not fill LevelDB's buffers and V8's young generation, which are bounded. */
const SMALL_MIB = 200;
const GROWTH_MIB_MAX = 100;
/** These bytes are half a MiB in base64. */
const PIECE_BYTES = (3 * MIB) / 8;

let dir = '';
const members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
});

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

/** One attachment fills half of the file. The other half has a note with a picture for each half MiB. */
function* notebook(mib: number, film: Hash): Generator<string, void> {
  const base64 = (bytes: Buffer): string => bytes.toString('base64').replaceAll(/.{76}/g, '$&\n');
  const open = (title: string, enml = ''): string =>
    note(title, enml, '<resource><data encoding="base64">').replace('</note>', '');
  const close = (mime: string): string => `</data><mime>${mime}</mime></resource></note>\n`;
  yield ENEX_HEAD + open('Film');
  for (let piece = 0; piece < mib; piece += 1) {
    const bytes = randomBytes(PIECE_BYTES);
    film.update(bytes);
    yield base64(bytes);
  }
  yield close('video/mp4');
  for (let number = 0; number < mib; number += 1) {
    const bytes = randomBytes(PIECE_BYTES);
    const media = `<en-media type="image/png" hash="${createHash('md5').update(bytes).digest('hex')}"/>`;
    yield open('Untitled', `<div>Note ${number}</div>${media}`) + base64(bytes) + close('image/png');
  }
  yield '</en-export>';
}

/** Imports a file, and samples the member's resident memory without mapped files. */
async function imported(member: RunningMember, path: string): Promise<FileImport & { readonly peakMib: number }> {
  let peakMib = 0;
  const sampling = setInterval(() => {
    const kib = /RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${member.child.pid}/status`, 'utf8'))?.[1];
    peakMib = Math.max(peakMib, Math.round(Number(kib) / 1_024));
  }, 25);
  try {
    const [headers, body] = [{ 'content-type': 'application/json' }, JSON.stringify({ bucket: 'b', paths: [path] })];
    let state = (await member.ask('POST', '/v1/imports', { headers, body })).json() as FileImport;
    while (state.state === 'reading' || state.state === 'importing')
      state = (await member.ask('GET', `/v1/imports/${state.id}`)).json() as FileImport;
    assert.deepEqual([state.state, state.error, state.failures, state.leftOut], ['done', undefined, [], []]);
    return { ...state, peakMib };
  } finally {
    clearInterval(sampling);
  }
}

test('a larger ENEX file takes no more memory, and a second import writes nothing', TIMEOUT, async (t) => {
  const peaks: number[] = [];
  for (const mib of [SMALL_MIB, LARGE_MIB]) {
    const [path, film] = [join(dir, `${mib}.enex`), createHash('md5')];
    await writeFile(path, notebook(mib, film));
    const member = await startMember(join(dir, String(mib)), 'ada', ['--create-team', 'Team']);
    members.push(member);
    const startMs = performance.now();
    const { written, peakMib } = await imported(member, path);
    t.diagnostic(`${mib} MiB: peak ${peakMib} MiB, ${Math.round((performance.now() - startMs) / 1_000)} s`);
    assert.equal(written, 2 * (mib + 1));
    peaks.push(peakMib);
    const { bytes } = await member.ask('GET', '/v1/buckets/b/keys/attachments%2FFilm%2Ffile.mp4');
    assert.equal(createHash('md5').update(bytes).digest('hex'), film.digest('hex'));
    if (mib === SMALL_MIB)
      assert.partialDeepStrictEqual(await imported(member, path), { written: 0, unchanged: written });
    await member.kill();
  }
  const [small = 0, large = 0] = peaks;
  assert.ok(large - small < GROWTH_MIB_MAX, `memory grew from ${small} MiB to ${large} MiB`);
});
