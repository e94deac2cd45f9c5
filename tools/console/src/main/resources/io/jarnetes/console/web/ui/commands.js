import { createContext, h } from "preact";
import { useContext, useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { t } from "../core/language.js";
import { useQuery } from "../core/query.js";
import { Icon } from "./icon.js";

/** @typedef {(command: string) => void} Show */
const Bar = createContext(/** @type {{ pin: Show, preview: Show }} */ ({ pin() {}, preview() {} }));

/**
 * Puts a bar below its children. It has the command that the server derives from the view's
 * address, or that of the button which is under the pointer or was pressed at this address.
 *
 * @param {ViewProps & { view: string, children?: Children }} props
 */
export function CommandBar({ view, params, info, state, children }) {
  const address = { ...params, view };
  const id = JSON.stringify(address);
  const { data, asked, error } = useQuery("registry/command", address, {
    version: `${state.status} ${state.compacted} ${view === "registry" && state.revision}`,
  });
  const [pinned, pin] = useState("");
  const [previewed, preview] = useState("");
  useLayoutEffect(() => pin(""), [id]);
  const value = useMemo(() => ({ pin, preview }), []);
  const command = previewed || pinned || (!error && data?.command);
  return h(
    Bar.Provider,
    { value },
    children,
    h(
      "footer",
      { class: "command-bar", "aria-busy": !error && JSON.stringify(asked) !== id },
      h("strong", null, t("terminal")),
      command
        ? h(CommandLine, { command })
        : h("span", { class: "grow" }, (data || error) && t("noCommand")),
      !error && data?.compacted && h("span", { class: "aside" }, t("etcdHasForgotten")),
      info.connect &&
        h(
          "span",
          { class: "aside setup" },
          t("connectFirst"),
          h(CopyButton, { text: info.connect, label: info.connect }),
        ),
    ),
  );
}

/**
 * A disabled one can still be focused, so that its command can be read and copied.
 *
 * @param {{ command: string, slot?: string, disabled?: boolean, primary?: boolean, onClick: () => void,
 *   children?: Children }} props
 */
export function CommandButton({ command, slot, disabled, primary, onClick, children }) {
  const { pin, preview } = useContext(Bar);
  useEffect(() => () => preview(""), [command]);
  const show = () => {
    preview("");
    pin(command);
  };
  return h(
    "button",
    {
      class: primary ? "button primary" : "button",
      title: command,
      "data-slot": slot,
      "aria-disabled": disabled,
      onPointerEnter: () => preview(command),
      onPointerLeave: () => preview(""),
      onFocus: show,
      /** @param {MouseEvent} click */
      onClick({ detail }) {
        show();
        // The second click of a double click would hit the button that undoes the first.
        if (!disabled && detail < 2) onClick();
      },
    },
    children,
  );
}

/** @param {{ command: string }} props */
export function CommandLine({ command }) {
  // A browser would also wrap after a hyphen, in the middle of a flag.
  const words = command.split(/(\s+)/).map((part, at) => (at % 2 ? part : h("span", null, part)));
  return h("div", { class: "command" }, h("code", null, words), h(CopyButton, { text: command }));
}

/** @param {{ text: string, label?: string, icon?: import("./icon.js").IconName }} props */
export function CopyButton({ text, label = t("copy"), icon = "copy" }) {
  const [feedback, setFeedback] = useState("");
  const reset = () => setFeedback("");
  async function onClick() {
    try {
      await navigator.clipboard.writeText(text);
      setFeedback(t("copied"));
    } catch {
      setFeedback(t("notCopied"));
    }
  }
  return h(
    "button",
    {
      class: "quiet",
      title: label,
      "aria-live": "polite",
      onClick,
      onBlur: reset,
      onPointerLeave: reset,
    },
    feedback || h(Icon, { name: icon }),
  );
}
