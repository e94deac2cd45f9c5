import { useMemo, useRef } from "preact/hooks";
import { useQuery } from "../core/query.js";

const POLL_MILLIS = 400;
const KEPT_DETAILS = 6000;
const KEPT_MILESTONES = 300;

/**
 * @typedef {object} Recording
 * @property {Api.RaftEvent[]} milestones roles, votes and faults
 * @property {Api.RaftEvent[]} details the other events, without heartbeats and reads
 * @property {Api.RaftEvent[]} fresh all events of the last answer
 * @property {number} [next] the server's cursor; absent before its first answer
 */

/** @type {Recording} */
const EMPTY = { milestones: [], details: [], fresh: [] };

/** Collects raft's events while the view is open, and forgets the oldest. */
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
  const details = events.filter((event) => !isMilestone(event) && !isRoutine(event));
  return {
    milestones: [...old.milestones, ...events.filter(isMilestone)].slice(-KEPT_MILESTONES),
    details: [...old.details, ...details].slice(-KEPT_DETAILS),
    fresh: old === EMPTY ? [] : events,
    next,
  };
}

/** @param {Api.RaftEvent} event */
function isMilestone({ type }) {
  return type === "role" || type === "vote" || type === "fault";
}

/** @param {Api.RaftEvent} event */
export function isRoutine(event) {
  return (
    (event.type === "message" || event.type === "receive") &&
    /^Msg(Heartbeat|ReadIndex)/.test(event.message)
  );
}
