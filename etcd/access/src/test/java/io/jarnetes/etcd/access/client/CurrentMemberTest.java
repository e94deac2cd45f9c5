package io.jarnetes.etcd.access.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CurrentMemberTest {
    private final CompletableFuture<String> one = new CompletableFuture<>();
    private final CompletableFuture<String> two = new CompletableFuture<>();
    private final CompletableFuture<String> discarded = new CompletableFuture<>();
    private final CompletableFuture<String> first =
            CurrentMember.first(List.of(one, two), CompletableFuture::join, discarded::complete);

    @Test
    void aSilentMemberDelaysNobodyAndItsLateResultIsReleased() {
        two.complete("two");
        assertThat(first.join()).isEqualTo("two");
        one.complete("one");
        assertThat(discarded.join()).isEqualTo("one");
    }

    @Test
    void oneFailureLeavesTheOthersTheirChance() {
        one.completeExceptionally(new IllegalStateException("no leader"));
        two.complete("two");
        assertThat(first.join()).isEqualTo("two");
    }

    @Test
    void itFailsWhenAllHaveFailed() {
        one.completeExceptionally(new IllegalStateException("no leader"));
        two.completeExceptionally(new IllegalStateException("no leader"));
        assertThatThrownBy(first::join).hasRootCauseMessage("no leader");
    }
}
