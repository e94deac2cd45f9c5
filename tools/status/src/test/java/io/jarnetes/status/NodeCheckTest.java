package io.jarnetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class NodeCheckTest {
    @Test
    void onlyTenNodesAreNamed() {
        assertThat(NodeCheck.firstFew(",", Collections.nCopies(10, "n"))).doesNotContain("more");
        assertThat(NodeCheck.firstFew(",", Collections.nCopies(1000, "n")))
                .isEqualTo("n,".repeat(10) + "and 990 more");
    }
}
