/**
 * Reads and writes of many records for somebody at a window. While others are away this device is enough, as it is for
 * what is typed: it hands its writes over when they are back. Programs get the refusal instead.
 */
import { randomUUID } from 'node:crypto';
import type { Command, ExportOutcome, HistoryOutcome, Outcome, ReadOutcome } from '../../p2p/index.ts';
import type { Engine } from './engine.ts';
import { expect } from './answers.ts';
import type { KeyName } from '../contract/index.ts';
import { executePatiently } from './backoff.ts';

/** For so long nobody waits for others again, who may just be busy: a wait for each of thousands of rows would be hours. */
const ALONE_MS = 5_000;

export class Reach {
  readonly #engine: Pick<Engine, 'execute'>;
  readonly #isHereEnough: boolean;
  #aloneUntilMs = Number.NEGATIVE_INFINITY;

  constructor(engine: Pick<Engine, 'execute'>, isHereEnough: boolean) {
    [this.#engine, this.#isHereEnough] = [engine, isHereEnough];
  }

  async read(name: KeyName): Promise<ReadOutcome> {
    const get: Command = { kind: 'get', ...name, acceptsMiss: true };
    return expect(await this.#orHere(get, { ...get, r: 'one' }), 'read');
  }

  /** All of a key, as a backup has it. */
  async export(name: KeyName): Promise<ExportOutcome> {
    const whole: Command = { kind: 'export', ...name };
    return expect(await this.#orHere(whole, { ...whole, acceptsStale: true }), 'exported');
  }

  /** Also of versions beyond the number that the bucket keeps. */
  async history(name: KeyName): Promise<HistoryOutcome> {
    const history: Command = { kind: 'history', ...name, withOlder: true };
    return expect(await this.#orHere(history, { ...history, r: 'one' }), 'history');
  }

  /** @returns the context that covers what is there then. */
  async write(put: Omit<Extract<Command, { readonly kind: 'put' }>, 'kind' | 'w'>): Promise<string> {
    // One write, also where the first try has reached somebody.
    const write: Command = { kind: 'put', ...(this.#isHereEnough && { writeId: randomUUID() }), ...put };
    return expect(await this.#orHere(write, { ...write, w: 'any' }), 'written').context;
  }

  async #orHere(command: Command, here: Command): Promise<Outcome> {
    if (performance.now() >= this.#aloneUntilMs) {
      const outcome = await executePatiently(this.#engine, command);
      if (outcome.kind !== 'unreachable' || !this.#isHereEnough) return outcome;
      this.#aloneUntilMs = performance.now() + ALONE_MS;
    }
    return executePatiently(this.#engine, here);
  }
}
