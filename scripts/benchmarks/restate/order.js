// The order of ../orders.py for Restate. It uses node:http, which needs less CPU time than fetch.
/** @import { Context } from "@restatedev/restate-sdk" */
import { Agent, request } from "node:http";

const url = new URL("/ok", process.env.PARTNER_URL ?? "http://127.0.0.1");
const options = { method: "POST", agent: new Agent({ keepAlive: true }), headers: { "content-type": "application/json" } };

/** @type {(body: string) => Promise<unknown>} */
function post(body) {
  return new Promise((resolve, reject) => {
    const call = request(url, options, (response) => {
      let text = "";
      response.setEncoding("utf8").on("error", reject);
      response.on("data", (/** @type {string} */ piece) => (text += piece));
      response.on("end", () => {
        if (response.statusCode === 200) resolve(JSON.parse(text));
        else reject(new Error(text));
      });
    });
    call.on("error", reject).end(body);
  });
}

/** @type {(context: Context, input: { order: { id: string } }) => Promise<{ done: string }>} */
export async function postOrder(context, { order }) {
  const body = JSON.stringify(order);
  for (const step of ["a", "b", "c"]) await context.run(step, () => post(body));
  return { done: order.id };
}
