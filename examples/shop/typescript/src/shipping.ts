import { task, TaskError } from "distric";

const FREE_FROM = 100;

export const shippingFee = task(
  "shop.shipping_fee",
  { amount: "number", country: "string?" },
  ({ amount, country = "DE" }, { log }) => {
    if (amount < 0) throw new TaskError("bad_amount", `the amount ${amount} is negative`);
    const fee = amount >= FREE_FROM ? 0 : country === "DE" ? 4.9 : 12.9;
    log.info(`shipping to ${country} costs ${fee}`);
    return { fee };
  },
  { summary: "Returns the fee for shipping an order. Orders from 100 are free." },
);
