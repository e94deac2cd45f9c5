package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The rules for a Job's status and its changes, in upstream's order. Most of them check only what
 * an update changes, so that an invalid status can be repaired step by step.
 */
final class JobStatusRules {

    private static final List<String> COUNTERS =
            List.of("active", "succeeded", "failed", "ready", "terminating");

    private final Field spec;
    private final Field status;
    private final JsonNode before;
    private final boolean finished;
    private final boolean finishedChanged;
    private final boolean completeChanged;

    private JobStatusRules(Field job, JsonNode old) {
        this.spec = job.at("spec");
        this.status = job.at("status");
        this.before = old.path("status");
        this.finished = is("Complete") || is("Failed");
        this.finishedChanged = finished != (was("Complete") || was("Failed"));
        this.completeChanged = is("Complete") != was("Complete");
    }

    static void validate(Field job, JsonNode old) {
        JobStatusRules rules = new JobStatusRules(job, old);
        COUNTERS.forEach(counter -> rules.status.at(counter).nonNegative());
        rules.uncounted();
        rules.conditionsAndTimes();
        rules.ends();
        rules.indexes();
        rules.pods();
        rules.criteria();
        rules.changes();
    }

    private void uncounted() {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            for (Field uid : status.at("uncountedTerminatedPods").at(list).items()) {
                if (uid.empty()) {
                    uid.invalidText("must not be empty");
                } else {
                    uid.unique(seen);
                }
            }
        }
    }

    private void conditionsAndTimes() {
        boolean complete = is("Complete");
        if ((completeChanged || changed("Failed")) && complete && is("Failed")) {
            condition("cannot set Complete=True and Failed=true conditions");
        }
        if ((completeChanged || changed("FailureTarget")) && complete && is("FailureTarget")) {
            condition("cannot set Complete=True and FailureTarget=true conditions");
        }
        Field completion = status.at("completionTime");
        boolean timeChanged = differs("completionTime");
        if ((completeChanged || timeChanged) && completion.set() && !complete) {
            completion.invalid(
                    "cannot set completionTime when there is no Complete=True condition");
        }
        if ((completeChanged || timeChanged) && !completion.set() && complete) {
            completion.required("completionTime is required for Complete jobs");
        }
        // Both times have the same form and zone, so their texts have the same order.
        boolean early = completion.text().compareTo(status.at("startTime").text()) < 0;
        if ((differs("startTime") || timeChanged) && completion.set() && early) {
            completion.invalid("must be equal to or after `startTime`");
        }
    }

    private void ends() {
        if ((changed("Failed") || differs("failedIndexes"))
                && is("Failed")
                && !is("FailureTarget")) {
            condition("cannot set Failed=True condition without the FailureTarget=true condition");
        }
        if ((completeChanged || changed("SuccessCriteriaMet"))
                && is("Complete")
                && !is("SuccessCriteriaMet")) {
            condition(
                    "cannot set Complete=True condition without the SuccessCriteriaMet=true"
                            + " condition");
        }
        noneWhenFinished("active");
        boolean never = spec.at("suspend").flag() && spec.at("completions").value().asInt(-1) == 0;
        if (finishedAndChanged("startTime") && !never && !status.at("startTime").set()) {
            status.at("startTime").required("startTime is required for finished job");
        }
        Field uncounted = status.at("uncountedTerminatedPods");
        if (finishedAndChanged("uncountedTerminatedPods")
                && uncounted.at("failed").size() + uncounted.at("succeeded").size() > 0) {
            uncounted.invalid("must be empty for finished job");
        }
    }

    /** Whether the Job is finished, and this update finishes it or changes the field. */
    private boolean finishedAndChanged(String field) {
        return finished && (finishedChanged || differs(field));
    }

    private void noneWhenFinished(String counter) {
        if (finishedAndChanged(counter) && status.at(counter).number() > 0) {
            status.at(counter).invalid(counter + ">0 is invalid for finished job");
        }
    }

    private void indexes() {
        Field completed = status.at("completedIndexes");
        Field failed = status.at("failedIndexes");
        boolean limited = spec.at("completions").set();
        long completions = spec.at("completions").number();
        boolean perIndex = spec.at("backoffLimitPerIndex").set();
        boolean completedChanged = differs("completedIndexes");
        boolean failedChanged = differs("failedIndexes");
        if (completedChanged && limited) {
            IndexList.validate(status, "completedIndexes", completions);
        }
        if (failedChanged && limited && perIndex) {
            IndexList.validate(status, "failedIndexes", completions);
        }
        if (completedChanged && !completed.empty() && !JobRules.isIndexed(spec)) {
            completed.invalid(
                    "cannot set non-empty completedIndexes when non-indexed completion mode");
        }
        if (failedChanged && !perIndex && failed.set()) {
            failed.invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
        }
        if ((failedChanged || completedChanged) && limited && failed.set()) {
            Long both = IndexList.firstShared(completed.text(), failed.text(), completions);
            if (both != null) {
                failed.invalid("failedIndexes and completedIndexes overlap at index: " + both);
            }
        }
    }

    private void pods() {
        noneWhenFinished("terminating");
        Field ready = status.at("ready");
        boolean tooMany = ready.set() && ready.number() > status.at("active").number();
        if ((differs("ready") || differs("active")) && tooMany) {
            ready.invalid("cannot set more ready pods than active");
        }
    }

    private void criteria() {
        boolean met = is("SuccessCriteriaMet");
        if (met && is("Failed")) {
            condition("cannot set SuccessCriteriaMet=True and Failed=true conditions");
        }
        if (met && is("FailureTarget")) {
            condition("cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
        }
        if (spec.at("successPolicy").set() && !met && is("Complete")) {
            condition(
                    "cannot set Complete=True for Job with SuccessPolicy unless"
                            + " SuccessCriteriaMet=True");
        }
    }

    private void changes() {
        for (String terminal : List.of("Failed", "Complete", "FailureTarget")) {
            if (was(terminal) && !is(terminal)) {
                condition("cannot disable the terminal " + terminal + "=True condition");
            }
        }
        counted("failed");
        boolean scales =
                JobRules.isIndexed(spec)
                        && Semantic.equalScalars(
                                spec.at("completions").value(), spec.at("parallelism").value());
        if (!scales) {
            counted("succeeded");
        }
        Field completion = status.at("completionTime");
        if (completion.set() && before.hasNonNull("completionTime") && differs("completionTime")) {
            completion.invalid(Field.IMMUTABLE);
        }
        boolean resumes = was("Suspended") && value(status.value(), "Suspended").equals("False");
        boolean started = before.hasNonNull("startTime");
        if (started && differs("startTime") && !resumes && !spec.at("suspend").flag()) {
            status.at("startTime").invalid("field is immutable for unsuspended job once set");
        }
        boolean met = is("SuccessCriteriaMet");
        if (was("SuccessCriteriaMet") && !met) {
            condition("cannot disable the SuccessCriteriaMet=True condition");
        }
        if (was("Complete") && !was("SuccessCriteriaMet") && met) {
            condition(
                    "cannot set SuccessCriteriaMet=True for Job already has Complete=true"
                            + " conditions");
        }
    }

    private void counted(String counter) {
        if (status.at(counter).number() < before.path(counter).asLong(0)) {
            status.at(counter).invalidNumber("cannot decrease the " + counter + " counter");
        }
    }

    /** Reports an error about all conditions together. */
    private void condition(String detail) {
        JobRules.invalidWithoutValue(status.at("conditions"), detail);
    }

    private boolean is(String condition) {
        return value(status.value(), condition).equals("True");
    }

    private boolean was(String condition) {
        return value(before, condition).equals("True");
    }

    private boolean changed(String condition) {
        return is(condition) != was(condition);
    }

    private boolean differs(String field) {
        return !Semantic.equalIn("batch.v1.JobStatus", field, status.value(), before);
    }

    /** The status of a condition; empty if the Job doesn't have it. */
    static String value(JsonNode status, String condition) {
        for (JsonNode each : status.path("conditions")) {
            if (each.path("type").asString("").equals(condition)) {
                return each.path("status").asString("");
            }
        }
        return "";
    }
}
