/** The member's mirrors, kept current while a component shows them. */
import { onDestroy } from 'svelte';
import type { Mirror } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';

export class Mirrors {
  /** `undefined` until the member has answered. */
  all = $state.raw<readonly Mirror[]>();
  readonly #app: App;
  #requests = 0;

  /** Call it while a component initializes. */
  constructor(app: App) {
    this.#app = app;
    onDestroy(app.onReconnect(() => void this.refresh()));
    onDestroy(
      app.onEvent(({ type }) => {
        if (type === 'mirrors' || type === 'team' || type === 'missed') void this.refresh();
      }),
    );
    void this.refresh();
  }

  of(bucket: string): Mirror | undefined {
    return this.all?.find((mirror) => mirror.bucket === bucket);
  }

  async refresh(): Promise<void> {
    const request = (this.#requests += 1);
    const result = await this.#app.client.mirrors({}).catch(() => undefined);
    if (request === this.#requests) this.all = result?.mirrors ?? this.all ?? [];
  }
}
