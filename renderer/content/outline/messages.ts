import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('outline', {
  panel: 'Outline and links',
  outline: 'Outline',
  noHeadings: 'This note has no headings.',
  linksHere: 'Links here',
  linksLoading: 'Looking for links…',
  linksFailed: 'The links could not be read. { $reason }',
  noLinks: 'Nothing on this device links here.',
});
