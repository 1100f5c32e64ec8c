/** Records with values that spreadsheets tend to reformat. */
import { importSheet } from '../../../../../main/exchange/sheets/index.ts';
import { type Bucket, openBucket } from './bucket.ts';

export const OFFICE_RECORDS = [
  {
    Name: '=1+1',
    Number: '007',
    Phone: '+49 30 123',
    Due: '2026-03-02',
    Price: 1249.5,
    Works: true,
    Note: 'a\nb',
    Text: '1.10',
  },
  {
    Name: '-5',
    Number: '0130',
    Phone: '030/123',
    Due: '1999-12-31',
    Price: -0.1,
    Works: false,
    Note: 'Müller, "K"; x',
    Text: '12/03',
  },
  {
    Name: '@home',
    Number: '1e5',
    Phone: '(0)30',
    Due: '2026-01-01',
    Price: 0.30000000000000004,
    Works: true,
    Note: " it's ",
    Text: '12345678901234567890',
  },
  {
    Name: "'=x",
    Number: '3',
    Phone: '49',
    Due: '1850-01-01',
    Price: 123456789.123,
    Works: false,
    Note: '\tx',
    Text: 'TRUE',
  },
] as const;

export function officeBucket(): Promise<Bucket> {
  return openBucket(OFFICE_RECORDS.map((record, at) => [`row ${at}`, JSON.stringify(record)]));
}

/** The fields that importing the file would change, such as `row 1 Name`. */
export async function changesBy(
  file: Uint8Array,
  onConflict: 'keep' | 'overwrite' = 'overwrite',
): Promise<readonly string[]> {
  const bucket = await officeBucket();
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, onConflict };
  const { failures } = await importSheet(bucket.engine, file, request);
  const changed = OFFICE_RECORDS.flatMap((record, at) => {
    const now = bucket.json(`row ${at}`) as Readonly<Record<string, unknown>>;
    return Object.keys({ ...record, ...now })
      .filter((name) => now[name] !== (record as Readonly<Record<string, unknown>>)[name])
      .map((name) => `row ${at} ${name}: ${String(now[name])}`);
  });
  return [...failures.map(({ message }) => message), ...changed];
}

/** What a file with a base would write or ask about, after every field of every record has been edited. */
export async function changesAfterEdits(file: Uint8Array): Promise<readonly string[]> {
  const bucket = await openBucket();
  for (const [at, record] of OFFICE_RECORDS.entries())
    await bucket.put(
      `row ${at}`,
      JSON.stringify(Object.fromEntries(Object.keys(record).map((name) => [name, 'edited']))),
    );
  const request = { bucket: 'b', contentType: 'text/csv', dryRun: false, onConflict: 'keep' } as const;
  const { failures, conflicts = [], written } = await importSheet(bucket.engine, file, request);
  return [
    ...failures.map(({ message }) => message),
    ...conflicts.map(({ key, column, after }) => `${key} ${column}: ${after}`),
    ...(written === 0 ? [] : [`${written} written`]),
  ];
}
