/** Hands files to the system's programs. */
import { extname, join, relative, sep } from 'node:path';
import { EDITING_DIR } from '../shared/editing.ts';

/** Documents, images, audio and video. Other files could be executable, so they are only revealed in their folder. */
const OPENED = new Set(
  '.avif .bmp .csv .doc .docx .flac .gif .heic .jpeg .jpg .json .log .m4a .markdown .md .mkv .mov .mp3 .mp4 .odp .ods .odt .ogg .opus .pdf .png .ppt .pptx .rtf .svg .tif .tiff .tsv .txt .wav .webm .webp .xls .xlsx .xml .yaml .yml'.split(
    ' ',
  ),
);

export interface Programs {
  /** Starts the program. @returns the error message, or an empty string. */
  readonly open: (path: string) => Promise<string>;
  readonly showInFolder: (path: string) => void;
}

export async function openWithProgram(path: string, { open, showInFolder }: Programs): Promise<void> {
  if (!OPENED.has(extname(path).toLowerCase()) || (await open(path)) !== '') showInFolder(path);
}

/** Whether a path from the page names a working copy. A colon would name a hidden stream of the file on Windows. */
export function isWorkingCopy(path: string, dataDir: string): boolean {
  const [folder = '', file = '', ...deeper] = relative(join(dataDir, EDITING_DIR), path).split(sep);
  return /^[\da-f]+$/.test(folder) && file !== '' && deeper.length === 0 && (sep === '/' || !file.includes(':'));
}
