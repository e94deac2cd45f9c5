/** The types that the page's modules share. */
type Children = import("preact").ComponentChildren;

/** Parameters of an address. Those that are null, undefined or "" are left out. */
type Params = Record<string, string | number | boolean | null | undefined>;

/** Each text in English and in Traditional Chinese. */
type Texts = Record<string, [string, string]>;

interface ViewProps {
  params: Record<string, string | undefined>;
  info: Api.Info;
  state: Api.State;
}
