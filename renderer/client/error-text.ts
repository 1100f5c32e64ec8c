import type { ApiErrorBody, ErrorCode, Phrase } from '../../main/contract/index.ts';
import { languageTag, translate } from '../../main/shared/i18n/translator.ts';
import { withoutKeyMarks } from '../../main/shared/meaning/rows.ts';
import { visible } from '../../main/shared/visible.ts';
import { formatSize } from '../ui/format/size.ts';
import { t } from './messages.ts';
import { folderName } from './folder-names.ts';

/** Error codes with many possible causes. Only the member's English message identifies the cause. */
const VAGUE_CODES: ReadonlySet<ErrorCode> = new Set([
  'BAD_REQUEST',
  'FORBIDDEN',
  'VALUE_TOO_LARGE',
  'STORE_READ_ONLY',
  'INVITE_REFUSED',
  'CANNOT_LISTEN',
  'KEYCHAIN_UNAVAILABLE',
  'INTERNAL',
]);

/** Describes an error of the member in the window's language. */
export function errorText({ code, message, phrase }: ApiErrorBody): string {
  const plain = phrase === undefined ? invalidNameText(message) : plainText(phrase);
  if (plain !== undefined) return plain;
  if (phrase !== undefined) return visible(withoutKeyMarks(translate(withFolderName(phrase))));
  if (languageTag() === 'en') return visible(withoutKeyMarks(message));
  return VAGUE_CODES.has(code) ? `${t(code)} ${visible(withoutKeyMarks(message))}` : t(code);
}

/** The window's own words for the errors that the member words for programs. */
function plainText({ catalog, id, values }: Phrase): string | undefined {
  if (catalog !== 'memberErrors') return undefined;
  switch (id) {
    case 'malformedName':
    case 'controlCharacterInName':
      return t('nameHasControl');
    case 'nameLength':
      return t('nameOutOfBounds', { max: Number(values['max']) });
    case 'tooLarge':
    case 'fileTooLarge':
      return t('itemTooLarge', { size: formatSize(Number(values['max'])) });
    case 'malformedValue':
      return t('textDamaged');
    case 'notARecord':
      return t('notARow');
    case 'partitionsUnreachable':
      return t('itemsOffline');
    case 'expiryWithLww':
    case 'lwwWithExpiry':
      return t('expiryNeedsConflicts');
    default:
      return undefined;
  }
}

/** The member rejects the name of a person, a device, a team or a folder without a phrase. */
function invalidNameText(message: string): string | undefined {
  const max = /^\w+: 1 to (\d+) bytes of UTF-8 /.exec(message)?.[1];
  return max === undefined ? undefined : t('nameInvalid', { max: Number(max) });
}

/** The member names a folder by its bucket, in quotes. In English, the window shows the member's own sentence. */
function withFolderName(phrase: Phrase): Phrase {
  const field = phrase.id === 'fileExceedsQuota' ? 'folder' : 'bucket';
  const bucket = phrase.values[field];
  if (typeof bucket !== 'string') return phrase;
  const name = folderName(bucket);
  const text = phrase.text.replace(`“${bucket}”`, () => `“${name}”`).replace(`"${bucket}"`, () => `"${name}"`);
  return { ...phrase, text, values: { ...phrase.values, [field]: name } };
}
