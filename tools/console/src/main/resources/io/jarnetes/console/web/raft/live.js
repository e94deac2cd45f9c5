import { Fragment, h } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { formatTime, t } from "../core/language.js";
import { linkWith } from "../core/route.js";
import { moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { describeEvent } from "./describe.js";
import { isRoutine } from "./recording.js";
import { Stage, isAway } from "./stage.js";

/** @import { Recording } from "./recording.js" */
/** @import { Flight } from "./stage.js" */

/** As long as the animations of a message and its answer in raft.css. */
const FLIGHT_MILLIS = 1400;
const SHOWN_MILESTONES = 60;

/** @param {{ members: Api.Member[], recording: Recording }} props */
export function Live({ members, recording }) {
  const flights = useFlights(recording.fresh, members);
  const write = startOfLastWrite(recording.details);
  const rows = recording.milestones
    .slice(-SHOWN_MILESTONES)
    .reverse()
    .map((event) =>
      h(
        "a",
        {
          key: event.seq,
          class: "row",
          href: linkWith({ replay: event.seq }),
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

/** @param {Api.RaftEvent[]} events */
function startOfLastWrite(events) {
  const ends = events.map((event) => {
    if (event.type === "append") return event.last;
    return event.type === "message" && event.message === "MsgApp" && event.entries > 0
      ? event.index + event.entries
      : undefined;
  });
  return events[ends.indexOf(ends.findLast(Boolean) ?? -1)];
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
      const route = [from, to, isRoutine(event), event.message.endsWith("Resp")].join();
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
  const lost = event.type === "message" && (away.includes(event.member) || away.includes(event.to));
  return lost ? [{ event, from: event.member, to: event.to, lost }] : [];
}
