package io.jarnetes.challenges.setup;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses the steps that change certificates, keys and other files of the data directory. */
record FileSteps(InitialCluster cluster) {
    private static final Duration EXPIRED_FOR = Duration.ofDays(1);
    private static final int MOST_KEYS = 10;
    private static final int KEY_BYTES = 32;

    /** One key, as {@link PkiDirectory#encryption} writes it. */
    private static final Pattern KEY = Pattern.compile("( +)- name: (\\S+)\n +secret: (\\S+)\n");

    Map<String, Function<Entry, Step>> parsers() {
        return Map.of(
                "expire",
                this::expire,
                "encryption-keys",
                FileSteps::encryptionKeys,
                "copy",
                this::copyOrMove,
                "move",
                this::copyOrMove,
                "give",
                this::give);
    }

    /** The path for a new file, whose folder is created. */
    static Path target(SetupRun run, String name) throws IOException {
        Path file = run.stage().dir().resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return file;
    }

    private Step give(Entry entry) {
        String name =
                entry.matching(FileNames.NAME, "a file beside challenge.yaml, such as notes.txt");
        String text = entry.fileText();
        return run -> PrivateFile.writeDurably(target(run, "files/" + name), text);
    }

    private Step copyOrMove(Entry entry) {
        entry.keys("from", "to");
        String from =
                entry.get("from")
                        .matching(
                                FileNames.PKI + "|" + FileNames.MANIFESTS,
                                "a file in pki/ or manifests/");
        String to =
                from.startsWith("pki/")
                        ? entry.get("to")
                                .matching(
                                        FileNames.PKI + "|" + FileNames.FILES,
                                        "a file in pki/ or files/")
                        : entry.get("to").matching(FileNames.FILES, "a file in files/");
        if (from.equalsIgnoreCase(to)) {
            throw entry.mistake("from and to are the same file");
        }
        return run -> {
            Path source = run.stage().dir().resolve(from);
            PrivateFile.writeDurably(target(run, to), Files.readAllBytes(source));
            if (entry.key().equals("move")) {
                Files.delete(source);
                Manifests manifests = new Manifests(run.stage().dir());
                run.restart(
                        cluster.componentNames().stream()
                                .filter(name -> manifests.file(name).equals(source))
                                .toList());
            }
            if (List.of(from, to).contains("pki/" + Swap.KEYS)) {
                deleteFormerKeys(run);
            }
        };
    }

    private Step expire(Entry entry) {
        Map<String, Profile> profiles = new TreeMap<>();
        for (Profile profile : Profiles.all(cluster.nodeNames(), List.of())) {
            profiles.put("pki/" + profile.name() + ".crt", profile);
        }
        Profile profile = Objects.requireNonNull(profiles.get(entry.oneOf(profiles.keySet())));
        return run -> {
            Stage stage = run.stage();
            List<String> users =
                    usersOf(profile.name()).stream()
                            .filter(name -> !stage.is(name, State.STOPPED))
                            .toList();
            run.beforeStopping(users);
            PkiOptions options = ClusterPki.ofLastStart(stage.dir()).pkiOptions();
            Clock issued =
                    Clock.offset(Clock.systemUTC(), options.validity().plus(EXPIRED_FOR).negated());
            PkiDirectory past = new PkiDirectory(stage.lines().pki(), issued, new SecureRandom());
            past.replaceKeys(
                    profile,
                    options,
                    Pem.keyPair(Pem.read(past.key(profile.name())), profile.name()));
            // Open connections would go on working with the old certificate.
            run.restart(users);
        };
    }

    private List<String> usersOf(String certificate) {
        return switch (certificate) {
            case "kube-api-server", "apiserver-etcd-client" -> List.of("kube-apiserver");
            case "kube-controller-manager", "kube-scheduler" -> List.of(certificate);
            case "etcd/server", "etcd/peer" -> cluster.memberNames();
            default ->
                    cluster.nodeNames().contains(certificate) ? List.of(Switches.NODES) : List.of();
        };
    }

    private static Step encryptionKeys(Entry entry) {
        // The names go into a configuration file, where YAML must read them as plain strings.
        List<String> names =
                entry.list().stream()
                        .map(name ->
                                name.matching(
                                        "(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][a-z0-9-]{0,39}",
                                        "a name such as key2"))
                        .toList();
        if (names.isEmpty()
                || names.size() > MOST_KEYS
                || Set.copyOf(names).size() < names.size()) {
            throw entry.mistake("encryption-keys needs 1 to " + MOST_KEYS + " different names");
        }
        return run -> {
            Path file = run.stage().pki().encryptionConfig();
            PrivateFile.writeDurably(
                    file, withKeys(Files.readString(file), names, run.encryptionKeys()));
            deleteFormerKeys(run);
        };
    }

    private static String withKeys(String config, List<String> names, Map<String, String> secrets) {
        var old = KEY.matcher(config).results().toList();
        if (old.isEmpty()) {
            throw new UserException("an earlier step has overwritten the encryption configuration");
        }
        old.forEach(key -> secrets.put(key.group(2), key.group(3)));
        String indent = old.getFirst().group(1);
        StringBuilder text = new StringBuilder(config.substring(0, old.getFirst().start()));
        for (String name : names) {
            text.append(
                    "%s- name: %s\n%s  secret: %s\n"
                            .formatted(
                                    indent,
                                    name,
                                    indent,
                                    secrets.computeIfAbsent(name, _ -> newSecret())));
        }
        return text + config.substring(old.getLast().end());
    }

    private static String newSecret() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    /** The copies that {@code up} keeps of earlier configurations would give the change away. */
    private static void deleteFormerKeys(SetupRun run) throws IOException {
        for (Path copy : EncryptionFiles.of(run.stage().dir()).copies()) {
            Files.delete(copy);
        }
    }
}
