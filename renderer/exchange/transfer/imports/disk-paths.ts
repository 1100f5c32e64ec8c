/** Asks the desktop app where dropped or picked files are, so that the member reads them without an upload. */
import type { Picked } from '../../../context/overlays.svelte.ts';

/** Returns `null` if an item is not on disk, such as a pasted picture. */
export async function requestDiskPaths(items: readonly Picked[]): Promise<readonly string[] | null> {
  const files = items.map(({ file, folder }) => (folder === undefined || 'createReader' in folder ? file : folder[0]));
  const { port1, port2 } = new MessageChannel();
  const found = await new Promise<readonly string[]>((resolve) => {
    port1.addEventListener('message', ({ data }: MessageEvent<readonly string[]>) => resolve(data));
    port1.start();
    window.postMessage({ type: 'ringleaf-paths-wanted', request: files }, '/', [port2]);
  });
  port1.close();
  const paths = items.map(({ name, file }, index) => {
    const path = found[index] ?? '';
    if (file !== undefined) return path;
    // A picked folder is known only by a file in it.
    const below = files[index]?.webkitRelativePath.slice(name.length) ?? '';
    return below !== '' && path.replaceAll('\\', '/').endsWith(below) ? path.slice(0, -below.length) : '';
  });
  return paths.includes('') ? null : paths;
}
