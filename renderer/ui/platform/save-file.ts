/** Saves files through the desktop app, which shows a dialog and reports the result, or as a browser download. */
import type { FileSaved, FileSaving } from '../../../main/contract/device/desktop.ts';
import { askDesktop } from './ask-desktop.ts';
import { blobUrl } from './blob-url.ts';

/** `given` means that a browser took the download. Browsers do not report the result. */
export type SaveOutcome = { readonly outcome: 'given' } | Omit<FileSaved, 'url'>;

export interface SaveOptions {
  /** Receives the number of bytes written. Only the desktop app reports it. */
  readonly onProgress?: (bytes: number) => void;
  readonly signal?: AbortSignal;
}

const REVOKE_AFTER_MS = 10_000;

/** @param file The contents, or a URL to fetch them from. */
export async function saveFile(name: string, file: Blob | string, saving: SaveOptions = {}): Promise<SaveOutcome> {
  return download(urlOf(file), name, saving);
}

/** Opens a read-only copy with the system's default program. Works only in the desktop app. */
export async function openInDefaultProgram(
  name: string,
  file: Blob | string,
  saving: SaveOptions = {},
): Promise<SaveOutcome> {
  const url = urlOf(file);
  const acknowledged = nextMessage('ringleaf-desktop-state');
  askDesktop({ type: 'open-file', url });
  await acknowledged;
  return download(url, name, saving);
}

/** Opens a working copy with the system's default program, or shows it in its folder. Works only in the desktop app. */
export function launchCopy(path: string, action: 'open' | 'show'): void {
  askDesktop({ type: 'working-copy', path, action });
}

function urlOf(file: Blob | string): string {
  return typeof file === 'string' ? file : blobUrl(file);
}

async function download(url: string, name: string, saving: SaveOptions): Promise<SaveOutcome> {
  const saved = window.ringleaf?.desktop === true ? desktopResult(url, saving) : null;
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  if (saved === null) {
    setTimeout(() => URL.revokeObjectURL(url), REVOKE_AFTER_MS);
    return { outcome: 'given' };
  }
  const { url: _url, ...outcome } = await saved;
  URL.revokeObjectURL(url);
  return outcome;
}

/** Resolves on the desktop app's next message of this type. */
function nextMessage(type: string): Promise<void> {
  return new Promise((resolve) => {
    const listen = ({ source, data }: MessageEvent<unknown>): void => {
      if (source !== window || typeof data !== 'object' || data === null || !('type' in data) || data.type !== type)
        return;
      window.removeEventListener('message', listen);
      resolve();
    };
    window.addEventListener('message', listen);
  });
}

/** Waits for the desktop app's result for the file at this URL. */
function desktopResult(url: string, { onProgress, signal }: SaveOptions): Promise<FileSaved> {
  return new Promise((resolve) => {
    const stop = (): void => askDesktop({ type: 'stop-file', url });
    const listen = ({ source, data }: MessageEvent<unknown>): void => {
      if (source !== window || !isFileMessage(data) || data.detail.url !== url) return;
      if (data.type === 'ringleaf-desktop-saving') return onProgress?.(data.detail.bytes);
      window.removeEventListener('message', listen);
      signal?.removeEventListener('abort', stop);
      resolve(data.detail);
    };
    window.addEventListener('message', listen);
    signal?.addEventListener('abort', stop);
  });
}

type FileMessage =
  | { readonly type: 'ringleaf-desktop-saving'; readonly detail: FileSaving }
  | { readonly type: 'ringleaf-desktop-saved'; readonly detail: FileSaved };

function isFileMessage(data: unknown): data is FileMessage {
  return (
    typeof data === 'object' &&
    data !== null &&
    'type' in data &&
    (data.type === 'ringleaf-desktop-saving' || data.type === 'ringleaf-desktop-saved')
  );
}
