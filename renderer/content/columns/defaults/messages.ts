import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('autoValues', {
  default: 'Default value',
  empty: 'Empty',
  unchanged: 'No change',
  today: 'Today',
  me: 'Current user',
  ticked: 'Checked',
  notTicked: 'Unchecked',
  onDone: 'When marked as done, set',
  endsRepeat: 'This value for “{ $label }” turns off the next reminder.',
});
