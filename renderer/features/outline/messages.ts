import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('outline', {
  panel: 'Outline and links',
  outline: 'Outline',
  noHeadings: 'This note has no headings.',
});
