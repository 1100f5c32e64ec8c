/** Prints a record as its page shows it. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { RecordField } from '../../../../main/shared/fields/record.ts';
import { linksIn } from '../../../../main/shared/links/field-links.ts';
import type { WrittenTarget } from '../../../../main/shared/links/targets.ts';
import { titleOfRow } from '../../../../main/shared/meaning/rows.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { visibleFolder } from '../../../client/folder-names.ts';
import { linkedConflictsText } from '../../../content/columns/linked-conflicts.ts';
import { valuesIn } from '../../../content/columns/row-values.ts';
import { valueNode } from '../../../content/columns/values/value-node.ts';
import { valueView, type ValueView } from '../../../content/columns/values/value-view.ts';
import type { Pictures } from '../../../content/files/picture-store.ts';
import { pictureTargetsIn, renderForPrint } from '../../../content/notes/print.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import { conflictMark } from '../../../content/paper/versions.ts';
import { bodyIn } from '../../../content/text/record-body.ts';
import type { DeclaredRecord } from '../forms/columns/declared-record.svelte.ts';
import { createElementWithText, type Printable } from '../text/print-sheet.ts';
import './printed-record.css';

interface Property {
  readonly label: string;
  readonly view: ValueView;
  readonly images: readonly (WrittenTarget & { readonly words: string })[];
}

export function printedRecord(record: DeclaredRecord, pictures: Pictures): Printable {
  const bodyOf = (text: string): string => bodyIn(text, record.bodyField)?.text ?? '';
  return {
    async load(texts) {
      const properties = (): readonly Property[] => texts.flatMap((text) => propertiesOf(record, text));
      await Promise.all([record.schema.loaded, record.loadFormulas()]);
      await record.links.settled(properties);
      await pictures.ready([
        ...properties().flatMap(({ images }) => images),
        ...texts.flatMap((text) => pictureTargetsIn(bodyOf(text))),
      ]);
    },
    header: () => visibleFolder(record.entry.bucket),
    render(text) {
      const rows = propertiesOf(record, text).flatMap(({ label, view, images }) => [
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
      return [
        createElementWithText('h1', visible(titleOfRow(record.entry.key, record.columns, valuesIn(text)))),
        list,
        ...renderForPrint(bodyOf(text), (target, words) => pictures.element(target, words)),
      ];
    },
    footer() {
      const text = linkedConflictsText(record.links);
      return text === undefined ? [] : [conflictMark(text)];
    },
  };
}

function propertiesOf(record: DeclaredRecord, text: string): readonly Property[] {
  const [shape, values] = [shapeOf(text), valuesIn(text)];
  const fields = shape.form === 'record' ? shape.fields : [];
  const property = (label: string, field: RecordField | undefined, spec?: ColumnSpec): Property => ({
    label,
    view: spec === undefined ? undeclaredView(record, field) : record.viewOf(spec, values),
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
