import { createYielder } from '../../base/engine/backoff.ts';

const CHUNK_CHARS = 64 * 1024;

/** Joins texts into UTF-8 chunks, and lets other requests run between them. */
export async function* inChunks(texts: Iterable<string>): AsyncGenerator<Uint8Array, void> {
  const giveWay = createYielder();
  let chunk = '';
  for (const text of texts) {
    chunk += text;
    if (chunk.length < CHUNK_CHARS) continue;
    yield Buffer.from(chunk);
    chunk = '';
    await giveWay();
  }
  if (chunk !== '') yield Buffer.from(chunk);
}
