import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lacksPackages } from '../../provide/need.ts';
import { installMissing, type Survey } from '../../provide/survey.ts';

/** A machine whose check stops at the first missing package, and on which installing `broken` has no effect. */
function machine(required: readonly string[], { broken = '', recommended = [] as readonly string[] } = {}) {
  const calls: (readonly string[])[] = [];
  const isMissing = (name: string): boolean => name === broken || !calls.flat().includes(name);
  const check = async (): Promise<Survey> => {
    const missing = required.find(isMissing);
    return {
      unmet: new Map(missing === undefined ? [] : [['session', lacksPackages(`no ${missing}`, [missing])]]),
      substitute: undefined,
      recommended: recommended.filter(isMissing),
    };
  };
  return { calls, provide: () => installMissing(check, (packages) => void calls.push(packages)) };
}

test('--provide installs the packages that each installation reveals', async () => {
  const { calls, provide } = machine(['python3-jeepney', 'libnotify4', 'xclip'], { recommended: ['faster'] });
  assert.equal((await provide()).unmet.size, 0);
  assert.deepEqual(calls, [['python3-jeepney', 'faster'], ['libnotify4'], ['xclip']]);
});

test('--provide installs a package once, and reports a need that it does not meet', async () => {
  const { calls, provide } = machine(['libnotify4', 'xclip'], { broken: 'libnotify4' });
  assert.equal((await provide()).unmet.get('session')?.reason, 'no libnotify4');
  assert.deepEqual(calls, [['libnotify4']]);
});

test('--provide installs nothing on a machine that meets every need', async () => {
  const { calls, provide } = machine([]);
  await provide();
  assert.deepEqual(calls, []);
});
