/** The names in a working copy's folder: the copy itself, lock files, and the temporary files of programs. */
import { startOf, WINDOWS_DEVICE } from '../../base/disk/paths.ts';
import { extensionOfType, splitExtension } from '../../base/formats/name-type.ts';

/** Characters that Windows forbids, and invisible ones that could disguise an extension. */
const FORBIDDEN = /[<>:"/\\|?*\p{Cc}\p{Bidi_Control}]/gu;
/** Leaves room for a lock file's affixes, and for the folder within the 218 characters that Excel accepts. */
const STEM_BYTES_MAX = 120;

/** Lock files and the metadata of file managers. They hold nobody's work. */
const DISPOSABLE = /^(?:~\$.*|\.~lock\..*|\.DS_Store|Thumbs\.db|desktop\.ini)$/i;
/** Hidden files, backups and the intermediate files of a save. Excel names its own with eight hex digits. */
const TEMPORARY = /^[.~]|~$|^#.*#$|\.(?:tmp|temp|bak|swp|lck|lock|part|dwl2?)$|\.sb-[\w-]+$|^[\dA-F]{8}$/i;

/** Maps a key to a file name that every system accepts and that stays inside its folder. */
export function fileNameOf(key: string, contentType: string): string {
  const title = key.slice(key.lastIndexOf('/') + 1).replace(FORBIDDEN, '_');
  const [stem, extension] = splitExtension(title.replace(/[. ]+$/, ''));
  const name =
    (startOf(stem, STEM_BYTES_MAX).replace(/[. ]+$/, '') || '_') + (extension || extensionOfType(contentType));
  return WINDOWS_DEVICE.test(name) ? `_${name}` : name;
}

export function isDisposable(name: string): boolean {
  return DISPOSABLE.test(name);
}

/** Whether a user saved this file beside a working copy, as opposed to a program for its own purposes. */
export function isDocument(name: string): boolean {
  return !isDisposable(name) && !TEMPORARY.test(name);
}

/** The lock files of LibreOffice, Vim and Microsoft Office. Word drops up to two letters from a long name. */
export function lockNamesOf(name: string): readonly string[] {
  return [`.~lock.${name}#`, `.${name}.swp`, ...[0, 1, 2].map((dropped) => `~$${name.slice(dropped)}`)];
}
