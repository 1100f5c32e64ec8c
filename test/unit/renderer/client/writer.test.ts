/** Formatting the author of a write. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { formatAuthor } from '../../../../main/base/formats/author.ts';
import {
  writerOfMember,
  writerOfAction,
  writerOfSibling,
  writerName,
  writerShort,
  writerText,
  type Writer,
} from '../../../../renderer/client/writer.ts';
import { devicesText, writersShort, writersText } from '../../../../renderer/client/writer-lists.ts';

const anna: Writer = { memberId: 'member-anna', device: 'Front desk laptop', person: 'Anna Berg' };
const annaToo: Writer = { memberId: 'member-too', device: 'Workshop', person: 'Anna Berg' };
const nas: Writer = { memberId: 'member-nas', device: 'NAS', person: null };
const gone: Writer = { memberId: 'member-12345678', device: '', person: null };

test('a writer is shown as person and device, or as an unknown device', () => {
  assert.deepEqual([anna, nas, gone].map(writerText), [
    'Anna Berg on Front desk laptop',
    'NAS',
    'a device not known here (…12345678)',
  ]);
  assert.deepEqual([anna, nas, gone].map(writerShort), ['Anna Berg', 'NAS', '…12345678']);
  assert.deepEqual(
    writerOfSibling({ writtenBy: 'm', writtenByName: 'Desk', writtenByPerson: 'Bo' }),
    writerOfMember({ memberId: 'm', name: 'Desk', person: 'Bo' }),
  );
  assert.deepEqual(writerOfAction({ by: 'm', byName: '', byPerson: null }), {
    memberId: 'm',
    device: '',
    person: null,
  });
});

test('several writers never look alike', () => {
  assert.equal(writersShort([anna, nas, anna]), 'Anna Berg and NAS');
  assert.equal(writersShort([anna, annaToo, nas]), 'Anna Berg on Front desk laptop, Anna Berg on Workshop and NAS');
  assert.equal(
    writersShort([anna, { ...anna, memberId: 'member-twin-two' }], 2),
    'Anna Berg on Front desk laptop (…ber-anna) and Anna Berg on Front desk laptop (…twin-two)',
  );
  assert.equal(
    writersShort([anna, { memberId: 'x', device: 'Anna Berg', person: null }]),
    'Anna Berg on Front desk laptop and Anna Berg (…x)',
  );
  assert.equal(writersText([anna, nas, gone, annaToo], 3), 'Anna Berg on Front desk laptop, NAS and 2 more');
  assert.equal(writersShort([]), 'unknown');
});

test('the device list omits writers without a person', () => {
  assert.equal(devicesText([anna]), 'on Front desk laptop');
  assert.equal(devicesText([anna, annaToo, anna]), 'on Front desk laptop and Workshop');
  assert.equal(devicesText([nas, gone]), '');
});

test('the command line names writers as the window does', () => {
  for (const writer of [anna, annaToo, nas])
    assert.equal(formatAuthor({ id: writer.memberId, name: writer.device, person: writer.person }), writerText(writer));
  assert.equal(formatAuthor({ id: 'm', name: '', person: null }), 'm');
});

// @tier ci, portable
test('two writers never get the same name', async () => {
  const name = fc.constantFrom('', 'Ada', 'Ada on Desk', 'Desk', 'Desk on Ada');
  const writers = fc.uniqueArray(
    fc.record({
      memberId: fc.string({ minLength: 8, maxLength: 8 }),
      device: name,
      person: fc.option(name.filter((text) => text !== '')),
    }),
    { selector: ({ memberId }) => memberId, maxLength: 6 },
  );
  await fc.assert(
    fc.property(writers, (all) => {
      for (const words of [writersShort, writersText]) {
        // If two writers had the same name, swapping them would not change the text.
        for (const [at] of all.entries()) {
          for (let other = at + 1; other < all.length; other += 1) {
            const swapped = all.with(at, all[other]!).with(other, all[at]!);
            assert.notEqual(words(swapped, all.length), words(all, all.length));
          }
        }
      }
    }),
    { numRuns: 500 },
  );
});

test('a name gets its device only beside the same name on another device', () => {
  const laptop = { memberId: 'a', device: 'Laptop', person: 'Anna' };
  assert.equal(writerName(laptop, [laptop, { memberId: 'b', device: 'Lathe', person: 'Ben' }]), 'Anna');
  assert.equal(writerName(laptop, [{ ...laptop, memberId: 'b', device: 'Desk' }]), 'Anna on Laptop');
});
