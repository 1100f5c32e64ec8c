/** The phases of the file benchmark. Each measures one pair and returns rows for the table. */
import { createHash, randomBytes, randomFillSync } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Pair } from './pair.ts';
import { latencyDuring, type Latency } from './people.ts';
import type { RingleafPair } from './ringleaf-pair.ts';
import { cpuSeconds, memoryOf, untilSettled, usageOf, type Usage } from './usage.ts';

const MEBIBYTE = 1_024 * 1_024;
const EDIT_BYTES = 1_024;
/** The crash happens with this many files stored. */
const CRASH_FILES = 8;
const MEMORY_AFTER_MS = 60_000;
const QUIET_MS = 10_000;
/** A member opens its search index ten seconds after its start, which is no cost of a file. */
const STARTED_AFTER_MS = 12_000;

export interface Row {
  readonly label: string;
  readonly value: number;
  /** The highest value that Ringleaf should have, or the highest multiple of Syncthing's value. */
  readonly mark?: { readonly most: number } | { readonly times: number };
}

export const PHASES = ['new', 'edit', 'memory', 'read', 'latency', 'crash'] as const;
export type Phase = (typeof PHASES)[number];

export class Phases {
  readonly #pair: Pair | RingleafPair;
  readonly #source: string;
  readonly #bytes: number;
  #files = 0;
  #restedMs = performance.now();

  /** @param source The path at which the file to send is generated. */
  constructor(pair: Pair | RingleafPair, source: string, mebibytes: number) {
    this.#pair = pair;
    this.#source = source;
    this.#bytes = mebibytes * MEBIBYTE;
  }

  /** Shares a tiny file, and waits for the work that follows any start. */
  async warmUp(): Promise<void> {
    await writeFile(this.#source, randomBytes(EDIT_BYTES));
    const transfer = await this.#pair.save('tiny', this.#source);
    await transfer();
    await sleep(STARTED_AFTER_MS);
  }

  async new(): Promise<readonly Row[]> {
    const usage = await usageOf(this.#pair, await this.#saveNew());
    this.#restedMs = performance.now();
    const perByte = usage.writtenBytes / this.#pair.copiesWritten / this.#bytes;
    return [
      { label: 'new file: CPU time, s', value: usage.cpuSeconds, mark: { times: 2 } },
      { label: 'new file: bytes written for each byte of a copy', value: perByte, mark: { most: 1.1 } },
      ...transferRows('new file', usage),
    ];
  }

  async edit(): Promise<readonly Row[]> {
    await this.#haveFiles(1);
    return [
      ...(await this.#edit('1 KiB changed', Math.floor(this.#bytes / 2), EDIT_BYTES)),
      ...(await this.#edit('1 KiB inserted', Math.floor(this.#bytes / 3), 0)),
    ];
  }

  async memory(): Promise<readonly Row[]> {
    await this.#haveFiles(1);
    return this.#memoryRows('a transfer', this.#pair.pids());
  }

  /** Also verifies the second device's copy. Syncthing takes no part in reading a file. */
  async read(): Promise<readonly Row[]> {
    await this.#haveFiles(1);
    const usage = await usageOf(this.#pair, () => this.#verify());
    return 'members' in this.#pair ? [{ label: 'reading the file: CPU time, s', value: usage.cpuSeconds }] : [];
  }

  async latency(): Promise<readonly Row[]> {
    if (!('members' in this.#pair)) return [];
    const members = this.#pair.members();
    const transfer = await this.#saveNew();
    await untilSettled(this.#pair);
    const quiet = await latencyDuring(members, () => sleep(QUIET_MS));
    const busy = await latencyDuring(members, transfer);
    return [
      ...latencyRows('requests at rest', quiet),
      ...latencyRows('requests during a new file', busy),
      { label: 'the new file meanwhile: elapsed, s', value: busy.seconds },
    ];
  }

  async crash(): Promise<readonly Row[]> {
    await this.#haveFiles(CRASH_FILES);
    await this.#pair.crash();
    await untilSettled(this.#pair);
    this.#restedMs = performance.now();
    const restarted = this.#pair.pids().slice(1);
    const label = `start after kill -9 with ${(this.#files * this.#bytes) / MEBIBYTE} MiB: CPU time, s`;
    const start = { label, value: cpuSeconds(restarted), mark: { most: 1 } };
    const memory = await this.#memoryRows('that start', restarted);
    const minute = { label: 'the first minute of that start: CPU time, s', value: cpuSeconds(restarted) };
    await this.#verify();
    return [start, minute, ...memory];
  }

  get #name(): string {
    return `file-${this.#files}`;
  }

  async #saveNew(): Promise<() => Promise<void>> {
    this.#files += 1;
    await writeFile(this.#source, randomFillSync(Buffer.allocUnsafe(this.#bytes)));
    return this.#pair.save(this.#name, this.#source);
  }

  async #haveFiles(count: number): Promise<void> {
    while (this.#files < count) {
      const transfer = await this.#saveNew();
      await transfer();
      this.#restedMs = performance.now();
    }
  }

  async #edit(label: string, at: number, replacedBytes: number): Promise<readonly Row[]> {
    const old = await readFile(this.#source);
    await writeFile(this.#source, [old.subarray(0, at), randomBytes(EDIT_BYTES), old.subarray(at + replacedBytes)]);
    const usage = await usageOf(this.#pair, await this.#pair.save(this.#name, this.#source));
    this.#restedMs = performance.now();
    return [
      { label: `${label}: CPU time, s`, value: usage.cpuSeconds, mark: { times: 1 } },
      ...transferRows(label, usage, { mark: { most: 2 } }),
    ];
  }

  async #memoryRows(after: string, pids: readonly number[]): Promise<readonly Row[]> {
    await sleep(Math.max(0, this.#restedMs + MEMORY_AFTER_MS - performance.now()));
    const all = pids.map(memoryOf);
    const mark = { most: 120 };
    const most = (field: 'residentBytes' | 'ownBytes'): number => Math.max(...all.map((one) => one[field])) / MEBIBYTE;
    return [
      { label: `memory a minute after ${after}: resident, MiB`, value: most('residentBytes'), mark },
      { label: `memory a minute after ${after}: without mapped files, MiB`, value: most('ownBytes'), mark },
    ];
  }

  async #verify(): Promise<void> {
    const copy = createHash('sha256');
    for await (const piece of await this.#pair.read(this.#name)) copy.update(piece);
    const source = createHash('sha256').update(await readFile(this.#source));
    if (!copy.digest().equals(source.digest())) throw new Error(`${this.#pair.name} has a different ${this.#name}`);
  }
}

function transferRows(label: string, usage: Usage, mark: Pick<Row, 'mark'> = {}): readonly Row[] {
  return [
    { label: `${label}: written by both devices, MiB`, value: usage.writtenBytes / MEBIBYTE },
    { label: `${label}: on the wire, MiB`, value: usage.wireBytes / MEBIBYTE, ...mark },
    ...usage.storedBytes.map((bytes, device) => ({
      label: `${label}: growth of the ${device === 0 ? 'sender' : 'receiver'}'s folder, MiB`,
      value: bytes / MEBIBYTE,
      ...mark,
    })),
  ];
}

function latencyRows(label: string, { p50Ms, p99Ms, requests, failed }: Latency): readonly Row[] {
  return [
    { label: `${label}: p50 of ${requests}, ms`, value: p50Ms },
    { label: `${label}: p99, ms`, value: p99Ms },
    { label: `${label}: failed`, value: failed, mark: { most: 0 } },
  ];
}
