import { after, describe } from "node:test";
import { access } from "./access.js";
import { challenge } from "./challenge.js";
import { commands } from "./commands.js";
import { findings } from "./findings.js";
import { lessons } from "./lessons.js";
import { raft } from "./raft.js";
import { registry } from "./registry.js";
import { ripple } from "./ripple.js";
import { shell } from "./shell.js";
import { standalone } from "./standalone.js";
import { openWorkshop } from "./support/workshop.js";

const workshop = await openWorkshop();

// The faults of etcd come last.
describe("the console in Chromium", () => {
  after(workshop.close);
  for (const scenarios of [
    ripple,
    commands,
    registry,
    lessons,
    shell,
    access,
    standalone,
    raft,
    findings,
  ])
    scenarios(workshop);
  challenge(workshop);
});
