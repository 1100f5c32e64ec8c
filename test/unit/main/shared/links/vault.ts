/** An in-memory set of notes with the real scanner, resolver and planner. A name is `key` or `bucket:key`. */
import type { KeyName } from '../../../../../main/contract/index.ts';
import { withKnown, type Graph } from '../../../../../main/shared/links/graph.ts';
import { planRelink } from '../../../../../main/shared/links/plan.ts';
import { relinked } from '../../../../../main/shared/links/rewrites.ts';
import { scanLinks } from '../../../../../main/shared/links/scan.ts';

export type Vault = Readonly<Record<string, string>>;

const EMPTY: Graph = { titled: () => [], entryOf: () => undefined, mentioning: () => [] };

/** A small Obsidian vault with every kind of link and picture. */
export const SHED: Vault = {
  'Attachments/blue plan.png': '',
  'Attachments/green.png': '',
  'beside.png': '',
  'Projects/Door/Plan.md': 'Door plan.',
  'Projects/Roof/Plan.md': 'Roof plan.',
  'Release 1.2.md': 'Second door.',
  'Tools.md': '---\naliases: [Toolbox]\n---\n# Tools\n\n## Saws\n\nTwo hand saws.\n',
  'Links.md': [
    '[[Tools]] [[tools]] [[Tools|our saws]] [[Tools#Saws]] [[#Below]] [[Projects/Roof/Plan]] [[Roof/Plan]]',
    '[[Release 1.2]] [[Toolbox]] [relative](Projects/Roof/Plan.md) [jump](#below) [by reference][t] [[Budget]]',
    '| Kind |\n| - |\n| [[Tools\\|in a table]] |',
    '## Below',
    '[t]: Tools.md',
  ].join('\n\n'),
  'Pictures.md': [
    '![[green.png]] ![[beside.png]] ![[Attachments/green.png]] ![[beside.png|40]] ![green|60](Attachments/green.png)',
    '![blue](Attachments/blue%20plan.png) ![blue](<Attachments/blue plan.png>) ![green][g]',
    '![[Tools]]',
    '[g]: Attachments/green.png',
  ].join('\n\n'),
};

export function nameOf(name: string): KeyName {
  const at = name.indexOf(':');
  return { bucket: at < 0 ? 'shed' : name.slice(0, at), key: name.slice(at + 1) };
}

export function shown({ bucket, key }: KeyName): string {
  return bucket === 'shed' ? key : `${bucket}:${key}`;
}

export function typeOf(name: string): string {
  return name.endsWith('.png') ? 'image/png' : name.endsWith('.json') ? 'application/json' : 'text/markdown';
}

export function graphOf(vault: Vault): Graph {
  return withKnown(
    EMPTY,
    Object.entries(vault).map(([name, text]) => ({
      ...nameOf(name),
      ...scanLinks([{ text, contentType: typeOf(name) }]),
      isFile: name.endsWith('.png'),
    })),
  );
}

/** Moves keys, and applies each source's rewrites `times` times. */
export function moved(vault: Vault, moves: Readonly<Record<string, string>>, times = 1): Vault {
  const sources = planRelink(
    graphOf(vault),
    Object.entries(moves).map(([from, to]) => ({ from: nameOf(from), to: nameOf(to) })),
  );
  return Object.fromEntries(
    Object.entries(vault).map(([name, before]) => {
      const rewrites = sources.find((source) => shown(source) === name)?.rewrites ?? [];
      let text = before;
      for (let time = 0; time < times; time += 1) text = relinked(text, typeOf(name), rewrites);
      return [moves[name] ?? name, text];
    }),
  );
}
