/** The name of a working copy's file. */
import { startOf, WINDOWS_DEVICE } from '../../base/disk/paths.ts';
import { extensionOfType, splitExtension } from '../../base/formats/name-type.ts';
import { plainFileName } from '../../shared/meaning/rows.ts';

/** Characters that Windows forbids, and invisible ones that could disguise an extension. */
const FORBIDDEN = /[<>:"/\\|?*\p{Cc}\p{Bidi_Control}]/gu;
/** Leaves room for a lock file's affixes, and for the folder within the 218 characters that Excel accepts. */
const STEM_BYTES_MAX = 120;

/** Maps a key to a file name that every system accepts and that stays inside its folder. */
export function workingCopyFileName(key: string, contentType: string): string {
  const title = plainFileName(key).replace(FORBIDDEN, '_');
  const [stem, extension] = splitExtension(title.replace(/[. ]+$/, ''));
  const name =
    (startOf(stem, STEM_BYTES_MAX).replace(/[. ]+$/, '') || '_') + (extension || extensionOfType(contentType));
  return WINDOWS_DEVICE.test(name) ? `_${name}` : name;
}
