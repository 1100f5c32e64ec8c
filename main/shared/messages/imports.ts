/** Errors of importing files. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('imports', {
  tooLargeToRead: '{ $name } is larger than { $mib } MiB, and cannot be converted.',
});
