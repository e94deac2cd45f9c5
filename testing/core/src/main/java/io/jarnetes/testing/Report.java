package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Explains a failure in a few lines. Making a report never throws, and takes a limited time,
 * because the cluster may be what has failed.
 */
final class Report {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final int MAX_LINES = 10;
    private static final int MAX_ALIKE = 3;
    private static final int MAX_TEXT_CHARS = 400;

    /**
     * @param group only a few lines of each group are shown, so that they don't displace all others
     */
    record Line(String group, String subject, String text) {}

    private final SecretValues secrets;
    private final Consumer<String> out;

    Report(SecretValues secrets, Consumer<String> out) {
        this.secrets = secrets;
        this.out = out;
    }

    /** The lines about a failed test; empty if the cluster shows nothing wrong. */
    static String onTest(JarnetesCluster cluster, ReportScope scope) {
        return collect(
                LIMIT,
                out -> {
                    ReportScope.Activity activity = scope.activity(cluster::notesSince);
                    ClusterObjects objects =
                            new ClusterObjects(cluster.admin(), cluster.controllers(), "");
                    Report report = new Report(new SecretValues(objects.secrets()), out);
                    Predicate<Tree> mine = object -> scope.has(object, activity.revisions());
                    report.notes("Denied requests", "DENIED", activity.notes());
                    report.notes("Skipped webhooks", "SKIPPED", activity.notes());
                    report.events(objects.warningEvents().stream().filter(mine));
                    report.unready(objects.all(report::unreadable), mine);
                });
    }

    /** An object's state, followed by the unready objects and the warnings that it depends on. */
    static String onObject(KubernetesClient client, Controllers controllers, Tree item) {
        if (!item.has()) {
            return StatusText.of(item);
        }
        String namespace =
                item.groupKind().equals("Namespace")
                        ? item.text("metadata", "name")
                        : item.namespace();
        // Messages can only be shown once the Secrets are known.
        AtomicReference<String> state = new AtomicReference<>(StatusText.withoutMessages(item));
        String causes =
                collect(
                        LIMIT,
                        out -> {
                            ClusterObjects objects =
                                    new ClusterObjects(client, controllers, namespace);
                            Report report = new Report(new SecretValues(objects.secrets()), out);
                            state.set(report.secrets.hide(StatusText.of(item), item.title()));
                            report.causes(item, objects);
                        });
        return state.get() + (causes.isEmpty() ? "" : "\n" + causes);
    }

    private void causes(Tree item, ClusterObjects objects) {
        List<ClusterObjects.Found> all = objects.all(this::unreadable);
        Set<String> family = family(item, all);
        unready(all, each -> family.contains(uid(each)) && !uid(each).equals(uid(item)));
        events(
                objects.warningEvents().stream()
                        .filter(event ->
                                event.has("involvedObject", "uid")
                                        ? family.contains(event.text("involvedObject", "uid"))
                                        : subject(event).equals(item.title())));
    }

    /** The UIDs of an object, of all that it owns or contains, and of its Pods' PVCs. */
    private static Set<String> family(Tree root, List<ClusterObjects.Found> all) {
        Set<String> uids = new HashSet<>(Set.of(uid(root)));
        List<Tree> members = new ArrayList<>(List.of(root));
        for (int i = 0; i < members.size(); i++) {
            for (ClusterObjects.Found found : all) {
                if (needs(members.get(i), found.object()) && uids.add(uid(found.object()))) {
                    members.add(found.object());
                }
            }
        }
        return uids;
    }

    private static boolean needs(Tree parent, Tree child) {
        String claims = "PersistentVolumeClaim " + parent.namespace() + "/";
        return child.list("metadata", "ownerReferences").stream()
                        .anyMatch(owner -> owner.text("uid").equals(uid(parent)))
                || parent.title().equals("Namespace " + child.namespace())
                || parent.list("spec", "volumes").stream()
                        .anyMatch(volume ->
                                child.title()
                                        .equals(
                                                claims
                                                        + volume.text(
                                                                "persistentVolumeClaim",
                                                                "claimName")));
    }

    private static String uid(Tree object) {
        return object.text("metadata", "uid");
    }

    private static String subject(Tree event) {
        Tree about = event.at("involvedObject");
        return new Tree(Map.of("kind", about.text("kind"), "metadata", about.map())).title();
    }

    /** Returns the lines that a writer produces before it ends, fails or runs out of time. */
    static String collect(Duration limit, Consumer<Consumer<String>> writer) {
        List<String> lines = new CopyOnWriteArrayList<>();
        Thread thread = new Thread(() -> writer.accept(lines::add), "jarnetes-report");
        thread.setDaemon(true);
        // Other messages may quote a response, which may be the list of Secrets.
        thread.setUncaughtExceptionHandler((ended, e) ->
                lines.add(
                        "  The cluster can't be read: "
                                + (e instanceof JarnetesException
                                        ? e.getMessage()
                                        : e.getClass().getName())));
        thread.start();
        // A test that has timed out may still be interrupted.
        boolean interrupted = Thread.interrupted();
        try {
            thread.join(limit.toMillis());
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (thread.isAlive()) {
            lines.add("  The cluster didn't answer in time.");
        }
        String text = String.join("\n", lines);
        thread.interrupt();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return text;
    }

    private void unreadable(String path) {
        out.accept("  " + path + " can't be listed.");
    }

    private void notes(String heading, String kind, List<ServerNotes.Note> notes) {
        section(
                heading,
                notes.stream()
                        .filter(note -> note.kind().equals(kind))
                        .map(note ->
                                new Line(
                                        note.request().replaceFirst("^(\\S+ \\S+).*", "$1"),
                                        note.request()
                                                + (note.user().isEmpty()
                                                        ? ""
                                                        : " by " + note.user()),
                                        note.text())));
    }

    private void events(Stream<Tree> events) {
        section(
                "Warning events",
                events.map(event ->
                        new Line(
                                event.text("reason"),
                                subject(event),
                                event.text("reason") + ": " + event.text("message"))));
    }

    private void unready(List<ClusterObjects.Found> all, Predicate<Tree> wanted) {
        section(
                "Not ready",
                all.stream()
                        .filter(ClusterObjects.Found::unready)
                        .map(ClusterObjects.Found::object)
                        .filter(wanted)
                        .map(object ->
                                new Line(
                                        object.groupKind(),
                                        object.title(),
                                        StatusText.of(object))));
    }

    void section(String heading, Stream<Line> lines) {
        List<Line> all = lines.distinct().toList();
        if (all.isEmpty()) {
            return;
        }
        out.accept("  " + heading + ":");
        Map<String, Integer> alike = new HashMap<>();
        int shown = 0;
        for (Line line : all) {
            if (shown < MAX_LINES
                    && (all.size() <= MAX_LINES
                            || alike.merge(line.group(), 1, Integer::sum) <= MAX_ALIKE)) {
                out.accept(
                        "    "
                                + line.subject()
                                + ": "
                                + brief(secrets.hide(line.text(), line.subject())));
                shown++;
            }
        }
        if (shown < all.size()) {
            out.accept("    and " + (all.size() - shown) + " more");
        }
    }

    private static String brief(String line) {
        return line.length() <= MAX_TEXT_CHARS ? line : line.substring(0, MAX_TEXT_CHARS) + "...";
    }
}
