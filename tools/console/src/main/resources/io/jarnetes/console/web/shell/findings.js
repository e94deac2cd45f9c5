import { h } from "preact";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { CommandLine } from "../ui/commands.js";
import { Badge } from "../ui/controls.js";

const EVERY_MILLIS = 5000;

/**
 * What `jarnetes status` finds. It takes only the header's spare room, and opens above the view, so
 * that no button moves under the pointer when a fault is found.
 *
 * @param {{ state: Api.State, challenge: boolean }} props
 */
export function Findings({ state: { status, faults }, challenge }) {
  const now = JSON.stringify(faults);
  const { data, error } = useQuery(
    "findings",
    {},
    { version: `${status} ${now}`, everyMillis: EVERY_MILLIS },
  );
  let findings = data?.findings ?? [];
  if (error && !error.temporary) {
    findings = [bare(`${t("findings.unknown")} ${error.message}`)];
  } else if (JSON.stringify(data?.faults) !== now && !challenge) {
    // An examination takes seconds, and the last one began before a fault was made or mended.
    findings = [...new Set(faults.map(({ member }) => member))].map((name) => {
      const own = faults.filter(({ member }) => member === name);
      const cause = `${name}: ${own.map(({ fault }) => t(`state.${fault}`)).join(", ")}`;
      return { ...bare(cause), effects: [t("findings.pending")] };
    });
  }
  return h(
    "div",
    { class: "findings", "aria-live": "polite" },
    findings.length > 0 && h(List, { findings, challenge }),
  );
}

/**
 * @param {string} cause
 * @returns {Api.Finding}
 */
function bare(cause) {
  return { cause, effects: [], commands: [] };
}

/** @param {{ findings: Api.Finding[], challenge: boolean }} props */
function List({ findings, challenge }) {
  const label = challenge
    ? t("challenge.symptoms")
    : t("findings.count", { count: findings.length });
  return [
    h(
      "button",
      { class: "quiet root-cause", popovertarget: "finding-list" },
      h(Badge, { tone: "bad", icon: "warning" }, label),
      !challenge && h("span", { lang: "en" }, findings[0]?.cause),
    ),
    h(
      "div",
      { class: "finding-list", id: "finding-list", popover: "auto" },
      findings.map((finding) => h(Finding, finding)),
    ),
  ];
}

/** @param {Api.Finding} finding */
function Finding({ cause, effects, commands }) {
  return h(
    "dl",
    null,
    h("dt", null, t("findings.cause")),
    h("dd", { lang: "en" }, h("strong", null, cause)),
    effects.length > 0 && h("dt", null, t("findings.effect")),
    effects.map((effect) => h("dd", { lang: "en" }, effect)),
    commands.length > 0 && h("dt", null, t("findings.next")),
    commands.map((command) => h("dd", null, h(CommandLine, { command }))),
  );
}
