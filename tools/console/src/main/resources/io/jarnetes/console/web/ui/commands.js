import { createContext, h } from "preact";
import { useContext, useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { t } from "../core/language.js";
import { Icon } from "./icon.js";

/** @typedef {(command: string) => void} Show */
const Bar = createContext(/** @type {{ pin: Show, preview: Show }} */ ({ pin() {}, preview() {} }));

/**
 * Puts a bar below its children with the command for what was done last, or for the button under
 * the pointer. Commands with names in them come from the server, which quotes them.
 *
 * @param {{ children?: Children }} props
 */
export function CommandBar({ children }) {
  const [pinned, pin] = useState(/** @type {string | null} */ (null));
  const [previewed, preview] = useState("");
  const value = useMemo(() => ({ pin, preview }), []);
  const command = previewed || pinned;
  return h(
    Bar.Provider,
    { value },
    children,
    h(
      "footer",
      { class: "command-bar" },
      h("strong", null, t("terminal")),
      command ? h(CommandLine, { command }) : command === "" && t("noCommand"),
    ),
  );
}

/** @param {Api.Commands | undefined} shown what the calling component shows, once it is loaded */
export function useCommand(shown) {
  const command = shown && (shown.commands[0] ?? "");
  const { pin } = useContext(Bar);
  // A later effect could replace the command of a button that has got the focus meanwhile.
  useLayoutEffect(() => {
    if (command !== undefined) pin(command);
  }, [command]);
}

/**
 * A disabled one can still be focused, so that its command can be read and copied.
 *
 * @param {{ command?: string, disabled?: boolean, primary?: boolean, onClick: () => void,
 *   children?: Children }} props
 */
export function CommandButton({ command = "", disabled, primary, onClick, children }) {
  const { pin, preview } = useContext(Bar);
  useEffect(() => () => preview(""), [command]);
  const show = () => {
    preview("");
    if (command) pin(command);
  };
  return h(
    "button",
    {
      class: primary ? "button primary" : "button",
      title: command,
      "aria-disabled": disabled,
      onPointerEnter: () => preview(command),
      onPointerLeave: () => preview(""),
      onFocus: show,
      onClick() {
        show();
        if (!disabled) onClick();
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
