// Adds the libraries of the console to the list of components that Maven has written: node sbom.mjs FILE
import { readFileSync, writeFileSync } from 'node:fs';
import { addComponents, CONSOLE_NOTICES } from './notices.mjs';

const [file = ''] = process.argv.slice(2);
/** @type {import('./notices.mjs').Sbom} */
const sbom = JSON.parse(readFileSync(file, 'utf8'));
addComponents(sbom, readFileSync(CONSOLE_NOTICES, 'utf8'));
writeFileSync(file, JSON.stringify(sbom, null, 2) + '\n');
