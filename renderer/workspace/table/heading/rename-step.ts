/** One undo step for a column dialog that renames choices: the member's job, and then the dialog's other changes. */
import type { Api, Job, Params } from '../../../../main/contract/index.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { errorText } from '../../../client/error-text.ts';
import { followJob, type JobEvents } from '../../../client/follow-job.ts';
import type { RecordStep, StepResult } from '../../history/deletion/deleted-records.ts';
import { failure, type StepTable } from './column-step.ts';
import { t } from './messages.ts';

export type RenamePorts = JobEvents & { readonly client: Pick<Api, 'renameChoices' | 'undoJob'> };

export class RenameStep implements RecordStep {
  readonly #ports: RenamePorts;
  readonly #table: StepTable;
  readonly #request: Params<'renameChoices'>;
  readonly #rest: RecordStep | undefined;
  /** The job, while its rename is in effect. */
  #job: Job | undefined;
  #running: Promise<unknown> = Promise.resolve();

  constructor(ports: RenamePorts, table: StepTable, request: Params<'renameChoices'>, rest?: RecordStep) {
    this.#ports = ports;
    this.#table = table;
    this.#request = request;
    this.#rest = rest;
  }

  get job(): Job | undefined {
    return this.#job;
  }

  get label(): string {
    const { renames } = this.#request;
    const { from = '', to = '' } = renames[0] ?? {};
    return t('choicesRenamed', { count: renames.length, from: visible(from), to: visible(to) });
  }

  /** The result has no `step` if nothing was renamed. */
  redo(): Promise<StepResult> {
    const result = this.#apply().catch(failure);
    this.#running = result;
    return result;
  }

  async undo(): Promise<StepResult | null> {
    await this.#running;
    if (this.#job === undefined) return null;
    const rest = await this.#rest?.undo();
    if (rest && rest.tone !== 'success') return rest;
    try {
      const job = await this.#follow(await this.#ports.client.undoJob({ id: this.#job.id }));
      this.#job = undefined;
      return problemOf(job) ?? { tone: 'success', text: t('undone') };
    } catch (error) {
      return failure(error);
    }
  }

  async #apply(): Promise<StepResult> {
    const job = await this.#follow(await this.#ports.client.renameChoices(this.#request));
    this.#job = job;
    const rest = await this.#rest?.redo();
    const problem = rest && rest.step === undefined ? rest : problemOf(job);
    return { tone: 'success', text: this.label, ...problem, step: this };
  }

  /** @throws If the job ends without renaming. */
  async #follow({ id }: Job): Promise<Job> {
    const job = await followJob(this.#ports, id);
    if (!job.canUndo) throw new Error(job.error ? errorText(job.error) : t('renameStopped'));
    // An empty change fetches the columns, on which the next step builds.
    await this.#table.schema.change([]);
    return job;
  }
}

function problemOf({ error, failures }: Job): StepResult | undefined {
  const cause = error ?? failures[0];
  return cause && { tone: 'info', text: t('rowsNotRenamed', { reason: errorText(cause) }) };
}
