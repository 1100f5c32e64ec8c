import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { TestContext } from 'node:test';

/** Starts a server for the test, and returns a PDF whose actions name it. Any request to it fails the test. */
export async function hostilePdf(t: TestContext): Promise<string> {
  const requests: unknown[] = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => {
    server.close().closeAllConnections();
    assert.deepEqual(requests, [], 'an action of the PDF ran');
  });
  return pdfNaming(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

/** A 200 × 100 pt page with a black box and a Japanese word, plus actions that try to run a script and open URLs. */
function pdfNaming(origin: string): string {
  return `%PDF-1.4
1 0 obj <</Type /Catalog /Pages 2 0 R /OpenAction <</S /JavaScript /JS (app.launchURL\\("${origin}/ran"\\);)>> >> endobj
2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj
3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 200 100] /Contents 4 0 R /Resources <</Font <</F 5 0 R>> >> /AA <</O <</S /URI /URI (${origin}/page)>> >> >> endobj
4 0 obj <</Length 56>> stream
0 0 100 100 re f BT /F 9 Tf 120 9 Td <65E5672C> Tj ET   
endstream endobj
5 0 obj <</Type /Font /Subtype /Type0 /BaseFont /Ryumin-Light /Encoding /UniJIS-UCS2-H /DescendantFonts [6 0 R]>> endobj
6 0 obj <</Type /Font /Subtype /CIDFontType0 /BaseFont /Ryumin-Light /CIDSystemInfo <</Registry (Adobe) /Ordering (Japan1) /Supplement 2>> /FontDescriptor 7 0 R>> endobj
7 0 obj <</Type /FontDescriptor /FontName /Ryumin-Light /Flags 4 /FontBBox [0 -200 1000 900] /ItalicAngle 0 /Ascent 900 /Descent -200 /CapHeight 700 /StemV 80>> endobj
trailer <</Root 1 0 R>>
%%EOF
`;
}
