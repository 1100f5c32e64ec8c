import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('autoValues', {
  default: 'Default for new rows',
  empty: 'Empty',
  unchanged: 'Stays as it is',
  today: 'Today',
  me: 'Me (whoever does it)',
  ticked: 'Ticked',
  notTicked: 'Not ticked',
  onDone: 'Done also sets',
  endsRepeat: 'After Done, “{ $label }” has a value that stops the reminder for the next date.',
});
