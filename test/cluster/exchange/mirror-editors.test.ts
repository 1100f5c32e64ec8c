// @tier ci
/** An editor that neither locks its file nor keeps it open, in the mirrors of two real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { soon } from '../harness/member-harness.ts';
import { untilConverged, useMirroredPair } from '../harness/mirrored-pair.ts';

const FILE = 'Hours.txt';
const FIRST = 'Monday: nine\r\n\r\nTuesday: nine\r\n';
const startMirrors = useMirroredPair();

test('a save over a teammate’s newer text is a conflict, also after a restart', TIMEOUT, async (t) => {
  const [ada, ben] = await startMirrors(t);
  await ada.write(FILE, FIRST);
  await soon(async () => assert.equal(await ben.read(FILE), FIRST));
  await ben.storeProbe();
  const bens = FIRST.replace('Tuesday: nine', 'Tuesday: closed');
  await ben.write(FILE, bens);
  await soon(async () => assert.equal(await ada.read(FILE), bens));
  await ada.storeProbe();
  await ada.member.kill();
  const adas = FIRST.replace('Monday: nine', 'Monday: ten');
  await ada.write(FILE, adas);
  await ada.startMember();
  await untilConverged(ada, ben, async (disk) => {
    const texts = await Promise.all((await disk.files()).map((name) => disk.read(name)));
    assert.deepEqual(texts.sort(), [bens, adas]);
  });
});
