// Lists the public signatures of the package, one fact in each line. As a program, it prints those of a folder "dist".
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const REQUIRES = " requires ";
/** Programs create the values of these types, so a new required field breaks them. */
const INPUT = /(Options|Filter|Subscription)$/;
const PRINTER = ts.createPrinter({ removeComments: true });

export function ofPackage(dist: string): string[] {
  return ofModules([join(dist, "index.d.ts"), join(dist, "testing/index.d.ts")]);
}

/** Lists the exports of declaration files. The first file is in the root folder of its package. */
export function ofModules(files: string[]): string[] {
  const program = ts.createProgram(files, { lib: ["lib.es2023.d.ts"], module: ts.ModuleKind.NodeNext, types: [] });
  const checker = program.getTypeChecker();
  const root = dirname(resolve(files[0] ?? ""));
  const lines = files.flatMap((file) => {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (!module) throw new Error(`${file} is not a module; build the package`);
    const prefix = dirname(resolve(file)) === root ? "" : "testing.";
    return checker.getExportsOfModule(module).flatMap((it) => ofExport(prefix + it.name, it, checker, root));
  });
  return [...new Set(lines)].sort();
}

/** Returns the facts that are missing, and new arguments and options that old programs would have to pass. */
export function breaks(released: string[], current: string[]): string[] {
  const [old, present] = [new Set(released), new Set(current)];
  const isKept = (line: string) =>
    present.has(line) || current.some((it) => withoutNewWords(withoutNewFields(it, line), line) === line);
  const missing = released.filter((line) => !line.includes(REQUIRES) && !isKept(line));
  const required = current.filter(
    (line) => line.includes(REQUIRES) && !old.has(line) && old.has(line.replace(/ .*/, " exists")),
  );
  return [...missing.map((line) => `missing: ${line}`), ...required.map((line) => `new: ${line}`)];
}

/** Removes the words that a nested union of texts has gained since a release. Unions at the top grow in the same way. */
function withoutNewWords(line: string, released: string): string {
  return line.replace(/(?<=") \| "\w+"/g, (word) => (released.includes(word) ? word : ""));
}

/** Removes the optional fields that a nested object type has gained since a release. */
function withoutNewFields(line: string, released: string): string {
  return line.replace(/ \w+\?: [^;{}]+;/g, (field) => (released.includes(field) ? field : ""));
}

function ofExport(name: string, exported: ts.Symbol, checker: ts.TypeChecker, root: string): string[] {
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const lines = ofSymbol(name, symbol);
  const onlyType = exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration);
  if (symbol.flags & ts.SymbolFlags.Value && !onlyType) lines.push(`${name} is a value`);
  if (!(symbol.flags & ts.SymbolFlags.Type)) return lines;
  const isOurs = (member: ts.Symbol) =>
    (member.declarations ?? []).every(
      (it) =>
        resolve(it.getSourceFile().fileName).startsWith(root) &&
        !(ts.getCombinedModifierFlags(it) & ts.ModifierFlags.Private),
    );
  for (const member of checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol)).filter(isOurs)) {
    if (member.name.startsWith("#")) continue;
    // The names of symbols such as Symbol.asyncIterator end with a number that the compiler chooses.
    const key = member.name.replace(/^__(@\w+)@\d+$/, "$1");
    lines.push(...ofSymbol(`${name}.${key}`, member));
    const optional = member.flags & ts.SymbolFlags.Optional;
    if (!INPUT.test(name)) lines.push(...(optional ? [] : [`${name}.${key} is always present`]));
    else if (!optional) lines.push(`${name}${REQUIRES}${key}`);
  }
  return lines;
}

function ofSymbol(name: string, symbol: ts.Symbol): string[] {
  const lines = [`${name} exists`];
  for (const [index, it] of (symbol.declarations ?? []).entries()) {
    if (ts.isFunctionLike(it)) lines.push(...ofFunction(index === 0 ? name : `${name}#${index}`, it));
    if (ts.isPropertySignature(it) || ts.isPropertyDeclaration(it) || ts.isTypeAliasDeclaration(it)) {
      lines.push(...alternatives(it.type).map((type) => `${name} can be ${type}`));
    }
    if (ts.isClassDeclaration(it)) {
      lines.push(...(it.heritageClauses ?? []).map((clause) => `${name} ${text(clause)}`));
      for (const member of it.members.filter(ts.isConstructorDeclaration)) {
        lines.push(...ofFunction(`${name}.constructor`, member));
      }
    }
  }
  return lines;
}

function ofFunction(name: string, { parameters, type }: ts.SignatureDeclaration): string[] {
  const lines = [`${name} exists`, ...(type ? [`${name} returns ${text(type)}`] : [])];
  for (const [index, it] of parameters.entries()) {
    lines.push(...alternatives(it.type).map((each) => `${name} takes ${each} at ${index}`));
    if (!it.questionToken && !it.dotDotDotToken) lines.push(`${name}${REQUIRES}argument ${index}`);
  }
  return lines;
}

/** Each member of a union is a fact of its own, so that the union can grow. */
function alternatives(type: ts.TypeNode | undefined): string[] {
  if (!type) return [];
  if (ts.isUnionTypeNode(type)) return type.types.flatMap(alternatives);
  if (ts.isParenthesizedTypeNode(type)) return [text(type), ...alternatives(type.type)];
  if (ts.isIntersectionTypeNode(type)) {
    const [only, ...more] = type.types.filter((it) => !hasOnlyOptionalFields(it));
    if (only && more.length === 0) return [text(type), ...alternatives(only)];
  }
  // The tests of the HTTP API compare the nested types, which are generated from its description.
  return [ts.isTypeLiteralNode(type) ? "an object" : text(type)];
}

function hasOnlyOptionalFields(type: ts.TypeNode): boolean {
  return ts.isTypeLiteralNode(type) && type.members.every((member) => member.questionToken);
}

function text(node: ts.Node): string {
  return PRINTER.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()).replace(/\s+/g, " ").trim();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(ofPackage(process.argv[2] ?? "dist").join("\n"));
