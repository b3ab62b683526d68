// Shows the newest orders, from the WebSocket of DistriC.

/**
 * @typedef {object} Order
 * @property {string} workflow_instance_id
 * @property {string} status
 * @property {{ parcel: string, shipping: string } | null} output
 * @property {{ message: string } | null} error
 */
/** @typedef {{ op: string, cursor?: string, time: string, data: Order }} Frame */

const ROWS_MAX = 100;
const RETRY_MILLIS = 1000;

const state = /** @type {HTMLOutputElement} */ (document.querySelector("output"));
const table = /** @type {HTMLTableSectionElement} */ (document.querySelector("tbody"));

/** A new connection continues here, so that no event is lost or repeated. */
let cursor = "start";

async function connect() {
  const response = await fetch("ticket", { method: "POST" });
  if (!response.ok) {
    throw new Error(`the request for a ticket got the status ${response.status}`);
  }
  /** @type {unknown} */
  const ticket = await response.json();
  const socket = new WebSocket(/** @type {{ url: string }} */ (ticket).url);
  socket.onopen = () => {
    const filter = { type: "instance.*" };
    socket.send(JSON.stringify({ op: "subscribe", id: "orders", filter, from: cursor }));
  };
  socket.onmessage = (message) => {
    /** @type {unknown} */
    const frame = JSON.parse(String(message.data));
    receive(/** @type {Frame} */ (frame));
  };
  socket.onclose = () => reconnect("the WebSocket is closed");
}

/** @param {unknown} reason */
function reconnect(reason) {
  state.value = `Connecting again (${String(reason)})`;
  setTimeout(() => void connect().catch(reconnect), RETRY_MILLIS);
}

/** @param {Frame} frame */
function receive(frame) {
  cursor = frame.cursor ?? cursor;
  if (frame.op === "subscribed") {
    state.value = "Connected";
  } else if (frame.op === "gap") {
    state.value = "Connected. Some older orders are missing.";
  } else if (frame.op === "event") {
    show(frame.data, new Date(frame.time));
  }
}

/**
 * @param {Order} order
 * @param {Date} time
 */
function show({ workflow_instance_id: id, status, output, error }, time) {
  const row = table.rows.namedItem(id) ?? table.insertRow(0);
  row.id = id;
  row.className = status;
  row.replaceChildren();
  const result = output ? `${output.parcel}, ${output.shipping} shipping` : (error?.message ?? "");
  for (const text of [time.toLocaleTimeString(), status, result]) {
    row.insertCell().textContent = text;
  }
  table.rows.item(ROWS_MAX)?.remove();
}

connect().catch(reconnect);
