package io.jarnetes.tests.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.jarnetes.tests.simulation.cluster.PatchedClasses.Patch;
import org.junit.jupiter.api.Test;

/** Checks that the patched class is really used. */
final class PatchedClassesTest {
    private static final String COMMIT_INDEX = "commitIndex";

    @Test
    void unpatchedLeadersCommitOnlyEntriesOfTheirOwnTerm() {
        assertThat(OldTermCommit.commitIndex()).isEqualTo(OldTermCommit.BEFORE);
    }

    @Test
    void patchedLeadersCommitOldEntries() {
        PatchedClasses classes = new PatchedClasses(Patch.COMMIT_OLD_TERM);
        assertThat(classes.call(OldTermCommit.class, COMMIT_INDEX)).isEqualTo(OldTermCommit.OLD);
        assertThat(OldTermCommit.commitIndex()).isEqualTo(OldTermCommit.BEFORE);
    }

    @Test
    void aPatchOfAMissingMethodFails() {
        PatchedClasses classes =
                new PatchedClasses(
                        new Patch(Patch.COMMIT_OLD_TERM.owner(), "mayCommit", "matches"));
        assertThatIllegalStateException()
                .isThrownBy(() -> classes.call(OldTermCommit.class, COMMIT_INDEX))
                .withMessageContaining("Replication.mayCommit, and found 0");
    }

    @Test
    void aPatchOfAMissingCallFails() {
        PatchedClasses classes =
                new PatchedClasses(
                        new Patch(Patch.COMMIT_OLD_TERM.owner(), "maybeCommit", "isOfTerm"));
        assertThatIllegalStateException()
                .isThrownBy(() -> classes.call(OldTermCommit.class, COMMIT_INDEX))
                .withMessageContaining("isOfTerm(JJ)Z");
    }
}
