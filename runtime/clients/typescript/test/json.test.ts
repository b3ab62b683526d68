import assert from "node:assert/strict";
import { test } from "node:test";
import { Decimal, parse, stringify } from "distric";
import { parseVerbatim } from "#internal/json";

test("a number stays a number unless that would change it", () => {
  const text =
    "[1.5, 9007199254740991, 0.30000000000000004, 1e21, -9007199254740993, 12345678901234567.89, 1e999, 1e-999]";
  const decimals = ["12345678901234567.89", "1e999", "1e-999"].map((digits) => new Decimal(digits));

  assert.deepEqual(parse(text), [1.5, 9007199254740991, 0.30000000000000004, 1e21, -9007199254740993n, ...decimals]);
  assert.equal(parse(" 9007199254740993"), 9007199254740993n);
});

test("the exact reader and writer agree with the built-in ones on everything else", () => {
  const text = String.raw`{"a\"":["\\",":1e5]",true,false,null,{},[]],"":{"__proto__":{"x":-1}},"é":"\u0000"}`;

  assert.deepEqual(parse(`[${text},1e2]`), [JSON.parse(text), 100]);
  assert.equal(stringify([parse(text), 1n], 2), JSON.stringify([JSON.parse(text), 1], null, 2));
  assert.throws(() => parse("[9007199254740993,]"), SyntaxError);
});

test("the exact reader takes any depth", () => {
  assert.ok(Array.isArray(parse(`${"[".repeat(100_000)}1e2${"]".repeat(100_000)}`)));
});

test("the verbatim reader keeps the spelling of numbers", () => {
  const text = "[1.50,1e3,-0,7,9007199254740993]";

  assert.equal(stringify(parseVerbatim(text)), text);
});

test("the writer names the place and the type of a value that is not JSON", () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const cases: [unknown, string][] = [
    [NaN, "value.odd[0] is NaN"],
    [undefined, "value.odd[0] is undefined"],
    [new Date(0), "value.odd[0] is a Date"],
    [Buffer.of(1), "value.odd[0] is a Buffer"],
    [new Map(), "value.odd[0] is of the type Map"],
    [parse, "value.odd[0] is a function"],
    [cycle, "value.odd[0][0] is a cycle"],
  ];
  for (const [value, message] of cases) {
    assert.throws(
      () => stringify({ odd: [value] }),
      (error: Error) => error.message.startsWith(message),
    );
  }
});

test("the writer uses toJSON, and leaves out undefined fields", () => {
  assert.equal(stringify({ url: new URL("http://a/"), none: undefined }), '{"url":"http://a/"}');
  assert.equal(stringify(undefined), "null");
});
