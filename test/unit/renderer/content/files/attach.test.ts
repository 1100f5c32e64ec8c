/** Attaching files to a note or record while the member is unreachable or refuses them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../../../../main/contract/index.ts';
import { plainFileName, shownTitle } from '../../../../../main/shared/meaning/rows.ts';
import { CallError, type Client } from '../../../../../renderer/client/client.ts';
import type { DroppedFile } from '../../../../../renderer/content/files/dropped-files.ts';
import { attachAll, attachOrQueue } from '../../../../../renderer/content/files/attach.ts';

const NOTE = { bucket: 'b', key: 'house/Meter' };
const photo = (name: string): File => new File([name], name, { type: 'image/jpeg' });

function member(refuse: (attempt: number) => Error | null) {
  const puts: Params<'put'>[] = [];
  const added: [place: object, files: readonly DroppedFile[]][] = [];
  const put = (params: Params<'put'>): Promise<unknown> => {
    puts.push(params);
    const why = refuse(puts.length);
    return why === null ? Promise.resolve({}) : Promise.reject(why);
  };
  const client = { get: () => Promise.reject(new CallError('NOT_FOUND', 'nothing')), put } as unknown as Client;
  const told: string[] = [];
  const waiting = new Set<string>();
  const uploads = {
    add: (place: object, files: readonly DroppedFile[]) => void added.push([place, files]),
    attaching: ({ title }: { readonly title: string }) => (waiting.add(title), () => void waiting.delete(title)),
  };
  return {
    ports: { client, uploads, notify: (_kind: string, words: string) => void told.push(words) },
    puts,
    added,
    told,
    waiting,
  };
}

test('a photo waits for the connection and is written once', async () => {
  const { ports, puts, waiting } = member((attempt) =>
    attempt === 1 ? new CallError('ENGINE_UNREACHABLE', 'The computer with the notes is not reached.') : null,
  );
  const kept = attachOrQueue(ports, NOTE, photo('meter.jpg'));
  assert.deepEqual([...waiting], ['meter.jpg'], "the pending upload's name must be persisted");
  assert.match((await kept) ?? '', /^!\[meter\]\(meter%20~[\da-f]{12}\.jpg\)$/);
  assert.equal(waiting.size, 0);
  assert.deepEqual([puts.length, new Set(puts.map(({ key, writeId }) => `${key} ${writeId}`)).size], [2, 1]);
});

test('a refused file moves to the upload list', async () => {
  const { ports, added, told } = member(() => new Error('The disk is full.'));
  const file = photo('meter.jpg');
  assert.equal(await attachOrQueue(ports, NOTE, file), null);
  assert.deepEqual(added, [[{ bucket: 'b', folder: 'house/' }, [{ file, path: 'meter.jpg' }]]]);
  assert.match(told.join(), /^Couldn’t add meter\.jpg to house\/Meter\. The disk is full\./);
});

test('a field receives all dropped files in order', async () => {
  const { ports, added } = member((attempt) => (attempt === 2 ? new Error('The disk is full.') : null));
  const written: string[] = [];
  await attachAll(ports, NOTE, ['1.jpg', '2.jpg', '3.jpg'].map(photo), (markdown) => written.push(markdown) > 0);
  assert.match(written.join(), /^!\[1\]\(1%20~\w+\.jpg\),!\[3\]\(3%20~\w+\.jpg\)$/);
  assert.equal(added.length, 1);
});

test('an attachment has one suffix, which its title and file name omit', async () => {
  const { ports, puts } = member(() => null);
  const names = ['a.tar.gz', 'README', '.env', 'Nr. 5'];
  await attachAll(ports, NOTE, [...names, 'a ~0123456789ab.jpg'].map(photo), () => true);
  for (const [at, name] of [...names, 'a.jpg'].entries()) {
    const { key } = puts[at]!;
    assert.deepEqual([key.split('~').length, plainFileName(key), shownTitle(key)], [2, name, `house/${name}`]);
  }
});
