/** Predicts whether a save in a mirror is a conflict, because an editor may have made it from an earlier version. */
import { demand } from '../checkers/violation.ts';
import { contentOf, kindOf, SLOTS } from './content.ts';
import { type Event, saw } from './model.ts';
import type { Person } from './person.ts';
import { type Item, itemOf, viewOf } from './view.ts';
import type { LastSave } from './world.ts';

const slotOf = (token: string): number => Number(token.slice(1)) % SLOTS;

/**
 * Checks and records a save that has written the token of this step into its slot.
 * @param item The thing before the save.
 */
export async function recordMirrorSave(person: Person, item: Item, saved: string, last: LastSave): Promise<void> {
  const { model, now } = person;
  const { thing, place, content, texts } = item;
  const change = { kind: 'write', place, before: content, after: contentOf([saved]) } as const;
  const since = model.events(thing).filter((one) => saw(now, one) && one.step !== last.step && !saw(last, one));
  const replaced = content.tokens.filter((token) => !change.after.tokens.includes(token));
  // A new field of a row may look like the rest of a removed one.
  const isUndone = (token: string): boolean =>
    slotOf(token) === now.step % SLOTS || (kindOf(place) === 'row' && !content.tokens.includes(token));
  const undone = since.filter((event) => changedTokens(event).some(isUndone));
  // The model does not record that a move has rewritten a link.
  const links = replaced.filter((token) => texts[0]!.includes(`${token} to `));
  undone.push(...model.events(thing).filter((event) => changedTokens(event).some((token) => links.includes(token))));
  if (undone.length === 0) return person.record(thing, change);

  const isConflict = itemOf(await viewOf(person.api), thing)?.isConflict === true;
  const isCertain =
    since.every(({ kind }) => kind === 'write' || kind === 'count') && lacksProof(last, saved, replaced);
  demand(isConflict || !isCertain, 'effect', () => `a save of ${thing} has replaced ${replaced.join()} unasked`);
  if (!isConflict) return person.record(thing, change);
  // The sibling replaces nothing, as if its editor had not seen the changes that it undoes.
  const seen = new Set([...now.seen].filter((step) => !undone.some((event) => event.step === step)));
  const before = { ...content, tokens: content.tokens.filter((token) => !replaced.includes(token)) };
  const slots = [now.step % SLOTS, ...undone.flatMap(changedTokens).filter(isUndone).map(slotOf)];
  model.record(thing, { ...change, before, fields: slots.map((slot) => `slot${slot}`), step: now.step, seen });
}

/** Whether the save replaces a token that the last save lacked, and has fewer than two new lines besides its own. */
function lacksProof({ text }: LastSave, saved: string, replaced: readonly string[]): boolean {
  if (text === undefined || replaced.every((token) => contentOf([text]).tokens.includes(token))) return false;
  return saved.split('\n').filter((line) => !text.split('\n').includes(line)).length <= 2;
}

function changedTokens({ before, after }: Event): readonly string[] {
  const tokens = [...(before?.tokens ?? []), ...(after?.tokens ?? [])];
  return tokens.filter((token) => before?.tokens.includes(token) !== after?.tokens.includes(token));
}
