/** Counts the messages that everyday acts cause in a team of whole members, on virtual time. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import type { TestContext } from 'node:test';
import { storeLargeFile } from '../../members/large-files.ts';
import { formTeam, type VirtualTeam } from '../../members/virtual-team.ts';
import { add, BACKGROUND, type BytesByKind, messagesIn } from './messages.ts';

export interface Cost {
  messages: number;
  bytes: number;
  /** The number of messages of each kind. */
  readonly kinds: BytesByKind;
}

/** Covers the scans that each member runs two minutes after its start. */
const STARTUP_MS = 125_000;
/** Covers the last member's turn at background work, and the 30 s after which members copy a new file. */
const AFTERMATH_MS = 35_000;
const NOTE_BYTES = 2_000;
const FILE_BYTES = 3_000_000;
const bucket = 'notes';
const named = (key: string) => ({ bucket, key });

/** Returns the cost of each act by its title. Throws unless every member shows the results. */
export async function measureActs(t: Pick<TestContext, 'after'>, size: number): Promise<ReadonlyMap<string, Cost>> {
  const others = Array.from({ length: size - 1 }, (_, index) => `m${index + 1}` as const);
  const { team, ada } = await formTeam(t, ['ada', ...others], { partitions: 64 });
  const seen = async (key: string) => ({ context: (await ada.call('get', named(key))).context });
  const save = (key: string, text: string, replaced = {}) =>
    ada.call('put', {
      ...named(key),
      ...replaced,
      value: text.padEnd(NOTE_BYTES, ' Oak and ash.'),
      encoding: 'utf8',
      contentType: 'text/markdown',
    });
  const comment = (key: string) => ada.call('addComment', { ...named(key), text: 'When?' });
  const rename = (from: string, to: string) => ada.call('move', { from: named(from), to: named(to) });
  const upload = (key: string) => storeLargeFile(team, ada, named(key), randomBytes(FILE_BYTES));

  await ada.call('beginBucket', { bucket });
  for (const key of ['Draft.md', 'Plan.md', 'Memo.md', 'Old.md', 'Open.md']) await save(key, key);
  // A team's first comment, rename and upload also create their internal buckets.
  await comment('Draft.md');
  await rename('Draft.md', 'Final.md');
  await upload('First.zip');
  await team.pass(STARTUP_MS);
  // A window reads the thread of its open note again whenever any thread may have changed.
  for (const { member } of team.devices)
    member.dispatch.onEvent(
      ({ type }) => type === 'comments' && void member.dispatch.call('comments', named('Open.md')),
    );

  const acts = {
    'saving a 2 kB note': async () => save('Plan.md', 'Edited', await seen('Plan.md')),
    'a note’s first comment': () => comment('Plan.md'),
    'renaming a note': () => rename('Memo.md', 'Minutes.md'),
    'renaming a note with a comment': () => rename('Plan.md', 'Goal.md'),
    'deleting a note': async () => ada.call('delete', { ...named('Old.md'), ...(await seen('Old.md')) }),
    'uploading a 3 MB file': () => upload('Second.zip'),
  };
  const costs = new Map<string, Cost>();
  for (const [title, act] of Object.entries(acts)) costs.set(title, await costOf(team, act));

  for (const device of team.devices) {
    const { keys } = await device.call('keys', { bucket, here: true });
    const { comments } = await device.call('comments', named('Goal.md'));
    assert.deepEqual(
      [keys.map(({ key }) => key), comments.length, device.errors],
      [['Final.md', 'First.zip', 'Goal.md', 'Minutes.md', 'Open.md', 'Second.zip'], 1, []],
    );
  }
  return costs;
}

/** A broadcast counts once for each receiver. */
async function costOf(team: VirtualTeam, act: () => Promise<unknown>): Promise<Cost> {
  const cost: Cost = { messages: 0, bytes: 0, kinds: {} };
  team.network.onSend = (frame) => {
    for (const { kind, bytes } of messagesIn(frame)) {
      if (BACKGROUND.test(kind)) continue;
      cost.messages += 1;
      cost.bytes += bytes;
      add(cost.kinds, kind, 1);
    }
  };
  await act();
  await team.pass(AFTERMATH_MS);
  team.network.onSend = () => undefined;
  return cost;
}
