import { h } from "preact";
import { ICONS } from "../ui/icon.js";
import { describeMember } from "./describe.js";

const RADIUS = 52;

/** @typedef {{ x: number, y: number }} Point */
/**
 * @typedef {{ event: Api.RaftEvent & Api.Message, from: string, to: string, lost: boolean }}
 *   Flight
 */

/** @param {Api.Drawn} member */
export function isAway({ state, cut }) {
  return cut || (state !== "running" && state !== "stopping");
}

/** @param {{ members: Api.Drawn[], flights: Flight[], slow?: boolean }} props */
export function Stage({ members, flights, slow }) {
  const spread = Math.max(1, members.length / 4.5);
  const placed = members.map((member, index) => {
    const angle = (2 * Math.PI * index) / members.length;
    return { member, x: 195 * spread * Math.sin(angle), y: -125 * spread * Math.cos(angle) };
  });
  const margin = RADIUS + 14;
  const top = -125 * spread - margin;
  const height = Math.max(top + margin, ...placed.map(({ y }) => y)) + margin - top;
  const wires = placed.flatMap((a, index) =>
    placed.slice(index + 1).map((b) =>
      h("path", {
        class: "wire",
        d: `M${a.x} ${a.y}L${b.x} ${b.y}`,
        "data-broken": isAway(a.member) || isAway(b.member),
      }),
    ),
  );
  const packets = flights.map((flight) => {
    const [from, to] = [flight.from, flight.to].map((name) =>
      placed.find(({ member }) => member.name === name),
    );
    return from && to && from !== to && h(Packet, { key: flight.event.seq, flight, from, to });
  });
  return h(
    "svg",
    {
      class: slow ? "stage slow" : "stage",
      viewBox: `${-260 * spread} ${top} ${520 * spread} ${height}`,
      "aria-hidden": true,
    },
    wires,
    h("g", null, packets),
    placed.map((place) => h(Disc, place)),
  );
}

/** @param {Point & { member: Api.Drawn }} props */
function Disc({ member, x, y }) {
  const { label, tone, icon } = describeMember(member);
  const name = member.name.length > 9 ? `…${member.name.slice(-8)}` : member.name;
  return h(
    "g",
    { class: `disc ${tone}`, transform: `translate(${x} ${y})`, "data-away": isAway(member) },
    h("circle", { r: RADIUS }),
    icon && h("path", { d: ICONS[icon], transform: "translate(-10 -44)" }),
    h("text", { class: "disc-name", y: -5 }, name),
    h("text", { y: 14 }, label),
    member.term !== null && h("text", { y: 32 }, `term ${member.term}`),
  );
}

/**
 * A message keeps to its right side of the wire, and a lost one ends halfway.
 *
 * @param {{ flight: Flight, from: Point, to: Point }} props
 */
function Packet({ flight: { event, lost }, from, to }) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const aside = (event.routine ? 0 : 17) / Math.hypot(dx, dy);
  /** @param {number} part */
  const at = (part) => `${from.x + dx * part - dy * aside}px ${from.y + dy * part + dx * aside}px`;
  const label = event.message.replace(/^Msg/, "") + (lost || event.reject ? " ×" : "");
  const width = 16 + 8.5 * label.length;
  const tone = lost || event.reject ? "bad" : /Vote/.test(label) ? "warn" : "good";
  return h(
    "g",
    {
      class: `packet ${tone}`,
      "data-answer": event.message.endsWith("Resp"),
      style: { "--from": at(0.15), "--rest": at(0.55), "--to": at(lost ? 0.55 : 0.85) },
    },
    event.routine
      ? h("circle", { r: 4 })
      : [
          h("rect", { x: -width / 2, y: -11, width, height: 22, rx: 11 }),
          h("text", { y: 5 }, label),
        ],
  );
}
