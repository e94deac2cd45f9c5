import { Fragment, h } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { formatTime, t } from "../core/language.js";
import { linkWith } from "../core/route.js";
import { moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { describeEvent } from "./describe.js";
import { useRecording } from "./recording.js";
import { Stage, isAway } from "./stage.js";

/** @import { Flight } from "./stage.js" */

/** As long as the animations of a message and its answer in raft.css. */
const FLIGHT_MILLIS = 1400;
/** The roles and votes of one election follow each other more closely than this. */
const ELECTION_GAP_MILLIS = 500;

/** @param {{ members: Api.Member[] }} props */
export function Live({ members }) {
  const recording = useRecording();
  const flights = useFlights(recording.fresh, members);
  const { write } = recording;
  const rows = [...recording.milestones].reverse().map((event) =>
    h(
      "a",
      {
        key: event.seq,
        class: "row",
        href: linkWith({ replay: startOf(event, recording.milestones).seq }),
        title: t("replayFrom"),
      },
      h("span", { class: "number" }, formatTime(event.at)),
      h(event.type === "fault" ? "strong" : "span", { class: "grow clip" }, describeEvent(event)),
      h(Icon, { name: "play" }),
    ),
  );
  return h(
    Fragment,
    null,
    h(Stage, { members, flights }),
    h(
      "div",
      { class: "journal" },
      h(
        "div",
        { class: "line" },
        h("h2", { class: "grow" }, t("happened")),
        write &&
          h("a", { class: "button", href: linkWith({ replay: write.seq }) }, t("replayWrite")),
      ),
      h(
        "div",
        { class: "scroll list", onKeyDown: moveByArrows },
        rows.length > 0 ? rows : h("p", { class: "caption" }, t("nothingHappened")),
      ),
    ),
  );
}

/**
 * Any row of an election replays all of it.
 *
 * @param {Api.RaftEvent} event
 * @param {Api.RaftEvent[]} milestones
 * @returns {Api.RaftEvent}
 */
function startOf(event, milestones) {
  const before = milestones[milestones.indexOf(event) - 1];
  return event.type !== "fault" && before && event.at - before.at < ELECTION_GAP_MILLIS
    ? startOf(before, milestones)
    : event;
}

/**
 * Folds the traffic: from one member to another, a message and an answer are under way, beside
 * heartbeats. More labels would cover each other; the replay has them all.
 *
 * @param {Api.RaftEvent[]} events
 * @param {Api.Member[]} members
 */
function useFlights(events, members) {
  const flying = useRef(/** @type {Map<string, Flight & { until: number }>} */ (new Map())).current;
  return useMemo(() => {
    const now = performance.now();
    const away = members.filter(isAway).map(({ name }) => name);
    for (const [route, { until }] of flying) {
      if (until < now) flying.delete(route);
    }
    for (const flight of events.flatMap((event) => flightsOf(event, away))) {
      const { from, to, event } = flight;
      const route = [from, to, event.routine, event.message.endsWith("Resp")].join();
      if (!flying.has(route)) flying.set(route, { ...flight, until: now + FLIGHT_MILLIS });
    }
    return [...flying.values()];
  }, [events]);
}

/**
 * @param {Api.RaftEvent} event
 * @param {string[]} away
 * @returns {Flight[]}
 */
function flightsOf(event, away) {
  if (event.type === "receive") return [{ event, from: event.from, to: event.member, lost: false }];
  if (event.type !== "message") return [];
  // Between members that are both there, a message that hasn't arrived is still under way.
  const lost =
    (event.lost || event.routine) && (away.includes(event.member) || away.includes(event.to));
  return lost ? [{ event, from: event.member, to: event.to, lost }] : [];
}
