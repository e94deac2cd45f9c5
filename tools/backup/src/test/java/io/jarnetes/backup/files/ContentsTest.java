package io.jarnetes.backup.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ContentsTest {
    @Test
    void aSnapFileIsSkippedWithoutAWarning() {
        Contents contents = new Contents("all");
        contents.refuse("all/a.snap", FileKind.RAFT_SNAPSHOT, null);
        contents.refuse("all/b.db", FileKind.EMPTY, null);
        assertThat(contents.skipped(List.of())).containsExactly("all/b.db is empty");
    }
}
