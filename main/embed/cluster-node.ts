/** One member of a cluster, across its restarts. */
import type { Downtime } from '../client/embedder.ts';
import type { StoreClient } from '../client/index.ts';
import type { ClusterMember } from './cluster-types.ts';
import { closeAfterWrites, connectTo } from './member-client.ts';
import { MemberProcess } from './member-process.ts';
import type { MemberOptions } from './member-types.ts';
import { toFlags } from './options.ts';

type NodeOptions = Omit<MemberOptions, 'passphrase'> & { readonly name: string };

export class ClusterNode {
  readonly name: string;
  /** Members reach each other if their groups are equal. */
  group = '';
  /** The result of the last `checkTeam`. The cluster does not wait for a member outside its team. */
  isInTeam = true;
  /** Set if the last run ended without `stop`. */
  crash: Error | undefined;
  readonly #options: NodeOptions;
  readonly #temporaryDir: string | undefined;
  #process: MemberProcess | undefined;
  #client: StoreClient | undefined;
  #member: ClusterMember | undefined;

  constructor(options: NodeOptions, temporaryDir: string | undefined) {
    this.name = options.name;
    this.#options = options;
    this.#temporaryDir = temporaryDir;
  }

  /** The program's view. It is updated in place, so that references stay valid after a restart. */
  get member(): ClusterMember {
    if (this.#member === undefined) throw new Error(`${this.name} has not started.`);
    return this.#member;
  }

  get process(): MemberProcess {
    if (this.#process === undefined) throw new Error(`${this.name} has not started.`);
    return this.#process;
  }

  get isRunning(): boolean {
    return this.#member?.state === 'running';
  }

  /** @param invite Is called if the folder has no team. */
  async start(blocked: readonly string[], invite?: () => Promise<string>): Promise<void> {
    const { onLog, logLevel, ...start } = this.#options;
    const child = new MemberProcess({ onLog, logLevel }, this.#temporaryDir);
    this.#process = child;
    this.crash = undefined;
    this.#setState('starting');
    void child.exited.then((crash) => this.#onExit(crash));
    try {
      // With this option, a restart after a removal would create a second team.
      const createTeam = this.#member === undefined ? start.createTeam : undefined;
      const flags = toFlags({ ...start, createTeam, http: '127.0.0.1:0' });
      const { hasTeam } = await child.call('open', { flags, passphrase: undefined, blocked });
      if (!hasTeam && invite !== undefined) await child.call('join', await invite());
      const details = await child.call('details');
      const { http, ui } = details;
      if (http === null || ui === null) throw new Error(`${this.name} does not serve HTTP.`);
      this.#client ??= await connectTo(
        () => this.#member ?? details,
        () => this.#explainDowntime(),
      );
      const current: ClusterMember = { ...details, http, ui, name: this.name, state: 'running', client: this.#client };
      this.#member = Object.assign(this.#member ?? {}, current);
    } catch (error) {
      await child.stop();
      throw error;
    }
  }

  async checkTeam(): Promise<void> {
    const { teamId, memberId } = this.member;
    this.isInTeam = await this.process.call('isInTeam', { teamId, memberId });
  }

  async stop(): Promise<void> {
    this.#setState('stopping');
    await this.#process?.stop();
    this.#onExit(undefined);
  }

  async closeClientAfterWrites(): Promise<void> {
    if (this.isRunning) await closeAfterWrites(this.member.client);
    else this.#client?.close();
  }

  close(): Promise<void> {
    this.#client?.close();
    return this.stop();
  }

  #explainDowntime(): Downtime | undefined {
    if (this.#member?.state !== 'stopped') return undefined;
    const reason = this.crash?.message ?? 'The member is stopped.';
    return { message: `${this.name}: ${reason}\nStart it with cluster.restart().`, isCrash: this.crash !== undefined };
  }

  #onExit(crash: Error | undefined): void {
    this.crash = crash;
    this.#setState('stopped');
  }

  #setState(state: ClusterMember['state']): void {
    if (this.#member !== undefined) Object.assign(this.#member, { state });
  }
}
