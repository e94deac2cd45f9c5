import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatMillis, t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { linkWith } from "../core/route.js";
import { keepInSight, moveByArrows } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Empty, whenLoaded } from "../ui/states.js";
import { describeEvent } from "./describe.js";
import { Stage } from "./stage.js";

const STEP_MILLIS = 1200;
const POLL_MILLIS = 1000;

/** @param {{ start: number }} props */
export function Replay({ start }) {
  const kept = useRef(/** @type {Api.Routes["raft/replay"] | undefined} */ (undefined));
  // A message may still arrive, so even a complete replay is asked for again.
  const result = useQuery("raft/replay", { start }, { everyMillis: POLL_MILLIS });
  // The server forgets old events, perhaps while a teacher is still explaining them.
  if (result.data?.steps.length || !kept.current) kept.current = result.data;
  return whenLoaded({ ...result, data: kept.current }, ({ steps }) => h(Player, { steps }));
}

/**
 * Plays recorded events one by one. An election's milliseconds would be too short at any scale.
 *
 * @param {{ steps: Api.ReplayStep[] }} props
 */
function Player({ steps }) {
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
    h(Scene, { event }),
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

/** @param {{ event: Api.ReplayStep }} props */
function Scene({ event }) {
  const flights =
    event.type === "message" ? [{ event, from: event.member, to: event.to, lost: event.lost }] : [];
  return h(Stage, { members: event.members, flights, slow: true });
}
