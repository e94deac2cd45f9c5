import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatMillis, t } from "../core/language.js";
import { linkWith } from "../core/route.js";
import { keepInSight, moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Empty } from "../ui/states.js";
import { describeEvent } from "./describe.js";
import { Stage, isAway } from "./stage.js";

/** @import { Recording } from "./recording.js" */

const STEP_MILLIS = 1200;
const MOST_STEPS = 100;

/** @type {Partial<Record<Api.ActionName, Partial<Api.Member>>>} */
const EFFECTS = {
  stop: { state: "stopped" },
  kill: { state: "killed" },
  pause: { state: "paused" },
  start: { state: "running" },
  unpause: { state: "running" },
  cut: { cut: true },
  connect: { cut: false },
  mend: { state: "running", cut: false },
};

/**
 * Plays recorded events one by one. An election's milliseconds would be too short at any scale.
 *
 * @param {{ members: Api.Member[], recording: Recording, start: number }} props
 */
export function Replay({ members, recording, start }) {
  const steps = useSteps(recording, start);
  const [position, setPosition] = useState(0);
  const [playing, setPlaying] = useState(true);
  const advancing = playing && position < steps.length - 1;
  // A later effect would leave the timer a moment in which it can undo a click on a step.
  useLayoutEffect(() => {
    const timer = advancing ? setTimeout(() => setPosition(position + 1), STEP_MILLIS) : undefined;
    return () => clearTimeout(timer);
  }, [advancing, position]);
  /** @param {number} to */
  const seek = (to) => {
    setPlaying(false);
    setPosition(to);
  };
  const back = h(
    "a",
    { class: "button primary", href: linkWith({ replay: null }) },
    t("backToLive"),
  );
  const event = steps[position];
  if (!event) return h(Empty, { icon: "clock", title: t("replay") }, t("replayGone"), back);
  /** @param {Event} input */
  const onInput = (input) => seek(/** @type {HTMLInputElement} */ (input.target).valueAsNumber);
  return h(
    Fragment,
    null,
    h(Scene, { members, milestones: recording.milestones, event }),
    h(
      "div",
      { class: "journal replay" },
      h(
        "div",
        { class: "line" },
        h("h2", null, t("replay")),
        h(
          "button",
          {
            class: "quiet",
            title: t(playing ? "hold" : "play"),
            onClick: () => setPlaying(!playing),
          },
          h(Icon, { name: playing ? "pause" : "play" }),
        ),
        h("input", {
          type: "range",
          class: "grow",
          "aria-label": t("step"),
          max: steps.length - 1,
          value: position,
          onInput,
        }),
        back,
      ),
      h(Steps, { steps, position, seek }),
    ),
  );
}

/**
 * The steps grow with the recording, and stay when it forgets them.
 *
 * @param {Recording} recording
 * @param {number} start
 */
function useSteps({ milestones, details }, start) {
  const steps = useRef(/** @type {Api.RaftEvent[]} */ ([])).current;
  if (steps.length < MOST_STEPS) {
    const after = steps.at(-1)?.seq ?? start - 1;
    const more = [...milestones, ...details]
      .filter(({ seq, type }) => seq > after && type !== "receive")
      .sort((a, b) => a.seq - b.seq);
    if (steps.length > 0 || more[0]?.seq === start)
      steps.push(...more.slice(0, MOST_STEPS - steps.length));
  }
  return steps;
}

/** @param {{ steps: Api.RaftEvent[], position: number, seek: (to: number) => void }} props */
function Steps({ steps, position, seek }) {
  const began = steps[0]?.at ?? 0;
  return h(
    "div",
    { class: "scroll list", onKeyDown: moveByArrows },
    steps.map((event, index) =>
      h(
        "button",
        {
          class: "row",
          "aria-current": index === position,
          ref: index === position ? keepInSight : null,
          onClick: () => seek(index),
        },
        h("span", { class: "number" }, `+${formatMillis(event.at - began)}`),
        describeEvent(event),
      ),
    ),
  );
}

/** @param {{ members: Api.Member[], milestones: Api.RaftEvent[], event: Api.RaftEvent }} props */
function Scene({ members, milestones, event }) {
  const then = members.map((member) => memberAt(member, milestones, event.seq));
  const away = then.filter(isAway).map(({ name }) => name);
  const flights =
    event.type === "message"
      ? [
          {
            event,
            from: event.member,
            to: event.to,
            lost: away.includes(event.member) || away.includes(event.to),
          },
        ]
      : [];
  return h(Stage, { members: then, flights, slow: true });
}

/**
 * A member as it was after an event. A role that wasn't recorded is left blank.
 *
 * @param {Api.Member} now
 * @param {Api.RaftEvent[]} milestones
 * @param {number} seq
 */
function memberAt(now, milestones, seq) {
  const own = milestones.filter(({ member }) => !member || member === now.name);
  const then = { ...now };
  if (own.some(({ type }) => type === "role")) Object.assign(then, { role: null, term: null });
  if (own.some(({ type }) => type === "fault")) Object.assign(then, EFFECTS.mend);
  for (const event of own.filter((milestone) => milestone.seq <= seq)) {
    if (event.type === "role") Object.assign(then, { role: event.role, term: event.term });
    if (event.type === "fault") Object.assign(then, EFFECTS[event.action]);
  }
  return then;
}
