import type { Translation } from '../i18n/translator.ts';
import type { t } from './imports.ts';

export default {
  imports: { tooLargeToRead: '{ $name } ist größer als { $mib } MiB und lässt sich nicht umwandeln.' },
} satisfies Translation<typeof t>;
