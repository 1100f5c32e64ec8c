/** Messages and fields that a later release may add. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { decodeStatement, encodeStatement, signStatement } from '../../../../p2p/access/statement.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';
import { ByteWriter } from '../../../../p2p/bytes/byte-writer.ts';
import { decodeObject, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import { BucketRegistry, decodeBucketRecord, encodeBucketRecord } from '../../../../p2p/membership/bucket-registry.ts';
import { encodeMemberRecord, recordBody } from '../../../../p2p/membership/member-record.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { decodeMessage, encodeMessage } from '../../../../p2p/wire/codec.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { openStore } from '../../../../storage/index.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { Lab } from '../../../sim/world/lab.ts';
import { startDriver } from './real-driver.ts';

const FIELDS = Uint8Array.of(7, 8, 9);
const UNKNOWN_FRAME = Uint8Array.of(1, 250, 1, 2, 3);

const settingsRecord = (more: object): Uint8Array =>
  new ByteWriter()
    .text('later')
    .varint(1)
    .text('ben')
    .text(JSON.stringify({ ...DEFAULT_SETTINGS, ...more }))
    .finish();

/** Gives ada a message from ben, who is off. Cleo can learn of it only from ada. */
function tellAda(messageOf: (lab: Lab) => Message, config = {}): Lab {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config });
  const message = messageOf(lab);
  lab.member('ben').stop();
  lab.member('ada').receive('ben', encodeMessage(message));
  lab.run(30_000);
  lab.member('cleo').stop();
  lab.member('ada').stop();
  lab.member('cleo').start();
  return lab;
}

const delta = (records: Uint8Array[], buckets: Uint8Array[]): Message => ({
  kind: 'gossip-delta',
  root: new Uint8Array(8),
  records,
  buckets,
  wanted: [],
});

test('WR-5 a message of an unknown kind is ignored, also if it is packed', async (t) => {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-later-'));
  const store = await openStore({ dir: root });
  const { driver, clock, traced } = await startDriver(store, ['ben']);
  t.after(async () => {
    driver.stop();
    clock.stop();
    await store.close();
    await rm(root, { recursive: true, force: true });
  });
  const packed = encodeMessage({ kind: 'packed', frame: UNKNOWN_FRAME, deltas: [] });
  const frames = [UNKNOWN_FRAME, packed, Uint8Array.of(2, 250), encodeMessage({ kind: 'probe', id: 1 })];
  await new Promise<void>((resolve) => {
    driver.attach(
      {
        send: (_, __, frame) => decodeMessage(Buffer.concat([frame].flat())).kind === 'probe-reply' && resolve(),
        broadcast: () => undefined,
        drop: () => undefined,
        introduce: () => undefined,
        onPeer: () => undefined,
        onFrame: (receive) => frames.forEach((frame) => receive('ben', frame)),
      },
      [],
    );
  });
  assert.deepEqual(
    traced.flatMap((event) => (event.kind === 'rejected' ? [event.reason] : [])),
    ['wire version 2 is unknown'],
  );
});

for (const person of [undefined, 'Ben'])
  test(`WR-26 unknown fields of a member record ${person ? 'with' : 'without'} a user name are passed on`, () => {
    let bytes: Uint8Array = new Uint8Array();
    const lab = tellAda((lab) => {
      const known = lab.core('ben').team.roster.get('ben')!;
      const body = new ByteWriter().raw(recordBody({ ...known, incarnation: known.incarnation + 1 }));
      const signed = body
        .text(person ?? '')
        .raw(FIELDS)
        .finish();
      bytes = new ByteWriter().bytes(signed).bytes(fakeSigner('ben').sign(signed)).u8(0).finish();
      return delta([bytes], []);
    });
    const record = lab.core('cleo').team.roster.get('ben')!;
    assert.deepEqual([record.person, encodeMemberRecord(record)], [person, bytes]);
  });

test('WR-26 unknown bucket settings are passed on, and are not shown', () => {
  const bytes = settingsRecord({ merging: 'auto', shape: { round: true }, ['__proto__']: 'ü' });
  const { buckets } = tellAda(() => delta([], [bytes])).core('cleo').team;
  assert.deepEqual(encodeBucketRecord(buckets.get('later')!), bytes);
  assert.deepEqual(buckets.settings('later'), { ...DEFAULT_SETTINGS, merging: 'auto' });
});

test('WR-26 unknown bucket settings outlast a copy without them, and a change of the known ones', () => {
  const records = [settingsRecord({ shape: 1 }), settingsRecord({})].map(decodeBucketRecord);
  for (const order of [records, records.toReversed()]) {
    const registry = new BucketRegistry();
    for (const record of order) registry.merge(record);
    const next = decodeBucketRecord(encodeBucketRecord(registry.next('later', { historyDays: 7 }, 'ada')!));
    assert.deepEqual([next.settings.historyDays, next.unknownFields], [7, '"shape":1']);
  }
  assert.throws(() => decodeBucketRecord(settingsRecord({ shape: 'x'.repeat(800) })), /too long/);
});

test('WR-26 unknown fields of an access statement are passed on', () => {
  const signer = fakeSigner('ada');
  const known = signStatement('team', signer, [], { kind: 'enable', members: ['ben'], removed: [] });
  const body = Uint8Array.of(...known.body, ...FIELDS);
  const bytes = encodeStatement({ ...known, body, signature: signer.sign(body) });
  const statement = decodeStatement('team', bytes);
  assert.partialDeepStrictEqual(statement, { kind: 'enable', members: ['ben'] });
  assert.deepEqual(encodeStatement(statement), bytes);
});

for (const foldBytes of [1, 1_000])
  test(`WR-26 unknown fields of a sibling outlast a merge and repair, ${foldBytes > 1 ? 'whole' : 'packed'}`, () => {
    const lab = tellAda(
      (lab) => {
        lab.put('notes', 'k', 'known', 'ada', { w: 'all' });
        const dot = { actor: 'later', counter: 1 };
        const [context, seen] = [new Map([[dot.actor, 1]]), new Map()].map((upper) => ({ upper, except: [] }));
        const written = { value: Uint8Array.of(1), contentType: 't', writtenBy: 'ben', writtenAt: 1, writeId: '' };
        const siblings = [{ dot, ...written, seen: seen!, unknownFields: FIELDS }];
        const object = encodeObject({ context: context!, siblings });
        const how = { standsFor: undefined, asPrimary: false, readEpoch: 0 };
        return { kind: 'replicate', id: 0, bucket: 'notes', key: 'k', object, ...how };
      },
      { foldBytes },
    );
    const { bytes } = lab.member('cleo').disk.objects.get(keyRef('notes', 'k', lab.partitions).id)!;
    assert.deepEqual(
      decodeObject(bytes).siblings.map(({ unknownFields }) => unknownFields && [...unknownFields]),
      [undefined, [...FIELDS]],
    );
  });
