/** Prints a record as its page shows it. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { RecordField } from '../../../../main/shared/fields/record.ts';
import { linksIn } from '../../../../main/shared/links/field-links.ts';
import type { WrittenTarget } from '../../../../main/shared/links/targets.ts';
import { shownTitle } from '../../../../main/shared/meaning/rows.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { visibleFolder } from '../../../client/folder-names.ts';
import { valueNode } from '../../../content/columns/values/value-node.ts';
import { valueView, type ValueView } from '../../../content/columns/values/value-view.ts';
import type { Pictures } from '../../../content/files/picture-store.ts';
import { pictureTargetsIn, renderForPrint } from '../../../content/notes/print.ts';
import type { DeclaredRecord } from '../forms/columns/declared-record.svelte.ts';
import { createElementWithText, printSheet, type Printable } from '../text/print-sheet.ts';
import './printed-record.css';

interface Property {
  readonly label: string;
  readonly view: ValueView;
  readonly images: readonly (WrittenTarget & { readonly words: string })[];
}

export function printedRecord(
  record: DeclaredRecord,
  fields: () => readonly RecordField[],
  pictures: Pictures,
): Printable {
  const body = (): string => record.body?.text ?? '';
  return {
    async load() {
      await Promise.all([record.schema.loaded, record.loadFormulas()]);
      await record.links.settled(() => propertiesOf(record, fields()));
      await pictures.ready([
        ...propertiesOf(record, fields()).flatMap(({ images }) => images),
        ...pictureTargetsIn(body()),
      ]);
    },
    sheet() {
      const rows = propertiesOf(record, fields()).flatMap(({ label, view, images }) => [
        createElementWithText('dt', visible(label)),
        createElementWithText(
          'dd',
          '',
          valueNode(view),
          ...images.map((image) => pictures.element(image, image.words)),
        ),
      ]);
      const list = createElementWithText('dl', '', ...rows);
      list.className = 'printed-properties';
      return printSheet(visibleFolder(record.entry.bucket), [
        createElementWithText('h1', visible(record.title ?? shownTitle(record.entry.key))),
        list,
        ...renderForPrint(body(), (target, words) => pictures.element(target, words)),
      ]);
    },
  };
}

function propertiesOf(record: DeclaredRecord, fields: readonly RecordField[]): readonly Property[] {
  const property = (label: string, field: RecordField | undefined, spec?: ColumnSpec): Property => ({
    label,
    view: spec === undefined ? undeclaredView(record, field) : record.viewOf(spec),
    images: linksIn(field?.text ?? '').flatMap(({ isPicture, target, words }) =>
      isPicture ? [{ kind: 'address', target, words }] : [],
    ),
  });
  return [
    ...record.properties.map((spec) =>
      property(
        spec.label,
        fields.find(({ name }) => name === spec.field),
        spec,
      ),
    ),
    ...fields.filter(({ name }) => !record.takenFields.has(name)).map((field) => property(field.name, field)),
  ];
}

/** A number keeps its stored digits, which a double may not hold. */
function undeclaredView({ links }: DeclaredRecord, field: RecordField | undefined): ValueView {
  if (field?.kind === 'number') return { shape: 'text', text: field.written };
  return valueView(JSON.parse(field?.written ?? 'null'), undefined, links);
}
