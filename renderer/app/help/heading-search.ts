/** Finds the headings of Help for the palette. */
import { anchorsOf, GUIDE } from '../../../main/shared/help-pages.ts';
import type { App } from '../../context/app.svelte.ts';
import type { Command } from '../commands.ts';
import { fetchOutlines } from './fetch-help.ts';
import { t } from './messages.ts';

const HITS_MAX = 5;

export type HeadingSearch = (query: string) => readonly Command[];

/**
 * Each word of a query must begin a word of the result, and one must be in the heading itself. The guide comes before
 * the reference, and within each the titles of pages come first.
 */
export async function loadHeadingSearch(overlays: App['overlays']): Promise<HeadingSearch> {
  const entries = (await fetchOutlines()).flatMap(({ page, headings }) =>
    anchorsOf(headings).map((anchor, at) => {
      const [title = '', label = ''] = [headings[0], headings[at]];
      const isGuide = page.startsWith(GUIDE);
      const command: Command = {
        id: `help:${page}#${anchor}`,
        label: at === 0 ? title : `${title} › ${label}`,
        detail: t(isGuide ? 'guide' : 'reference'),
        kind: 'help',
        run: () => overlays.showGuide({ page, anchor }),
      };
      return {
        command,
        isGuide,
        isTitle: at === 0,
        own: wordsOf(label),
        all: wordsOf(`${command.label} ${command.detail}`),
      };
    }),
  );
  return (query) => {
    const typed = wordsOf(query);
    // `#` begins a tag, and a single letter would match nearly any page.
    if (query.startsWith('#') || typed.every((word) => word.length < 2)) return [];
    return entries
      .filter(({ own, all }) => typed.some((word) => begins(word, own)) && typed.every((word) => begins(word, all)))
      .sort((a, b) => Number(b.isGuide) - Number(a.isGuide) || Number(b.isTitle) - Number(a.isTitle))
      .slice(0, HITS_MAX)
      .map(({ command }) => command);
  };
}

function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

function begins(start: string, words: readonly string[]): boolean {
  return words.some((word) => word.startsWith(start));
}
