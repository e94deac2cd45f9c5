import { h } from "preact";
import { t } from "../core/language.js";
import { link } from "../core/route.js";
import { CommandLine } from "../ui/commands.js";
import { Check } from "./check.js";

/** @typedef {{ id: string, cluster: string }} Place */

const TABLE = /\S {3,}\S|^\|/m;
const TAGS =
  /^(h[234]|p|ul|li|strong|em|code|blockquote|[hb]r|table|thead|tbody|t[rhd]|details|summary)$/;

/**
 * Builds a text from the server's tree, with known elements and attributes only.
 *
 * @param {Api.Node} node
 * @param {Place} [place] for a lesson's checks
 * @returns {Children}
 */
export function showNode(node, place) {
  if (typeof node === "string") return node;
  if ("commands" in node) return h(Block, { block: node, place });
  const children = node.children?.map((child) => showNode(child, place));
  if (node.lesson)
    return h(
      "a",
      { href: link("lessons", { id: node.lesson, lang: node.lang, at: node.section }) },
      children,
    );
  if (/^https?:\/\//.test(node.href ?? ""))
    return h("a", { href: node.href, target: "_blank", rel: "noreferrer" }, children);
  if (node.tag === "ol") return h("ol", { start: node.start }, children);
  return TAGS.test(node.tag) ? h(node.tag, null, children) : children;
}

/** @param {{ block: Api.Block, place?: Place }} props */
function Block({ block: { info, text, commands, check }, place }) {
  const typed = info === "sh" ? commandsOf(text.trimEnd()) : commands;
  return h(
    "div",
    { class: "block" },
    info.endsWith(" docker") && h("p", { class: "caption" }, t("dockerOnly")),
    h(
      "div",
      { class: "terminal" },
      typed.length > 0
        ? typed.map(({ command, output }) => [
            h(CommandLine, { command }),
            output && h("pre", { class: !TABLE.test(output) && "prose" }, output),
          ])
        : h("pre", null, text),
    ),
    place && check !== null && h(Check, { ...place, check, key: place.cluster }),
  );
}

/**
 * Each line is a command, unless indentation or a here-document says that lines belong together.
 *
 * @param {string} script
 */
function commandsOf(script) {
  const commands = /^ |\\$|<</m.test(script) ? [script] : script.split(/\n+/);
  return commands.map((command) => ({ command, output: "" }));
}
