import { spawn } from 'node:child_process';

/** Opens a URL in the system's default browser. */
export function openBrowser(url: string, onFailure?: () => void): void {
  const [command, ...args] =
    process.platform === 'win32'
      ? ['rundll32', 'url.dll,FileProtocolHandler', url]
      : [process.platform === 'darwin' ? 'open' : 'xdg-open', url];
  const child = spawn(command, args, { stdio: 'ignore', detached: true });
  child.on('error', () => onFailure?.());
  // Without a display, the opener starts but exits with an error.
  child.on('exit', (code) => code !== 0 && onFailure?.());
  child.unref();
}
