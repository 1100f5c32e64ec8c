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

/** The member's text for a refusing disk, with the system's error. It ends any text that contains it. */
const DISK_REFUSAL = /the disk refuses writes(?:: .*)?$/s;
const DISK_FULL = /ENOSPC|EDQUOT|No space left|not enough space/;

/** Describes an error of the member in the window's language, in whole sentences. */
export function errorText({ code, message, phrase }: ApiErrorBody): string {
  const plain = phrase === undefined ? invalidNameText(message) : plainText(phrase);
  if (plain !== undefined) return plain;
  if (phrase !== undefined) return failureText(withFolderName(phrase));
  if (languageTag() === 'en' || DISK_REFUSAL.exec(message)?.index === 0) return failureText(message);
  return VAGUE_CODES.has(code) ? `${t(code)} ${failureText(message)}` : t(code);
}

/** Like `errorText`, for a failure that the member reports without a code. */
export function failureText(failure: Phrase | string): string {
  const english = typeof failure === 'string' ? failure : failure.text;
  const text = typeof failure === 'string' || DISK_REFUSAL.exec(english)?.index === 0 ? english : translate(failure);
  const worded = text.replace(DISK_REFUSAL, (refusal) => t(DISK_FULL.test(refusal) ? 'diskFull' : 'diskFailed'));
  const shown = visible(withoutKeyMarks(worded));
  // Any other phrase may begin with a name, which keeps its spelling.
  return typeof failure === 'string' || failure.values['reason'] === english ? asSentence(shown) : withFullStop(shown);
}

/** Completes a clause that was written for programs. A leading identifier, as in "zone: …", keeps its spelling. */
export function asSentence(text: string): string {
  return withFullStop(text.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase()));
}

function withFullStop(text: string): string {
  return /(?:^|[.!?…]["”“]?)$/.test(text) ? text : `${text}.`;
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
