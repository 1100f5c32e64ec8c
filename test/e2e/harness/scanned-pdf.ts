/** Builds PDFs as a scanner does, with one picture per page. */
import { deflateSync } from 'node:zlib';

const [WIDTH, HEIGHT] = [800, 640];

interface PdfObject {
  readonly dictionary: string;
  readonly stream?: Buffer;
}

/** Adds an object to the file. @returns its reference. */
type AddObject = (object: PdfObject) => string;

interface BilevelPicture {
  readonly width: number;
  readonly height: number;
  /** The bytes are always deflated, so any other filter yields a corrupt picture. */
  readonly filter?: string;
  readonly mask?: BilevelPicture;
}

/** Half a megabyte per page. The left half of each page is black; the right half is deterministic noise. */
export function scannedPdf(pages: number): Buffer {
  return pdfOf(pages, (page) => ({ dictionary: grayImage(WIDTH, HEIGHT, 8), stream: pictureOf(page) }));
}

/** One picture per page, black on the left and white on the right. */
export function bilevelPdf(pictures: readonly BilevelPicture[]): Buffer {
  const objectOf = ({ width, height, filter = 'FlateDecode', mask }: BilevelPicture, add: AddObject): PdfObject => {
    const row = Buffer.alloc(Math.ceil(width / 8)).fill(0xff, Math.floor(width / 16));
    const masked = mask === undefined ? '' : ` /SMask ${add(objectOf(mask, add))}`;
    return {
      dictionary: `${grayImage(width, height, 1)} /Filter /${filter}${masked}`,
      stream: deflateSync(Buffer.alloc(row.length * height, row)),
    };
  };
  return pdfOf(pictures.length, (page, add) => objectOf(pictures[page]!, add));
}

/** One page in the fax encoding CCITT Group 4, black on the left and white on the right. */
export function faxPdf(): Buffer {
  // The first row has runs of 0 white, 8 black and 8 white pixels. Each further row repeats it with the bits 111.
  const stream = Buffer.from('26a2fffffffffffe', 'hex');
  const filter = '/Filter /CCITTFaxDecode /DecodeParms <</K -1 /Columns 16 /Rows 16 /EndOfBlock false>>';
  return pdfOf(1, () => ({ dictionary: `${grayImage(16, 16, 1)} ${filter}`, stream }));
}

function grayImage(width: number, height: number, bits: number): string {
  return `/Type /XObject /Subtype /Image /Width ${width} /Height ${height} /ColorSpace /DeviceGray /BitsPerComponent ${bits}`;
}

function pdfOf(pages: number, imageOf: (page: number, add: AddObject) => PdfObject): Buffer {
  const objects: PdfObject[] = [{ dictionary: '/Type /Catalog /Pages 2 0 R' }, { dictionary: '' }];
  const add: AddObject = (object) => `${objects.push(object)} 0 R`;
  const kids = Array.from({ length: pages }, (_, page) => {
    const image = add(imageOf(page, add));
    const contents = add({ dictionary: '', stream: Buffer.from(`${WIDTH} 0 0 ${HEIGHT} 0 0 cm /P Do`) });
    return add({
      dictionary: `/Type /Page /Parent 2 0 R /MediaBox [0 0 ${WIDTH} ${HEIGHT}] /Contents ${contents} /Resources <</XObject <</P ${image}>> >>`,
    });
  });
  objects[1] = { dictionary: `/Type /Pages /Kids [${kids.join(' ')}] /Count ${pages}` };

  let text = '%PDF-1.4\n';
  let table = '';
  for (const [index, { dictionary, stream }] of objects.entries()) {
    table += `${String(text.length).padStart(10, '0')} 00000 n \n`;
    const body =
      stream === undefined
        ? `<<${dictionary}>>`
        : `<<${dictionary} /Length ${stream.length}>> stream\n${stream.toString('latin1')}\nendstream`;
    text += `${index + 1} 0 obj ${body} endobj\n`;
  }
  const end = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n${table}trailer <</Size ${objects.length + 1} /Root 1 0 R>>\nstartxref\n${text.length}\n%%EOF\n`;
  return Buffer.from(text + end, 'latin1');
}

function pictureOf(page: number): Buffer {
  const picture = Buffer.alloc(WIDTH * HEIGHT);
  let state = page + 1;
  for (let at = 0; at < picture.length; at += 1) {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    if (at % WIDTH >= WIDTH / 2) picture[at] = 128 + ((state >>> 16) & 127);
  }
  return picture;
}
