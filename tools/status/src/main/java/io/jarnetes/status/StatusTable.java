package io.jarnetes.status;

import io.jarnetes.base.output.Columns;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.MemberSlot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The output of {@code status}: what the components answer, together with what {@code up} knows of
 * those that have ended.
 */
public final class StatusTable {

    private static final List<String> TITLES =
            List.of("COMPONENT", "HEALTH", "LEADER", "VERSION", "ADDRESS");

    private final List<ComponentHealth> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    StatusTable(List<ComponentHealth> answers, List<ComponentEntry> entries, Instant now) {
        for (ComponentHealth answer : answers) {
            String name = answer.component();
            ComponentHealth row = answer;
            for (ComponentEntry entry : entries) {
                ComponentStatus status = entry.status();
                if (status.name().equals(name)) {
                    row = corrected(answer, status, now);
                    note(answer.name(), status.restarts(), entry.cause());
                }
            }
            rows.add(row);
        }
        for (ComponentEntry entry : entries) {
            ComponentStatus status = entry.status();
            // A removed member isn't probed, so it has no row yet.
            if (status.state() == ComponentStatus.State.REMOVED && !has(status.name())) {
                int members =
                        (int) rows.stream().filter(row -> MemberSlot.isName(row.name())).count();
                rows.add(members, ComponentHealth.of(status.name(), Health.REMOVED, "", "-"));
            }
        }
    }

    private boolean has(String name) {
        return rows.stream().anyMatch(row -> row.name().equals(name));
    }

    private static ComponentHealth corrected(
            ComponentHealth answer, ComponentStatus status, Instant now) {
        return switch (status.state()) {
            case RUNNING -> answer;
            case WAITING ->
                    ended(answer, Health.FAILED, "restarts in " + seconds(status, now) + " s");
            case STOPPED -> ended(answer, Health.STOPPED, "");
            case FAILED -> ended(answer, Health.FAILED, "");
            case REMOVED -> ended(answer, Health.REMOVED, "");
        };
    }

    private static long seconds(ComponentStatus status, Instant now) {
        Instant at = status.restartAt();
        return at == null
                ? 0
                : Math.max(0, Math.ceilDiv(Duration.between(now, at).toMillis(), 1000));
    }

    private static ComponentHealth ended(ComponentHealth answer, Health state, String detail) {
        return ComponentHealth.of(answer.name(), state, detail, answer.address());
    }

    private void note(String name, int restarts, String cause) {
        if (!cause.isEmpty()) {
            notes.add(
                    "%s: %d %s; last ended with: %s"
                            .formatted(
                                    name,
                                    restarts,
                                    restarts == 1 ? "restart" : "restarts",
                                    cause.replaceAll("\\R", " ")));
        }
    }

    /**
     * Adds what was done on purpose. A member's row still shows how it answers; a simulated node
     * gets a row of its own.
     */
    void fault(String member) {
        if (!has(member) && !MemberSlot.isName(member)) {
            rows.add(ComponentHealth.of(member, Health.STOPPED, "", "-"));
        }
    }

    /** Marks the members that call themselves healthy, although they aren't one cluster. */
    void split() {
        rows.replaceAll(row ->
                MemberSlot.isName(row.name()) && !row.version().equals(ComponentHealth.NONE)
                        ? new ComponentHealth(
                                row.name(),
                                Health.SPLIT,
                                "",
                                row.leads(),
                                row.version(),
                                row.address())
                        : row);
    }

    /** Adds a line below the table, which doesn't make the cluster unhealthy. */
    void remark(String sentence) {
        remarks.add(sentence);
    }

    /** Leaves only the components' own errors below the table. */
    void dropRemarks() {
        remarks.clear();
    }

    public List<ComponentHealth> rows() {
        return List.copyOf(rows);
    }

    public List<String> notes() {
        return Stream.concat(notes.stream(), remarks.stream()).toList();
    }

    public boolean healthy() {
        return rows.stream().allMatch(ComponentHealth::healthy);
    }

    /**
     * @param width of the terminal
     */
    public String text(int width) {
        List<List<String>> cells = new ArrayList<>();
        cells.add(TITLES);
        rows.forEach(row -> cells.add(row.cells()));
        String table = Columns.text(cells, width);
        return notes().isEmpty() ? table : table + "\n" + String.join("\n", notes()) + "\n";
    }
}
