// @tier ci
/** Corrupts each byte of a real table in turn, and checks what is reported and repaired. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { after, before, describe, it } from 'node:test';
import { type Finding, inspectTable } from '../../../../storage/tables/inspect-table.ts';
import { FOOTER_BYTES, blockEndOffset } from '../../../../storage/tables/table-format.ts';
import { type Sample, flipped, layoutOf, makeSample } from './table-samples.ts';

let sample: Sample;
before(async () => (sample = await makeSample()));
after(() => rmSync(sample.root, { recursive: true, force: true }));

const findings = (table: Buffer, size = table.length): readonly Finding[] =>
  [...inspectTable(table, size)].filter((finding) => finding !== undefined);

describe('a check of a table', () => {
  it('finds nothing in a good one', () => {
    assert.deepEqual(findings(sample.bytes), []);
    assert.ok(layoutOf(sample.bytes).data.length >= 5, 'the sample table needs at least five blocks');
  });

  it('ST-12 corrects any single wrong byte', () => {
    const { bytes } = sample;
    const harmless: number[] = [];
    for (let at = 0; at < bytes.length; at += 1) {
      const wrong = flipped(bytes, [[at, 1 + ((at * 7) % 255)]]);
      const found = findings(wrong);
      if (found.length === 0) {
        harmless.push(at);
        continue;
      }
      assert.deepEqual(
        found.map(({ correction }) => correction && [correction.offset, ...correction.bytes]),
        [[at, bytes[at]]],
        `byte ${at} of ${bytes.length} must be corrected`,
      );
    }
    const padding = bytes.length - FOOTER_BYTES;
    assert.ok(
      harmless.every((at) => at >= padding && at < bytes.length - 8 && bytes[at] === 0),
      `the flips at ${harmless} were not detected`,
    );
  });

  it('ST-12 never repairs a footer into a different valid one', () => {
    const { bytes } = sample;
    const footer = bytes.length - FOOTER_BYTES;
    for (let at = footer; at < footer + 8; at += 1) {
      for (let bits = 1; bits < 256; bits += 6) {
        const found = findings(flipped(bytes, [[at, bits]]));
        const isRight = found.every(({ correction }) => correction?.offset === at && correction.bytes[0] === bytes[at]);
        assert.ok(isRight, `flipping ${bits} at footer offset ${at - footer} gave a wrong repair`);
      }
    }
  });

  it('ST-12 discards only the block with two wrong bytes', () => {
    const { data } = layoutOf(sample.bytes);
    for (const { offset, size } of data) {
      const found = findings(
        flipped(sample.bytes, [
          [offset + 9, 0x40],
          [offset + size - 9, 0x22],
        ]),
      );
      assert.deepEqual(
        found.map(({ part, correction, fence, hollow }) => [part, correction, fence.offset, hollow?.offset]),
        [['data', undefined, offset + size, offset]],
      );
      assert.equal(found[0]?.hollow?.bytes.length, size + 5);
    }
  });

  it('finds no damage after the damaged parts are blanked', () => {
    const { bytes } = sample;
    const { data, index } = layoutOf(bytes);
    const [, second] = data;
    assert.ok(second !== undefined);
    const pairs = [second.offset + 5, index.offset + 5, bytes.length - FOOTER_BYTES];
    for (const at of pairs) {
      const wrong = flipped(bytes, [
        [at, 0xff],
        [at + 3, 0x7f],
      ]);
      const [found, ...others] = findings(wrong);
      assert.ok(found?.hollow !== undefined && others.length === 0, `expected one removable block for damage at ${at}`);
      wrong.set(found.hollow.bytes, found.hollow.offset);
      assert.deepEqual(findings(wrong), [], `expected no finding after blanking the damage at ${at}`);
    }
  });

  it('repairs the end of a truncated file', () => {
    for (const length of [0, 1, 47, 2000, sample.bytes.length - 1]) {
      const [found, ...others] = findings(sample.bytes.subarray(0, length), sample.bytes.length);
      assert.deepEqual([found?.part, others.length], ['table', 0], `wrong finding for a file truncated at ${length}`);
      const isOneByte = length === sample.bytes.length - 1;
      assert.equal(found?.correction !== undefined, isOneByte, `wrong finding for a file truncated at ${length}`);
    }
  });

  it('recognises a block that it fenced earlier', () => {
    const { data, metaindex, index } = layoutOf(sample.bytes);
    const [first] = data;
    assert.ok(first !== undefined);
    for (const handle of [first, metaindex, index]) {
      const at = handle.offset;
      const wrong = flipped(sample.bytes, [
        [at, 0xff],
        [at + 2, 0x7f],
      ]);
      const [found] = findings(wrong);
      assert.ok(found !== undefined && !found.isFenced && found.correction === undefined);
      assert.equal(found.fence.offset, blockEndOffset(handle) - 5);
      wrong.set(found.fence.bytes, found.fence.offset);
      assert.deepEqual(
        findings(wrong).map(({ isFenced, correction }) => [isFenced, correction]),
        [[true, undefined]],
      );
    }
  });
});
