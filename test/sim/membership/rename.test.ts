/** MB-34: a member's names spread with its member record. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../world/lab.ts';

test('MB-34 a person’s name is known, changed and removed everywhere', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  const called = (at: string): unknown => {
    const record = lab.core(at).team.roster.get('ada');
    return [record?.name, record?.person];
  };
  for (const [name, person] of [
    ['Front desk', 'Anna Berg'],
    ['Front desk', 'Anna Ōtani'],
    ['Hall', undefined],
  ] as const) {
    assert.equal(lab.ask('ada', { kind: 'rename', name, person })?.kind, 'renamed');
    lab.until('ben and cleo have the new name', () =>
      ['ben', 'cleo'].every((at) => JSON.stringify(called(at)) === JSON.stringify([name, person])),
    );
  }
  assert.deepEqual(lab.core('ben').team.roster.get('ada'), lab.core('ada').team.roster.get('ada'));
});

test('MB-34 a returning member learns new names', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.run(3_000);
  lab.member('cleo').crash();
  lab.ask('ada', { kind: 'rename', name: 'ada', person: 'Anna Berg' });
  lab.run(3_000);
  lab.member('cleo').start();
  lab.until('cleo has the new name', () => lab.core('cleo').team.roster.get('ada')?.person === 'Anna Berg');
});
