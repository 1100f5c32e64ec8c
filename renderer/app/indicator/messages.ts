import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('indicator', {
  title: 'Sync, backups and jobs',
  status: 'Status',
  connected: 'Connected',
  notConnected: 'Not connected',
  away: '{ $name } is away',
  catchUp: '{ $name } will catch up',
  checkBackup: 'Check the backup',
  keepEverywhere: 'Keep everything on every device?',
  updateAvailable: 'A newer Ringleaf is available',
  filesAdded: `{ $count ->
    [one] 1 file added
   *[other] { $count } files added
  }`,
  undoing: 'Undoing',
  jobsRunning: '{ $count } jobs are running',
  progress: `{ $total ->
    [0] { $name }…
   *[other] { $name }: { $done } of { $total }
  }`,
});
