import { useMemo, useRef } from "preact/hooks";
import { useQuery } from "../core/query.js";

const POLL_MILLIS = 400;
const KEPT_MILESTONES = 60;

/**
 * @typedef {object} Recording
 * @property {Api.RaftEvent[]} milestones roles, votes and faults
 * @property {Api.RaftEvent[]} fresh all events of the last answer
 * @property {{ seq: number, index: number }} [write] the event with which the last write began
 * @property {number} [next] the server's cursor; absent before its first answer
 */

/** @type {Recording} */
const EMPTY = { milestones: [], fresh: [] };

/** Follows raft's events, which the server keeps. */
export function useRecording() {
  const kept = useRef(EMPTY);
  const { data, error } = useQuery(
    "raft/events",
    () => ({ after: kept.current.next, heartbeats: kept.current !== EMPTY }),
    { everyMillis: POLL_MILLIS },
  );
  return useMemo(() => {
    // A server that has restarted counts from the beginning again.
    const lost = !data || error || data.next < (kept.current.next ?? 0);
    kept.current = lost ? EMPTY : extend(kept.current, data);
    return kept.current;
  }, [data, error]);
}

/**
 * @param {Recording} old
 * @param {Api.Routes["raft/events"]} answer
 * @returns {Recording}
 */
function extend(old, { events, next }) {
  let { write } = old;
  for (const event of events) {
    const index = lastEntryOf(event);
    if (index > (write?.index ?? 0)) write = { seq: event.seq, index };
  }
  return {
    milestones: [...old.milestones, ...events.filter(isMilestone)].slice(-KEPT_MILESTONES),
    fresh: old === EMPTY ? [] : events,
    write,
    next,
  };
}

/** @param {Api.RaftEvent} event */
function lastEntryOf(event) {
  if (event.type === "append") return event.last;
  const sends = event.type === "message" && event.message === "MsgApp" && event.entries > 0;
  return sends ? event.index + event.entries : 0;
}

/** @param {Api.RaftEvent} event */
function isMilestone({ type }) {
  return type === "role" || type === "vote" || type === "fault";
}
