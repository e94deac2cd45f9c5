package io.jarnetes.status;

import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.ModelData.Flaw;
import io.jarnetes.status.ModelDisk.Copy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A cluster in memory that executes {@link Command}s. A command fails where the real one would, and
 * so does one that the model doesn't know, such as the deletion of an object.
 */
final class ModelCluster {

    static final long FIRST_QUOTA_BYTES = 8_000_000;
    static final String QUOTA = "--etcd-arg=quota-backend-bytes=";
    static final Path KEY_FILE = Path.of("/keys.yaml");
    static final String KEYS = "--kube-apiserver-arg=encryption-provider-config=" + KEY_FILE;
    static final String API_SERVER = "kube-apiserver";

    static final class Member {
        final String name;
        final Path folder;
        long id;
        State state = State.RUNNING;

        /** Whether it was added, and hasn't started yet. */
        boolean joins;

        /** What it serves while it runs, even if its folder is deleted. */
        ModelData data = new ModelData(0, 1, List.of(), Set.of());

        Member(int number) {
            name = "etcd-" + number;
            folder = ModelDisk.DIR.resolve(name);
            id = number;
        }

        boolean runs() {
            return state == State.RUNNING;
        }
    }

    final ModelDisk disk = new ModelDisk();
    final List<Member> members;
    final List<String> flags = new ArrayList<>(List.of(QUOTA + FIRST_QUOTA_BYTES, KEYS));
    boolean apiServerRuns = true;
    private boolean upRuns = true;
    private boolean hasRootCertificate;

    ModelCluster(int size) {
        members = IntStream.rangeClosed(1, size).mapToObj(Member::new).toList();
        members.forEach(member -> disk.copies.put(member.folder, Copy.of(member.data)));
    }

    Member member(String name) {
        return members.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
    }

    List<Member> running() {
        return members.stream().filter(Member::runs).toList();
    }

    boolean hasQuorum() {
        return running().size() * 2L
                > members.stream().filter(each -> each.state != State.REMOVED).count();
    }

    boolean serves() {
        return hasQuorum() && apiServerRuns && !has(Flaw.NO_ROLE);
    }

    /** That of the running member that would win an election. */
    ModelData data() {
        return running().stream()
                .map(each -> each.data)
                .max(Comparator.comparingLong(ModelData::revision))
                .orElseThrow();
    }

    boolean has(Flaw flaw) {
        return !running().isEmpty() && data().flaws().contains(flaw);
    }

    long quotaBytes() {
        return flags.stream()
                .filter(flag -> flag.startsWith(QUOTA))
                .mapToLong(flag -> Long.parseLong(flag.substring(QUOTA.length())))
                .findFirst()
                .orElseThrow();
    }

    long databaseBytes() {
        return has(Flaw.LARGE_HISTORY) || has(Flaw.FREE_PAGES) || has(Flaw.LARGE_OBJECTS)
                ? FIRST_QUOTA_BYTES
                : 1000;
    }

    void commit(UnaryOperator<ModelData> change) {
        require(hasQuorum(), "etcd has no quorum");
        ModelData next = change.apply(data());
        for (Member member : running()) {
            member.data = next;
            disk.copies.replace(member.folder, Copy.of(next));
        }
    }

    /** Members catch up, and the components' writes raise the alarm of a full etcd. */
    void settle() {
        if (hasQuorum()) {
            boolean raises = serves() && databaseBytes() >= quotaBytes() && !has(Flaw.ALARM);
            commit(data -> raises ? data.with(Flaw.ALARM) : data);
        }
    }

    void execute(Command command) {
        List<String> words = command.words();
        switch (command.program()) {
            case JARNETES -> jarnetes(words);
            case ETCDCTL -> etcdctl(words);
            case KUBECTL -> kubectl(words);
            case KUBECTL_WITH_COPY -> {
                require(serves(), "the API server doesn't answer");
                require(words.contains("delete") && words.contains("left-over"), "it is sound");
                cure(Flaw.WEBHOOK_WITHOUT_SERVICE);
            }
            case MOVE ->
                    disk.move(
                            Path.of(words.getFirst()).resolveSibling(""), Path.of(words.getLast()));
            default -> throw unknown();
        }
        settle();
    }

    private void jarnetes(List<String> words) {
        require(upRuns != words.getFirst().equals("up"), "`up` runs already, or doesn't run");
        String name = words.size() > 2 ? words.get(2) : "";
        switch (String.join(" ", words.subList(0, Math.min(2, words.size())))) {
            case "member stop" -> stop(name);
            case "member start" -> {
                start(name);
                require(name.equals(API_SERVER) || member(name).runs(), "its data is damaged");
            }
            case "snapshot save" -> {
                require(!has(Flaw.AUTHENTICATION) || hasRootCertificate, "permission denied");
                disk.save(name, data());
            }
            case "snapshot restore" ->
                    restore(name.contains("/") ? Path.of(name) : ModelDisk.snapshot(name));
            case "pki etcd-root" -> hasRootCertificate = true;
            case "registry repair" -> {
                require(!words.contains("--remove"), "the object's Pods would be deleted");
                require(data().writes().contains(ModelData.FIRST_WRITE), "there is no good value");
                cure(Flaw.OVERWRITTEN);
            }
            case "stop" -> {
                upRuns = false;
                members.forEach(member -> stop(member.name));
            }
            case "up --detach" -> {
                require(!flags.contains(KEYS) || words.contains(KEYS), "a flag is dropped");
                flags.clear();
                flags.addAll(words.subList(2, words.size()));
                startAll();
                require(serves() && !has(Flaw.ALARM), "the cluster can't become ready");
            }
            default -> throw unknown();
        }
    }

    private void etcdctl(List<String> words) {
        require(hasQuorum(), "etcd has no quorum");
        require(
                !has(Flaw.AUTHENTICATION) || (hasRootCertificate && words.contains("--cert")),
                "permission denied");
        String verb = words.getFirst();
        switch (verb.matches("compact|defrag") ? verb : verb + " " + words.get(1)) {
            case "compact" -> {
                require(
                        disk.copies.values().stream()
                                .anyMatch(copy -> copy.saved() > 0 && copy.data().equals(data())),
                        "no snapshot has the old values");
                require(
                        Long.parseLong(words.get(1)) / 1000 == data().history(),
                        "the revision is from before a restore");
                commit(ModelData::compacted);
            }
            case "defrag" -> {
                require(running().equals(members), "a member doesn't answer");
                commit(data -> data.without(Flaw.FREE_PAGES));
            }
            case "alarm disarm" -> commit(data -> data.without(Flaw.ALARM));
            case "user add" -> cure(Flaw.NO_USER);
            case "user grant-role" -> {
                require(!has(Flaw.NO_USER), "user name not found");
                cure(Flaw.NO_ROLE);
            }
            case "member remove" ->
                    members.stream()
                                    .filter(each -> Long.toHexString(each.id).equals(words.get(2)))
                                    .findFirst()
                                    .orElseThrow()
                                    .state =
                            State.REMOVED;
            case "member add" -> {
                Member member = member(words.get(2));
                require(member.state == State.REMOVED, "Peer URLs already exists");
                member.state = State.STOPPED;
                member.joins = true;
                member.id += members.size();
            }
            default -> throw unknown();
        }
    }

    private void kubectl(List<String> words) {
        require(serves() && !has(Flaw.ALARM), "the API server can't write");
        switch (words.getFirst()) {
            case "scale" -> cure(Flaw.WEBHOOK_SCALED_DOWN);
            case "uncordon" -> cure(Flaw.WEBHOOK_DRAINED);
            case "wait" ->
                    require(
                            !has(Flaw.WEBHOOK_SCALED_DOWN) && !has(Flaw.WEBHOOK_DRAINED),
                            "timed out");
            default -> throw unknown();
        }
    }

    private void cure(Flaw flaw) {
        require(has(flaw), "there is nothing to repair");
        commit(data -> data.without(flaw).with());
    }

    private void stop(String name) {
        if (name.equals(API_SERVER)) {
            apiServerRuns = false;
        } else {
            member(name).state = State.STOPPED;
        }
    }

    private void start(String name) {
        if (name.equals(API_SERVER)) {
            apiServerRuns = true;
            return;
        }
        Member member = member(name);
        require(member.state != State.REMOVED, "it was removed");
        if (member.joins) {
            require(!disk.exists(member.folder), "its old folder is still there");
            disk.copies.put(member.folder, Copy.of(data()));
            member.joins = false;
        }
        Copy copy = disk.copies.get(member.folder);
        if (copy != null && copy.whole()) {
            member.data = copy.data();
            member.state = State.RUNNING;
        } else {
            member.state = State.FAILED;
        }
    }

    void startAll() {
        upRuns = true;
        apiServerRuns = true;
        members.forEach(member -> start(member.name));
        settle();
    }

    private void restore(Path source) {
        require(
                running().stream().noneMatch(each -> source.startsWith(each.folder)),
                "it is in use");
        disk.restore(source, members.stream().map(each -> each.folder).toList());
        members.forEach(member -> member.id += members.size());
        startAll();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError("the command fails: " + otherwise);
        }
    }

    private static AssertionError unknown() {
        return new AssertionError("the model doesn't know this command");
    }
}
