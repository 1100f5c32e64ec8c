/** Reads the things and the Trash that a device shows. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Api, CallName, KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';
import type { Device } from '../../members/virtual-team.ts';
import { contentOf, thingIn } from './content.ts';
import { callWithDefect } from './defects.ts';
import { type Content, groupBy } from './model.ts';

export interface Item {
  readonly thing: string;
  readonly place: string;
  /** The thing's versions at this place. */
  readonly texts: readonly string[];
  readonly content: Content;
  /** The key also has another version, a deletion or another thing. */
  readonly isConflict: boolean;
  /** The thing asks which of two places it should keep. */
  readonly hasOtherTitle: boolean;
  readonly context: string;
}

export type View = readonly Item[];

export const placeOf = ({ bucket, key }: KeyName): string => `${bucket}/${key}`;

export function nameOf(place: string): KeyName {
  const [bucket = '', ...path] = place.split('/');
  return { bucket, key: path.join('/') };
}

export function itemOf<T extends Item>(view: readonly T[], thing: string): T | undefined {
  return view.find((item) => item.thing === thing);
}

export function sharesPlace(view: View, { thing, place }: Item): boolean {
  return view.some((other) => other.place === place && other.thing !== thing);
}

/** The calls of a device, as a window has them. They do not move the clock. */
export function apiOf(device: Device): Api {
  const get = (_: Api, name: CallName) => (params: unknown) => callWithDefect(device, name, params);
  return new Proxy({} as Api, { get });
}

/** Reads the keys that the device owns from its own copies, so that looking does not repair them. */
export async function viewOf(api: Api): Promise<View> {
  const names = await namesOf(api);
  const reads = await Promise.all(names.map((name) => readShown(api, name)));
  return reads.flatMap((read, at) => itemsOf(names[at]!, read));
}

/** The version that undeleting would restore, for each record in the Trash. */
export async function trashOf(api: Api): Promise<readonly (Item & { readonly version?: string })[]> {
  const trash = [];
  for (const bucket of (await api.buckets({})).buckets)
    for (const { key, version, replaced } of (await api.trashItems({ bucket, limit: 1_000 })).items) {
      const named = version === undefined ? {} : { version };
      const { context, versions } = await readHistory(
        { history: (params) => api.history({ ...params, ...(replaced && named) }) },
        { bucket, key },
      );
      const siblings = versions.filter(({ deleted }) => !deleted).slice(0, 1);
      trash.push(...itemsOf({ bucket, key }, { context, siblings }).map((item) => ({ ...item, ...named })));
    }
  return trash;
}

/** The comments on the things of a view. */
interface ShownComment {
  readonly place: string;
  readonly id: string;
  readonly texts: string;
  /** The id of the thread's first comment. */
  readonly first: string;
  readonly isResolved: boolean;
}

export async function threadsOf(api: Api, view: View): Promise<ShownComment[]> {
  const threads = [...new Set(view.map(({ place }) => place))].map(async (place) =>
    (await api.comments(nameOf(place))).comments.map(({ id, text, otherTexts = [], replyTo, resolved }) => ({
      place,
      id,
      texts: [text, ...otherTexts].sort().join(),
      first: replyTo ?? id,
      isResolved: resolved !== undefined,
    })),
  );
  return (await Promise.all(threads)).flat();
}

/** The things in a mirror or an export. */
export function filesIn(dir: string): { thing: string; path: string; text: string }[] {
  return (existsSync(dir) ? readdirSync(dir, { recursive: true, withFileTypes: true }) : []).flatMap((entry) => {
    const path = relative(dir, join(entry.parentPath, entry.name));
    if (!entry.isFile() || /ringleaf|\.(csv|xlsx)$/i.test(path)) return [];
    const text = readFileSync(join(dir, path), 'utf8');
    const thing = thingIn(text);
    return thing === undefined ? [] : [{ thing, path, text }];
  });
}

export function textsOf(siblings: readonly Sibling[]): string[] {
  return siblings.flatMap(({ value, encoding }) => (value === null ? [] : [Buffer.from(value, encoding).toString()]));
}

export function describe({ thing, place, content, isConflict }: Item): string {
  return [thing, place, ...content.tokens, content.count, isConflict && 'conflict'].filter(Boolean).join(' ');
}

/** A fallback receives no writes once another member has its place, so its copy is read again, as in the window. */
async function readShown(api: Api, name: KeyName): Promise<ReadResult> {
  const own = await readKey(api, name, { here: true });
  const isHinted = own.replies.length === 1 && own.replies[0]!.role === 'fallback';
  return isHinted ? readKey(api, name) : own;
}

async function namesOf(api: Api): Promise<KeyName[]> {
  const names: KeyName[] = [];
  for (const bucket of (await api.buckets({})).buckets) {
    const { keys } = await api.keys({ bucket, here: true, limit: 1_000 });
    for (const row of keys) if (row.deleted !== true && row.moved !== true) names.push({ bucket, key: row.key });
  }
  return names;
}

function itemsOf(
  name: KeyName,
  { siblings, context, otherTitle }: Pick<ReadResult, 'siblings' | 'context' | 'otherTitle'>,
): Item[] {
  const shared = {
    place: placeOf(name),
    isConflict: siblings.length > 1,
    hasOtherTitle: otherTitle !== undefined,
    context,
  };
  return [...groupBy(textsOf(siblings).sort(), thingIn)].flatMap(([thing, texts]) =>
    thing === undefined ? [] : [{ ...shared, thing, texts, content: contentOf(texts) }],
  );
}
