/** When edits count as seen by the other windows, and may be interleaved. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ApiEvent, TypedSplice, TypingWindow } from '../../../../../../main/contract/index.ts';
import { fingerprint } from '../../../../../../renderer/client/fingerprint.ts';
import { typedSplices } from '../../../../../../renderer/content/text/unsaved.ts';
import type { App } from '../../../../../../renderer/context/app.svelte.ts';
import type { Entry } from '../../../../../../renderer/workspace/editor/entry/entry.svelte.ts';

const { TYPING_ALL_KEYS } = await import('../../../../../../renderer/content/text/typing-channel.svelte.ts');
const { LiveTyping } = await import('../../../../../../renderer/workspace/editor/remote/live-typing.svelte.ts');

const COMMON = 'Call Ann\non Monday';
const NOTHING = { over: [], cursor: null };
const BEN: TypingWindow = { key: 'k', member: 'ben', window: 'w', unsaved: NOTHING };

/** Opens `k` in a window with a fake member. */
function openNote(context: TestContext, windows: readonly TypingWindow[]) {
  let last = '';
  const handlers = { event: (_: ApiEvent): void => undefined, reconnect: (): void => undefined };
  const app = {
    client: {
      sayTyping: ({ unsaved }: { readonly unsaved: TypingWindow['unsaved'] | null }) => {
        last = JSON.stringify(unsaved);
        return Promise.resolve(windows);
      },
    },
    status: { memberId: 'anna' },
    onEvent: (handler: typeof handlers.event) => ((handlers.event = handler), () => undefined),
    onReconnect: (handler: typeof handlers.reconnect) => ((handlers.reconnect = handler), () => undefined),
  };
  const entry = {
    bucket: 'b',
    key: 'k',
    text: COMMON,
    savedText: COMMON,
    savingText: null as string | null,
    current: null,
    contentType: 'text/markdown',
    draftRestored: false,
    remoteVersion: null,
    splicesSince: (saved: string): readonly TypedSplice[] => typedSplices(saved, entry.text),
  };
  const live = new LiveTyping(app as unknown as App, entry as unknown as Entry);
  context.after(() => live.close());
  live.update();
  const say = (key: string, unsaved: TypingWindow['unsaved'] | null): void =>
    handlers.event({ type: 'typing', bucket: 'b', key, member: 'ben', window: 'w', unsaved });
  const merge = (theirs: string): string | undefined =>
    live.merge(
      { writtenBy: 'ben' },
      { common: entry.savedText, mine: entry.text, theirs, contentType: 'text/markdown' },
    )?.text;
  /** Ben types and saves a word in the line that Anna writes in. */
  const joined = (): string | undefined => {
    const { savedText } = entry;
    const end = savedText.length;
    if (live.hasOthers)
      say('k', {
        over: [{ saved: fingerprint(savedText), splices: [{ from: end, to: end, insert: ' evening' }] }],
        cursor: null,
      });
    return merge(`${savedText} evening`);
  };
  const reconnect = async (): Promise<void> => {
    handlers.reconnect();
    await new Promise(setImmediate);
  };
  const save = (): void => {
    entry.savingText = entry.text;
    live.update();
    [entry.savedText, entry.savingText] = [entry.text, null];
    live.update();
  };
  return { entry, live, say, merge, joined, reconnect, save, told: () => last };
}

test('edits made while disconnected are never interleaved', async (context) => {
  const { entry, live, joined, reconnect, save } = openNote(context, [BEN]);
  await reconnect();
  entry.text = `${COMMON} morning`;
  live.update();
  assert.notEqual(joined(), undefined, 'edits must interleave while connected');
  await reconnect();
  assert.equal(joined(), undefined);
  entry.text += ' at nine';
  live.update();
  assert.equal(joined(), undefined, 'an unsaved offline edit must not interleave');
  save();
  entry.text += ', or ten';
  live.update();
  assert.notEqual(joined(), undefined, 'edits must interleave after reconnecting');
  entry.draftRestored = true;
  assert.equal(joined(), undefined, 'a restored draft must not interleave');
});

test('edits made while disconnected are not published, nor is their save', async (context) => {
  const { entry, live, reconnect, save, told } = openNote(context, [BEN]);
  entry.text = `${COMMON} morning`;
  live.update();
  await reconnect();
  assert.deepEqual(JSON.parse(told()), NOTHING);
  save();
  await reconnect();
  assert.deepEqual(JSON.parse(told()), { over: [{ saved: fingerprint(entry.text), splices: [] }], cursor: null });
});

test('a save that no window published is not interleaved', (context) => {
  const { entry, live, say, merge, joined } = openNote(context, []);
  say('k', NOTHING);
  entry.text = `${COMMON} morning`;
  live.update();
  assert.equal(merge(`${COMMON} evening`), undefined);
  assert.notEqual(joined(), undefined);
});

test('text that is being saved is published at once', (context) => {
  const { entry, live, say, told } = openNote(context, []);
  say('k', NOTHING);
  for (const letters of [' m', ' mo']) {
    entry.text = COMMON + letters;
    live.update();
  }
  entry.savingText = entry.text;
  live.update();
  assert.ok(told().includes(' mo'), told());
});

test('a table that leaves a cell stays subscribed to the record', (context) => {
  const { live, say } = openNote(context, []);
  say(TYPING_ALL_KEYS, NOTHING);
  say('k', NOTHING);
  say('k', null);
  assert.equal(live.hasOthers, true);
  say(TYPING_ALL_KEYS, null);
  assert.equal(live.hasOthers, false);
});
