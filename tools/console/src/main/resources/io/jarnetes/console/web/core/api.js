import { recall, remember } from "./storage.js";

const TIMEOUT_MILLIS = 60_000;

export class ApiError extends Error {
  /**
   * @param {string} code the server's, or "offline"
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.code = code;
  }

  /** Whether the same request may succeed later. */
  get temporary() {
    return ["offline", "unavailable", "too-many"].includes(this.code);
  }
}

/** @param {unknown} error what a request has thrown */
export function asApiError(error) {
  return error instanceof ApiError ? error : new ApiError("offline", "");
}

/**
 * @param {string} path
 * @param {Params} params
 */
export function addressOf(path, params) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if ((value ?? "") !== "") query.set(name, String(value));
  }
  // Slashes are legal in a query, and keep keys readable.
  const text = query.toString().replaceAll("%2F", "/");
  return text ? `${path}?${text}` : path;
}

/**
 * @template {keyof Api.Routes} P
 * @param {P} path
 * @param {Params} [params]
 * @param {object} [body] makes it a POST
 * @returns {Promise<Api.Routes[P]>}
 */
export async function request(path, params = {}, body) {
  const response = await fetch(addressOf(`/api/${path}`, params), {
    method: body ? "POST" : "GET",
    headers: { "X-Console-Proof": recall("proof") ?? "", "Content-Type": "application/json" },
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  });
  const answer = await response.json().catch((error) => {
    if (response.ok) throw error;
    return { error: { code: "internal", message: `${response.status} ${response.statusText}` } };
  });
  if (!response.ok) throw new ApiError(answer.error.code, answer.error.message);
  return answer;
}

/** Trades the address's token for a session, and removes it before a projector shows it. */
export async function logIn() {
  const token = new URLSearchParams(location.search).get("token");
  if (token === null) return;
  remember("proof", (await request("session", {}, { token })).proof);
  history.replaceState(null, "", location.pathname + location.hash);
}

export function eventsAddress() {
  return addressOf("/api/events", { only: "state", proof: recall("proof") });
}
