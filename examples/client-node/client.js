// Sends each argument as a message, and prints the results of the workflows that it starts.
import { Client, stringify } from "distric";

const client = new Client();
const messages = process.argv.slice(2).map((text) => ({ event_type: "text_received", text }));

for (const receipt of await client.sendAll(messages)) {
  for (const id of receipt.instances ?? []) {
    console.log(stringify(await client.instance(id).result({ timeout: 60_000 })));
  }
}
