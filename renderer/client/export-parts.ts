import type { Api, ExportPart } from '../../main/contract/index.ts';

/** Fetches a started export part by part, each with its bytes. Stops the export once `isStopping` returns true. */
export async function* exportParts(
  api: Pick<Api, 'nextExport' | 'stopExport'>,
  transferId: string,
  isStopping: () => boolean = () => false,
): AsyncGenerator<{ readonly part: ExportPart; readonly piece: Blob }, void> {
  while (!isStopping()) {
    const part = await api.nextExport({ transferId });
    const bytes = part.isBase64 === true ? Uint8Array.from(atob(part.text), (byte) => byte.charCodeAt(0)) : part.text;
    yield { part, piece: new Blob([bytes]) };
    if (part.isDone) return;
  }
  await api.stopExport({ transferId });
}
