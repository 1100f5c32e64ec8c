/** Reads a Logseq graph. Paths become keys as in any folder, and the pages are converted. */
import { VALUE_BYTES_MAX } from '../../../../../p2p/bounds.ts';
import type { Reader, SourceFile } from '../../reader.ts';
import { leftOut } from '../app-notes.ts';
import { itemOf } from '../files.ts';
import { readSourceBytes, readSourceText } from '../notes.ts';
import { Graph } from './graph.ts';
import { Naming } from './names.ts';
import { parseLogseqOutline, type Outline } from './outline.ts';
import { PageConversion } from './page.ts';
import { decodeText } from '../../../../shared/decode-text.ts';

const CONFIG = 'logseq/config.edn';
const ORG = /\.org$/i;
const WHITEBOARD = /^whiteboards\/.*\.edn$/;

export const logseqReader: Reader = {
  app: 'files',
  recognizes: ({ files }) => files.some(({ path }) => path === CONFIG),
  async *read({ files }) {
    const config = files.find(({ path }) => path === CONFIG);
    const naming = new Naming(
      config === undefined ? '' : await readSourceText(config, VALUE_BYTES_MAX).catch(() => ''),
    );
    const isNamed = ({ path }: SourceFile): boolean => naming.isPage(path) || WHITEBOARD.test(path);
    const paths = new Set(files.map(({ path }) => path));
    const graph = new Graph();
    const keys = new Map<SourceFile, string>();
    for (const file of files) {
      const page = naming.isPage(file.path) ? await readOutlinePage(file) : undefined;
      const renamed = file.path.replace(ORG, (org) => (paths.has(file.path.replace(ORG, '.md')) ? `${org}.md` : '.md'));
      if (page !== undefined) keys.set(file, renamed);
      graph.add(keys.get(file) ?? file.path, isNamed(file) ? naming.namesOf(file.path) : [], page?.outline);
    }
    // Pages are read twice, so that memory holds only one at a time.
    for (const file of files) {
      const { path, modifiedMs } = file;
      const key = keys.get(file);
      const page = key === undefined ? undefined : await readOutlinePage(file);
      if (key === undefined || page === undefined) {
        yield itemOf(file);
        if (isNamed(file)) yield leftOut(path, 'format');
        continue;
      }
      const conversion = new PageConversion(graph, key, ORG.test(path));
      const content = conversion.markdownOf(page.outline);
      yield {
        kind: 'value',
        key,
        contentType: 'text/markdown',
        content,
        modifiedMs,
        formerKey: path,
        formerContent: page.bytes,
      };
      for (const reason of new Set(conversion.remarks.values())) {
        const constructs = [...conversion.remarks].flatMap(([construct, one]) => (one === reason ? construct : []));
        yield leftOut(`${path}: ${constructs.join(', ')}`, reason);
      }
    }
  },
};

/** Returns `undefined` if the file is unreadable, too large for a note, or in an uncertain encoding. */
async function readOutlinePage(
  file: SourceFile,
): Promise<{ readonly bytes: Buffer; readonly outline: Outline } | undefined> {
  const bytes = await readSourceBytes(file, VALUE_BYTES_MAX).catch(() => undefined);
  const text = bytes && decodeText(bytes);
  if (bytes === undefined || text?.isGuess !== false) return undefined;
  return { bytes, outline: parseLogseqOutline(text.value, ORG.test(file.path)) };
}
