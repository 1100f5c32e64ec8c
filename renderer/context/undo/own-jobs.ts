/** Recognizes the jobs that this window starts. Events cannot, because they also report the jobs of scripts. */
import type { Answer } from '../../client/client.ts';

/** The job that a call has started. `needsStep` is false if the caller adds an undo step itself, or there is no undo. */
export function jobStartedBy(answer: Answer): { readonly id: string; readonly needsStep: boolean } | undefined {
  switch (answer.call) {
    case 'runFileImport':
    case 'runRestore':
    case 'runBackupRestore':
    case 'runTeamCopy':
    case 'duplicateFolder':
      return { id: answer.result.id, needsStep: true };
    case 'keepBoth':
      return { id: answer.result.job, needsStep: true };
    case 'openSheetImport':
      return { id: answer.result.id, needsStep: !answer.params.dryRun };
    case 'startTableChange': {
      const { more, records } = answer.params;
      return { id: answer.result.id, needsStep: more !== true && records.some((record) => 'merge' in record) };
    }
    case 'startMove':
    case 'startDeletion':
    case 'renameChoices':
    case 'startFolderExport':
      return { id: answer.result.id, needsStep: false };
    default:
      return undefined;
  }
}
