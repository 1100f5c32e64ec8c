/** Errors of importing files. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('imports', {
  tooLargeToRead: '{ $name } is larger than { $mib } MiB, and cannot be converted.',
  notEnex: '{ $name } is no export of Evernote.',
  enexTruncated: '{ $name } is truncated: it ends too early, as after an incomplete download. Export it again.',
  documentDamaged: '{ $name } is damaged, or is no Word document.',
  documentProtected:
    '{ $name } is protected by a password, or is from Word 2003 or older: save it as DOCX without one.',
  documentTooLarge: 'Unpacked, { $name } is too large: its text has more than { $mib } MiB or { $elements } elements.',
});
