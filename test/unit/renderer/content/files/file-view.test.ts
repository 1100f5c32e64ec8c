import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, Sibling } from '../../../../../main/contract/index.ts';
import type { SaveOutcome, SaveOptions } from '../../../../../renderer/ui/platform/save-file.ts';
import type { FilePorts, FileView } from '../../../../../renderer/content/files/file-view.svelte.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

const PART_BYTES = 512 * 1024;
const ADDRESS = 'app://ringleaf/files/?x';
const SAVED: SaveOutcome = { outcome: 'saved', path: '/home/anna/Manual' };

interface Looked {
  readonly file: FileView;
  /** Offsets that were read. */
  readonly read: number[];
  readonly given: {
    readonly what: Blob | string;
    readonly saving: SaveOptions;
    readonly end: (outcome: SaveOutcome) => void;
  }[];
  readonly notices: string[];
}

async function look(key: string, version: object, ports: Partial<FilePorts> = {}): Promise<Looked> {
  const { FileView: View } = await import('../../../../../renderer/content/files/file-view.svelte.ts');
  const [read, given, notices]: [number[], Looked['given'], string[]] = [[], [], []];
  const give = (_name: string, what: Blob | string, saving: SaveOptions = {}): Promise<SaveOutcome> =>
    new Promise((end) => given.push({ what, saving, end }));
  const file = new View(
    {
      client: {
        readFile: ({ offset, length = PART_BYTES }: Params<'readFile'>) => {
          read.push(offset);
          return Promise.resolve({ bytes: Buffer.alloc(Math.min(length, PART_BYTES), 'x').toString('base64') });
        },
      },
      resolveStreamUrl: () => Promise.resolve(ADDRESS),
      open: async ({ key: title }, options) => void (await give(title, 'working copy', options)),
      save: give,
      showsPdf: false,
      notify: (_kind, words) => notices.push(words),
      ...ports,
    },
    { bucket: 'notes', key },
    version as Sibling,
  );
  return { file, read, given, notices };
}

const holds = (check: () => void): Promise<void> => soon(() => Promise.resolve().then(check));
const fileOf = (contentType: string, size: number): object => ({
  dot: 'a:1',
  value: '',
  encoding: 'base64',
  contentType,
  file: { contentType, size },
});

test('a running save is never reported as an open', async () => {
  const { file, given } = await look('Plan.zip', {
    dot: 'a:1',
    value: 'UEsDBA==',
    encoding: 'base64',
    contentType: 'application/zip',
  });
  const opened = file.open();
  await holds(() => assert.equal(given.length, 1));
  given[0]?.end({ outcome: 'saved', path: '/tmp/Plan.zip' });
  await opened;
  assert.equal(file.status, '');
  const saved = file.save();
  assert.equal(file.status, '');
  await holds(() => assert.equal(given.length, 2));
  given[1]?.end(SAVED);
  await saved;
  assert.equal(file.status, 'Saved to /home/anna/Manual');
});

test('a large file is saved by streaming, and only once', async () => {
  const { file, read, given } = await look('Manual.pdf', fileOf('application/pdf', 40_000_000));
  assert.equal(file.pages?.size, 40_000_000);
  const saved = file.save();
  await holds(() => assert.equal(given.length, 1));
  assert.equal(given[0]?.what, ADDRESS);
  given[0]?.saving.onProgress?.(12_000_000);
  assert.deepEqual(file.transfer, { as: 'save', bytes: 12_000_000 });
  await file.open();
  assert.equal(given.length, 1, 'only one save may run at a time');
  file.stop();
  assert.equal(given[0]?.saving.signal?.aborted, true);
  given[0]?.end({ outcome: 'cancelled', path: '' });
  await saved;
  assert.deepEqual([file.transfer, file.status, file.transferError, read], [null, '', '', []]);
});

test('only the start of a large text file is read', async () => {
  const { file, read } = await look('server.log', fileOf('text/plain', 900_000_000));
  await holds(() => assert.equal(file.text?.length, 256 * 1024));
  assert.deepEqual([file.isCut, read], [true, [0]]);
});

test('a text preview uses the member’s decoding', async () => {
  const text = { value: 'Größe', charset: 'windows-1252', isGuess: true };
  const { file } = await look('Kunden.txt', fileOf('text/plain', 5), {
    client: { readFile: ({ asText }) => Promise.resolve({ bytes: 'R3L232U=', ...(asText === true && { text }) }) },
  });
  await holds(() => assert.deepEqual([file.text, file.guessedCharset], ['Größe', 'windows-1252']));
});

test('a video streams from its URL; a phone asks before downloading', async () => {
  const { file, read } = await look('Tour.mp4', fileOf('video/mp4', 900_000_000));
  await holds(() => assert.equal(file.url, ADDRESS));
  const phone = await look('Tour.mp4', fileOf('video/mp4', 900_000_000), {
    resolveStreamUrl: () => Promise.resolve(null),
  });
  await holds(() => assert.equal(phone.file.needsConfirmation, true));
  assert.deepEqual([read, phone.read], [[], []]);
});

test('the result of a save is reported after its view has closed', async () => {
  const { file, given, notices } = await look('Manual.pdf', fileOf('application/pdf', 40_000_000));
  const saved = file.save();
  await holds(() => assert.equal(given.length, 1));
  file.close();
  assert.equal(given[0]?.saving.signal?.aborted, false, 'the save must not be aborted');
  given[0]?.end(SAVED);
  await saved;
  assert.deepEqual(notices, ['Manual.pdf: Saved to /home/anna/Manual']);
});

test('an unavailable preview is retried automatically', async () => {
  let isThere = false;
  const readFile: FilePorts['client']['readFile'] = () =>
    isThere
      ? Promise.resolve({ bytes: Buffer.from('Bins').toString('base64') })
      : Promise.reject(new Error('It is on a device that is off.'));
  const { file } = await look('Bins.txt', fileOf('text/plain', 4), { client: { readFile } });
  await holds(() => assert.equal(file.isMissing, true));
  await file.retry();
  assert.equal(file.previewError, 'It is on a device that is off.', 'the error must stay until the preview loads');
  isThere = true;
  await file.retry();
  assert.deepEqual([file.text, file.previewError, file.isMissing], ['Bins', '', false]);
});

test('an interrupted video resumes at the same position', async () => {
  let isThere = false;
  const readFile: FilePorts['client']['readFile'] = () =>
    isThere ? Promise.resolve({ bytes: 'eA==' }) : Promise.reject(new Error('It is on a device that is off.'));
  const { file, given } = await look('Tour.mp4', fileOf('video/mp4', 900_000_000), { client: { readFile } });
  await holds(() => assert.equal(file.url, ADDRESS));
  await file.onPreviewError(312, 0.4);
  await file.retry();
  assert.deepEqual([file.url, file.isMissing], ['', true]);
  const saved = file.save();
  await holds(() => assert.equal(given.length, 1));
  given[0]?.end(SAVED);
  await saved;
  assert.match(file.previewError, /Couldn’t preview/, 'saving the file must not clear the preview error');
  isThere = true;
  await file.retry();
  assert.deepEqual([file.url, file.resumeAtSeconds, file.previewError, file.isMissing], [ADDRESS, 312, '', false]);
  await file.onPreviewError(312, 0.4);
  assert.deepEqual([file.url, file.isMissing], ['', false], 'a damaged video must not be retried forever');
});

test('a video in an unknown format is not retried', async () => {
  const { file } = await look('Tour.avi', fileOf('video/mp4', 900_000_000), {
    client: { readFile: () => Promise.resolve({ bytes: 'eA==' }) },
  });
  await holds(() => assert.equal(file.url, ADDRESS));
  await file.onPreviewError();
  assert.deepEqual([file.url, file.isMissing], ['', false]);
});
