import type { LocalTeam, TeamCopy } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { errorText } from '../../client/error-text.ts';
import { t } from './messages.ts';

export function targetTitle({ team, teamName }: TeamCopy, teams: readonly LocalTeam[]): string {
  return visible(teams.find(({ id }) => id === team)?.title ?? teamName);
}

/** Describes a copy that has ended. */
export function copyOutcomeText(copy: TeamCopy, teams: readonly LocalTeam[]): string {
  const { state, move, written, unchanged, removed, kept, failed, error } = copy;
  const [team, copied] = [targetTitle(copy, teams), written + unchanged];
  if (error !== undefined) return errorText(error);
  // Only an undo fails without an error.
  if (state === 'failed') return t('partlyUndone');
  if (state === 'undone') return kept === 0 ? t('undone') : t('keptThere', { team, count: kept });
  if (state === 'stopped') return t('stopped', { team, count: written });
  if (failed > 0 && copied === 0) return t('nothingCopied', { team });
  const result = move && removed > 0 ? t('moved', { team, count: removed }) : t('copied', { team, count: copied });
  return failed > 0 ? `${t('partlyFailed')} ${result}` : result;
}
