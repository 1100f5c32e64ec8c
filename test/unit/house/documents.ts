/** Loads and parses the manual and the folders' READMEs for the tests that check them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFiles } from '../../runner/project.ts';

export const ROOT = join(import.meta.dirname, '../../..');

export interface Page {
  /** Relative to the project root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

export interface Block {
  readonly page: string;
  readonly language: string;
  readonly text: string;
}

const PAGES = ['*.md', 'docs/**/*.md', 'test/rules/*.md', '{main,p2p,renderer,storage,test}/**/README.md'];

export const pages: readonly Page[] = findFiles(PAGES).map((path) => ({
  path,
  text: readFileSync(join(ROOT, path), 'utf8'),
}));

const FENCED = /^```(\S*)\n([\s\S]*?)^```$/gm;

export function blocksOf({ path, text }: Page): readonly Block[] {
  return [...text.matchAll(FENCED)].map(([, language = '', content = '']) => ({ page: path, language, text: content }));
}

/** The text of a page without its fenced code blocks. */
export function proseOf({ text }: Page): string {
  return text.replaceAll(FENCED, '');
}

export function pageAt(path: string): Page {
  const page = pages.find((one) => one.path === path);
  if (page === undefined) throw new Error(`there is no page ${path}`);
  return page;
}
