/** The JSON that the console's server sends. Times are milliseconds since 1970. */
declare namespace Api {
  interface Info {
    source: { kind: "up" | "etcd" | "snapshot"; name: string };
    readOnly: boolean;
    command: string;
    /** What a new shell needs before the commands; empty if nothing. */
    connect: string;
    salvage: string[];
    /** The command that continues the cluster's challenge; empty if it has none. */
    challenge: string;
  }
  interface Marks {
    source: string;
    revisionKnown: boolean;
    versionKnown: boolean;
    uncertain: boolean;
    reason: string;
    mayBeOutdated: boolean;
    mayBeDeleted: boolean;
  }
  interface Finding {
    commands: string[];
    cause: string;
    effects: string[];
  }
  type Verdict = "ok" | "electing" | "no-quorum" | "away" | "unreadable";

  interface Fault {
    member: string;
    fault: "stopped" | "killed" | "paused" | "cut" | "slow";
  }

  interface State {
    status: "loading" | Verdict;
    faults: Fault[];
    /** Differs for a new cluster. */
    cluster: string;
    message: string | null;
    revision: number;
    compacted: number;
    oldest: number;
    keys: number;
    epoch: number;
    caughtUp: boolean;
  }

  interface Entry {
    name: string;
    key: string;
    folder: boolean;
    count: number;
    revision: number;
    deleted: boolean;
    leased: boolean;
    salvage: Marks | null;
  }
  interface Tree {
    count: number;
    entries: Entry[];
    next: string | null;
    deletedMatch: boolean;
  }
  interface Ref {
    kind: string;
    namespace: string;
    name: string;
    uid: string;
  }
  interface Content {
    masked: boolean;
    truncated: boolean;
    problem?: string | null;
    /** Whether only the console still has it. */
    compacted?: boolean;
  }
  interface Value extends Content {
    revision: number;
    created: number;
    version: number;
    deletedAt: number | null;
    secret: boolean;
    salvage: Marks | null;
    bytes: number;
    format: "JSON" | "protobuf" | "text" | "binary" | "unknown";
    encryption: { provider: string; keyName: string } | null;
    object: Ref | null;
    lease: { id: string; ttl: number | null } | null;
    text: string;
    language: "yaml" | "text";
  }
  interface Raw extends Content {
    base64: string;
  }
  interface Diff extends Content {
    from: number;
    to: number;
    lines: { op: " " | "+" | "-" | "@"; text: string }[];
  }
  interface History {
    writes: Write[];
    compacted: number;
    complete: boolean;
  }

  type Lane = "client" | "apiserver" | "controllers" | "scheduler" | "nodes" | "etcd" | "unknown";
  interface Write {
    revision: number;
    key: string;
    event: "created" | "changed" | "deleted";
    time: number | null;
    object: Ref | null;
    owner: Ref | null;
    root: Ref | null;
    author: {
      lane: Lane;
      name: string;
      caller: string;
      evidence: "request" | "object" | "rule" | "none";
      inferred: boolean;
    };
    /** Its name is empty unless kubectl's request was seen. */
    command: { name: string };
    changed: string[];
    note: string | null;
    noise: boolean;
    salvage: Marks | null;
  }
  /** A command, as the first write of the object that it is about. */
  interface Start extends Write {
    from: number;
    others: number;
  }
  interface Ripple {
    writes: Write[];
    noise: number;
    omitted: number;
    oldest: number;
  }
  interface Step {
    step:
      | "request"
      | "store"
      | "propose"
      | "send"
      | "append"
      | "answer"
      | "commit"
      | "apply"
      | "watch"
      | "stored"
      | "respond"
      | "notify";
    who: string;
    peer: string | null;
    millis: number;
    count: number | null;
    inferred: boolean;
  }
  interface Way {
    reason: "not-in-process" | "not-recorded" | null;
    index: number | null;
    term: number | null;
    leader: string | null;
    totalMillis: number | null;
    steps: Step[];
  }

  type Role = "leader" | "follower" | "candidate" | "pre-candidate" | "learner";
  type ActionName =
    | "stop"
    | "kill"
    | "start"
    | "pause"
    | "unpause"
    | "cut"
    | "connect"
    | "slow"
    | "unslow"
    | "move-leader"
    | "mend";
  interface Action {
    action: ActionName;
    command: string;
    enabled: boolean;
  }
  /** A member in the picture. */
  interface Drawn {
    name: string;
    state: "running" | "paused" | "stopping" | "stopped" | "killed" | "starting" | "unreachable";
    cut: boolean;
    role: Role | null;
    term: number | null;
  }

  interface Member extends Drawn {
    id: string;
    endpoint: string;
    delayMillis: number;
    error: string | null;
    lastIndex: number | null;
    commit: number | null;
    applied: number | null;
    log: { index: number; term: number }[];
    actions: Action[];
  }
  interface Raft {
    now: number;
    leader: string | null;
    status: Verdict;
    majority: number;
    inProcess: boolean;
    unavailable: "snapshot" | null;
    members: Member[];
    mend: Action | null;
  }
  interface Message {
    message: string;
    term: number;
    index: number;
    entries: number;
    reject: boolean;
    /** Whether it is a heartbeat, or belongs to a read. */
    routine: boolean;
    /** Whether it hasn't arrived; never true of a routine one. */
    lost: boolean;
  }
  type RaftEvent = { seq: number; at: number; member: string } & (
    | { type: "role"; role: Role; term: number; leader: string | null }
    | { type: "vote"; term: number; candidate: string }
    | ({ type: "message"; to: string } & Message)
    | ({ type: "receive"; from: string } & Message)
    | { type: "append"; last: number }
    | { type: "commit"; index: number }
    | { type: "apply"; index: number }
    | { type: "fault"; action: ActionName }
  );

  type ReplayStep = RaftEvent & { members: Drawn[] };

  interface Block {
    tag: "block";
    info: string;
    text: string;
    commands: { command: string; output: string }[];
    check: number | null;
  }
  interface Element {
    tag: string;
    children?: Node[];
    href?: string;
    start?: number;
    lesson?: string;
    section?: string;
    lang?: string;
  }
  type Node = string | Block | Element;
  interface Lesson {
    id: string;
    number: number | null;
    title: string;
  }

  interface Challenge {
    title: string;
    story: Node[];
    /** Only those that have been revealed. */
    hints: Node[][];
    hintCount: number;
    connect: string;
    solution: string;
  }
  interface Goal {
    text: string;
    met: boolean;
    reason: string;
  }

  interface UsageRows {
    largest: { name: string; keys: number; current: number; history: number }[];
  }
  interface Usage {
    revision: number;
    parts: Record<"current" | "history" | "overhead" | "free" | "total", number> & {
      unknown: number | null;
    };
    types: UsageRows;
    prefixes: Record<string, string>;
    namespaces: UsageRows;
    keys: UsageRows;
    rewritten: { key: string; writes: number; by: string[] }[];
    problems: string[];
  }

  /** The answers, by their paths below /api. */
  interface Routes {
    session: { proof: string };
    info: Info;
    findings: { findings: Finding[]; faults: Fault[] };
    "registry/tree": Tree;
    "registry/object": Value;
    "registry/raw": Raw;
    "registry/history": History;
    "registry/diff": Diff;
    "registry/command": { command: string | null; compacted: boolean };
    "registry/usage": { usage: Usage | null; percent: number | null; large: boolean };
    ripple: Ripple;
    "ripple/starts": { writes: Start[] };
    way: Way;
    raft: Raft;
    "raft/action": { command: string };
    "raft/events": { next: number; skipped: number; events: RaftEvent[] };
    "raft/replay": { steps: ReplayStep[] };
    challenge: Challenge;
    /** The explanation and the next challenge's command come only while all goals are met. */
    "challenge/goals": { goals: Goal[]; explanation?: Node[]; next?: string };
    "challenge/hint": object;
    lessons: { lessons: Lesson[] };
    lesson: Lesson & { body: Node[] };
    "lesson/check": { holds: boolean; why: string };
  }
}
