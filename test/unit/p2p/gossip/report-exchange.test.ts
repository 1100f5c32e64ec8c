import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ByteWriter } from '../../../../p2p/bytes/byte-writer.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const at = (nowMs: number) => ({ nowMs, wallMs: nowMs });

function started() {
  const node = testNode({ others: ['ben', 'cleo'] });
  node.start(at(0));
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(0));
  node.step({ kind: 'report', body: Uint8Array.of(0) }, at(0));
  return node;
}

test('MB-190 only a newer report signed by its device counts', () => {
  const node = started();
  const keptAfter = (member: string, version: number, signer = member) => {
    const body = Uint8Array.of(version);
    const signed = new ByteWriter().text('ringleaf-report-1').text(node.core.team.id).text(member).varint(version);
    const report = { member, version, body, signature: fakeSigner(signer).sign(signed.raw(body).finish()) };
    node.step({ kind: 'message', from: 'ben', message: { kind: 'report', report } }, at(1));
    return node.membership.reports.of(member)?.[0];
  };
  assert.equal(keptAfter('cleo', 5), 5);
  assert.equal(keptAfter('cleo', 4), 5);
  assert.equal(keptAfter('cleo', 6, 'ben'), 5);
  assert.equal(keptAfter('stranger', 1), undefined);
  assert.equal(keptAfter('ada', 9), 0, "a lost store's report does not replace the current one");
});

test('MB-191 a silent peer receives four offers', () => {
  const node = started();
  const effects = Array.from({ length: 200 }, (_, second) => node.step({ kind: 'wake' }, at(second * 1_000))).flat();
  assert.equal(effects.filter((effect) => effect.kind === 'send' && effect.message.kind === 'reports').length, 4);
});
