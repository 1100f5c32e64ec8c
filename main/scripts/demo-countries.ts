/** Sample records about the countries of the world: a table, a note and a checklist. */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';

/** An entry of the `world-countries` package. */
interface Country {
  readonly name: { readonly common: string };
  readonly capital: readonly string[];
  readonly region: string;
  readonly subregion: string;
  readonly languages: Readonly<Record<string, string>>;
  readonly currencies: Readonly<Record<string, { readonly name: string }>> | readonly [];
  readonly area: number;
  readonly unMember: boolean;
}

export interface DemoRecord {
  /** `bucket/key` */
  readonly name: string;
  readonly text: string;
  readonly contentType: string;
}

const CREDIT =
  'Data: [Countries of the world](https://github.com/mledoze/countries) by Mohammed Le Doze and contributors, under the Open Database License (ODbL) 1.0.';
const LARGEST = 10;

export async function countryRecords(): Promise<readonly DemoRecord[]> {
  const path = createRequire(import.meta.url).resolve('world-countries/countries.json');
  const countries = JSON.parse(await readFile(path, 'utf8')) as readonly Country[];
  return [
    ...countries.map((country) => json(`countries/${country.name.common}`, rowOf(country))),
    { name: 'notes/Countries of the world.md', text: noteOf(countries), contentType: 'text/markdown' },
    json('notes/Capitals of Europe', {
      items: capitalsOf(countries).map((text, at) => ({ id: `capital-${at}`, text, done: at < 3 })),
    }),
  ];
}

function json(name: string, value: object): DemoRecord {
  return { name, text: JSON.stringify(value, null, 2), contentType: 'application/json' };
}

function rowOf({ capital, region, subregion, languages, currencies, area, unMember }: Country): object {
  return {
    Capital: capital.join(', '),
    Region: region,
    Part: subregion,
    Languages: Object.values(languages).join(', '),
    Currency: Object.values(currencies)
      .map(({ name }) => name)
      .join(', '),
    'Area in km²': area,
    'In the United Nations': unMember,
  };
}

function capitalsOf(countries: readonly Country[]): readonly string[] {
  const european = countries.filter(
    ({ region, unMember, capital }) => region === 'Europe' && unMember && capital.length > 0,
  );
  return european
    .map(({ name, capital }) => `${capital.join(', ')}, ${name.common}`)
    .sort((a, b) => a.localeCompare(b, 'en'));
}

function noteOf(countries: readonly Country[]): string {
  const regions = [...new Set(countries.map(({ region }) => region))].sort((a, b) => a.localeCompare(b, 'en'));
  const inside = (region: string): readonly Country[] => countries.filter((country) => country.region === region);
  const number = (value: number): string => Math.round(value).toLocaleString('en');
  const largest = countries.toSorted((a, b) => b.area - a.area).slice(0, LARGEST);
  return [
    '# Countries of the world',
    '',
    `All ${countries.length} are in the folder **countries**, as a table.`,
    '',
    '| Region | Countries | Area in km² |',
    '| --- | --- | --- |',
    ...regions.map(
      (region) =>
        `| ${region} | ${inside(region).length} | ${number(inside(region).reduce((sum, { area }) => sum + Math.max(0, area), 0))} |`,
    ),
    '',
    '## The largest',
    '',
    ...largest.map(({ name, area }, at) => `${at + 1}. ${name.common}, ${number(area)} km²`),
    '',
    CREDIT,
    '',
  ].join('\n');
}
