import assert from "node:assert/strict";
import { test } from "node:test";
import { shippingFee } from "./shipping.js";

test("the fee depends on the amount and the country", () => {
  assert.deepEqual(shippingFee({ amount: 99.99 }), { fee: 4.9 });
  assert.deepEqual(shippingFee({ amount: 80, country: "FR" }), { fee: 12.9 });
  assert.deepEqual(shippingFee({ amount: 100, country: "FR" }), { fee: 0 });
});

test("a negative amount fails", () => {
  assert.throws(() => shippingFee({ amount: -1 }), { code: "bad_amount", retryable: false });
});
