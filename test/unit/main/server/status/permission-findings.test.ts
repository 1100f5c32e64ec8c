import assert from 'node:assert/strict';
import { test } from 'node:test';
import { show } from '../../../../../main/cli/output/table.ts';
import type { DoctorFacts } from '../../../../../main/contract/status/doctor-facts.ts';
import { diagnose } from '../../../../../main/server/status/diagnose.ts';
import { apart, changed, WELL } from './support.ts';

const PROGRAM = String.raw`C:\Users\Jörg & Ute\Ringleaf\Ringleaf.exe`;
const ALONE = changed({ members: WELL.members.slice(0, 1) });
const BLOCKED = [ALONE, apart(['ben', 'cleo'], 'timed-out'), apart(['ben'], 'timed-out', { lastHeardMs: 2_000 })];

const stepsOn = (platform: string, facts: DoctorFacts): readonly string[] =>
  diagnose({ ...facts, platform }, [], PROGRAM)
    .filter(({ id }) => id === 'windows-firewall' || id === 'mac-local-network')
    .flatMap(({ todo }) => todo.map(show));

test('on Windows, the doctor prints commands that remove block rules and allow the running program', () => {
  for (const facts of BLOCKED)
    assert.deepEqual(
      stepsOn('win32', facts).filter((step) => step.startsWith('netsh')),
      [
        `netsh advfirewall firewall delete rule name=all dir=in program="${PROGRAM}"`,
        `netsh advfirewall firewall add rule name=Ringleaf dir=in program="${PROGRAM}" action=allow profile=domain,private`,
      ],
    );
});

test('on macOS, the doctor names the Local Network permission and the firewall', () => {
  for (const facts of BLOCKED) assert.match(stepsOn('darwin', facts).join(' '), /Local Network.*Firewall, Options/);
});

test('the steps appear only where they can help, and keep the verdict', () => {
  assert.deepEqual(stepsOn('linux', ALONE), []);
  for (const platform of ['win32', 'darwin']) {
    for (const facts of [WELL, apart(['ben'], 'timed-out'), { ...ALONE, listen: ['/ip4/127.0.0.1/tcp/4001'] }])
      assert.deepEqual(stepsOn(platform, facts), []);
    for (const facts of BLOCKED) assert.equal(diagnose({ ...facts, platform })[0]?.id, diagnose(facts)[0]?.id);
  }
});
