import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { type Alias, joinAliases } from '../../../../../main/data/people/aliases.ts';
import { groupPeople } from '../../../../../main/data/people/grouping.ts';
import { readerAliases } from '../../../../../main/data/people/reader-aliases.ts';
import { nameResolver, personKey } from '../../../../../main/shared/people/names.ts';

const device = { kind: 'computer', name: 'desk', memberId: 'm', access: 'admin' } as const;
const group = (users: readonly string[], aliases: readonly Alias[]) =>
  groupPeople(
    users.map((person) => ({ person, device })),
    joinAliases(aliases),
  );

test('the latest change of a cycle names the person', () => {
  const aliases = [
    { name: 'A', to: 'B', stamp: 2 },
    { name: 'B', to: 'A', stamp: 1 },
    { name: 'C', to: 'A', stamp: 3 },
  ];
  assert.deepEqual(group([], aliases), [{ name: 'B', aliases: ['A', 'C'], devices: [] }]);
});

test('a name that readers report for different people belongs to neither', () => {
  const reader = (to: string) => ({ isReader: true, users: [to], aliases: [{ name: 'A', to, stamp: 1 }] });
  assert.equal(readerAliases(['B', 'b'].map(reader), new Map()).length, 2);
  assert.deepEqual(readerAliases(['B', 'C', 'B'].map(reader), new Map()), []);
});

test('each name has one person in any order, and current names win', async () => {
  const name = fc.constantFrom('A', 'a', 'B', 'b', 'C', 'D', 'É', 'e\u0301');
  const alias = fc.record({ name, to: name, stamp: fc.nat(3) });
  await fc.assert(
    fc.property(fc.array(name, { maxLength: 3 }), fc.array(alias), (users, aliases) => {
      const people = group(users, aliases);
      assert.deepEqual(group(users.toReversed(), aliases.toReversed()), people);
      const keys = people.flatMap((one) => [one.name, ...one.aliases]).map(personKey);
      assert.equal(new Set(keys).size, keys.length);
      assert.deepEqual(users.map(nameResolver(people)).map(personKey), users.map(personKey));
    }),
  );
});
