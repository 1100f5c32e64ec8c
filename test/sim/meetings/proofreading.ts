/** Plays one seeded meeting in which people correct the same numbers and words while the network fails. */
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { bodyIn } from '../../../renderer/content/text/record-body.ts';
import { SeededRandom } from '../world/random.ts';
import { CUT_KINDS, openSeededRoom, QUIET_MS } from './room.ts';
import { Typist, wordingAt, type Place } from './typist.ts';

const PROTOCOL = `Heat to 55 °C, then stir the sample gently

- Add 250 µl of buffer
- [ ] Store at -20 °C

1. Spin for 1.5 min
2. Label the tube clearly

| What | Value |
| --- | --- |
| Volume | 1,250 |
| Solvent | water |

End
`;

/** Each wording is used in one round only, so it tells who saw which correction. */
const PLACES: readonly (Place & { readonly wordings: readonly string[] })[] = [
  { before: 'Heat to ', after: ' °C', wordings: ['58', '52', '550', '155', '65', '55.5', '-55', '60', '56'] },
  { before: 'stir the ', after: ' gently', wordings: ['samples', 'sampler', 'example', 'simple', 'probe', 'mix'] },
  { before: '- Add ', after: ' µl', wordings: ['100', '500', '2500', '200', '251', '350', '2.50', '750'] },
  { before: 'Store at ', after: ' °C', wordings: ['-80', '20', '-25', '+20', '-200', '4', '-18'] },
  { before: 'Spin for ', after: ' min', wordings: ['2.5', '1.7', '15', '1.55', '11.5', '1,5', '3'] },
  { before: 'Label the ', after: ' clearly', wordings: ['tubes', 'cube', 'tub', 'tuber', 'vial', 'test-tube'] },
  { before: '| Volume | ', after: ' |', isCell: true, wordings: ['1,500', '2,250', '1,255', '250', '11,250', '900'] },
  { before: '| Solvent | ', after: ' |', isCell: true, wordings: ['waters', 'wafer', 'later', 'ethanol', 'oil'] },
];
const CUT_MS_MAX = [0, 1_500, 5_000, 25_000, 70_000];
const ROUNDS = 3;
const ATTEMPTS_MAX = 5;

interface Correction {
  readonly place: Place;
  readonly wording: string;
  /** What its author read there before the first key. */
  readonly seen: string;
  /** The word after each key. They stop short of `wording` if the word changed or was locked meanwhile. */
  readonly states: readonly string[];
}

/** @returns the number of versions at the end. */
export async function holdProofreading(t: TestContext, seed: number): Promise<number> {
  const random = new SeededRandom(seed, 'proofreading');
  const { team, windows, stored, cut } = await openSeededRoom(t, seed, random, PROTOCOL);
  const typists = windows.map((window, at) => new Typist('ABCDE'.charAt(at), window, random.fork(`typist ${at}`)));
  const corrections: Correction[] = [];
  const used = new Map(PLACES.map((place) => [place, 0]));
  const nextWording = (place: (typeof PLACES)[number]): string => {
    const count = used.get(place) ?? 0;
    used.set(place, count + 1);
    const wording = place.wordings[(seed + count) % place.wordings.length] ?? '';
    return count < place.wordings.length ? wording : `${wording}${count}`;
  };
  const correct = async (typist: Typist, place: (typeof PLACES)[number], first: string): Promise<void> => {
    await typist.pause(0, random.pick([300, 1_500, 6_000]));
    for (
      let [attempt, wording] = [1, first];
      !typist.window.isLocked;
      [attempt, wording] = [attempt + 1, nextWording(place)]
    ) {
      assert.ok(attempt <= ATTEMPTS_MAX, 'the word keeps changing');
      const seen = wordingAt(typist.window.text, place);
      if (seen === wording) return;
      const states = await typist.reword(place, wording);
      corrections.push({ place, wording, seen, states });
      if (states.at(-1) === wording) return;
      await typist.pause(500, 8_000);
    }
  };
  /** A row's page asks before it saves beside a teammate's version. */
  const keepBoth = (): void => {
    for (const { entry } of windows) if (entry.needsDecision) entry.keepMine();
  };

  for (let round = 0; round < ROUNDS; round += 1) {
    const place = random.pick(PLACES);
    const alike = random.chance(0.4) ? nextWording(place) : undefined;
    const work = typists.map((typist, at) => {
      const own = at < 2 || random.chance(0.3) ? place : random.pick(PLACES);
      return correct(typist, own, (own === place ? alike : undefined) ?? nextWording(own));
    });
    const cutMs = random.between(0, random.pick(CUT_MS_MAX));
    const outage = team.clock
      .sleep(random.pick([0, 0, random.between(0, 3_000)]))
      .then(() => cut(random.pick(team.devices.slice(0, 3)), cutMs, random.pick(CUT_KINDS)));
    await team.run(Promise.all([outage, ...work]));
    await team.pass(random.pick([0, 2_000, QUIET_MS]));
    keepBoth();
  }
  await team.until(async () => {
    await team.pass(QUIET_MS);
    keepBoth();
    assert.ok(
      windows.every(({ entry }) => !entry.dirty),
      'a window has unsaved typing',
    );
  });

  const values = await stored();
  for (const { entry } of windows) {
    assert.equal(entry.inConflict, values.length > 1, 'a window is wrong about the conflict');
    if (values.length === 1) assert.equal(entry.text, values[0]);
  }
  const versions = values.map((value) => bodyIn(value, BODY_FIELD)?.text ?? value);
  for (const place of PLACES)
    checkPlace(
      place,
      versions,
      corrections.filter((correction) => correction.place === place),
    );
  for (const version of versions) assert.equal(withoutWordings(version), withoutWordings(PROTOCOL));
  return versions.length;
}

function checkPlace(place: Place, versions: readonly string[], corrections: readonly Correction[]): void {
  const kept = versions.map((version) => wordingAt(version, place));
  const story = `${kept.join(' or ')}, after ${corrections.map(({ seen, states }) => `${seen} → ${states.at(-1)}`).join(', ')}`;
  const finished = corrections.filter(({ wording, states }) => states.at(-1) === wording).map(({ wording }) => wording);
  // One version of a conflict may have been saved while somebody was halfway through the word.
  const written = [
    wordingAt(PROTOCOL, place),
    ...(kept.length > 1 ? corrections.flatMap(({ states }) => states) : finished),
  ];
  for (const wording of kept) assert.ok(written.includes(wording), `nobody wrote ${wording}: ${story}`);
  // Somebody who erases `250` has `25` on the screen, whether or not a teammate has made that correction too.
  const changedAgain = corrections.flatMap(({ seen, states }) => [seen, ...states.slice(0, -1)]);
  for (const wording of finished)
    assert.ok(kept.includes(wording) || changedAgain.includes(wording), `${wording} vanished unseen: ${story}`);
}

function withoutWordings(text: string): string {
  return PLACES.reduce((rest, place) => rest.replace(place.before + wordingAt(rest, place), place.before), text);
}
