package io.jarnetes.backup.export;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Calls of kubectl, as a script for sh or cmd. It passes its arguments on to kubectl, continues
 * after a failure, and then ends with status 1. It has only numbered files and fixed words, so
 * nothing in a backup can become a command.
 */
final class Script {
    static final String PARTS = "parts";

    /** Most of a call is kubectl's start, so one for each processor of a laptop. */
    static final int JOBS_AT_ONCE = 8;

    /** Fewer jobs take only seconds, and keep their output in order. */
    static final int MANY_JOBS = 50;

    private final boolean batch;
    private final List<String> lines = new ArrayList<>();

    /** The number of lines at the end of each job. */
    private final SortedSet<Integer> jobEnds = new TreeSet<>();

    Script(boolean batch) {
        this.batch = batch;
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** Adds commands, of which each runs only if the one before has succeeded. */
    void add(String... commands) {
        lines.add(chain(commands));
    }

    /**
     * Makes the commands since the last job into one, which may run beside the others. In a script
     * with jobs, every command must be part of one. cmd always runs them in turn.
     */
    void endJob() {
        if (!lines.isEmpty()) {
            jobEnds.add(lines.size());
        }
    }

    /** Adds commands that run only if the object in a file exists. */
    void addIfExists(String part, String... commands) {
        addIf(exists(part), commands);
    }

    void addIf(String condition, String... commands) {
        lines.add(condition + (batch ? " && (%s)" : " && { %s; }").formatted(chain(commands)));
    }

    /**
     * Adds a command that runs only if a condition holds. It may fail if that has ceased to hold.
     */
    void addWhile(String condition, String command) {
        lines.add(guarded(condition, command));
    }

    /** Waits for an event if a condition holds. After one time-out, other waits are skipped. */
    void await(String condition, String object, String event) {
        lines.add(
                (batch ? "if %status%==0 " : "[ $status = 0 ] && ")
                        + guarded(
                                condition,
                                kubectl("wait", object) + " --timeout=1m --for=" + event));
    }

    private String guarded(String condition, String command) {
        return (batch
                        ? "%1$s && (%2$s || (%1$s && set status=1))"
                        : "%1$s && { %2$s || { %1$s && status=1; }; }")
                .formatted(condition, command);
    }

    void addAll(Script other) {
        lines.addAll(other.lines);
    }

    /** The condition that an object exists, and that a Go template prints something for it. */
    String prints(String object, String template) {
        return "%s -o go-template-file --template %s %s"
                .formatted(
                        kubectl("get", object),
                        path(template),
                        batch ? "2>nul | findstr . >nul" : "2>/dev/null | grep -q .");
    }

    /** The copy is appended, so that a second run keeps the first one. */
    String copy(String objects, String copy) {
        return "%s --ignore-not-found -o json >> %s".formatted(kubectl("get", objects), path(copy));
    }

    /** Makes the script begin by copying objects from the cluster, and end if that fails. */
    void saveFirst(String objects, String copy) {
        lines.addFirst(copy(objects, copy) + (batch ? " || exit /b 1" : " || exit 1"));
    }

    private String chain(String... commands) {
        return String.join(" && ", commands) + (batch ? " || set status=1" : " || status=1");
    }

    String exists(String part) {
        return kubectl("get", part) + (batch ? " >nul 2>&1" : " >/dev/null 2>&1");
    }

    /** The condition that the cluster answers, and has no such object or no such kind. */
    String isMissing(String part) {
        return kubectl("get", part)
                + (batch
                        ? " 2>&1 | findstr /c:NotFound /c:\"no matches\" >nul"
                        : " 2>&1 | grep -q -e NotFound -e 'no matches'");
    }

    /** Creates the object in a file unless it exists, and then runs another command. */
    String createIfMissing(String part, String then) {
        return "%s || (%s && %s)".formatted(exists(part), kubectl("create", part), then);
    }

    String jsonPatch(String object, String patch) {
        return kubectl("patch", object) + " --type=json --patch-file " + path(patch);
    }

    /** The file both names the object and is the patch. */
    String patch(String part) {
        return kubectl("patch", part) + " --type=merge --patch-file " + path(part);
    }

    String patchUnlessMissing(String part) {
        return patch(part) + " || " + isMissing(part);
    }

    /** A patch's writer gets the fields that it changes; the second patch hands them back. */
    String patchTwice(String part) {
        return patch(part) + " && " + patch(part);
    }

    /** Fills a Go template with objects as the cluster has them. */
    String render(String objects, String template, String result) {
        return "%s -o go-template-file --template %s > %s"
                .formatted(kubectl("get", objects), path(template), path(result));
    }

    private String kubectl(String verb, String part) {
        return "kubectl %s %s -f %s".formatted(verb, batch ? "%*" : "\"$@\"", path(part));
    }

    private String path(String part) {
        return (batch ? "\"%~dp0" + PARTS + "\\" : "\"$here/" + PARTS + "/") + part + "\"";
    }

    String text() {
        return batch
                ? "@echo off\r\nsetlocal\r\nset status=0\r\n"
                        + String.join("\r\n", lines)
                        + "\r\nexit /b %status%\r\n"
                : "here=$(dirname \"$0\")\nstatus=0\n"
                        + String.join("\n", jobEnds.size() < MANY_JOBS ? lines : inParallel())
                        + "\nexit $status\n";
    }

    /** Each job waits for the one that last had its slot. */
    private List<String> inParallel() {
        List<String> text = new ArrayList<>();
        int start = 0;
        int started = 0;
        for (int end : jobEnds) {
            int slot = started % JOBS_AT_ONCE;
            if (started >= JOBS_AT_ONCE) {
                text.add(awaitJob(slot));
            }
            String commands = String.join("; ", lines.subList(start, end));
            text.add("(" + commands + "; exit $status) & job" + slot + "=$!");
            start = end;
            started++;
        }
        for (int slot = 0; slot < JOBS_AT_ONCE; slot++) {
            text.add(awaitJob(slot));
        }
        return text;
    }

    private static String awaitJob(int slot) {
        return "wait $job" + slot + " || status=1";
    }
}
