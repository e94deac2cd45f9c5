package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Following the advice never loses data: plays a {@link History} and an {@link Accident} on a real
 * cluster, and types the printed commands until there are none.
 *
 * <p>Half of the seeds paste all findings at once, and the others ask again after the first. Then:
 *
 * <ul>
 *   <li>The cluster has the writes of the best intact copy, and none that is foreign or that the
 *       user's own restore undid.
 *   <li>Every other write that could still be read is in a place that {@code status} has named.
 *   <li>Older backups are kept, and the cluster's own namespaces, Services, ServiceAccounts,
 *       ConfigMaps and cluster-wide RBAC objects have their old UIDs. {@code RepairModelTest}
 *       doesn't check this.
 *   <li>No command has failed, and no advice has repeated. The exception is a restore that has
 *       worked, but exits with an error because a second kind of damage keeps the cluster from
 *       becoming ready.
 * </ul>
 *
 * <p>Each write has a mark, which {@link Marks} finds in the bytes of the files. So the test
 * doesn't ask {@code DataChoice} what to expect.
 *
 * <p>In the cases {@code by hand N}, the accident is a {@link Replacement}: the user puts restored
 * or old folders, databases or WALs in place of those of one, two or all members. If {@code status}
 * leaves the choice of a copy to the user, the test takes the first. The usual cases have each
 * kind, and {@code -Dreplacements=72} has every combination.
 *
 * <p>The histories have no changes of membership, crashes, folders of another cluster's members, or
 * second accidents. The commands that salvage a named place aren't run.
 */
@Tag("labs")
class RepairPropertyTest {

    private static final int SEEDS = Integer.getInteger("rounds", 16);
    private static final int REPLACEMENTS =
            Integer.getInteger("replacements", Replacement.What.values().length);

    /** The first cases lack these: etcdutl's folders for two members, and for all three. */
    private static final List<Integer> RESTORES = List.of(19, 56);

    @TempDir static Path home;

    static Stream<Named<Future<?>>> startedSeeds() {
        return SideBySide.start(
                Stream.concat(
                        IntStream.rangeClosed(1, SEEDS)
                                .mapToObj(seed -> Named.of("seed " + seed, () -> play(home, seed))),
                        IntStream.concat(
                                        IntStream.rangeClosed(1, REPLACEMENTS),
                                        RESTORES.stream().mapToInt(n -> n))
                                .distinct()
                                .mapToObj(seed ->
                                        Named.of("by hand " + seed, () -> playByHand(seed)))));
    }

    @CaseTest
    @MethodSource("startedSeeds")
    void followingTheAdviceLosesNothing(Future<?> result) throws Exception {
        result.get();
    }

    /** Returns all that was typed and printed. */
    static String play(Path home, int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        int members = random.nextInt(5) < 2 ? 1 : 3;
        return play(home, seed, random, members, new Accident(random.split()));
    }

    private static String playByHand(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Replacement replacement = Replacement.number(seed);
        return play(
                home,
                seed,
                random,
                replacement.whose().members,
                new Accident(random.split(), replacement));
    }

    private static String play(
            Path home, int seed, SplittableRandom random, int members, Accident accident)
            throws Exception {
        Lab lab = accident.lab(home, members);
        History history = new History(lab, random.split(), members);
        try {
            lab.start();
            lab.connect();
            history.play();
            accident.happen(lab, history);
            Follower user = new Follower(lab, random.nextBoolean(), accident.outlastsRestore());
            new Outcome(lab, history, accident, user).check();
            return "%s, %s\n%s".formatted(accident, history, lab);
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "seed %s: %s, %s\n%s".formatted(seed, accident, history, lab), e);
        } finally {
            lab.delete();
        }
    }

    private record Outcome(Lab lab, History history, Accident accident, Follower user) {

        void check() throws Exception {
            Marks before = Marks.in(lab.dir());
            lab.until("the advice ends, and doesn't repeat", () -> user.step() && isOver());
            List<String> missing =
                    missingWrites().stream()
                            .map(History.Write::mark)
                            .filter(before.all()::contains)
                            .toList();
            Marks after = Marks.in(lab.dir());
            assertThat(missing)
                    .as("status has named where the missing writes are")
                    .isSubsetOf(after.namedIn(user.offers()));
            assertThat(before.all()).as("every write is still in a file").isSubsetOf(after.all());
            assertThat(before.backups().entrySet())
                    .as("the backups are kept")
                    .isSubsetOf(after.backups().entrySet());
            if (isHealthy()) {
                assertThat(lab.type("list_bystanders").lines()).containsAll(history.bystanders());
                lab.deploy("new");
            }
            // A restored copy may be from before this damage.
            boolean restored = user.hasTyped(" snapshot restore ");
            if (restored || !isHealthy()) {
                return;
            }
            if (accident.has(Accident.Harm.AUTHENTICATION)) {
                lab.type("etcdctl get any 2>&1 | grep 'permission denied'");
            }
            if (accident.has(Accident.Harm.DEAD_WEBHOOK)) {
                lab.type("grep -rlI --exclude-dir=logs gate.example.com \"$D\"");
            }
        }

        private boolean isHealthy() {
            return lab.status().path("healthy").asBoolean();
        }

        private boolean finds(String kind) {
            return lab.status().at("/findings/0/kind").asString("").matches(kind);
        }

        /** A finding may be left to the user only if no intact copy is left. */
        private boolean isOver() throws Exception {
            if (isHealthy()) {
                lab.connect();
                return lab.attempt("list_marked").status() == 0;
            }
            if (finds("undecodable") && user.hasTyped(" snapshot restore | compact ")) {
                user.giveUpObject();
            }
            // Only the user knows whether the restored files or the member's own are wanted.
            if (accident.isByHand() && finds("data-lost")) {
                user.chooseCopy();
                return false;
            }
            return finds("data-lost|quorum-data") && history.intactWrites() == 0;
        }

        /** Checks that the objects are those of one moment, and returns the writes after it. */
        private List<History.Write> missingWrites() throws Exception {
            List<History.Write> writes = history.writes();
            if (!isHealthy()) {
                return writes;
            }
            Set<String> found = new TreeSet<>(lab.type("list_marked").lines().toList());
            found.removeIf(line -> !line.startsWith("ours-") || line.contains(history.nextMark()));
            List<History.Write> missing = new ArrayList<>();
            History.Write deployment = writes.getFirst();
            if (user.hasGivenUp() && found.add(deployment.value())) {
                missing.add(deployment);
            }
            int count = writes.size();
            while (count >= 0 && !found.equals(Set.copyOf(history.objects(count).values()))) {
                count--;
            }
            assertThat(count)
                    .as("the moment of the history that had exactly %s", found)
                    .isNotNegative();
            assertThat(count)
                    .as("the writes of the best intact copy")
                    .isGreaterThanOrEqualTo(history.intactWrites());
            missing.addAll(writes.subList(count, writes.size()));
            return missing;
        }
    }
}
