/** Runs the phases of `growth` on a snapshot, and saves the result of each as soon as it ends. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { figure } from '../results.ts';
import { copyFolder, readJson, saveJson, snapshotOf } from './folder.ts';
import { type Loaded, readLoaded } from './load.ts';
import { measureBatches, measureGets, measureOverwrites, measurePuts } from './requests.ts';
import { measureCrash, measureStart } from './starts.ts';
import type { Trial } from './trial.ts';
import { measureCollection, measureJoin } from './upkeep.ts';

const MEASURES = {
  batches: measureBatches,
  puts: measurePuts,
  overwrites: measureOverwrites,
  gets: measureGets,
  start: measureStart,
  crash: measureCrash,
  collect: measureCollection,
  join: measureJoin,
};

export type Phase = keyof typeof MEASURES;

/** The measurements for one store size. */
export type Results = { readonly load?: Loaded | undefined } & {
  readonly [Name in Phase]?: Awaited<ReturnType<(typeof MEASURES)[Name]>>;
};

/** Identifies the results of one size. */
export interface Place {
  /** The database's folder in `--dir`. */
  readonly home: string;
  readonly label: string;
  readonly size: number;
}

export const PHASES = Object.keys(MEASURES) as readonly Phase[];

export function readResults(place: Place): Results {
  const phases = Object.fromEntries(PHASES.map((phase) => [phase, readJson(resultFile(place, phase))]));
  return { ...phases, load: readLoaded(place.home, place.size) };
}

export async function runPhase(
  phase: Phase,
  place: Place,
  settings: Pick<Trial, 'database' | 'build' | 'requests' | 'restMs'>,
): Promise<void> {
  const { home, size } = place;
  const { database } = settings;
  mkdirSync(join(home, 'work'), { recursive: true });
  const work = mkdtempSync(join(home, 'work', `${phase}-`));
  let folders = 0;
  const newFolder = (): string => join(work, String((folders += 1)));
  const copy = async (): Promise<string> => {
    const folder = newFolder();
    copyFolder(snapshotOf(home, size), folder);
    await database.adopt?.(folder);
    return folder;
  };
  try {
    const result = await MEASURES[phase]({ ...settings, size, newFolder, copy });
    saveJson(resultFile(place, phase), result);
    console.error(`${database.name}, ${figure(size)} keys, ${phase}: ${JSON.stringify(result)}`);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function resultFile({ home, label, size }: Place, phase: Phase): string {
  return join(home, 'results', label.replaceAll('/', '_'), `${size}-${phase}.json`);
}
