package io.jarnetes.apiserver.server.lab;

/**
 * Says what is missing or only simulated.
 *
 * @param advice to use real workers, or empty. A Java test isn't shown it, because its cluster
 *     can't have any
 */
record Warning(String problem, String advice) {

    Warning(String problem) {
        this(problem, "");
    }

    /** For something that simulated nodes can't do. */
    static Warning useWorkers(String effect) {
        return new Warning(
                effect + ": the nodes are simulated",
                ". Use real workers: jarnetes up --workers 2");
    }

    Warning withAddon(String addon) {
        return new Warning(problem, advice + " --addons=" + addon);
    }

    String text() {
        return problem + advice;
    }
}
