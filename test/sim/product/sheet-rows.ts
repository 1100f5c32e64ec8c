/** Imports of a spreadsheet row that has the title or the id of an existing row. */
import type { Params } from '../../../main/contract/index.ts';
import { withField } from '../../../main/shared/fields/record.ts';
import { retitledRow, shownTitle } from '../../../main/shared/meaning/rows.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, DUE, firstText } from './content.ts';
import { saw } from './model.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { itemOf, nameOf, viewOf } from './view.ts';

const PARTS_MAX = 1000;

export const SHEET_ROW_OPERATIONS: Readonly<Record<string, Operation>> = {
  'import-as-new': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, namesake) {
      const thing = `t${person.now.step}`;
      const { place } = person.find(namesake);
      await importRow(person, place, { thing, stock: 0, due: DUE }, true);
      await person.world.team.pass(100);
      const added = itemOf(await viewOf(person.api), thing)?.place ?? place;
      demand(
        person.view.every((item) => item.place !== added),
        'effect',
        () => `${thing} has no key of its own`,
      );
      person.record(thing, { kind: 'create', place: added, after: contentOf([firstText('row', thing)]) });
    },
  },
  'import-by-title': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const { place, content, texts } = person.open(thing);
      if (person.view.filter((item) => shownTitle(item.place) === shownTitle(place)).length > 1) skip();
      const [field, token] = [`cell${person.now.step}`, `w${person.now.step}`];
      await importRow(person, place, { [field]: token }, false);
      const after = contentOf([withField(texts[0]!, field, JSON.stringify(token))]);
      person.record(thing, { kind: 'write', place, before: content, after, fields: [field] });
    },
  },
  'rename-by-sheet': {
    weight: 2,
    isJob: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const { place } = person.open(thing);
      const { bucket, key } = nameOf(place);
      const [heading = '', row = ''] = (await exportRow(person, place)).split('\r\n');
      if (row === '') skip();
      const title = `S${person.now.step}`;
      // The import asks about a title field if too few devices are online.
      await importCsv(person, `${heading}\n${row.replace(/^[^,]*/, title)}\n`, { bucket, onConflict: 'overwrite' });
      await person.review(() => undefined, {
        places: (one) => (one === thing ? [`${bucket}/${retitledRow(key, title)}`] : undefined),
      });
    },
  },
  'export-sheet': {
    weight: 3,
    isBasic: true,
    draw: (choose) => [choose.thing('row')],
    async run(person, thing) {
      const { place } = person.open(thing);
      const csv = await exportRow(person, place);
      if (!csv.includes(',base1:')) skip();
      person.world.sheets.set(person.now.step, { ...person.now, thing, place, csv });
    },
  },
  /** Adds a column to an exported row. Whatever has happened to the row since, nothing else may change. */
  'import-edited-sheet': {
    weight: 5,
    isBasic: true,
    isJob: true,
    draw: (choose) => [choose.among(choose.person.world.sheets.keys())],
    async run(person, step) {
      const made = person.world.sheets.get(Number(step)) ?? skip();
      const { place, content, texts } = person.open(made.thing);
      const { bucket } = nameOf(place);
      if (!saw(person.now, made) || bucket !== nameOf(made.place).bucket) skip();
      const [field, token] = [`cell${person.now.step}`, `w${person.now.step}`];
      const [heading, row] = made.csv.split('\r\n');
      await importCsv(person, `${heading},${field}\n${row},${token}\n`, { bucket });
      const after = contentOf([withField(texts[0]!, field, JSON.stringify(token))]);
      person.record(made.thing, { kind: 'write', place, before: content, after, fields: [field] });
    },
  },
};

async function exportRow({ api }: Person, place: string): Promise<string> {
  const { bucket, key } = nameOf(place);
  const { transferId } = await api.startExport({ bucket, format: 'csv', keys: [key] });
  const pieces: Buffer[] = [];
  while (pieces.length < PARTS_MAX) {
    const { text, isDone } = await api.nextExport({ transferId });
    pieces.push(Buffer.from(text, 'base64'));
    if (isDone) return Buffer.concat(pieces).toString();
  }
  throw new Error('The export did not end.');
}

async function importRow(person: Person, place: string, cells: object, asNew: boolean): Promise<void> {
  const { bucket, key } = nameOf(place);
  const column = `name${person.now.step}`;
  const row = { [column]: shownTitle(key), ...cells };
  await importCsv(person, `${Object.keys(row).join()}\n${Object.values(row).join()}\n`, { bucket, key: column, asNew });
}

async function importCsv(
  person: Person,
  csv: string,
  options: Omit<Params<'openSheetImport'>, 'name' | 'dryRun'>,
): Promise<void> {
  const { id } = await person.api.openSheetImport({ name: 'a.csv', dryRun: false, ...options });
  const bytes = Buffer.from(csv).toString('base64');
  const { failures } = await person.finish(await person.api.uploadSheet({ id, bytes, isLast: true }));
  if (failures[0]?.code === 'QUORUM_UNREACHABLE') await person.skipIfUnfetched();
}
