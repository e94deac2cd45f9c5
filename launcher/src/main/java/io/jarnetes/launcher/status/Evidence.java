package io.jarnetes.launcher.status;

import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.ExtraArgs;
import io.jarnetes.launcher.directory.FaultFile;
import io.jarnetes.launcher.directory.StatusFile;
import io.jarnetes.launcher.observe.ComponentHealth;
import io.jarnetes.launcher.observe.HealthCheck;
import io.jarnetes.launcher.observe.Survey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The input of all checks: the components' answers, and the records of {@code up} about components
 * that have ended or were broken on purpose.
 *
 * @param faults injected faults such as "paused", by the name of the member or node
 */
record Evidence(
        Survey survey,
        StatusTable table,
        List<ComponentStatus> statuses,
        Map<String, String> faults,
        Cures cures) {

    static Evidence gather(Path dir, Survey survey) {
        List<ComponentHealth> rows = HealthCheck.rows(survey);
        List<ComponentStatus> statuses = StatusFile.read(dir);
        StatusTable table = new StatusTable(rows, statuses, Instant.now());
        Map<String, String> faults = FaultFile.read(dir);
        for (Map.Entry<String, String> fault : faults.entrySet()) {
            table.fault(fault.getKey(), fault.getValue());
        }
        for (String controller : List.of("deployment", "replicaset")) {
            if (!ExtraArgs.enablesController(survey.options().components(), controller)) {
                table.remark(
                        "Deployments get no Pods, because --controllers switches off the %s controller"
                                .formatted(controller));
            }
        }
        return new Evidence(survey, table, statuses, faults, new Cures(dir));
    }

    ComponentStatus status(String component) {
        for (ComponentStatus status : statuses) {
            if (status.name().equals(component)) {
                return status;
            }
        }
        return new ComponentStatus(component, State.RUNNING, 0, "", null);
    }

    boolean runs(String component) {
        return status(component).state() == State.RUNNING;
    }

    String fault(String name) {
        return faults.getOrDefault(name, "");
    }

    /** Also true for a component that the cluster doesn't have. */
    boolean healthy(String name) {
        for (ComponentHealth row : table.rows()) {
            if (row.name().equals(name)) {
                return row.healthy();
            }
        }
        return true;
    }

    /** Whether {@code up} has been ready since it started. */
    boolean wasReady() {
        return Files.exists(DataDirectory.envFile(cures.dir()));
    }
}
