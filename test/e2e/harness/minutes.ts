/** A long note for a meeting, and people who type into it at human speed. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { SLOW } from '../../patience.ts';
import { siblingsOf, writeInTurn } from './apart.ts';
import { numberedLines } from './note-lines.ts';
import { soon } from './polling.ts';

export const MINUTES_ROUTE = '#/keys/desk/Minutes';
export const MINUTES = `Summary:

| Anna | Ben | Cleo |
| --- | --- | --- |
| a | b | c |

- Welcome

Appendix

${numberedLines(200)}`;

const TYPO_EVERY = 11;

export async function createMinutes(member: RunningMember): Promise<void> {
  const settings = { headers: { 'content-type': 'application/json' }, body: '{"merging":"auto"}' };
  assert.equal((await member.ask('PUT', '/v1/buckets/desk', settings)).status, 200);
  await writeInTurn([member], { bucket: 'desk', key: 'Minutes', contentType: 'text/markdown', versions: [MINUTES] });
}

export async function versionsAt(member: RunningMember): Promise<readonly string[]> {
  return (await siblingsOf(member, 'desk', 'Minutes')).map(String);
}

/** Types about six letters a second, with typos that Backspace corrects. */
export async function typeLikePerson({ keyboard }: Page, text: string): Promise<void> {
  for (const [at, letter] of text.split('').entries()) {
    if (at % TYPO_EVERY === TYPO_EVERY - 1) {
      await keyboard.type('q', { delay: 250 });
      await keyboard.press('Backspace');
    }
    await Promise.all([keyboard.type(letter), sleep(100 + ((letter.charCodeAt(0) * 37) % 120))]);
  }
}

/**
 * Waits until the members agree, and each text's letters are in one version, in their order. A window that asks about a
 * conflict keeps both versions.
 * @param texts They share no letter with each other or with the note, so that none can stand in for a lost one.
 */
export async function assertNoLetterLost(
  members: readonly RunningMember[],
  pages: readonly Page[],
  texts: readonly string[],
): Promise<void> {
  await soon(async () => {
    for (const keep of pages.map((page) => page.getByTestId('keep-mine')))
      if (await keep.isVisible()) await keep.click();
    const [versions = [], ...others] = await Promise.all(members.map(versionsAt));
    for (const other of others) assert.deepEqual(other.toSorted(), versions.toSorted());
    for (const letters of texts.map((text) => text.replaceAll(/\s/g, ''))) {
      const kept = versions.map((version) => version.replaceAll(new RegExp(`[^${letters}]`, 'g'), ''));
      assert.ok(kept.includes(letters), `typed ${letters}, stored ${kept.join(' and ')}`);
    }
  }, SLOW);
}

/** Two people's list items for `assertNoLetterLost`. */
export const DISTINCT_ITEMS = [
  '\nпозвонить тому утром\nзаказать трубы и клей\nпроверить котел в цехе\nоплатить счет за фургон',
  '\nτηλεφωνο στον προμηθευτη\nνεα κλειδια για το γραφειο\nελεγχος στη στεγη\nπληρωμη για το ρευμα',
] as const;
