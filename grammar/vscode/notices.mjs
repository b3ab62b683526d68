// Writes the licence notices of the bundle: node notices.mjs METAFILE_OF_ESBUILD OUTPUT
import { readFileSync, writeFileSync } from 'node:fs';
import { notices } from '../../console/notices.mjs';

const [metafile = '', output = ''] = process.argv.slice(2);
/** @type {import('esbuild').Metafile} */
const { inputs } = JSON.parse(readFileSync(metafile, 'utf8'));
writeFileSync(output, notices('This extension', import.meta.dirname, Object.keys(inputs)));
