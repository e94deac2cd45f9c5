package io.jarnetes.challenges.setup;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.control.Control;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a running cluster that a set-up works on.
 *
 * @param running a live list of the programs that run
 * @param stop ends the set-up early
 */
public record Stage(
        Path dir,
        CommandLines lines,
        Control control,
        StaticPods staticPods,
        List<Program> running,
        CompletableFuture<Void> stop) {
    boolean is(String component, State state) {
        return control.components().statuses().stream()
                .anyMatch(each -> each.name().equals(component) && each.state() == state);
    }

    /** Empty unless the API server listens. */
    Optional<KubeApiserver> apiserver() {
        return running.stream()
                .filter(KubeApiserver.class::isInstance)
                .map(KubeApiserver.class::cast)
                .filter(server -> server.storage().isPresent())
                .findAny();
    }

    PkiDirectory pki() {
        return new PkiDirectory(lines.pki(), Clock.systemUTC(), new SecureRandom());
    }
}
