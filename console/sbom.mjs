// Adds the libraries of the console, and those inside of other jars, to the list of components that Maven has written:
// node sbom.mjs FILE NOTICES_OF_THE_JAR
import { readFileSync, writeFileSync } from 'node:fs';
import { addComponents, addEmbedded, CONSOLE_NOTICES } from './notices.mjs';

const [file = '', notices = ''] = process.argv.slice(2);
/** @type {import('./notices.mjs').Sbom} */
const sbom = JSON.parse(readFileSync(file, 'utf8'));
addComponents(sbom, readFileSync(CONSOLE_NOTICES, 'utf8'));
addEmbedded(sbom, readFileSync(notices, 'utf8'));
writeFileSync(file, JSON.stringify(sbom, null, 2) + '\n');
