/** The commands that a call sends to the engine of a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { realParts } from '../../../../../main/server/member/parts.ts';
import type { Command } from '../../../../../p2p/index.ts';
import { getPolicy } from '../../../../../p2p/kernel/get-policies.ts';
import { loneMember, putRecord } from '../columns/lone-member.ts';

test('QP-130 every read and write of a patch has its timeoutMs, and those of the record its sloppy', async () => {
  const commands: Command[] = [];
  const member = await loneMember({
    ...realParts,
    async openMembership(init) {
      const membership = await realParts.openMembership(init);
      const execute = (command: Command) => {
        commands.push(command);
        return membership.engine.execute(command);
      };
      return { ...membership, engine: { ...membership.engine, execute } };
    },
  });
  const name = { bucket: 'stock', key: 'Bolt' };
  await putRecord(member, name.bucket, name.key, { n: 1 });
  commands.length = 0;
  const changes = { fields: [{ field: 't', to: '1' }], add: [{ field: 'n', amount: '1' }] };
  await member.call('patch', { ...name, ...changes, sloppy: false, timeoutMs: 30_000 });

  // The search index also reads the record, with `r` or a local policy.
  const sent = commands.flatMap((one) =>
    one.kind === 'put' || (one.kind === 'get' && one.r === undefined && getPolicy(one.policy).prefersLocal !== true)
      ? [one]
      : [],
  );
  assert.deepEqual(new Set(sent.map(({ timeoutMs }) => timeoutMs)), new Set([30_000]));
  const ofRecord = sent.filter(({ bucket }) => bucket === name.bucket);
  assert.ok(ofRecord.length < sent.length);
  assert.deepEqual(new Set(ofRecord.map(({ sloppy }) => sloppy)), new Set([false]));
});
