/** Gives attributes the usual prefixes of OpenDocument, whatever prefixes a part declares. */
import type { Attributes, XmlVisitor } from '../workbook/package.ts';

const NAMESPACE = /:xmlns:(office|table|text|style|datastyle|calcext):1\.0$|\/1999\/(xlink)$/;

export function withUsualPrefixes(visitor: XmlVisitor): XmlVisitor {
  const unusual = new Map<string, string>();
  const renamed = (attributes: Attributes): Attributes =>
    Object.fromEntries(
      Object.entries(attributes).map(([name, value]) => [
        name.replace(/^[^:]+(?=:)/, (prefix) => unusual.get(prefix) ?? prefix),
        value,
      ]),
    );
  return {
    open(name, attributes, parent) {
      if (parent === '')
        for (const [attribute, uri = ''] of Object.entries(attributes)) {
          const [, space, xlink] = NAMESPACE.exec(uri) ?? [];
          const usual = space === 'datastyle' ? 'number' : (space ?? xlink);
          const prefix = /^xmlns:(.+)/.exec(attribute)?.[1];
          if (usual !== undefined && prefix !== undefined && prefix !== usual) unusual.set(prefix, usual);
        }
      visitor.open?.(name, unusual.size === 0 ? attributes : renamed(attributes), parent);
    },
    text: (text) => visitor.text?.(text),
    close: (name, text, parent) => visitor.close?.(name, text, parent),
    isDone: () => visitor.isDone?.() === true,
  };
}
