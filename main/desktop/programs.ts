/** Hands files to the system's programs. */
import { spawn } from 'node:child_process';
import { dirname, extname, join, relative, sep } from 'node:path';
import { EDITING_DIR } from '../shared/editing.ts';

/** Any other file could be executable, so it is only revealed in its folder. */
const OPENED = new Set(
  Object.values({
    documents: '.doc .docx .odp .ods .odt .pdf .ppt .pptx .rtf .xls .xlsx',
    text: '.csv .json .log .markdown .md .tsv .txt .xml .yaml .yml',
    images: '.avif .bmp .gif .heic .jpeg .jpg .png .psb .psd .svg .tif .tiff .webp .xcf',
    drawings: '.ai .dwg .dxf .ifc .iges .igs .indd .odg .skp .step .stp .vsdx',
    media: '.flac .m4a .mkv .mov .mp3 .mp4 .ogg .opus .wav .webm',
  }).flatMap((extensions) => extensions.split(' ')),
);

export interface Programs {
  /** Starts the program. @returns the error message, or an empty string, possibly only once the program has exited. */
  readonly open: (path: string) => Promise<string>;
  readonly showInFolder: (path: string) => void;
}

export async function openWithProgram(path: string, { open, showInFolder }: Programs): Promise<void> {
  if (!OPENED.has(extname(path).toLowerCase()) || (await open(path)) !== '') showInFolder(path);
}

/** Opens a file or folder on Linux, where `shell.openPath` reports success even if no program opens the file. */
export function xdgOpen(path: string): Promise<string> {
  const child = spawn('xdg-open', [path], {
    cwd: dirname(path),
    // This tells mailcap that there is no terminal.
    env: { ...process.env, MM_NOTTTY: '1' },
    detached: true,
    stdio: 'ignore',
  });
  child.unref();
  return new Promise((resolve) => {
    child.once('error', ({ message }) => resolve(message));
    child.once('exit', (code) => resolve(code === null || code === 0 ? '' : `xdg-open: ${code}`));
  });
}

/** Whether a path from the page names a working copy. A colon would name a hidden stream of the file on Windows. */
export function isWorkingCopy(path: string, dataDir: string): boolean {
  const [folder = '', file = '', ...deeper] = relative(join(dataDir, EDITING_DIR), path).split(sep);
  return /^[\da-f]+$/.test(folder) && file !== '' && deeper.length === 0 && (sep === '/' || !file.includes(':'));
}
