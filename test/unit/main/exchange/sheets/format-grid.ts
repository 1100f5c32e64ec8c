/** A grid of number formats and values, as an XLSX file with a row for each format. */
import { deserialize } from 'node:v8';
import { strToU8, unzipSync, zipSync } from 'fflate';
import type { ShownCell } from '../../../../../main/contract/index.ts';
import { readPreview, type PreviewJob } from '../../../../../main/exchange/sheets/preview/read-preview.ts';
import { workbookWith } from './formula-workbook.ts';

/** A code, or the id of a built-in format. */
export type Format = string | number;

export interface GridRow {
  readonly format: Format;
  readonly values: readonly (number | string)[];
  readonly kind?: 'date' | 'time' | undefined;
}

const seconds = (count: number): number => count / 86_400;
const signed = (...sizes: readonly number[]): number[] => [0, ...sizes, ...sizes.map((size) => -size)];
const ids = (first: number, last: number): number[] => Array.from({ length: last - first + 1 }, (_, at) => first + at);
const lines = (text: string): string[] => text.trim().split(/\s*\n\s*|\s{3,}/);

const AMOUNTS = [...signed(0.004, 0.125, 0.5, 1.005, 2.5, 80, 999.995, 1_250, 1_234_567.891), 4_006_381_333_931, 'abc'];
const TIMES = signed(...[0.4, 59.6, 900, 3_599.996, 30_600, 45_296.789, 86_399.6, 86_400, 504_000].map(seconds));
const DATES = [-400.25, 0, 1.5, 60, 61, 36_585, 46_085, 46_106.4375, 46_387.999_996, 2_958_465, 3_000_000];

const AMOUNT_CODES = lines(String.raw`
  General   General" kg"   General;[Red]General   0   0.0   0.000   #   #.##   0.0#   ?.??   00000   #,###   #,##0.000
  0.00;[Red]0.00   0.00;0.00   0.00;[Red]-0.00   0.00;[Red]\-0.00   0.00;(0.00)   0.00;0.00-   +0.0;-0.0;0.0   +0.0;0.0
  0;;   ;;;   0;-0;;@   0.00;-0.00;"–"   0;"loss"   0.00" Dr";0.00" Cr"   "▲"0.0;"▼"0.0   [Blue]0.0   [Color10]0;[Color3]0
  0" (net)";[Red]0" (net)"   -0   \(0\)   "Yes";"Yes";"No"   0.0;[Red]0.0;0.0;"<"@">"   @   "No. "@   0.0;@
  [>=1000]#,##0;0.00   [<0]0.0;0.00   [<0]\(0.0\);0.0   [<1]0.00;0   [=0]"none";0.0   [=80]"one";General   [>100]0.0
  [>100][Green]0;[<-100][Red]0;0.0   [>=1000000]0.0,,"M";[>=1000]0.0,"K";0   [>=1000]0.0,"K";[<=-1000]\-0.0,"K";0
  [<=-1000]0.0,"K";0   [>100]0;[<-100]-0   [<=9999999]###\-####;\(###\)\ ###\-####   [<>0]0.0;"zero"
  _("$"* #,##0.00_);_("$"* \(#,##0.00\);_("$"* "-"??_);_(@_)   _-* #,##0\ "€"_-;\-* #,##0\ "€"_-;_-* "-"\ "€"_-;_-@_-
  _-[$£-809]* #,##0.00_-;\-[$£-809]* #,##0.00_-;_-[$£-809]* "-"??_-;_-@_-   #,##0.00_);[Red]#,##0.00_)
  #,##0 [$€-407]   #,##0.00\ [$€-407];[Red]\-#,##0.00\ [$€-407]   #,##0.00\ [$€-40C];[Red]#,##0.00\ [$€-40C]
  [$$-409]#,##0.00   [$CHF-807]\ #,##0.00   [$¥-411]#,##0   [$₹-4009]\ #,##0.00   [$R$-416]\ #,##0.00   [$€-2]\ #,##0.00
  #,##0.00\ [$zł-415]   #,##0.00\ [$kr.-406]   #,##0.00\ [$EUR]   [$€-x-euro2]\ #,##0.00   #,##0.00\ [$€-de-DE]
  $#,##0.00   "$"#,##0.00;[Red]"$"#,##0.00   #,##0.00 €   [$-407]#,##0.00   [$-409]#,##0.00   [$-407]General
  0%   0.0%   #,##0.00%   0.0%;[Red]0.0%   0.0\%   0.0" %"   0.0\ %   0%%
  # ?/?   # ??/??   # ???/???   ?/?   # ?/2   # ?/8   # ??/100   0 ?/4;[Red]0 ?/4
  0.00E+00   0.0E+0   0E+00   0.00E-00   ##0.0E+0   0.00e+00   0.00E+00;[Red]0.00E+00
  #,##0,   0.0,   0.00,,   #,##0.0,," M"   0,"K";[Red]0,"K"
  000\-000   00\.00\.00   0#" "##" "##   "D-"0000   0.00" m²"   0.0°   0*.   #,##0.00" 1st"   0.00\ "a;b"
  [DBNum1][$-804]General   [NatNum12]0   [$-2000000]0.00   0.00"   0.0.0   [Foo]0.0   BOOLEAN
`);
const TIME_CODES = lines(String.raw`
  [h]:mm   [hh]:mm   [h]:mm:ss   [h]:mm:ss.00   [h]   [m]   [mm]:ss   [s]   [h]" h "mm" min"   [h]\.mm
  [h]:mm;[Red]\-[h]:mm   [h]:mm;[Red][h]:mm   [h]:mm;\([h]:mm\)   \+[h]:mm;\-[h]:mm;0:00   [h]:mm;;   [h]:mm;@
  [<0]\-[h]:mm;[h]:mm   [>=1][h]:mm;h:mm   [$-407][h]:mm:ss.0
  h:mm   hh:mm:ss   hh:mm:ss.000   mm:ss   mm:ss.0   h AM/PM   h:mm a/p   hh:mm;[Red]\-hh:mm   hh:mm;[Red]hh:mm   h:mm;@
  [$-409]h:mm:ss\ AM/PM   [$-F400]h:mm:ss\ AM/PM   hh:mm" Uhr"
`);
const DATE_CODES = lines(String.raw`
  yyyy-mm-dd   yyyy\-mm\-dd\ hh:mm:ss   yyyy-mm-dd"T"hh:mm   dd.mm.yyyy   dd\.mm\.yy   d/m/yyyy   mm/dd/yy;@   m\/d\/yyyy\ h:mm
  d mmm yyyy   d. mmmm yyyy   mmmmm   ddd   dddd, mmmm d   mmm-yy   yyyy   d   d" days "h:mm   yyyy"年"m"月"d"日"
  [$-409]mmmm\ d\,\ yyyy;@   [$-407]dddd\,\ d\.\ mmmm\ yyyy   [$-40C]d\ mmmm\ yyyy   [$-419]d\ mmmm\ yyyy
  [$-F800]dddd\,\ mmmm\ dd\,\ yyyy   [$-1010409]d/m/yyyy   dd/mm/yyyy;;
  [$-411]ggge"年"m"月"d"日"   [$-404]e/m/d   [$-107041E]d/m/yyyy   [$-1060401]d/m/yyyy   B2d/m/yyyy   d/m/bbbb   [~buddhist]yyyy
  WW   QQ\ yyyy   NN\ dd   NNNNd   aaa
`);

const rowsOf = (formats: readonly Format[], values: GridRow['values']): GridRow[] =>
  formats.map((format) => ({
    format,
    values,
    kind: values === DATES ? 'date' : values === TIMES ? 'time' : undefined,
  }));

export const GRID: readonly GridRow[] = [
  ...rowsOf([...ids(0, 13), ...ids(23, 26), ...ids(37, 44), 48, 49, ...ids(59, 70), ...AMOUNT_CODES], AMOUNTS),
  ...rowsOf([...ids(18, 21), 32, 33, ...ids(45, 47), 75, 76, ...ids(78, 80), ...TIME_CODES], TIMES),
  ...rowsOf([...ids(14, 17), 22, ...ids(27, 31), ...ids(34, 36), ...ids(50, 58), ...ids(71, 74), 77, 81], DATES),
  ...rowsOf(DATE_CODES, DATES),
];

export async function preview(file: Uint8Array | string, options: Partial<PreviewJob> = {}) {
  const bytes = Uint8Array.from(Buffer.from(file));
  const job = { bytes, contentType: 'text/csv', sheet: undefined, locale: 'en-US', isFirstOnly: false, ...options };
  const read = await readPreview(job);
  const cells = read.pages.flatMap((page) => deserialize(new Uint8Array(page)) as ShownCell[]);
  return { ...read, cells, texts: cells.map(([, , text]) => text) };
}

/** @param rows The XML of the rows. A cell's style is an index of `formats`. */
export function formatted(rows: string, formats: readonly Format[] = [], properties = ''): Uint8Array {
  const parts = unzipSync(workbookWith({ One: [] }));
  const textOf = (part: string): string => Buffer.from(parts[part] ?? '').toString();
  const codes = formats.map((code, at) =>
    typeof code === 'string' ? `<numFmt numFmtId="${164 + at}" formatCode='${code.replaceAll('<', '&lt;')}'/>` : '',
  );
  const styles = formats.map((code, at) => `<xf numFmtId="${typeof code === 'string' ? 164 + at : code}"/>`);
  const namespace = /xmlns="[^"]*"/.exec(textOf('xl/workbook.xml'))?.[0];
  return zipSync({
    ...parts,
    'xl/workbook.xml': strToU8(textOf('xl/workbook.xml').replace('<sheets>', `<workbookPr ${properties}/><sheets>`)),
    'xl/_rels/workbook.xml.rels': strToU8(
      textOf('xl/_rels/workbook.xml.rels').replace(
        /<Relationship Id="r0" Type="([^"]*)worksheet"/,
        '<Relationship Id="s" Type="$1styles" Target="styles.xml"/>$&',
      ),
    ),
    'xl/sheet0.xml': strToU8(`<worksheet ${namespace}><sheetData>${rows}</sheetData></worksheet>`),
    'xl/styles.xml': strToU8(
      `<styleSheet ${namespace}><numFmts>${codes.join('')}</numFmts><cellXfs>${styles.join('')}</cellXfs></styleSheet>`,
    ),
  });
}

export function gridWorkbook(grid: readonly GridRow[], is1904 = false): Uint8Array {
  const cellXml = (value: number | string, style: number): string =>
    typeof value === 'number'
      ? `<c s="${style}"><v>${value}</v></c>`
      : `<c s="${style}" t="inlineStr"><is><t>${value}</t></is></c>`;
  const rows = grid.map(({ values }, at) => `<row>${values.map((value) => cellXml(value, at)).join('')}</row>`);
  const formats = grid.map(({ format }) => format);
  return formatted(rows.join(''), formats, `date1904="${is1904}"`);
}
