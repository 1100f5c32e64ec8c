/** Several people edit one note over a slow store. All end with the same text, and no word is lost. */
import '../unit/renderer/svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import * as fc from 'fast-check';
import type { ApiEvent, Params, ReadResult, Sibling, TypingWindow, WriteResult } from '../../main/contract/index.ts';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { changesFromSplices } from '../../main/shared/merge/changes.ts';
import type { App } from '../../renderer/context/app.svelte.ts';
import { ClosedEntries } from '../../renderer/workspace/editor/saving/closed-entries.ts';
import { ReadAhead } from '../../renderer/client/read-ahead.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { sibling } from '../unit/renderer/workspace/conflicts/support.ts';

const { UndoStack } = await import('../../renderer/context/undo/undo-stack.svelte.ts');
const { Entry } = await import('../../renderer/workspace/editor/entry/entry.svelte.ts');
const { LiveTyping } = await import('../../renderer/workspace/editor/remote/live-typing.svelte.ts');
type Entry = InstanceType<typeof Entry>;
type LiveTyping = InstanceType<typeof LiveTyping>;

const NAME = { bucket: 'b', key: 'k' };
const START = 'Mon\n\nTue\n';
const QUIET_MS = 60_000;
const LAN_MS = 5;

Object.defineProperty(globalThis, 'localStorage', {
  value: { getItem: () => null, setItem: () => undefined, removeItem: () => undefined },
  configurable: true,
});

interface Written extends Sibling {
  readonly seen: ReadonlySet<string>;
  readonly writeId: string;
}

/** A fake store for one key with causal versioning. A context is a list of dots. */
class Team {
  readonly #versions: Written[];
  readonly #handlers = new Set<(event: ApiEvent) => void>();
  readonly #delays: readonly number[];
  readonly #type: string;
  readonly #typing = new Map<string, TypingWindow>();
  #asked = 0;

  constructor(delays: readonly number[], text = START, type = 'text/markdown') {
    this.#delays = delays;
    this.#type = type;
    this.#versions = [{ ...version(0, text, type), seen: new Set(), writeId: '' }];
  }

  get siblings(): readonly Written[] {
    return this.#versions.filter(({ dot }) => !this.#versions.some(({ seen }) => seen.has(dot)));
  }

  onEvent = (handler: (event: ApiEvent) => void): (() => void) => {
    this.#handlers.add(handler);
    return () => this.#handlers.delete(handler);
  };

  get = (): Promise<ReadResult> => this.#late(() => this.#read());
  put = (params: Params<'put'>, by: string): Promise<WriteResult> => this.#late(() => this.#write(params, by));

  /** Broadcasts each window's typing in order. */
  sayTyping = async ({ window, unsaved }: Params<'sayTyping'>, member: string): Promise<readonly TypingWindow[]> => {
    await new Promise((resolve) => setTimeout(resolve, LAN_MS));
    if (unsaved === null) this.#typing.delete(window);
    else this.#typing.set(window, { key: NAME.key, member, window, unsaved });
    for (const handler of this.#handlers)
      setTimeout(() => handler({ type: 'typing', ...NAME, member, window, unsaved }), LAN_MS);
    return [...this.#typing.values()].filter((one) => one.window !== window);
  };

  mergeItself = (): Promise<{ isOne: boolean }> =>
    this.#late(() => {
      const { siblings, base, context } = this.#read();
      const merged = autoMerge(siblings, base);
      if (merged !== undefined)
        this.#write({ ...NAME, ...merged, encoding: 'utf8', context, writeId: `merged-${context}` }, 'a member');
      return { isOne: this.siblings.length === 1 };
    });

  #read(): ReadResult {
    const { siblings } = this;
    const common = this.#versions.filter(({ dot }) => siblings.every(({ seen }) => seen.has(dot)));
    const base = common.findLast(({ dot }) => !common.some(({ seen }) => seen.has(dot)));
    const seen = new Set(siblings.flatMap((one) => [one.dot, ...one.seen]));
    return {
      context: [...seen].sort().join('-'),
      siblings,
      replies: [],
      needed: 1,
      acks: 1,
      ...(siblings.length > 1 && base && { base }),
    };
  }

  #write({ value, context = '', writeId = '' }: Params<'put'>, by: string): WriteResult {
    const seen = new Set(context.split('-').filter((dot) => dot !== ''));
    const made = version(this.#versions.length, value, this.#type);
    this.#versions.push({
      ...made,
      writtenBy: by,
      seen,
      writeId,
      ...(writeId.startsWith('merged') && { origin: 'merged' }),
    });
    for (const handler of this.#handlers)
      setTimeout(() => handler({ type: 'put', ...NAME, context: this.#read().context }), this.#delay());
    return {
      context: [...seen, made.dot].sort().join('-'),
      acks: 1,
      needed: 1,
      copies: [],
      siblings: this.siblings.length,
      hereOnly: false,
    };
  }

  async #late<T>(act: () => T): Promise<T> {
    await new Promise((resolve) => setTimeout(resolve, this.#delay()));
    const result = act();
    await new Promise((resolve) => setTimeout(resolve, this.#delay()));
    return result;
  }

  #delay(): number {
    return this.#delays[(this.#asked += 1) % this.#delays.length] ?? 1;
  }
}

function version(number: number, value: string, contentType: string): Sibling {
  return sibling(`d:${String(number).padStart(4, '0')}`, value, { contentType });
}

function open(team: Team, person: string): Entry {
  const app = appOf(team, person);
  return new Entry(app, new ClosedEntries(app.moves), NAME.bucket, NAME.key);
}

function appOf(team: Team, person: string): App {
  const moves = { isMoving: () => false, hold: () => () => undefined };
  const placement = {
    partition: 0,
    position: '',
    primaries: [person],
    fallbacks: [],
    holders: [],
    dots: [],
    silent: [],
  };
  return {
    client: {
      get: team.get,
      put: (params: Params<'put'>) => team.put(params, person),
      mergeItself: team.mergeItself,
      sayTyping: (params: Params<'sayTyping'>) => team.sayTyping(params, person),
      placement: () => Promise.resolve(placement),
    },
    status: { memberId: person, team: { teamId: person } },
    presence: { id: person, openWindowIds: () => Promise.resolve(new Set([person])) },
    copiesByDefault: 1,
    undo: new UndoStack(() => undefined),
    overlays: { takeNewKey: () => null, isNewKey: () => false },
    readAhead: new ReadAhead(),
    moves,
    beginBucket: () => Promise.resolve(),
    onEvent: team.onEvent,
    onReconnect: () => () => undefined,
  } as unknown as App;
}

/** Appends a word to this person's line, creating the line at the end of the note if needed. */
function typeWord(entry: Entry, person: string, word: string): void {
  const lines = entry.text.split('\n');
  const own = lines.findIndex((line) => line.startsWith(person));
  const next =
    own < 0
      ? lines.toSpliced(lines.length - 1, 0, `${person} ${word}`)
      : lines.with(own, `${lines[own] ?? ''} ${word}`);
  entry.edit(next.join('\n'), 'source', true);
}

test('concurrent typing loses no word', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 20) {
      context.mock.timers.tick(20);
      for (let turn = 0; turn < 12; turn += 1) await Promise.resolve();
    }
  };
  const step = fc.record({ who: fc.nat(2), waitMs: fc.constantFrom(0, 40, 200, 900, 1_000, 1_100, 2_500) });
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 2, maxLength: 12 }),
      fc.array(fc.nat(120), { minLength: 3, maxLength: 9 }),
      async (steps, delays) => {
        const team = new Team(delays);
        const people = ['Anna', 'Ben', 'Cleo'].map((name) => ({ name, entry: open(team, name) }));
        await pass(1_000);
        const words = new Map<string, string[]>(people.map(({ name }) => [name, []]));
        for (const [at, { who, waitMs }] of steps.entries()) {
          const { name, entry } = people[who] ?? assert.fail();
          typeWord(entry, name, `word${at}`);
          words.get(name)?.push(`word${at}`);
          await pass(waitMs);
        }
        await pass(QUIET_MS);
        const [text] = team.siblings.map(({ value }) => value ?? '');
        assert.equal(team.siblings.length, 1);
        for (const { entry } of people)
          assert.deepEqual([entry.text, entry.remoteVersion, entry.dirty], [text, null, false]);
        for (const [name, typed] of words)
          if (typed.length > 0)
            assert.ok(text?.includes([name, ...typed].join(' ')), `${name}: expected ${typed.join(' ')} in\n${text}`);
        for (const { entry } of people) entry.close();
      },
    ),
    { seed: 20_261_221, numRuns: 40 },
  );
});

/** The text as displayed, including other people's unsaved typing. */
function onScreen({ text }: Entry, { marks }: LiveTyping): string {
  let [shown, at] = ['', 0];
  for (const { from, to, insert } of marks) {
    shown += text.slice(at, Math.max(at, from)) + insert;
    at = Math.max(at, to);
  }
  return shown + text.slice(at);
}

interface Writer {
  readonly name: string;
  /** The text after which this writer types. */
  readonly mark: string;
}

/**
 * Simulates typing at human speed, with pauses that trigger saves.
 * @param seenAfterMs Every character must be on the other screen within this time.
 */
async function writeTogether(
  context: TestContext,
  {
    text,
    writers,
    ms,
    seenAfterMs,
    type = 'text/markdown',
  }: {
    readonly text: string;
    readonly writers: readonly Writer[];
    readonly ms: number;
    readonly seenAfterMs: number;
    readonly type?: string;
  },
) {
  const [tickMs, letters] = [20, 'abcdefghijklmnopqrstuvwxyz'];
  let nowMs = 0;
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  context.mock.method(performance, 'now', () => nowMs);
  const names = new SeededRandom(7, 'windows');
  context.mock.method(crypto, 'getRandomValues', (bytes: Uint8Array) => bytes.map(() => names.uint32()));
  const team = new Team([1, 4, 12, 2, 7], text, type);
  const people = writers.map(({ name, mark }) => {
    const entry = open(team, name);
    return {
      name,
      mark,
      entry,
      live: new LiveTyping(appOf(team, name), entry),
      typed: '',
      history: [] as { readonly ms: number; readonly typed: string }[],
      nextMs: 500,
    };
  });
  const look = (): void => people.forEach(({ live }) => live.update());
  const pass = async (forMs: number): Promise<void> => {
    for (const end = nowMs + forMs; nowMs < end; nowMs += tickMs) {
      context.mock.timers.tick(tickMs);
      for (let turn = 0; turn < 12; turn += 1) await Promise.resolve();
      look();
    }
  };
  await pass(400);
  const random = new SeededRandom(7, 'typing');
  for (const end = nowMs + ms; nowMs < end;) {
    for (const person of people) {
      if (nowMs < person.nextMs) continue;
      const isPause = random.uint32() % 40 === 0;
      person.nextMs = nowMs + (isPause ? random.uint32() % 4_000 : 60 + (random.uint32() % 300));
      const letter = isPause ? ' ' : (letters[random.uint32() % letters.length] ?? '');
      const at = person.entry.text.indexOf(person.mark) + person.mark.length + person.typed.length;
      person.entry.edit(changesFromSplices(person.entry.text, [{ from: at, to: at, insert: letter }]), 'source', true);
      person.typed += letter;
      person.history.push({ ms: nowMs, typed: person.typed });
    }
    look();
    await pass(tickMs);
    for (const [index, { name, entry, live }] of people.entries()) {
      const other = people[1 - index] ?? assert.fail();
      const due = other.history.findLast((one) => one.ms <= nowMs - seenAfterMs)?.typed ?? '';
      assert.ok(
        onScreen(entry, live).includes(`${other.mark}${due}`),
        `${name} at ${nowMs} ms lacks ${due.slice(-20)}: ${JSON.stringify(onScreen(entry, live).slice(-60))}`,
      );
      assert.equal(entry.remoteVersion, null, `${name} got a conflict prompt at ${nowMs} ms`);
    }
  }
  await pass(QUIET_MS);
  const values = team.siblings.map(({ value }) => value);
  for (const { entry, live } of people) {
    assert.deepEqual(
      [entry.text, live.marks.filter(({ insert, from, to }) => insert !== '' || from < to)],
      [values[0], []],
    );
    entry.close();
    live.close();
  }
  return { values, typed: people.map(({ typed }) => typed) };
}

// @tier ci
test('two people write for minutes and see each letter', async (context) => {
  const writers = [
    { name: 'Anna', mark: 'Mon' },
    { name: 'Ben', mark: 'Tue' },
  ];
  const {
    values,
    typed: [anna, ben],
  } = await writeTogether(context, { text: START, writers, ms: 600_000, seenAfterMs: 300 });
  assert.deepEqual(values, [`Mon${anna}\n\nTue${ben}\n`]);
});

// @tier ci
test('two people share a line without a conflict', async (context) => {
  const writers = [
    { name: 'Anna', mark: 'Mon:' },
    { name: 'Ben', mark: 'Tue:' },
  ];
  const {
    values,
    typed: [anna, ben],
  } = await writeTogether(context, { text: 'Mon: Tue:\nWed:\n', writers, ms: 120_000, seenAfterMs: 400 });
  assert.deepEqual(values, [`Mon:${anna} Tue:${ben}\nWed:\n`]);
});

// @tier ci
test('two people share a field of a record without a conflict', async (context) => {
  const writers = [
    { name: 'Anna', mark: 'Mon:' },
    { name: 'Ben', mark: 'Tue:' },
  ];
  const {
    values,
    typed: [anna, ben],
  } = await writeTogether(context, {
    text: '{"rota":"Mon: and on the next day Tue:"}',
    writers,
    ms: 120_000,
    seenAfterMs: 400,
    type: 'application/json',
  });
  assert.deepEqual(values, [`{"rota":"Mon:${anna} and on the next day Tue:${ben}"}`]);
});
