/** Reads a page of the Markdown export: `# Title`, a row's `Name: value` lines, and the text. */
import { escaped } from '../../../../shared/html/escape.ts';
import { mapProse } from '../app-notes.ts';
import { comparable } from './cells.ts';
import type { Page, Property, Targets } from './page.ts';

/** Notion escapes no parentheses in a target, so each closing one is tried as its end. */
const TARGET = /\]\((\S{1,2000})/g;
const ENDS_MAX = 20;
const CALLOUT = /^([ \t]*)<aside>[ \t]*$/;
/** Each level adds a marker to every line, so deeper callouts are not marked. */
const CALLOUT_DEPTH_MAX = 8;
const ICON = /<img src="[^"]*" alt="[^"]*" width="40px" \/> ?/;

export function markdownPage(source: string): Page {
  const [heading = '', title = ''] = /^#(?: (.*))?(?:\n+|$)/.exec(source) ?? [];
  const body = source.slice(heading.length);
  return {
    title: title.trim(),
    properties: (names) => propertiesOf(body, names),
    markdown: (targets, cells) => relinked(withCallouts(cells ? withoutProperties(body, cells) : body), targets),
  };
}

function propertiesOf(body: string, names: readonly string[]): readonly Property[] {
  const properties: { name: string; value: string }[] = [];
  for (const line of (body.split('\n\n', 1)[0] ?? '').split('\n')) {
    const name = nameOf(line, names);
    const last = properties.at(-1);
    if (name !== undefined) properties.push({ name, value: line.slice(name.length + 2) });
    else if (last !== undefined) last.value += `\n${line}`;
  }
  return properties;
}

function nameOf(line: string, names: Iterable<string>): string | undefined {
  let found: string | undefined;
  for (const name of names) if (line.startsWith(`${name}: `) && name.length > (found?.length ?? 0)) found = name;
  return found;
}

/** Removes a property only if its record has the same value, so any other line stays in the text. */
function withoutProperties(body: string, cells: ReadonlyMap<string, string>): string {
  const lines = body.split('\n');
  const kept: string[] = [];
  let at = 0;
  for (let line = lines[0] ?? ''; line !== ''; line = lines[at] ?? '') {
    const name = nameOf(line, cells.keys()) ?? '';
    const cell = cells.get(name) ?? '';
    const count = cell.split('\n').length;
    const value = lines
      .slice(at, at + count)
      .join('\n')
      .slice(name.length + 2);
    const isSame = cell !== '' && comparable(value) === comparable(cell);
    if (!isSame) kept.push(line);
    at += isSame ? count : 1;
  }
  return [...kept, ...lines.slice(at)].join('\n');
}

/** Converts `<aside>` to a quote that begins with `[!note]`. */
function withCallouts(body: string): string {
  if (!body.includes('<aside>')) return body;
  /** The indentation of each open callout. */
  const open: number[] = [];
  const marked = mapProse(body, (line) => (/^[ \t]*<\/?aside>[ \t]*$/.test(line) ? `\0${line}` : line));
  const quoted = (line: string): string =>
    open
      .slice(0, CALLOUT_DEPTH_MAX)
      .reduceRight((text, indent) => `${' '.repeat(indent)}> ${text.replace(new RegExp(`^ {0,${indent}}`), '')}`, line);
  const lines: string[] = [];
  for (const line of marked.split('\n')) {
    const indent = line.startsWith('\0') ? CALLOUT.exec(line.slice(1))?.[1] : undefined;
    if (indent !== undefined) {
      open.push(indent.length);
      lines.push(quoted('[!note]'));
    } else if (!line.startsWith('\0')) lines.push(open.length === 0 ? line : quoted(line.replace(ICON, '')).trimEnd());
    else if (open.pop() !== undefined && /^[ >]*>$/.test(lines.at(-1) ?? '')) lines.pop();
  }
  return lines.join('\n');
}

function relinked(body: string, targets: Targets): string {
  return mapProse(body, (line, isCode) => {
    let result = '';
    let from = 0;
    const pattern = new RegExp(TARGET);
    for (let match = pattern.exec(line); match !== null; match = pattern.exec(line)) {
      pattern.lastIndex = match.index + 2;
      const link = isCode(match.index) ? undefined : linkIn(match[1] ?? '', targets);
      if (link === undefined) continue;
      result += `${withSafeLabel(line.slice(from, match.index), link.title, link.target)}](${link.address})`;
      from = pattern.lastIndex += link.target.length + 1;
    }
    return result + line.slice(from);
  });
}

function linkIn(rest: string, targets: Targets) {
  const candidates = Array.from(rest.matchAll(/\)/g), ({ index }) => rest.slice(0, index)).slice(0, ENDS_MAX);
  for (const target of candidates) {
    const found = targets.find(target);
    if (found !== undefined) return { ...found, target };
  }
  const balanced = candidates.find((target) => target.split('(').length === target.split(')').length);
  if (balanced !== undefined) targets.miss(balanced);
  return undefined;
}

/** Notion writes a title as a label without escaping it, and labels a picture without a caption with its path. */
function withSafeLabel(before: string, title: string, target: string): string {
  const label = [title, target].find((one) => before.endsWith(`[${one}`));
  return label === undefined
    ? before
    : before.slice(0, before.length - label.length) + escaped(title).replaceAll('|', '\\|');
}
