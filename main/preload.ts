import { contextBridge, ipcRenderer, webUtils } from 'electron';

/**
 * The page gets two constants and no functions or IPC access. Everything else, including the port to the member, is
 * passed with `postMessage`.
 */
contextBridge.exposeInMainWorld('ringleaf', { desktop: true, platform: process.platform });

ipcRenderer.on('ringleaf-port', (event) => {
  window.postMessage({ type: 'ringleaf-port' }, window.location.origin, [...event.ports]);
});

/** Forward the app's state, menu commands, download progress and replies to the page. */
for (const type of [
  'ringleaf-desktop-state',
  'ringleaf-desktop-command',
  'ringleaf-desktop-saving',
  'ringleaf-desktop-saved',
  'ringleaf-desktop-folder',
  'ringleaf-desktop-erased',
]) {
  ipcRenderer.on(type, (_event, detail: unknown) => window.postMessage({ type, detail }, window.location.origin));
}

/** Forward the page's requests. It sends `ringleaf-ready` whenever it needs a new port. */
window.addEventListener('message', (event: MessageEvent<unknown>) => {
  if (event.source !== window) return;
  if (isOfType(event.data, 'ringleaf-ready')) ipcRenderer.send('ringleaf-port-wanted');
  if (isOfType(event.data, 'ringleaf-desktop-ask')) ipcRenderer.send('ringleaf-desktop-ask', event.data.request);
  if (isOfType(event.data, 'ringleaf-paths-wanted')) event.ports[0]?.postMessage(pathsOf(event.data.request));
});

/** The paths of files that the user dropped or picked. A file that the page made itself has the empty path. */
function pathsOf(files: unknown): readonly string[] {
  return Array.isArray(files) ? files.map((file) => (file instanceof File ? webUtils.getPathForFile(file) : '')) : [];
}

function isOfType(data: unknown, type: string): data is { readonly request?: unknown } {
  return typeof data === 'object' && data !== null && 'type' in data && data.type === type;
}
