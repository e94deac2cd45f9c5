package io.jarnetes.challenges.goals;

import io.jarnetes.base.Load;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profile;
import io.jarnetes.text.Digests;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the cluster was like during the set-up. Its file has only salted digests of values and keys,
 * so that a student can't recover them from it.
 */
public final class Baseline {

    private final Path dir;
    private final ObjectNode saved;
    private final @Nullable Goals goals;

    /** Only in memory, and only during the set-up. */
    private final List<KubeObject> applied = new ArrayList<>();

    /**
     * The healthy cluster's roles and bindings, and then those that were applied. Only in memory.
     */
    private final List<KubeObject> rbac = new ArrayList<>();

    private Baseline(Path dir, ObjectNode saved, @Nullable Goals goals) {
        this.dir = dir;
        this.saved = saved;
        this.goals = goals;
    }

    /** Call this on the healthy cluster, before the first step. */
    public static Baseline begin(Path dir, Goals goals) {
        ObjectNode saved = Json.of("salt", UUID.randomUUID().toString());
        Baseline baseline = new Baseline(dir, saved, goals);
        try (Observer observer = Observer.of(dir, Load.stretch(ApiProbe.STARTING))) {
            saved.put("cluster", uidOf(observer.api()));
            for (String resource : Grant.SOURCES) {
                JsonNode list = observer.api().client().get("/apis/" + Grant.API + "/" + resource);
                Trees.objects(list, "items")
                        .forEach(item -> baseline.rbac.add(KubeObject.of(item)));
            }
        }
        PkiDirectory pki = ClusterPki.ofLastStart(dir).directory();
        for (Profile.Authority each : List.of(Profile.Authority.CLUSTER, Profile.Authority.ETCD)) {
            baseline.record(
                    each.file(),
                    publicKey(Pem.certificates(pki.certificate(each.file())).getFirst()));
        }
        baseline.recordEncryptionKeys();
        return baseline;
    }

    /** Takes the server's answer to an apply. The first one for each object counts. */
    public void applied(ObjectNode answer) {
        KubeObject object = KubeObject.of(answer.deepCopy());
        applied.add(object);
        if (object.apiVersion().equals(Grant.API)) {
            rbac.add(object);
        }
        if (object.kind().equals("CustomResourceDefinition")) {
            JsonNode spec = object.spec().deepCopy();
            Trees.objects(spec, "versions").forEach(version -> version.retain("name", "served"));
            Trees.children(saved, "definitions").add(Json.of("spec", spec));
        }
        recordEncryptionKeys();
    }

    /**
     * Writes the file, after the last step.
     *
     * @throws UserException with file and line, if a goal names something that the set-up lacks
     */
    public void finish() {
        Objects.requireNonNull(goals).prepare(this);
        try {
            Files.createDirectories(ChallengeFiles.folder(dir));
            PrivateFile.writeDurably(file(dir), Json.bytes(saved));
        } catch (IOException e) {
            throw UserException.because(file(dir) + " can't be written", e);
        }
    }

    static Baseline read(Path dir) {
        try {
            return new Baseline(dir, Json.parse(Files.readAllBytes(file(dir))), null);
        } catch (IOException | IllegalArgumentException e) {
            throw new UserException(
                    file(dir)
                            + " is missing or damaged; a reset deletes the cluster and starts over",
                    e);
        }
    }

    private static Path file(Path dir) {
        return ChallengeFiles.folder(dir).resolve("baseline.json");
    }

    /** Identifies the cluster, also after a restore. The read needs etcd's quorum. */
    static String uidOf(ApiProbe api) {
        return Trees.uid(api.client().get(Resource.NAMESPACES.path("", "kube-system")));
    }

    List<KubeObject> rbac() {
        return rbac;
    }

    String clusterUid() {
        return Trees.text(saved, "cluster");
    }

    /** Includes the CRDs of the set-up, even if they were deleted since. */
    Kinds kinds() {
        return Kinds.with(Trees.objects(saved, "definitions"));
    }

    /** The object as it was first applied. */
    KubeObject original(ObjectRef wanted, Entry check) {
        Optional<Resource> resource = kinds().named(wanted.kind());
        for (KubeObject object : applied) {
            if (object.name().equals(wanted.name())
                    && List.of("", wanted.namespace()).contains(object.namespace())) {
                String kind = Kinds.nameOf(object.tree());
                Optional<Resource> own = kinds().named(kind);
                if (own.equals(resource)) {
                    return object;
                }
                if (own.map(Resource::groupResource)
                        .equals(resource.map(Resource::groupResource))) {
                    throw check.mistake(
                            "the set-up applies another version; write "
                                    + kind
                                    + "/"
                                    + object.name());
                }
            }
        }
        throw check.mistake(
                "the set-up doesn't apply %s, so there is nothing to compare with; is the namespace right?"
                        .formatted(wanted));
    }

    void recordEncryptionKeys() {
        EncryptionChecks.secrets(Remembered.read(dir).encryptionConfig())
                .forEach(key -> record(key.getKey(), key.getValue()));
    }

    /** Keeps the first value of each subject. */
    void record(String subject, String value) {
        if (!has(subject)) {
            Trees.child(saved, "digests").put(digest(subject), digest(value));
        }
    }

    boolean has(String subject) {
        return Trees.present(saved, "digests", digest(subject));
    }

    boolean matches(String subject, String value) {
        return Trees.text(saved, "digests", digest(subject)).equals(digest(value));
    }

    /** A CA whose certificate was renewed with the same key is still the same CA. */
    boolean isOriginal(Profile.Authority authority, X509Certificate certificate) {
        return matches(authority.file(), publicKey(certificate));
    }

    private static String publicKey(X509Certificate certificate) {
        return HexFormat.of().formatHex(certificate.getPublicKey().getEncoded());
    }

    private String digest(String text) {
        return Digests.sha256Hex(Trees.text(saved, "salt") + text);
    }
}
