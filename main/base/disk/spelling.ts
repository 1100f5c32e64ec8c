/** A disk may accept a name in any letter case or Unicode form. Only a listing shows how the name is spelled. */
import { foldFileName } from './paths.ts';

/** Paths are relative to the folder, which is `''`, and have `/` between segments. */
interface Folder<Stat> {
  stat(path: string): Promise<Stat | undefined>;
  list(folder: string): Promise<readonly string[]>;
}

type Lookup<Result> = (path: string) => Promise<Result | undefined>;

/** Returns a `stat` that also gives the path as listings spell it. It lists each folder once, so it suits one scan. */
export function spelledStat<Stat>(disk: Folder<Stat>): Lookup<{ readonly path: string; readonly stat: Stat }> {
  const listings = new Map<string, ReadonlySet<string>>();
  return async (given) => {
    const stat = await disk.stat(given);
    if (stat === undefined) return undefined;
    let path = '';
    for (const name of given.split('/')) {
      const names = listings.get(path) ?? new Set(await disk.list(path));
      listings.set(path, names);
      const listed = names.has(name) ? name : [...names].find((other) => foldFileName(other) === foldFileName(name));
      if (listed === undefined) return undefined;
      path = path === '' ? listed : `${path}/${listed}`;
    }
    return { path, stat };
  };
}

/** Like `spelledStat`, but finds a path only in the spelling that listings show. */
export function exactStat<Stat>(disk: Folder<Stat>): Lookup<Stat> {
  const find = spelledStat(disk);
  return async (path) => {
    const found = await find(path);
    return found?.path === path ? found.stat : undefined;
  };
}
