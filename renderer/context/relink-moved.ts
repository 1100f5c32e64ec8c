/** After keys got other names: the links to them in all notes and records that this device can find, as causal writes. */
import type { KeyName, Sibling } from '../../main/contract/index.ts';
import { apply, changesOf } from '../../main/shared/merge/changes.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import type { Renamed } from '../../main/shared/links/relink.ts';
import { encodedPart, titleOf } from '../../main/shared/links/targets.ts';
import type { Client } from '../client/client.ts';
import { languageOf, CONTENT_KINDS, essenceOf } from '../../main/shared/content-type.ts';
import { mapLimit } from '../../main/shared/each-limit.ts';
import { questionOf } from '../../main/shared/question.ts';
import { readKey } from '../client/reading.ts';
import { asText } from '../client/sibling.ts';
import { putOrHere } from '../client/writing.ts';

export interface Moved {
  readonly from: KeyName;
  readonly to: KeyName;
  /** Its own links were written for its new place already, and its files went along. */
  readonly carried?: Carried;
  /** The same contents had the new title before: they stay there if the move is taken back, and so do the links to them. */
  readonly hadLike?: boolean;
}

/** What has to be known to bring a note back as it was. */
export interface Carried {
  readonly files: readonly Moved[];
  /** By each text as it is in the new place, the one that it was made of. */
  readonly texts: ReadonlyMap<string, string>;
}

export interface Followed {
  /** Notes whose links lead to the new names now. */
  readonly notes: number;
  /** Some links may still say an old name: not every note could be searched, or changed. */
  readonly isPartial: boolean;
}

type FollowClient = Pick<Client, 'get' | 'put' | 'search'>;

/** Most of the time of a call is the way to other devices and back. */
export const AT_ONCE = 16;
const PAGE_HITS = 100;
const NOTES_MAX = 2_000;

/** A note with links to rewrite, and all renamings that they may be about: it is written once. */
interface Plan {
  readonly name: KeyName;
  readonly steps: readonly Step[];
}

interface Step {
  /** The name of the note when its links were written. */
  readonly note: KeyName;
  readonly renamed: Renamed;
}

export async function followMoved(client: FollowClient, moved: readonly Moved[]): Promise<Followed> {
  const plans = new Map<string, { readonly name: KeyName; readonly steps: Step[] }>();
  const plan = (name: KeyName, step: Step): void => {
    const found = plans.get(idOf(name));
    if (found === undefined) plans.set(idOf(name), { name, steps: [step] });
    else found.steps.push(step);
  };
  const named = await mapLimit(moved, AT_ONCE, async ({ from, to }) => {
    const [twin, naming] = await Promise.all([hasTwin(client, from), notesNaming(client, from.key)]);
    return { renamed: { from, to, hasTwin: twin }, naming };
  });
  // The links of a moved note itself were written under its old name. Those to what moved with it are mostly right there as here.
  const files = moved.length > 1 ? moved : [];
  for (const [index, { renamed }] of named.entries())
    if (moved[index]?.carried === undefined) plan(renamed.to, { note: renamed.from, renamed: { ...renamed, files } });
  const own = new Set([...plans.keys(), ...moved.map(({ from }) => idOf(from))]);
  let isPartial = false;
  for (const { renamed, naming } of named) {
    isPartial ||= !naming.isWhole;
    for (const { contentType, ...name } of naming.names) {
      // Records name pictures and other files. A table may have thousands of records with the words of a note's title.
      const mayLink =
        languageOf(contentType) === 'markdown' || (languageOf(contentType) === 'json' && isFileName(renamed.from.key));
      if (mayLink && !own.has(idOf(name)) && !isSameKey(name, renamed.to)) plan(name, { note: name, renamed });
    }
  }
  const results = await mapLimit([...plans.values()], AT_ONCE, (one) =>
    relink(client, one).catch(() => 'failed' as const),
  );
  return {
    notes: results.filter((result) => result === 'changed').length,
    isPartial: isPartial || results.includes('failed'),
  };
}

function isFileName(key: string): boolean {
  return /\.\w{1,8}$/.test(titleOf(key));
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

/** There is a key as well that has this name without its `.md`. */
export async function hasTwin(client: Pick<Client, 'get'>, { bucket, key }: KeyName): Promise<boolean> {
  const twin = /\.md$/i.test(key) ? await readKey(client, { bucket, key: key.slice(0, -3) }).catch(() => null) : null;
  return twin?.siblings.some(({ deleted }) => !deleted) ?? false;
}

async function relink(client: FollowClient, { name, steps }: Plan): Promise<'changed' | 'same' | 'failed'> {
  const [{ relinked }, { recordMoved }] = await Promise.all([
    import('../../main/shared/links/relink.ts'),
    import('../../main/shared/links/record-pictures.ts'),
  ]);
  const { siblings, context } = await readKey(client, name);
  const [only, ...others] = siblings;
  const text = only === undefined ? null : textOf(only);
  if (text === null) return 'same';
  if (others.length > 0) return 'failed';
  const isRecord = languageOf(text.contentType) === 'json';
  const value = steps.reduce(
    (now, { note, renamed }) =>
      isRecord ? recordMoved(now, note, renamed) : apply(now, changesOf(now, relinked(now, note, renamed))),
    text.value,
  );
  if (value === text.value) return 'same';
  await putOrHere(client, { ...name, ...text, value, context });
  return 'changed';
}

/** The text of a note or record, which may have links in it; `null`: it is something else. */
export function textOf(
  sibling: Sibling,
): { readonly value: string; readonly encoding: 'utf8'; readonly contentType: string } | null {
  const { value, encoding, contentType, file } = asText(sibling);
  return value === null || encoding !== 'utf8' || file !== undefined || languageOf(contentType) === 'text'
    ? null
    : { value, encoding, contentType };
}

interface Naming extends KeyName {
  readonly contentType: string;
}

/** Notes and records with the words of the name in them, as links and as addresses write it. */
export async function notesNaming(
  client: Pick<Client, 'search'>,
  key: string,
): Promise<{ readonly names: readonly Naming[]; readonly isWhole: boolean }> {
  const title = titleOf(key);
  // Other programs leave brackets in addresses as they are.
  const questions = new Set([title, encodeURIComponent(title), encodedPart(title)].map(questionOf));
  const found = new Map<string, Naming>();
  let isWhole = true;
  for (const q of questions) {
    let after: string | undefined;
    do {
      const page = await client
        .search({ q, limit: PAGE_HITS, ...(after !== undefined && { after }) })
        .catch(() => null);
      for (const hit of page?.hits ?? [])
        found.set(JSON.stringify([hit.bucket, hit.key]), {
          bucket: hit.bucket,
          key: hit.key,
          contentType: hit.contentType,
        });
      isWhole &&= page?.complete === true;
      after = page?.next;
    } while (after !== undefined && found.size < NOTES_MAX);
    isWhole &&= after === undefined;
  }
  return { names: [...found.values()], isWhole };
}

/** All names to which the versions link. */
export async function linksIn(versions: readonly Sibling[], name: KeyName): Promise<readonly KeyName[]> {
  const [{ linkedNames }, { namesInRecord }] = await Promise.all([
    import('../../main/shared/links/relink.ts'),
    import('../../main/shared/links/record-pictures.ts'),
  ]);
  return versions.flatMap((version) => {
    const text = textOf(version);
    if (text === null) return [];
    return languageOf(text.contentType) === 'json' ? namesInRecord(text.value, name) : linkedNames(text.value, name);
  });
}

export function isFile(contentType: string): boolean {
  return (
    languageOf(contentType) === 'text' && CONTENT_KINDS.every((kind) => kind.contentType !== essenceOf(contentType))
  );
}
