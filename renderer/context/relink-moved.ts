/** Rewrites the links to moved keys in every note and record that this device can find. */
import type { KeyName, Sibling } from '../../main/contract/index.ts';
import { apply, changesOf } from '../../main/shared/merge/changes.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import type { Renamed } from '../../main/shared/links/relink.ts';
import { encodedPart, titleOf } from '../../main/shared/links/targets.ts';
import type { Client } from '../client/client.ts';
import { languageOf } from '../../main/shared/content-type.ts';
import { mapLimit } from '../../main/shared/each-limit.ts';
import { toSearchQuery } from '../../main/shared/search-query.ts';
import { readKey } from '../../main/shared/reads.ts';
import { asText } from '../client/sibling.ts';
import { putWithFallback } from '../client/writing.ts';

export interface Moved {
  readonly from: KeyName;
  readonly to: KeyName;
  /** Set if the record's own links were already rewritten and its attachments were moved with it. */
  readonly attachments?: MovedAttachments;
  /** Identical contents were already at the destination. An undo leaves them there, along with the links to them. */
  readonly hadIdentical?: boolean;
}

/** The data needed to undo the move of a note with attachments. */
export interface MovedAttachments {
  readonly files: readonly Moved[];
  /** Maps each rewritten text to its original. */
  readonly texts: ReadonlyMap<string, string>;
}

export interface RelinkResult {
  /** The number of notes whose links were rewritten. */
  readonly notes: number;
  /** Some notes could not be searched or written, so old links may remain. */
  readonly isPartial: boolean;
}

type FollowClient = Pick<Client, 'get' | 'put' | 'search'>;

/** Calls spend most of their time waiting for other devices, so many can run in parallel. */
export const CONCURRENCY = 16;
const PAGE_HITS = 100;
const NOTES_MAX = 2_000;

/** A note and all moves that may affect its links, so that it is written only once. */
interface Plan {
  readonly name: KeyName;
  readonly steps: readonly Step[];
}

interface Step {
  /** The name that the note had when its links were written. */
  readonly note: KeyName;
  readonly renamed: Renamed;
}

export async function relinkMoved(client: FollowClient, moved: readonly Moved[]): Promise<RelinkResult> {
  const plans = new Map<string, { readonly name: KeyName; readonly steps: Step[] }>();
  const plan = (name: KeyName, step: Step): void => {
    const found = plans.get(idOf(name));
    if (found === undefined) plans.set(idOf(name), { name, steps: [step] });
    else found.steps.push(step);
  };
  const named = await mapLimit(moved, CONCURRENCY, async ({ from, to }) => {
    const [twin, naming] = await Promise.all([hasTwin(client, from), notesMentioning(client, from.key)]);
    return { renamed: { from, to, hasTwin: twin }, naming };
  });
  // A moved note's own links are relative to its old name. Links to files that moved with it usually stay valid.
  const files = moved.length > 1 ? moved : [];
  for (const [index, { renamed }] of named.entries())
    if (moved[index]?.attachments === undefined)
      plan(renamed.to, { note: renamed.from, renamed: { ...renamed, files } });
  const own = new Set([...plans.keys(), ...moved.map(({ from }) => idOf(from))]);
  let isPartial = false;
  for (const { renamed, naming } of named) {
    isPartial ||= !naming.isWhole;
    for (const { contentType, ...name } of naming.names) {
      // JSON records link only to files, so skip them unless a file was renamed. This avoids reading thousands of
      // records that merely contain the title's words.
      const mayLink =
        languageOf(contentType) === 'markdown' || (languageOf(contentType) === 'json' && isFileName(renamed.from.key));
      if (mayLink && !own.has(idOf(name)) && !isSameKey(name, renamed.to)) plan(name, { note: name, renamed });
    }
  }
  const results = await mapLimit([...plans.values()], CONCURRENCY, (one) =>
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

/** Whether the same key also exists without its `.md` extension. */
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
  await putWithFallback(client, { ...name, ...text, value, context });
  return 'changed';
}

/** The text of a note or record, or `null` for a value that cannot contain links. */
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

/** Searches for notes and records that contain the key's title, plain or URL-encoded. */
export async function notesMentioning(
  client: Pick<Client, 'search'>,
  key: string,
): Promise<{ readonly names: readonly Naming[]; readonly isWhole: boolean }> {
  const title = titleOf(key);
  // `encodedPart` escapes parentheses, but other programs do not, so search for both forms.
  const questions = new Set([title, encodeURIComponent(title), encodedPart(title)].map(toSearchQuery));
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
