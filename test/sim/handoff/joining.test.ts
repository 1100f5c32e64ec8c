/** TR-110: a member stores its status before announcing it, so the status survives a crash. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../world/lab.ts';

test('TR-110 members that crash right after joining answer without their founder', () => {
  for (const afterMs of [0, 10, 300, 900]) {
    const lab = new Lab({ up: ['ada'] });
    lab.fill('notes', 20);
    lab.join('ben');
    lab.join('cleo');
    lab.until('both members are up', () => lab.status('ben') === 'up' && lab.status('cleo') === 'up');
    lab.run(afterMs);
    for (const name of ['ada', 'ben', 'cleo']) lab.member(name).crash();
    for (const name of ['ben', 'cleo']) lab.member(name).start();
    lab.until(
      'the members are connected',
      () => lab.core('ben').team.liveness('cleo') === 'alive' && lab.core('cleo').team.liveness('ben') === 'alive',
    );
    lab.run(5_000);
    for (const name of ['ben', 'cleo']) {
      assert.equal(
        lab.member(name).node?.handoff.partitionFetcher.pendingCount,
        0,
        `${name} must have no pending transfer ${afterMs} ms later`,
      );
      assert.equal(lab.core(name).team.roster.get(name)?.status, 'up');
      assert.equal(lab.ask(name, { kind: 'get', bucket: 'notes', key: 'k7' })?.kind, 'read');
    }
  }
});
