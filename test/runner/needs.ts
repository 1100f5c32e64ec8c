/** Leaves out the tests whose declared needs this machine does not meet. */
import type { Need, Unavailable } from '../provide/need.ts';
import { declarationsOf, type Omission, type Selection } from './selection.ts';
import type { Declarations, Part } from './tiers.ts';

const SUBJECTS: Readonly<Record<Need, string>> = {
  browser: 'Browser tests',
  electron: 'Desktop tests',
  namespaces: 'Tests in namespaces',
  history: 'Tests with earlier releases',
  curl: 'Tests of documented commands',
  git: 'Tests that run git',
  dpkg: 'Tests of the Debian package',
  nginx: 'Tests behind a proxy',
  libreoffice: 'Tests with LibreOffice',
  sqlite: 'Tests that run sqlite3',
  lsof: 'Tests that run lsof',
  logind: 'Tests of a shutdown on Linux',
  session: 'Tests in a desktop session',
  shells: 'Tests of shell completions',
  root: 'Tests of containers',
};

/** The needs of the tests in a part of a file. */
export function needsOf(file: string, part: Part): readonly Need[] {
  const declared = declarationsOf(file);
  return [...new Set([declared, ...testsIn(declared, part)].flatMap(({ needs }) => needs))];
}

/** @returns the remaining tests of each file, and one omission for each unmet need that excludes a test. */
export function leaveOutUnmet(
  selected: Selection['parts'],
  unmet: ReadonlyMap<Need, Unavailable>,
): { readonly parts: Selection['parts']; readonly omissions: readonly Omission[] } {
  const isBlocked = ({ needs }: { readonly needs: readonly Need[] }): boolean => needs.some((need) => unmet.has(need));
  const parts = new Map<string, Part>();
  for (const [file, part] of selected) {
    const declared = declarationsOf(file);
    if (isBlocked(declared)) continue;
    const blocked = testsIn(declared, part)
      .filter(isBlocked)
      .map(({ title }) => title);
    const { mode } = part;
    const titles = mode === 'only' ? part.titles.filter((one) => !blocked.includes(one)) : [...part.titles, ...blocked];
    if (mode === 'except' || titles.length > 0) parts.set(file, { mode, titles });
  }
  const omissions = [...unmet].map(([need, { reason, remedy }]) => ({
    summary: `${SUBJECTS[need]}: ${reason}.`,
    advice: remedy === undefined ? undefined : `To provide it: ${remedy}`,
    names: [...selected].filter(([file, part]) => needsOf(file, part).includes(need)).map(([file]) => file),
  }));
  return { parts, omissions: omissions.filter(({ names }) => names.length > 0) };
}

function testsIn({ tests }: Declarations, { mode, titles }: Part): Declarations['tests'] {
  return tests.filter(({ title }) => titles.includes(title) === (mode === 'only'));
}
