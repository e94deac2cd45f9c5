package io.jarnetes.node;

import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.Probe;
import io.jarnetes.kubemodel.simulated.Probe.Kind;
import io.jarnetes.kubemodel.simulated.Script;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plays the probes of one running container in one step, as a kubelet's prober would. */
final class Probes {

    private final PodContainer container;
    private final ContainerReport report;
    private final PodMemory memory;
    private final PodEvents events;
    private final @Nullable Probe startup;
    private final @Nullable Probe liveness;
    private final @Nullable Probe readiness;

    Probes(PodContainer container, ContainerReport report, ContainerLifecycle.Context context) {
        this.container = container;
        this.report = report;
        this.memory = context.memory();
        this.events = context.events();
        this.startup = context.checks() ? Probe.of(container, Kind.STARTUP) : null;
        this.liveness = context.checks() ? Probe.of(container, Kind.LIVENESS) : null;
        this.readiness = context.checks() ? Probe.of(container, Kind.READINESS) : null;
    }

    /** The probe that gets the container killed before its life has ended. */
    Optional<Probe> fatal(Duration life) {
        return Optional.ofNullable(startup != null && !startup.passes() ? startup : liveness)
                .filter(probe -> probe.fails() && decided(probe).compareTo(life) < 0);
    }

    /** The time from the container's start until the probe has reached its threshold. */
    Duration decided(Probe probe) {
        return probe.decided(begin(probe));
    }

    /** The other probes wait for the startup probe. */
    private Duration begin(Probe probe) {
        return startup == null || probe.kind() == Kind.STARTUP
                ? Duration.ZERO
                : startup.decided(Duration.ZERO);
    }

    /**
     * Reports whether the container has started and is ready.
     *
     * @param elapsed since the container's start
     */
    void run(Duration elapsed) {
        boolean started = hasPassed(startup, report.started(), elapsed);
        if (started && liveness != null && !liveness.passes()) {
            complain(liveness, elapsed);
        }
        report.probed(started, started && hasPassed(readiness, report.ready(), elapsed));
    }

    private boolean hasPassed(@Nullable Probe probe, boolean before, Duration elapsed) {
        if (probe != null && !probe.passes()) {
            complain(probe, elapsed);
            return false;
        }
        return probe == null || before || !memory.waits(elapsed, decided(probe));
    }

    /** Records one event for each attempt. Attempts end with the one that kills the container. */
    private void complain(Probe probe, Duration elapsed) {
        Duration first = probe.first(begin(probe));
        if (memory.waits(elapsed, first)) {
            return;
        }
        boolean over =
                probe.fails()
                        && probe.kind() != Kind.READINESS
                        && elapsed.compareTo(decided(probe)) >= 0;
        long attempt = (over ? decided(probe) : elapsed).minus(first).dividedBy(probe.interval());
        if (memory.isNew(probe.kind() + " " + attempt + " " + report.id(), Script.FOREVER)) {
            events.warning(container, "Unhealthy", probe.complaint());
        }
        if (!over) {
            memory.waits(elapsed, first.plus(probe.interval().multipliedBy(attempt + 1)));
        }
    }
}
