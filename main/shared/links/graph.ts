/** Answers questions about the links between keys. The search index implements `Graph`. */
import type { DeletionItem, KeyName } from '../../contract/index.ts';
import { attemptsOf, catalogueOf, folderOf, resolveWrittenTarget, titleKey, type Catalogue } from './resolve.ts';
import type { Scanned } from './scan.ts';
import { keyId } from '../same-key.ts';
import { namesOfBucket } from '../folder-titles.ts';

export interface KnownKey extends KeyName, Pick<Scanned, 'links' | 'aliases'> {
  /** False for a note, a checklist or a record. */
  readonly isFile: boolean;
}

export interface Graph extends Catalogue {
  /** Returns `undefined` if the key does not exist. */
  entryOf(name: KeyName): KnownKey | undefined;
  /** Returns at least the keys whose `mentionsOf` include this title in this bucket. */
  mentioning(bucket: string, title: string): readonly KeyName[];
}

export function blankKey({ bucket, key }: KeyName): KnownKey {
  return { bucket, key, links: [], aliases: [], isFile: false };
}

/** The folders, as written, and the titles that a key's links are looked up by. */
export function mentionsOf(source: KeyName & Pick<KnownKey, 'links'>): readonly KeyName[] {
  return distinctNames(
    source.links
      .flatMap((link) => attemptsOf(link, source))
      .filter(({ written }) => written !== '')
      .map(({ bucket, path }) => ({ bucket, key: titleKey(path) })),
  );
}

/** Returns a catalogue without the `removed` keys, in which `added` replace keys of the same name. */
export function changedCatalogue(base: Catalogue, removed: readonly KeyName[], added: readonly KnownKey[]): Catalogue {
  const hidden = new Set([...removed, ...added].map(keyId));
  const others = catalogueOf(added);
  return {
    folders: base.folders,
    rows: base.rows,
    pathsOnly: base.pathsOnly,
    titled: memoized((bucket, title) => [
      ...base.titled(bucket, title).filter(({ key }) => !hidden.has(keyId({ bucket, key }))),
      ...others.titled(bucket, title),
    ]),
  };
}

/** Returns a graph in which `known` replace keys of the same name. */
export function withKnown(base: Graph, known: readonly KnownKey[]): Graph {
  if (known.length === 0) return base;
  const entries = new Map(known.map((entry) => [keyId(entry), entry]));
  const sources = new Map<string, KeyName[]>();
  for (const entry of known)
    for (const id of mentionsOf(entry).map(keyId)) {
      const same = sources.get(id) ?? [];
      same.push(entry);
      sources.set(id, same);
    }
  return {
    ...changedCatalogue(base, [], known),
    entryOf: (name) => entries.get(keyId(name)) ?? base.entryOf(name),
    mentioning: (bucket, title) => [
      ...base.mentioning(bucket, title),
      ...(sources.get(keyId({ bucket, key: title })) ?? []),
    ],
  };
}

/** Returns the keys with a link that could lead to one of these keys, by its name or an alias. */
export function mentioningAny(graph: Graph, keys: readonly KnownKey[]): readonly KeyName[] {
  return distinctNames(titlesOf(graph, keys).flatMap(({ bucket, key }) => graph.mentioning(bucket, key)));
}

function titlesOf(graph: Graph, keys: readonly KnownKey[]): readonly KeyName[] {
  const titles = keys.flatMap(({ bucket, key, aliases }) =>
    namesOfBucket(graph.folders ?? [], bucket).flatMap((folder) =>
      [key, ...aliases, ...(graph.rows?.titlesOf({ bucket, key }) ?? [])].map((name) => ({
        bucket: folder,
        key: titleKey(name),
      })),
    ),
  );
  return distinctNames(titles);
}

/** Resolves only the links that could lead to one of these keys, because other members may have to answer a look-up. */
function linksMentioning(graph: Graph, keys: readonly KnownKey[]): readonly { source: KnownKey; to: KeyName }[] {
  const titles = new Set(titlesOf(graph, keys).map(keyId));
  const sources = mentioningAny(graph, keys).flatMap((name) => graph.entryOf(name) ?? []);
  return sources.flatMap((source) =>
    source.links
      .filter((link) => mentionsOf({ ...source, links: [link] }).some((title) => titles.has(keyId(title))))
      .flatMap((link) => resolveWrittenTarget(link, source, graph) ?? [])
      .map((to) => ({ source, to })),
  );
}

/** Returns the other keys that link to a key, sorted by bucket and key. */
export function backlinksOf(graph: Graph, name: KeyName): readonly KeyName[] {
  const entry = graph.entryOf(name);
  const id = keyId(name);
  return sortedNames(
    linksMentioning(graph, entry === undefined ? [] : [entry])
      .filter(({ source, to }) => keyId(source) !== id && keyId(to) === id)
      .map(({ source }) => source),
  );
}

/**
 * Returns, for each note, the files in or below its folder that it links to and that no key outside `notes` links to.
 * A file is listed only for the first such note.
 */
export function attachmentsOf(graph: Graph, notes: readonly KeyName[]): readonly (readonly KeyName[])[] {
  const own = notes.map((note) =>
    destinationsOf(graph, note)
      .filter(({ bucket, key }) => bucket === note.bucket && key.startsWith(folderOf(note.key)))
      .flatMap((name) => graph.entryOf(name) ?? [])
      .filter(({ isFile }) => isFile),
  );
  const inside = new Set(notes.map(keyId));
  const outside = linksMentioning(graph, own.flat()).filter(({ source }) => !inside.has(keyId(source)));
  const taken = new Set(outside.map(({ to }) => keyId(to)));
  return own.map((files) => {
    const free = distinctNames(files.filter((file) => !taken.has(keyId(file))));
    for (const file of free) taken.add(keyId(file));
    return free;
  });
}

/** Returns those of `files` that a note or record outside `without` links to. */
export function linkedFiles(graph: Graph, files: readonly KeyName[], without: readonly KeyName[]): readonly KeyName[] {
  const ignored = new Set(without.map(keyId));
  const entries = files.flatMap((name) => graph.entryOf(name) ?? []);
  const links = linksMentioning(graph, entries).filter(({ source }) => !ignored.has(keyId(source)) && !source.isFile);
  const linked = new Set(links.map(({ to }) => keyId(to)));
  return files.filter((file) => linked.has(keyId(file)));
}

export interface LinkedFile {
  readonly file: KeyName;
  readonly note: KeyName;
}

/**
 * Returns those of `files` that a note or record outside `items` links to, each with one such note. A note in the file's
 * own bucket has priority.
 */
export function linkedFromOutside(
  graph: Graph,
  files: readonly KeyName[],
  items: readonly DeletionItem[],
): readonly LinkedFile[] {
  const keys = new Set(items.map(keyId));
  const folders = items.filter(({ folder }) => folder === true);
  const isInside = (name: KeyName): boolean =>
    keys.has(keyId(name)) || folders.some(({ bucket, key }) => name.bucket === bucket && name.key.startsWith(key));
  const entries = files.flatMap((name) => graph.entryOf(name) ?? []).filter(({ isFile }) => isFile);
  const links = linksMentioning(graph, entries).filter(({ source }) => !source.isFile && !isInside(source));
  const byFile = Map.groupBy(links, ({ to }) => keyId(to));
  return distinctNames(entries).flatMap((file) => {
    const notes = sortedNames(byFile.get(keyId(file))?.map(({ source }) => source) ?? []);
    const note = notes.find(({ bucket }) => bucket === file.bucket) ?? notes[0];
    return note === undefined ? [] : { file, note };
  });
}

function destinationsOf(graph: Graph, source: KeyName): readonly KeyName[] {
  return (graph.entryOf(source)?.links ?? []).flatMap((link) => resolveWrittenTarget(link, source, graph) ?? []);
}

/** Like `distinctNames`, sorted by bucket and key. */
export function sortedNames(names: readonly KeyName[]): readonly KeyName[] {
  return distinctNames(names).toSorted((a, b) => (keyId(a) < keyId(b) ? -1 : 1));
}

/** Removes repeated names, and all fields but `bucket` and `key`. */
export function distinctNames(names: readonly KeyName[]): readonly KeyName[] {
  return [...new Map(names.map(({ bucket, key }) => [keyId({ bucket, key }), { bucket, key }])).values()];
}

export function memoized<T>(find: (bucket: string, title: string) => T): (bucket: string, title: string) => T {
  const found = new Map<string, T>();
  return (bucket, title) => {
    const id = keyId({ bucket, key: title });
    const value = found.get(id) ?? find(bucket, title);
    found.set(id, value);
    return value;
  };
}
