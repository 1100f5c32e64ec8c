/** The texts that people write. Each names its thing, such as `t3`, and has the tokens of its writes, such as `w17`. */
import type { Change, Content } from './model.ts';

export type Kind = 'note' | 'row' | 'picture';

export const EXTENSIONS = { note: '.md', row: '.json', picture: '.png' } as const;
const TYPES = { note: 'text/markdown', row: 'application/json', picture: 'image/png' } as const;
/** Edits of different slots merge. An edit replaces the token that its slot had. */
export const SLOTS = 7;
export const DUE = '2026-01-06';

export function kindOf(place: string): Kind {
  return place.endsWith('.md') ? 'note' : place.endsWith('.png') ? 'picture' : 'row';
}

export function valueOf(place: string, value: string) {
  return { value, encoding: 'utf8', contentType: TYPES[kindOf(place)] } as const;
}

export function firstText(kind: Kind, thing: string): string {
  if (kind === 'row') return JSON.stringify({ thing, stock: 0, due: DUE });
  return [`thing ${thing}`, ...Array.from({ length: SLOTS }, (_, slot) => `slot ${slot}\n\nend ${slot}`)].join('\n\n');
}

/** Writes the token of `step` into a slot. */
export function edited(text: string, step: number, suffix = ''): string {
  return withSlot(text, step % SLOTS, `w${step}`, suffix);
}

/** The text of an unfinished edit. It has a draft, such as `d17-2`, where the token of `step` will be. */
export function drafted(text: string, step: number, draft: number): string {
  return withSlot(text, step % SLOTS, `d${step}-${draft}`, '');
}

export function draftIn(text: string): string | undefined {
  return /\bd\d+-\d+\b/.exec(text)?.[0];
}

/** Replaces the token of `step` with the one among `replaced` that its slot had, or empties the slot. */
export function takenBack(text: string, step: number, replaced: readonly string[]): string {
  const former = replaced.find((token) => Number(token.slice(1)) % SLOTS === step % SLOTS);
  return withSlot(text, step % SLOTS, former, '');
}

/** The steps whose tokens are in the slots. */
export function editsIn(text: string): number[] {
  return [...text.matchAll(/slot ?\d\W+w(\d+)/g)].map(([, step]) => Number(step));
}

function withSlot(text: string, slot: number, word: string | undefined, suffix: string): string {
  if (text.startsWith('{')) return JSON.stringify({ ...(JSON.parse(text) as object), [`slot${slot}`]: word });
  return text.replace(new RegExp(`^slot ${slot}.*$`, 'm'), `slot ${slot} ${word ?? ''}${suffix}`.trimEnd());
}

export function thingIn(text: string): string | undefined {
  return /thing\W+(t\d+)/.exec(text)?.[1];
}

export function contentOf(texts: readonly string[]): Content {
  const tokens = [...new Set(texts.join().match(/\bw\d+\b/g))].sort();
  return { tokens, count: Number(/"stock":\s*(-?\d+)/.exec(texts[0] ?? '')?.[1] ?? 0) };
}

/** The links of a note, each with the step that wrote it and the thing that it means. */
export function linksIn(text: string): { step: number; thing: string; target: string }[] {
  return [...text.matchAll(/w(\d+) to (t\d+) !?\[\[(.*?)\]\]/g)].map(([, step, thing, target]) => ({
    step: Number(step),
    thing: thing!,
    target: target!,
  }));
}

/** The fields in which the versions of a row differ. Other texts have no fields. */
export function differingFields(texts: readonly string[]): string[] {
  const rows = texts.filter((text) => text.startsWith('{')).map((text) => JSON.parse(text) as Record<string, unknown>);
  const fields = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  return fields.filter((field) => new Set(rows.map((row) => JSON.stringify(row[field]))).size > 1);
}

/** Whether two edits change the same slot or field. A picture has no parts. */
export function overlaps(a: Change, b: Change): boolean {
  return kindOf(a.place) === 'picture' || partsOf(a).some((part) => partsOf(b).includes(part));
}

function partsOf({ kind, before, after, fields = [] }: Change): readonly string[] {
  if (fields.length > 0 || kind === 'count') return fields;
  const tokens = [...(before?.tokens ?? []), ...(after?.tokens ?? [])];
  const changed = tokens.filter((token) => tokens.indexOf(token) === tokens.lastIndexOf(token));
  const slots = changed.map((token) => `slot${Number(token.slice(1)) % SLOTS}`);
  return before?.count === after?.count ? slots : [...slots, 'stock'];
}
