/** The laws of search and backlinks in a team whose members index only their own keys. */
import type { Api } from '../../../main/contract/index.ts';
import { demand } from '../checkers/violation.ts';
import { kindOf, linksIn } from './content.ts';
import type { Model } from './model.ts';
import type { Person } from './person.ts';
import { itemOf, nameOf, placeOf, type View } from './view.ts';

/** Small enough that most runs need several pages. */
const PAGE = 3;
const PAGES_MAX = 50;
/** Every text names its thing, with a word that begins with this one. */
const COMMON_WORD = 't';

interface State {
  readonly model: Model;
  readonly api: Api;
  readonly view: View;
}

/** A search lists each thing once, and finds a token only in the things that still have it. */
export async function* wrongHits({ model, api, view }: State): AsyncIterable<string> {
  const tokens = [...model.things.values()].flat().flatMap(({ after }) => after?.tokens ?? []);
  for (const word of new Set([COMMON_WORD, ...tokens])) {
    const { found, isMarked } = await search(api, word);
    const expected = placesWith(view, word);
    if (found !== expected) yield `a search for ${word} finds [${found}], not [${expected}]`;
    if (isMarked) yield `a search for ${word} is marked as incomplete`;
  }
}

/** Also while devices are apart or off, a search finds the things that the person can open, or is marked. */
export async function checkSearch({ api, view, device }: Person): Promise<void> {
  const { found, isMarked } = await search(api, COMMON_WORD);
  const expected = placesWith(view, COMMON_WORD);
  demand(isMarked || found === expected, 'search', () => `${device.name} finds [${found}], not [${expected}]`);
}

/** Each thing lists the other notes that link to it. */
export async function* wrongLinkingNotes({ api, view }: State): AsyncIterable<string> {
  const links: { from: string; to: string | null | undefined }[] = [];
  for (const { place, texts, isConflict } of view.filter((item) => kindOf(item.place) === 'note'))
    for (const { thing, target } of texts.flatMap(linksIn)) {
      // The model does not predict where a link leads from a conflict, or once its thing is deleted.
      const predicted = isConflict ? undefined : itemOf(view, thing)?.place;
      links.push({ from: place, to: predicted ?? (await resolveLink(api, place, target)) });
    }
  for (const { thing, place } of view) {
    const { backlinks, partial, complete } = await api.links(nameOf(place));
    const found = spell(backlinks.map(placeOf).filter((one) => kindOf(one) === 'note'));
    const expected = spell(new Set(links.flatMap(({ from, to }) => (to === place && from !== place ? from : []))));
    if (found !== expected) yield `${thing} has backlinks from [${found}], not [${expected}]`;
    if (partial === true || !complete) yield `the backlinks of ${thing} are marked as incomplete`;
  }
}

/** The place to which `[[target]]` leads in a note. */
export async function resolveLink(api: Api, note: string, target: string): Promise<string | null | undefined> {
  const [to] = (await api.resolveLinks({ note: nameOf(note), targets: [{ kind: 'name', target }] })).resolved;
  return to && placeOf(to);
}

async function search(api: Api, q: string): Promise<{ found: string; isMarked: boolean }> {
  const pages = [await api.search({ q, limit: PAGE })];
  for (let after = pages[0]!.next; after !== undefined; after = pages.at(-1)!.next) {
    demand(pages.length < PAGES_MAX, 'search', () => `a search for ${q} has no last page`);
    pages.push(await api.search({ q, limit: PAGE, after }));
  }
  return {
    found: spell(pages.flatMap(({ hits }) => hits.map(placeOf))),
    isMarked: pages.some(
      ({ partial, complete, unindexed }) => partial === true || unindexed !== undefined || !complete,
    ),
  };
}

/** The notes and rows with a word that begins with `prefix`. */
function placesWith(view: View, prefix: string): string {
  const word = new RegExp(`\\b${prefix}`);
  const items = view.filter(({ place, texts }) => kindOf(place) !== 'picture' && word.test(texts.join()));
  return spell(new Set(items.map(({ place }) => place)));
}

function spell(places: Iterable<string>): string {
  return [...places].sort().join(', ');
}
