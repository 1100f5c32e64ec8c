import type { DesktopRequest } from '../../../main/contract/device/desktop.ts';

/** Sends a request to the desktop app's main process. A browser ignores it. */
export function askDesktop(request: DesktopRequest): void {
  window.postMessage({ type: 'ringleaf-desktop-ask', request }, '/');
}
