/** Over random histories, importing a backup changes a key exactly as merging it would. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { contextsEqual, covers, difference, EMPTY_CONTEXT, only, union } from '../../p2p/causality/causal-context.ts';
import { dotName, parseDot, sameDot } from '../../p2p/causality/dot.ts';
import { planImport } from '../../p2p/product/import-plan.ts';
import type { KeyObject, StoredSibling } from '../../p2p/causality/sibling.ts';
import { EMPTY_OBJECT, holdsDot, latestOnly, merge, applyWrite, writeLatest } from '../../p2p/causality/key-object.ts';
import { distinctWrites } from '../../p2p/causality/replaced-writes.ts';
import { stampOf } from '../../p2p/causality/stamp.ts';
import { decodeObject, encodeObject } from '../../p2p/causality/object-codec.ts';
import { context, dot, keyObject } from './arbitraries.ts';
import { actions, run } from './replica-model.ts';

const RUNS = { numRuns: 500 };

/** Applies the import plan as a coordinator does, with the dots of a new actor. */
function imported(
  now: KeyObject,
  backup: KeyObject,
  isLww = false,
  actor = 'import',
): { readonly object: KeyObject; readonly written: number } {
  const { writes } = planImport(now, backup, isLww);
  let object = now;
  for (const [index, { sibling, replaces }] of writes.entries()) {
    const renamed = { ...sibling, dot: { actor, counter: index + 1 } };
    const make = isLww ? writeLatest : applyWrite;
    ({ object } = make(object, replaces, { ...renamed, stamp: stampOf(sibling) }, { writerSaw: sibling.seen }));
  }
  return { object, written: writes.length };
}

function shown(object: KeyObject): readonly string[] {
  return distinctWrites(object.siblings)
    .map(({ value, contentType }) => `${contentType} ${value === undefined ? 'deleted' : [...value].join()}`)
    .sort();
}

const history = actions.map((script) => run(script));

test('an export imported again where it was made writes nothing', async () => {
  await fc.assert(
    fc.property(history, ({ reached }) => {
      for (const object of reached) assert.equal(planImport(object, object, false).writes.length, 0);
    }),
    RUNS,
  );
});

// @tier ci
test('an import into an empty key restores everything once', async () => {
  await fc.assert(
    fc.property(history, ({ reached }) => {
      for (const backup of reached) {
        const { object } = imported(EMPTY_OBJECT, backup);
        assert.deepEqual(shown(object), shown(backup));
        assert.deepEqual(decodeObject(encodeObject(object)), object, 'the imported object must round-trip');
        assert.equal(imported(object, backup, false, 'again').written, 0);
      }
    }),
    RUNS,
  );
});

test('an older export never brings back what was replaced since', async () => {
  await fc.assert(
    fc.property(history, ({ reached, replicas }) => {
      const newest = replicas.reduce(merge, EMPTY_OBJECT);
      for (const backup of reached) assert.equal(planImport(newest, backup, false).writes.length, 0);
    }),
    RUNS,
  );
});

// @tier ci
test('an import into another history is like a merge', async () => {
  await fc.assert(
    fc.property(history, fc.nat(), fc.nat(), ({ reached }, a, b) => {
      const [here, backup] = [reached[a % reached.length]!, reached[b % reached.length]!];
      const { object } = imported(here, backup);
      assert.deepEqual(shown(object), shown(merge(here, backup)));
      assert.deepEqual(shown(merge(object, backup)), shown(object), 'merging the backup again must change nothing');
      assert.equal(imported(object, backup, false, 'again').written, 0);
    }),
    { numRuns: 2_000 },
  );
});

test('a partial import followed by a full import equals a merge', async () => {
  await fc.assert(
    fc.property(history, fc.nat(), fc.nat(), fc.nat(), ({ reached }, a, b, cut) => {
      const [here, backup] = [reached[a % reached.length]!, reached[b % reached.length]!];
      const { writes } = planImport(here, backup, false);
      const half = writes
        .slice(0, cut % (writes.length + 1))
        .reduce(
          (object, { sibling, replaces }, index) =>
            applyWrite(
              object,
              replaces,
              { ...sibling, dot: { actor: 'half', counter: index + 1 } },
              { writerSaw: sibling.seen },
            ).object,
          here,
        );
      assert.deepEqual(shown(imported(half, backup).object), shown(merge(here, backup)));
    }),
    { numRuns: 1_000 },
  );
});

// @tier ci
test('a changed file replaces nothing and is added once', async () => {
  const change = (object: KeyObject): KeyObject => ({
    ...object,
    siblings: object.siblings.map((sibling) => ({
      ...sibling,
      seen: object.context,
      value: new Uint8Array([...(sibling.value ?? []), 77]),
    })),
  });
  await fc.assert(
    fc.property(history, ({ reached }) => {
      for (const now of reached) {
        const { object, written } = imported(now, change(now));
        assert.equal(written, now.siblings.length);
        assert.ok(now.siblings.every(({ dot: held }) => holdsDot(object, held)));
        assert.equal(
          shown(object).length,
          2 * shown(now).length,
          'changed values must not be deduplicated by write id',
        );
        assert.equal(imported(object, change(now), false, 'again').written, 0);
        const elsewhere = imported(EMPTY_OBJECT, now).object;
        assert.equal(
          imported(elsewhere, change(now), false, 'change').written,
          now.siblings.length,
          'a repeated import must be recognized',
        );
      }
    }),
    RUNS,
  );
});

test('a file replaces only what its context covers', async () => {
  await fc.assert(
    fc.property(keyObject, keyObject, (now, backup) => {
      const { object } = imported(now, backup);
      for (const { dot: held } of now.siblings) assert.ok(holdsDot(object, held) || covers(backup.context, held));
      assert.ok(
        now.context.upper.size === 0 || contextsEqual(union(object.context, now.context), object.context),
        'the context must not shrink',
      );
    }),
    RUNS,
  );
});

test('an import never wins over a later write', async () => {
  const latest = keyObject.map((object) => (object.siblings.length === 0 ? EMPTY_OBJECT : latestOnly(object)));
  await fc.assert(
    fc.property(latest, latest, (now, backup) => {
      const { object, written } = imported(now, backup, true);
      const time = (one: KeyObject): number => latestOnly(one).siblings.reduce((_, sibling) => stampOf(sibling), -1);
      assert.equal(latestOnly(object).siblings.length, Math.min(1, now.siblings.length + backup.siblings.length));
      assert.ok(time(object) >= time(now), 'the timestamp must not decrease');
      if (time(now) >= time(backup)) assert.equal(written, 0);
      const isNews = backup.siblings.some(({ dot: made }) => !covers(now.context, made));
      if (isNews) assert.equal(time(object), Math.max(time(now), time(backup)));
      assert.equal(imported(object, backup, true, 'again').written, 0);
    }),
    RUNS,
  );
});

test('an import never wins over a later write made during the import', async () => {
  await fc.assert(
    fc.property(dot, fc.nat(9), fc.nat(9), (at, early, late) => {
      const sibling = (writtenAt: number): StoredSibling => ({
        dot: at,
        value: new Uint8Array(),
        contentType: 't',
        writtenBy: 'm',
        writtenAt,
        writeId: 'w',
        seen: EMPTY_CONTEXT,
      });
      const now: KeyObject = {
        context: { upper: new Map([[at.actor, at.counter]]), except: [] },
        siblings: [sibling(early + late + 1)],
      };
      const backup = sibling(early);
      const made = writeLatest(now, now.context, {
        ...backup,
        dot: { actor: 'import', counter: 1 },
        stamp: stampOf(backup),
      });
      assert.deepEqual(latestOnly(made.object).siblings, now.siblings);
    }),
  );
});

test('a write stored under two dots remains one write after an import', () => {
  const twin = (actor: string): StoredSibling => ({
    dot: { actor, counter: 1 },
    value: new Uint8Array([1]),
    contentType: 't',
    writtenBy: 'm',
    writtenAt: 1,
    writeId: 'w',
    seen: EMPTY_CONTEXT,
  });
  const both: KeyObject = {
    context: {
      upper: new Map([
        ['x', 1],
        ['y', 1],
      ]),
      except: [],
    },
    siblings: [twin('x'), twin('y')],
  };
  const one: KeyObject = { context: { upper: new Map([['x', 1]]), except: [] }, siblings: [twin('x')] };
  assert.equal(shown(imported(EMPTY_OBJECT, both).object).length, 1);
  assert.equal(shown(imported(one, both).object).length, 1);
});

test('CV-2 a context without some writes covers all others', async () => {
  await fc.assert(
    fc.property(context, fc.array(dot, { maxLength: 6 }), fc.array(dot), (seen, removed, others) => {
      const less = difference(seen, removed.map(only).reduce(union, EMPTY_CONTEXT));
      for (const one of [...removed, ...others]) {
        assert.equal(covers(less, one), covers(seen, one) && !removed.some((gone) => sameDot(gone, one)));
      }
      if (removed.some((gone) => covers(seen, gone))) {
        assert.ok(
          less.except.every((hole) => hole.to < (less.upper.get(hole.actor) ?? 0)),
          "exceptions must lie below the actor's upper bound",
        );
      }
      assert.deepEqual(decodeObject(encodeObject({ context: less, siblings: [] })).context, less);
    }),
    RUNS,
  );
});

test('CV-1 a dot’s name parses back to the dot', async () => {
  await fc.assert(
    fc.property(dot, (one) => assert.deepEqual(parseDot(dotName(one)), one)),
    RUNS,
  );
  for (const text of ['', ':', 'a:', 'a', ':1', 'a:0', 'a:01', 'a:-1', 'a:1.5', 'a: 1', 'a:9999999999999999', 'a:1e3'])
    assert.equal(parseDot(text), undefined, text);
  assert.deepEqual(parseDot('a:b:3'), { actor: 'a:b', counter: 3 });
});
