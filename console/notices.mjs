// The licence notices of the npm packages in a bundle, for the console and the extension for VS Code.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const CONSOLE_NOTICES = join(
  import.meta.dirname,
  '../verticles/server/src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt',
);

/** These licences ask only for their text in each copy. */
const ACCEPTED = ['Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'ISC', 'MIT'];

/**
 * @param {string} product
 * @param {string} folder the working folder of esbuild
 * @param {string[]} inputs the files that esbuild has read
 * @returns {string}
 */
export function notices(product, folder, inputs) {
  const packages = new Set(inputs.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const sections = new Set([...packages].map((path) => section(resolve(folder, path))));
  return [`${product} contains these npm packages.`, ...[...sections].sort()].join('\n\n') + '\n';
}

/**
 * @param {string} folder of an npm package
 * @returns {string}
 */
function section(folder) {
  /** @type {{ name: string, version: string, license?: string }} */
  const { name, version, license = '' } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  if (!ACCEPTED.includes(license)) {
    throw new Error(`'${name}' has the unknown licence '${license}'; replace it, or accept it in console/notices.mjs`);
  }
  const texts = readdirSync(folder)
    .filter((file) => /licen[cs]e|notice|copying/i.test(file))
    .sort()
    .map((file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trim());
  if (texts.length === 0) throw new Error(`'${name}' has no licence file; use a version that has one`);
  return [`== ${name} ${version} (${license})`, ...texts].join('\n\n');
}

/**
 * @typedef {object} Sbom the parts of a CycloneDX document that change
 * @property {{ component: { 'bom-ref': string } }} metadata
 * @property {{ purl: string }[]} components
 * @property {{ ref: string, dependsOn?: string[] }[]} dependencies
 */

/**
 * Adds the packages of a text from `notices` to a list of components.
 *
 * @param {Sbom} sbom
 * @param {string} text
 * @returns {void}
 */
export function addComponents(sbom, text) {
  const product = sbom.dependencies.find((it) => it.ref === sbom.metadata.component['bom-ref']);
  for (const [, name = '', version, id] of text.matchAll(/^== (\S+) (\S+) \((\S+)\)$/gm)) {
    const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
    if (sbom.components.some((it) => it.purl === purl)) continue;
    const component = { type: 'library', 'bom-ref': purl, name, version, licenses: [{ license: { id } }], purl };
    sbom.components.push(component);
    product?.dependsOn?.push(purl);
  }
}

/**
 * Adds the libraries that the notices of the jar list inside of other jars, as dependencies of these jars.
 * @param {Sbom} sbom
 * @param {string} text
 */
export function addEmbedded(sbom, text) {
  let host = '';
  for (const [, kind, group, name, version] of text.matchAll(/^(Jar| {2}Embeds): (\S+):(\S+):(\S+)$/gm)) {
    const purl = `pkg:maven/${group}/${name}@${version}?type=jar`;
    if (kind === 'Jar') {
      host = purl;
      continue;
    }
    const component = { type: 'library', 'bom-ref': purl, group, name, version, purl };
    if (!sbom.components.some((it) => it.purl === purl)) sbom.components.push(component);
    const user = sbom.dependencies.find((it) => it.ref === host);
    if (user) user.dependsOn = [...new Set([...(user.dependsOn ?? []), purl])];
  }
}
