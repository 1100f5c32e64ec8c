/**
 * Texts that several users edit concurrently, each edit in its own paragraph. The edits never conflict, so members must
 * merge them automatically. Few runs have such texts. They use their own random generators, so the rest of the plan is
 * unaffected.
 */
import type { KeyRef } from '../../../p2p/types.ts';
import type { FaultKind } from '../plans/fault-kinds.ts';
import { ALL_NAMES, type Papers, type SimBucket, type Swarm } from '../plans/options.ts';
import { SeededRandom } from '../world/random.ts';
import type { Operation } from '../plans/step.ts';

const BUCKET = 'papers';
/**
 * The minimum history length for auto-merge checks. With fewer versions the common ancestor may be gone, forcing a
 * manual merge.
 */
export const MANY_VERSIONS = 10;
/** Fewer than the versions that the bucket keeps, so the common ancestor is always available. */
const EDITS_MAX = 9;
/** Edits that start within this interval are usually concurrent. */
const TOGETHER_MS = 30;
const FIRST_TEXT = Array.from({ length: EDITS_MAX }, (_, index) => `paragraph ${index + 1}`).join('\n\n');
/** These faults can destroy earlier versions, and a merge without a common ancestor is manual. */
const LOSES_HISTORY: readonly FaultKind[] = [
  'wipe',
  'clone',
  'backup',
  'flip',
  'lost-block',
  'disk-full',
  'read-errors',
];

export function drawPapers(seed: number, isOn: boolean | undefined): Papers | undefined {
  const random = new SeededRandom(seed, 'papers');
  const isDrawn = random.chance(0.08);
  if (isOn === false || !(isDrawn || isOn === true)) return undefined;
  return {
    keys: random.between(1, 2),
    edits: random.between(2, EDITS_MAX),
    settings: {
      n: random.pick(['all', 'all', 3] as const),
      r: 'quorum',
      w: random.pick(['any', 2, 'quorum'] as const),
      sloppy: true,
      resolution: 'siblings',
      historyVersions: random.pick([MANY_VERSIONS, MANY_VERSIONS, 1]),
      historyDays: 30,
      merging: 'auto',
    },
  };
}

export function withoutLostHistory(faults: Swarm['faults']): Swarm['faults'] {
  return Object.fromEntries(Object.entries(faults).filter(([kind]) => !LOSES_HISTORY.includes(kind as FaultKind)));
}

export function bucketOf({ settings }: Papers): SimBucket {
  return { name: BUCKET, settings };
}

/** Creates each text, then edits it in concurrent bursts on random members. */
export function drawEdits({ seed, safetyMs, papers }: Swarm, names: readonly string[]): readonly Operation[] {
  if (papers === undefined) return [];
  const random = new SeededRandom(seed, 'edits');
  const moments = Array.from({ length: random.between(1, 3) }, () => random.between(1_000, safetyMs - TOGETHER_MS));
  return Array.from({ length: papers.keys }, (_, index) => `p${index + 1}`).flatMap((key) =>
    Array.from({ length: papers.edits + 1 }, (_, edit): Operation => ({
      type: 'operation',
      verb: 'edit',
      bucket: BUCKET,
      key,
      value: `${key}-${edit}`,
      atMs: edit === 0 ? 100 : random.pick(moments) + random.between(0, TOGETHER_MS),
      member: edit === 0 ? ALL_NAMES[0] : random.pick(names),
      as: `${key}-${edit}`,
      seen: undefined,
      w: undefined,
      r: undefined,
      timeoutMs: undefined,
      sloppy: undefined,
      retries: random.pick([0, 1, 3]),
      hasId: true,
      settings: undefined,
    })),
  );
}

/** True for the keys of these texts. The bucket alone is not enough, because the progress checker also writes to it. */
export function isPaper({ bucket, key }: Pick<KeyRef, 'bucket' | 'key'>): boolean {
  return bucket === BUCKET && /^p\d$/.test(key);
}

/** The number of an edit. Edit 0 creates the text. */
export function editOf(value: string): number {
  return Number(value.split('-')[1]);
}

/** The text after an edit. */
export function edited(text: string | undefined, value: string): string {
  const number = editOf(value);
  return number === 0
    ? FIRST_TEXT
    : (text ?? '')
        .split('\n\n')
        .map((paragraph) => (paragraph === `paragraph ${number}` ? markOf(value) : paragraph))
        .join('\n\n');
}

/** The mark that an edit leaves in the text. */
export function markOf(value: string): string {
  return `edited by ${value}`;
}

/** A text with exactly these edits. */
export function textWith(values: readonly string[]): string {
  return values.reduce((text, value) => edited(text, value), FIRST_TEXT);
}
