import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { useSharedTeam } from '../harness/shared-team.ts';

const members = useSharedTeam();

test('a member exports every metric of the alert rules', async () => {
  const rules = readFileSync(new URL('../../../monitoring/alerts.yml', import.meta.url), 'utf8');
  const names = rules.match(/\bringleaf_\w+/g);
  const [member] = members;
  assert.ok(names && member);
  const { text } = await member.ask('GET', '/metrics');
  for (const name of names) assert.match(text, new RegExp(`^${name}[ {]`, 'm'));
});
