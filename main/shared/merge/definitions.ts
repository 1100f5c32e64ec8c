/**
 * Finds the names that a text defines: the settings and declarations of a file of code, and the footnotes, link labels
 * and properties of a note. It parses no language: a section is a `[header]`, or the line that a name is indented under.
 */
import { blocksOf } from './outline.ts';

type Lines = readonly string[];

/** `code` defines a name with `=` or a keyword, `mappings` also with a colon. */
export type Syntax = 'markdown' | 'plain' | 'code' | 'mappings';

export interface Definition {
  readonly name: string;
  /** The index of its line. */
  readonly at: number;
  readonly section: Section;
}

interface Section {
  /** The index of its first line, which tells apart the entries of a list. */
  readonly start: number;
  /** Its first line, which identifies it in other versions. */
  readonly title: string;
}

const TOP: Section = { start: -1, title: '' };

const EXTENSION = /(?:\.|(?:^|\/)(?=(?:makefile|config)$))([a-z]\w*)$/;
const MARKDOWN = /^(?:md|markdown|mdx|qmd|rmd)$/;
const PLAIN = /^(?:|txt|text|log|rst|adoc|org|tex|srt|vtt|csv|tsv|eml|ics|vcf|html?|xml|svg)$/;
const MAPPINGS = /^(?:ya?ml|ini|cfg|conf|properties|json[c5]?|ipynb|s?css|less|[cm]?[jt]sx?|py|rb|go|rs|swift|kt)$/;
const CODE_TYPE = /[/+](?:x-)?(yaml|toml|json|css|javascript|python|sh)\b/i;

const NAME = String.raw`"[^"\\]+"|'[^']+'|(?:--)?[\p{L}_$][\p{L}\p{N}_$.\-/]*(?:\[[^\]]+\])*`;
const MODIFIERS = /^(?:(?:export|default|const|let|var|val|local|readonly|static|final|pub|async|set) +(?=[\w$]))+/;
const ASSIGNMENT = new RegExp(String.raw`^((?:${NAME})(?: (?:${NAME})){0,3})\s*(?:[:?]?=(?![=>~])|<- )`, 'u');
const MAPPING = new RegExp(String.raw`^((?:${NAME})(?: (?:${NAME})){0,3})\s*:(?![:/])`, 'u');
const DECLARATION = /^(?:def|class|function|func|fn|#define) +([\w$]+)/;
const STATEMENT =
  /^(?:(?:if|elif|for|while|with|case|match|except|return|lambda) +[^\s=:]|(?:else|try|except|finally):)/;
const HEADER = /^\[(\[?)([^[\],]+)\]\]?\s*(?:[#;].*)?$/;
const COMMENT = /^(?:#(?!define )|;|\/\/)/;
const FOOTNOTE = /^ {0,3}(\[(?:\^[^\]]+|\d+(?=\]: *\w+:\/\/))\]):/;
/** The destination `#` is the idiom for a comment. */
const LINK_LABEL = /^ {0,3}(\[[^\]]+\]):\s*(?!#(?:\s|$))(?:<[^>]+>|\S+)(?:\s+["'(]|\s*$)/;

/** The key decides, because a file with an unknown extension is stored as `text/plain`. */
export function syntaxOf(key: string, contentType: string): Syntax {
  const extension = EXTENSION.exec(key.toLowerCase())?.[1] ?? '';
  if (/^text\/markdown\b/i.test(contentType) || MARKDOWN.test(extension)) return 'markdown';
  if (MAPPINGS.test(extension) || CODE_TYPE.test(contentType)) return 'mappings';
  return PLAIN.test(extension) ? 'plain' : 'code';
}

export function definitionsIn(lines: Lines, syntax: Syntax): readonly Definition[] {
  if (syntax === 'code' || syntax === 'mappings') return settingsIn(lines, syntax);
  const blocks = blocksOf(lines);
  const prose = [...lines];
  for (const { start, end } of blocks) prose.fill('', start, end);
  const labels = prose.flatMap((line, at) => {
    const name = (FOOTNOTE.exec(line) ?? (syntax === 'markdown' ? LINK_LABEL.exec(line) : null))?.[1];
    return name === undefined ? [] : [{ name: name.toLowerCase().replace(/\s+/g, ' '), at, section: TOP }];
  });
  const properties = blocks.find(({ is }) => is === 'properties');
  return [...settingsIn(lines.slice(0, properties?.end ?? 0), 'mappings'), ...labels];
}

function settingsIn(lines: Lines, syntax: Syntax): readonly Definition[] {
  const definitions: Definition[] = [];
  const parents: (Section & { readonly indent: number })[] = [];
  let table = TOP;
  /** The latest `[[entry]]` of a TOML list, which may have tables of its own. */
  let entry = TOP;
  for (const [at, line] of lines.entries()) {
    const text = line.trim();
    if (text === '' || COMMENT.test(text)) continue;
    const indent = line.search(/\S/);
    while ((parents.at(-1)?.indent ?? -1) >= indent) parents.pop();
    const [, bracket, title] = (parents.length === 0 && HEADER.exec(text)) || [];
    if (title !== undefined) {
      table = { start: at, title };
      if (bracket === '[') entry = table;
      else definitions.push({ name: `[${title}]`, at, section: title.startsWith(`${entry.title}.`) ? entry : TOP });
      continue;
    }
    // YAML starts a document with `---`, and an entry of a list with a dash.
    if (text === '---') table = { ...TOP, start: at };
    const content = text.replace(/^- +/, '');
    if (content !== text) parents.push({ start: at, title: '-', indent });
    const name = nameIn(content, syntax);
    if (name !== undefined) definitions.push({ name, at, section: parents.at(-1) ?? table });
    parents.push({ start: at, title: content, indent: indent + text.length - content.length });
  }
  return definitions;
}

function nameIn(line: string, syntax: Syntax): string | undefined {
  if (STATEMENT.test(line)) return undefined;
  const text = line.replace(MODIFIERS, '');
  const found = DECLARATION.exec(text) ?? ASSIGNMENT.exec(text) ?? (syntax === 'mappings' ? MAPPING.exec(text) : null);
  return found?.[1]?.replace(/["']/g, '');
}
