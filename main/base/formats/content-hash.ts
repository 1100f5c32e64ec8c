/** SHA-256 in base64url. Export manifests, mirrors and the search index store it. */
import { createHash, type Hash } from 'node:crypto';

export function hashOfBytes(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('base64url');
}

export async function hashOfChunks(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of chunks) hash.update(chunk);
  return hash.digest('base64url');
}

/** Passes chunks on, and adds them to `hash`. `onBytes` is called before each, and may throw. */
export async function* hashed<Chunk extends Uint8Array>(
  chunks: Iterable<Chunk> | AsyncIterable<Chunk>,
  hash: Hash,
  onBytes?: (count: number) => void,
): AsyncGenerator<Chunk, void> {
  for await (const chunk of chunks) {
    onBytes?.(chunk.length);
    hash.update(chunk);
    yield chunk;
  }
}
