/** Lets a folder's title stand for its bucket. The name of a bucket always means that bucket. */
import type { FolderTitles } from '../../shared/folder-titles.ts';
import type { Command } from '../command.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { showName } from '../output/table.ts';

/** Resolves the words that the command declares as buckets, and `--bucket`. @throws CliError (exit 1) if ambiguous. */
export async function withBucketNames(command: Command, call: Invocation): Promise<Invocation> {
  const declared = command.words.split(' ');
  const isBucket = (at: number): boolean => declared[at]?.includes('BUCKET') === true;
  // Beside TEAM, `--bucket` names a bucket of that team.
  const options = command.options.includes('bucket') && !declared.includes('TEAM') ? call.all('bucket') : [];
  const typed = new Set([...call.words.filter((_, at) => isBucket(at)), ...options]);
  // `--from` reads a data folder instead of the member.
  if (typed.size === 0 || (call.has('from') && command.options.includes('from'))) return call;
  // The command itself reports a member that is missing or has no team.
  const { folders = [] }: { folders?: FolderTitles } = await call.api.folderTitles({}).catch(() => ({}));
  const buckets = new Map<string, string>();
  for (const word of typed) buckets.set(word, await resolveTitledBucket(call, folders, word));
  const words = call.words.map((word, at) => (isBucket(at) ? (buckets.get(word) ?? word) : word));
  const named = options.map((word) => buckets.get(word) ?? word);
  const isNamed = (name: string): boolean => name === 'bucket' && named.length > 0;
  return {
    ...call,
    words,
    word: (at, what) => words[at] ?? call.word(at, what),
    option: (name) => (isNamed(name) ? named.at(-1) : call.option(name)),
    all: (name) => (isNamed(name) ? named : call.all(name)),
  };
}

/** Resolves words that name buckets at places that the command's declaration does not show. */
export async function bucketsNamed(call: Invocation, words: readonly string[]): Promise<readonly string[]> {
  const { folders } = await call.api.folderTitles({});
  return Promise.all(words.map((word) => resolveTitledBucket(call, folders, word)));
}

async function resolveTitledBucket(call: Invocation, folders: FolderTitles, word: string): Promise<string> {
  const title = word.normalize('NFC');
  const titled = folders.filter((one) => one.title === title && one.bucket !== title).map(({ bucket }) => bucket);
  if (titled.length === 0) return word;
  const { existing, isBucketName, partial } = await call.api.findFolder({ title });
  if (partial !== undefined) call.warn(`offline devices may hold another folder titled ${quoted([title])}`);
  const others = existing.filter((bucket) => bucket !== title);
  if (isBucketName) {
    if (others.length > 0)
      call.warn(`using the bucket ${quoted([title])}; its name is also the title of ${quoted(others)}`);
    return word;
  }
  // A deleted folder keeps its title, for the Trash.
  const meant = others.length > 0 ? others : titled;
  if (meant.length > 1)
    throw new CliError(1, `${quoted([title])} is the title of ${quoted(meant)}; name one of these buckets`);
  return meant[0] ?? word;
}

function quoted(names: readonly string[]): string {
  return names.map((name) => `"${showName(name)}"`).join(', ');
}
