/** Follows the copies to other teams, which run in the member. */
import type { TeamCopy } from '../../../main/contract/index.ts';
import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { displayMessageOf } from '../../client/client.ts';
import { errorText } from '../../client/error-text.ts';
import { followJob, type JobEvents } from '../../client/follow-job.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { copyOutcomeText } from './copy-text.ts';
import { t } from './messages.ts';

export { isCopyRunning as isRunning } from '../../../main/shared/jobs.ts';

/** Shows the end of a copy that no dialog follows, and offers its undo. */
export function notifyWhenCopyEnds(app: JobEvents & Pick<App, 'moves' | 'otherTeams'>, running: TeamCopy): void {
  const onError = (error: unknown): void => notify('error', displayMessageOf(error));
  followJob<'copy'>(app, running.id).then(({ details: copy }) => {
    const [failure] = copy.failures;
    const rest = failure && [t('staying', { count: copy.failed }), visibleTitle(failure.key), errorText(failure)];
    const undo = (): void => void app.moves.undoJob(copy.id);
    notify(
      copy.error === undefined && failure === undefined ? 'success' : 'error',
      [copyOutcomeText(copy, app.otherTeams), ...(rest ?? [])].join(' '),
      copy.state === 'undone' ? undefined : { label: t('undo'), onClick: undo },
    );
  }, onError);
}
