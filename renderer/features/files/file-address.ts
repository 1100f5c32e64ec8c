/** Where the system's own parts get a file by themselves, as it comes: a download to the disk, a film that plays. */
import type { FileLinkParts } from '../../../main/contract/desktop.ts';
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import { isCode, type Client } from '../../client/client.ts';

/** `null`: not on a phone. @throws CallError when the member cannot be asked now. */
export async function fileAddress(
  client: Pick<Client, 'linkFile'>,
  name: KeyName,
  { dot, file }: Pick<Sibling, 'dot' | 'file'>,
): Promise<string | null> {
  if (file === undefined) return null;
  if (window.ringleaf?.desktop === true) {
    // The shell reads it through its own line to the member.
    const parts: FileLinkParts = { ...name, dot, ...file };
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
