import { h } from "preact";
import { useState } from "preact/hooks";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { CommandLine } from "../ui/commands.js";
import { Badge } from "../ui/controls.js";

const EVERY_MILLIS = 5000;

/**
 * What `jarnetes status` finds. It takes only the header's spare room, and opens above the view, so
 * that no button moves under the pointer when a fault is found.
 *
 * @param {{ status?: string, challenge: boolean }} props a change of etcd's status is a reason to
 *   look again at once
 */
export function Findings({ status, challenge }) {
  const { data, error } = useQuery("findings", {}, { version: status, everyMillis: EVERY_MILLIS });
  const findings =
    error && !error.temporary
      ? [{ cause: `${t("findings.unknown")} ${error.message}`, effects: [], commands: [] }]
      : (data?.findings ?? []);
  return h(
    "div",
    { class: "findings", "aria-live": "polite" },
    findings.length > 0 && h(List, { findings, challenge }),
  );
}

/** @param {{ findings: Api.Finding[], challenge: boolean }} props */
function List({ findings, challenge }) {
  const [open, setOpen] = useState(false);
  const label = challenge
    ? t("challenge.symptoms")
    : t("findings.count", { count: findings.length });
  /** @param {KeyboardEvent} event */
  const onKeyDown = ({ key }) => key === "Escape" && setOpen(false);
  return h(
    "div",
    { onKeyDown },
    h(
      "button",
      { class: "quiet root-cause", "aria-expanded": open, onClick: () => setOpen(!open) },
      h(Badge, { tone: "bad", icon: "warning" }, label),
      !challenge && h("span", { lang: "en" }, findings[0]?.cause),
    ),
    open &&
      h(
        "div",
        { class: "finding-list" },
        findings.map((finding) => h(Finding, finding)),
      ),
  );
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
