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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a data directory from before {@code jarnetes.json}. Commands read it as it is, and the next
 * start replaces its files.
 */
public final class EarlierRelease {

    private static final String FILE = "jarnetes.properties";

    private static final Pattern SLOT =
            Pattern.compile("(etcd-[1-9][0-9]?) ([0-9]{1,5}) ([0-9]{1,5}) (VOTER|LEARNER|REMOVED)");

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
            Files.deleteIfExists(DataDirectory.logs(dir).resolve("up.end"));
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
        spec.missingImages = after("--missing-images=", "flags");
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

        return new SavedSpec(
                after("--ephemeral-ports", "flags").isEmpty()
                        ? spec
                        : spec.in(dir).withFreePorts().draft(),
                ports,
                origin,
                spec.components.args(),
                text("former-encryption-provider-configs").lines().toList(),
                null);
    }

    /** The flags may have paths from an unknown folder, but other entries have them absolute. */
    private Map<String, List<String>> args() {
        Map<String, List<String>> args = new TreeMap<>();
        for (String program : ComponentOptions.PROGRAMS) {
            List<String> absolute = after("--" + program + "-arg=", "restart");
            List<String> given = text(program + "-args").lines().toList();
            List<String> words =
                    new ArrayList<>(absolute.size() == given.size() ? absolute : given);
            for (int i = 0; i < given.size(); i++) {
                // Those releases took this flag's value for a path too.
                if (given.get(i).matches("-*runtime-config\\+?=.*")) {
                    words.set(i, given.get(i));
                }
            }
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
        Path file = dir.resolve("jarnetes.members");
        List<MemberSlot> slots = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                Matcher words = SLOT.matcher(line);
                if (!words.matches()) {
                    return List.of();
                }
                slots.add(
                        new MemberSlot(
                                MemberSlot.numberOf(words.group(1)),
                                Integer.parseInt(words.group(2)),
                                Integer.parseInt(words.group(3)),
                                MemberSlot.Role.valueOf(words.group(4))));
            }
            return slots;
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw UserException.because(file + " can't be read", e);
        }
    }

    /** The rest of each line in an entry that begins like this. */
    private List<String> after(String start, String key) {
        return text(key)
                .lines()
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
