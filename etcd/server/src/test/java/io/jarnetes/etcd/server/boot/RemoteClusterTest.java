package io.jarnetes.etcd.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.storage.membership.Member;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RemoteClusterTest {
    private static final List<String> PEERS = List.of("down", "behind", "current");
    private static final Map<String, RemoteCluster.Found> ANSWERS =
            Map.of("behind", found(3), "current", found(4));

    private final RemoteCluster remote =
            new RemoteCluster() {
                @Override
                public boolean isDowngrading(List<String> peerUrls) {
                    return false;
                }

                @Override
                public @Nullable Found find(List<String> peerUrls) {
                    return peerUrls.stream()
                            .map(ANSWERS::get)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
                }

                @Override
                public List<Versions> versions(List<String> peerUrls) {
                    return List.of();
                }
            };

    private static RemoteCluster.Found found(int members) {
        return new RemoteCluster.Found(
                1, IntStream.range(0, members).mapToObj(RemoteClusterTest::member).toList());
    }

    private static Member member(int i) {
        List<String> urls = List.of("http://127.0.0.1:" + (2380 + i));
        return Member.create("m" + i, urls, "test", OptionalLong.empty(), false);
    }

    @Test
    void aPeerThatHasNotAppliedTheAdditionIsPassedOver() {
        assertThat(remote.findWith(4, PEERS)).isSameAs(ANSWERS.get("current"));
    }

    @Test
    void ifNoPeerAgreesTheFirstAnswerExplainsTheMismatch() {
        assertThat(remote.findWith(5, PEERS)).isSameAs(ANSWERS.get("behind"));
        assertThat(remote.findWith(4, List.of("down"))).isNull();
    }
}
