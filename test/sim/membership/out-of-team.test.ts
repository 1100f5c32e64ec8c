/** TR-14: a coordinator that is removed from the team during a write must not acknowledge the write on its own. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { Lab } from '../world/lab.ts';

for (const sloppy of [true, false]) {
  test(`TR-14 a removed member refuses its open ${sloppy ? 'sloppy' : 'strict'} write`, () => {
    const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
    const core = lab.core('ada');
    const key = Array.from({ length: 50 }, (_, index) => `k${index}`).find((name) => {
      const { primaries } = core.team.placement.preferenceList(core.team.keyRef('notes', name).partition, 3);
      return primaries[0] === 'cleo' && !primaries.includes('dan');
    });
    assert.ok(key !== undefined);
    // Dan forwards the write to a hung primary, and is removed from the team before it times out.
    lab.member('cleo').freeze();
    lab.run(100);
    const answers: (Outcome | undefined)[] = [];
    lab
      .member('dan')
      .execute(
        { kind: 'put', bucket: 'notes', key, value: new Uint8Array([1]), contentType: 't/p', sloppy },
        (outcome) => answers.push(outcome),
      );
    lab.run(500);
    lab.ask('ada', { kind: 'remove-member', member: 'dan' });
    lab.run(10_000);
    assert.equal(lab.core('dan').team.departed, 'removed');
    assert.deepEqual(
      answers.map((outcome) => outcome?.kind),
      ['unreachable'],
    );
  });
}
