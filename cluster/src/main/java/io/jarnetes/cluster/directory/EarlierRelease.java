package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a data directory from before {@code jarnetes.json}. Commands read it as it is, and the next
 * start replaces its files.
 */
public final class EarlierRelease {

    private static final String FILE = "jarnetes.properties";
    private static final String MEMBERS_FILE = "jarnetes.members";
    private static final String END_FILE = "logs/up.end";
    private static final String SLOT = "etcd-[1-9][0-9]?( [0-9]{1,5}){2} (VOTER|LEARNER|REMOVED)";

    /** Their other files described only a running process. */
    private static final String FILES =
            "jarnetes\\.((control|faults|members|repair|status|unready|unstarted)(\\.part)?|properties\\.part|start-.*)";

    private final Path dir;
    private final Properties values = new Properties();

    private EarlierRelease(Path dir) {
        this.dir = dir;
        try (InputStream in = Files.newInputStream(dir.resolve(FILE))) {
            values.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw UserException.because(dir.resolve(FILE) + " can't be read", e);
        }
    }

    static boolean hasWritten(Path dir) {
        return Files.exists(dir.resolve(FILE));
    }

    static @Nullable SavedSpec read(Path dir) {
        return hasWritten(dir) ? new EarlierRelease(dir).convert() : null;
    }

    /** The process of an earlier release, if one holds this directory. */
    public static Optional<ProcessId> holder(Path dir) {
        return hasWritten(dir)
                ? Optional.of(ProcessId.parse(new EarlierRelease(dir).text("process")))
                        .filter(id -> id.elsewhere() || id.handle().isPresent())
                        .filter(id -> DirectoryLock.mayBeHeldBy(dir, id))
                : Optional.empty();
    }

    /** Call this only for a directory that is held. */
    static void refuseRunning(Path dir) {
        if (holder(dir).isPresent()) {
            throw new UserException(
                    "an earlier release runs the control plane on %s; stop it with `%s`, and start it again"
                            .formatted(dir, Prompt.of(dir).jarnetes("stop")));
        }
    }

    static boolean isLeftover(String name) {
        return name.matches(FILES);
    }

    /** Call this once their content is saved in the new files. */
    static void deleteFiles(Path dir) throws IOException {
        if (hasWritten(dir)) {
            for (Path file : Copies.children(dir).toList()) {
                if (isLeftover(String.valueOf(file.getFileName()))) {
                    Files.delete(file);
                }
            }
            Files.deleteIfExists(dir.resolve(END_FILE));
            Files.delete(dir.resolve(FILE));
        }
    }

    private SavedSpec convert() {
        ClusterSpec.Draft spec =
                ClusterSpec.usual(dir).withMembers(number("members", ClusterSpec.MEMBERS)).draft();
        SavedSpec.Origin origin =
                new SavedSpec.Origin(
                        text("lease-identity"),
                        numbers("etcd-peer-ports"),
                        number("usual-nodes", spec.nodes),
                        "");
        spec.nodes = number("nodes", spec.nodes);
        spec.bindAddress = values.getProperty("bind-address", spec.bindAddress);
        spec.apiserverPort = number("apiserver-port", spec.apiserverPort);
        spec.controllerManagerPort = number("controller-manager-port", spec.controllerManagerPort);
        spec.schedulerPort = number("scheduler-port", spec.schedulerPort);
        spec.insecureEtcd = isTrue("insecure-etcd");
        spec.storageMediaType = values.getProperty("storage-media-type", spec.storageMediaType);
        spec.verbosity = number("v", 0);
        spec.temporary = isTrue("temporary");
        spec.sans = words("san");
        spec.workers =
                new WorkerOptions(
                        text("advertise-host"),
                        text("advertise-address"),
                        words("external-workers"),
                        number("workers", 0),
                        text("worker-image"),
                        isTrue("isolate-workers"),
                        words("addons"));
        spec.components =
                new ComponentOptions(
                        isTrue("api-only"), args(), !text("check-pods").equals("false"));
        spec.missingImages = flagValues("--missing-images=");
        spec.etcdClientPorts =
                numbers("etcd-client-ports").isEmpty()
                        ? spec.etcdClientPorts
                        : numbers("etcd-client-ports");
        List<MemberSlot> changed = changedSlots();
        Ports ports =
                new Ports(
                        spec.apiserverPort,
                        changed.isEmpty()
                                ? firstSlots(spec.etcdClientPorts, origin.peerPorts())
                                : changed,
                        !changed.isEmpty(),
                        spec.controllerManagerPort,
                        spec.schedulerPort);
        boolean hasFailed = lines(END_FILE).stream().anyMatch(line -> line.startsWith("error "));
        return new SavedSpec(
                flagValues("--ephemeral-ports").isEmpty()
                        ? spec
                        : spec.in(dir).withFreePorts().draft(),
                ports,
                origin,
                hasFailed ? Map.of() : spec.components.args(),
                text("former-encryption-provider-configs").lines().toList(),
                null);
    }

    /** The flags may have paths from an unknown folder, but other entries have them absolute. */
    private Map<String, List<String>> args() {
        Map<String, List<String>> args = new TreeMap<>();
        for (String program : ComponentOptions.PROGRAMS) {
            List<String> absolute = after("--" + program + "-arg=", text("restart"));
            List<String> given = text(program + "-args").lines().toList();
            List<String> words =
                    new ArrayList<>(absolute.size() == given.size() ? absolute : given);
            words.replaceAll(word ->
                    word.matches("-*" + Manifests.ENCRYPTION + "=.+")
                                    && values.containsKey(Manifests.ENCRYPTION)
                            ? Manifests.ENCRYPTION + "=" + text(Manifests.ENCRYPTION)
                            : word);
            if (!words.isEmpty()) {
                args.put(program, words);
            }
        }
        return SavedSpec.withPaths(
                args,
                path ->
                        SavedSpec.portable(
                                dir,
                                Files.exists(dir.resolve(path))
                                        ? dir.resolve(path)
                                        : Path.of(path)));
    }

    private static List<MemberSlot> firstSlots(List<Integer> clients, List<Integer> peers) {
        return IntStream.range(0, peers.size())
                .mapToObj(i ->
                        new MemberSlot(
                                i + 1,
                                i < clients.size() ? clients.get(i) : 0,
                                peers.get(i),
                                MemberSlot.Role.VOTER))
                .toList();
    }

    /**
     * Empty if the members have never changed. A start corrects a damaged file from etcd's data.
     */
    private List<MemberSlot> changedSlots() {
        List<String> lines = lines(MEMBERS_FILE);
        return lines.stream().allMatch(line -> line.matches(SLOT))
                ? lines.stream()
                        .map(line -> line.split(" ", -1))
                        .map(words ->
                                new MemberSlot(
                                        MemberSlot.numberOf(words[0]),
                                        Integer.parseInt(words[1]),
                                        Integer.parseInt(words[2]),
                                        MemberSlot.Role.valueOf(words[3])))
                        .toList()
                : List.of();
    }

    private List<String> lines(String name) {
        Path file = dir.resolve(name);
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
                    : List.of();
        } catch (IOException e) {
            throw UserException.because(file + " can't be read", e);
        }
    }

    private List<String> flagValues(String start) {
        return after(start, text("flags"));
    }

    private static List<String> after(String start, String lines) {
        return lines.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    private String text(String key) {
        return values.getProperty(key, "");
    }

    private boolean isTrue(String key) {
        return Boolean.parseBoolean(text(key));
    }

    private List<String> words(String key) {
        return Stream.of(text(key).split(",", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private int number(String key, int otherwise) {
        return numbers(key).stream().findFirst().orElse(otherwise);
    }

    private List<Integer> numbers(String key) {
        try {
            return words(key).stream().map(Integer::valueOf).toList();
        } catch (NumberFormatException e) {
            throw new UserException(
                    "%s has %s=%s, which isn't a number: correct it there"
                            .formatted(dir.resolve(FILE), key, text(key)),
                    e);
        }
    }
}
