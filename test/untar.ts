/** Unpacks a fixture's `.tar.gz` archive, with the modes and times of its files. */
import { mkdir, readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { extract } from 'tar-stream';

/** Returns a time just after the archive's last change. */
export async function untar(archive: string, root: string): Promise<number> {
  const entries = extract();
  entries.end(gunzipSync(await readFile(archive)));
  let latestMs = 0;
  for await (const entry of entries) {
    const { name, type, mode, mtime = new Date(0) } = entry.header;
    const [path, bytes] = [join(root, name), await buffer(entry)];
    await (type === 'directory' ? mkdir(path, { recursive: true, mode }) : writeFile(path, bytes, { mode }));
    await utimes(path, mtime, mtime);
    latestMs = Math.max(latestMs, mtime.getTime());
  }
  // An archive's times are whole seconds.
  return latestMs + 1_000;
}
