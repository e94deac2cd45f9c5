import { useEffect, useState } from "preact/hooks";
import { asApiError, eventsAddress, logIn, request } from "./api.js";
import { chooseHome } from "./route.js";

const RETRY_MILLIS = 1000;

/**
 * @typedef {object} Connection
 * @property {"connecting" | "open" | "offline" | "unauthorized"} phase
 * @property {Api.Info} [info]
 * @property {Api.State} [state] the last one known
 */

/** Follows the store's state. A hidden tab lets go, as browsers allow only six connections. */
export function useConnection() {
  const [connection, setConnection] = useState(/** @type {Connection} */ ({ phase: "connecting" }));
  const visible = useVisible();
  useEffect(
    () =>
      visible ? connect((change) => setConnection((old) => ({ ...old, ...change }))) : undefined,
    [visible],
  );
  return connection;
}

function useVisible() {
  const [visible, setVisible] = useState(true);
  useEffect(() => {
    const update = () => setVisible(!document.hidden);
    update();
    document.addEventListener("visibilitychange", update);
    return () => document.removeEventListener("visibilitychange", update);
  }, []);
  return visible;
}

/**
 * @param {(change: Connection) => void} report
 * @returns {() => void} disconnects
 */
function connect(report) {
  /** @type {EventSource | undefined} */
  let events;
  let closed = false;
  /** @param {unknown} error */
  function retry(error) {
    events?.close();
    if (closed) return;
    report({ phase: asApiError(error).code === "unauthorized" ? "unauthorized" : "offline" });
    setTimeout(() => open().catch(retry), RETRY_MILLIS);
  }
  async function open() {
    await logIn();
    // Unlike EventSource, a plain request tells why it has failed.
    const info = await request("info");
    if (closed) return;
    chooseHome(info);
    events = new EventSource(eventsAddress());
    events.addEventListener("state", ({ data }) =>
      report({ phase: "open", info, state: JSON.parse(data) }),
    );
    events.addEventListener("error", retry);
  }
  open().catch(retry);
  return () => {
    closed = true;
    events?.close();
  };
}
