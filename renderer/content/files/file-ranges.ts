/** Reads the bytes of a version as a range, or through a URL. */
import type { Api, KeyName, Sibling } from '../../../main/contract/index.ts';
import { fromBase64 } from '../../client/base64.ts';
import { t } from './messages.ts';
import type { FileLinkParts } from '../../../main/contract/device/desktop.ts';
import { shownTeam } from '../../client/preconnect.ts';
import { isCode, type Client } from '../../client/client.ts';

/** Random access to the bytes of a file. */
export interface ByteSource {
  readonly size: number;
  /** Reads the range `[start, end)`. */
  readonly read: (start: number, end: number) => Promise<Uint8Array<ArrayBuffer>>;
}

/**
 * Reads the range `[start, end)`. This can take several calls, because each stops at the end of a part.
 * @throws CallError if the bytes cannot be read.
 */
export async function readRange(
  api: Pick<Api, 'readFile'>,
  name: KeyName,
  { dot }: Pick<Sibling, 'dot'>,
  { start, end, signal }: { readonly start: number; readonly end: number; readonly signal?: AbortSignal },
): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = new Uint8Array(end - start);
  for (let offset = start; offset < end;) {
    signal?.throwIfAborted();
    const piece = fromBase64((await api.readFile({ ...name, dot, offset, length: end - offset })).bytes);
    if (piece.length === 0 || piece.length > end - offset) throw new Error(t('wrongLength'));
    bytes.set(piece, offset - start);
    offset += piece.length;
  }
  return bytes;
}

/**
 * A URL from which the browser streams a file, for downloads and media playback. Returns `null` on a phone and for
 * plain values.
 * @throws CallError if the member is unreachable.
 */
export async function fileAddress(
  client: Pick<Client, 'linkFile'>,
  name: KeyName,
  { dot, file }: Pick<Sibling, 'dot' | 'file'>,
): Promise<string | null> {
  if (file === undefined) return null;
  if (window.ringleaf?.desktop === true) {
    // The Electron main process serves this URL through its own connection to the member.
    const parts: FileLinkParts = { ...name, dot, ...file, ...(shownTeam() !== '' && { team: shownTeam() }) };
    return absolute(
      `files/?${String(new URLSearchParams(Object.entries(parts).map(([part, value]) => [part, String(value)])))}`,
    );
  }
  try {
    return absolute((await client.linkFile({ ...name, dot })).path);
  } catch (error) {
    if (isCode(error, 'FORBIDDEN')) return null;
    throw error;
  }
}

function absolute(path: string): string {
  return new URL(path, document.baseURI).href;
}
